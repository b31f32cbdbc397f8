# SPDX-License-Identifier: GPL-3.0-or-later
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Debian 12, with linters and sanitizers
            image: debian:12
            command: .ci/run
          # Another version of clang-format gives other results, so the linters run on Debian 12 only.
          - name: Debian 13
            image: debian:13
            command: ./test.sh
    container:
      image: ${{ matrix.image }}
      options: --init # reaps the orphans that tests create
    env:
      LC_ALL: C.UTF-8
    steps:
      # Without git, the checkout action downloads an archive.
      - name: Install git
        run: apt-get update -q && apt-get install -q -y --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # scripts/lint.sh compares with its baseline commit
          persist-credentials: false
      - name: Trust the checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchain
        with:
          libraries: ${{ matrix.command == '.ci/run' }}
      - name: Build and test
        run: ${{ matrix.command }}

  elsewhere:
    name: ${{ matrix.name }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Ubuntu 24.04
            runner: ubuntu-24.04
          - name: macOS
            runner: macos-15
    env:
      QT_QPA_PLATFORM: offscreen
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - if: runner.os == 'Linux'
        uses: ./.github/actions/toolchain
      - if: runner.os == 'macOS'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: ./run.sh --screenshot "$RUNNER_TEMP/lockscope.png"
      - name: Start the CLI
        run: |
          test -s "$RUNNER_TEMP/lockscope.png"
          # On Ubuntu, a fallback to conda-forge would hide a missing package.
          test "$RUNNER_OS" = macOS || test ! -e build/conda-env
          PATH=$PATH:$PWD/build/conda-env/bin build/*/app/cli/lockscope-cli --uri sandbox: acquire lock:ci -- true
      - run: ./test.sh
        # The tests that read /proc or expect bin/lockscope fail on macOS.
        continue-on-error: ${{ runner.os == 'macOS' }}
