- &a {name: !!str a, addr: h}
- &b [*a, *a]
- <<: *a
  ? [x]
  : y
