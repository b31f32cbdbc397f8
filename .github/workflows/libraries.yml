# SPDX-License-Identifier: GPL-3.0-or-later
name: Newest libraries

on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  libraries:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: debian:13
      options: --init # reaps the orphans that tests create
    env:
      LC_ALL: C.UTF-8
    steps:
      - name: Install certificates
        run: apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
        with:
          libraries: "true"
      - run: ./test.sh --libraries --newest
