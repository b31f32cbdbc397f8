---
- {name: a, addr: h, ssl: {enable: true}}
- name: >
    b
  addr: "h\x41"
  password: |-
    pw
---
