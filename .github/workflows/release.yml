# SPDX-License-Identifier: GPL-3.0-or-later
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  check:
    name: Version and macOS compile check
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: scripts/release.sh check "$GITHUB_REF_NAME"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: scripts/check-macos.sh

  build:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      matrix:
        include:
          - name: Debian 12 packages, archives and image
            image: debian:12
            build: scripts/release.sh build && scripts/try-container.sh build/packages/*.oci.tar
          - name: Debian 13 packages
            image: debian:13
            build: scripts/package.sh
    container:
      image: ${{ matrix.image }}
      options: --init --privileged # buildah creates namespaces and mounts
    env:
      LC_ALL: C.UTF-8
    steps:
      - name: Install certificates
        run: apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - name: Build
        run: ${{ matrix.build }}
      - name: Try the installed packages
        run: |
          apt-get install -q -y --no-install-recommends ./build/packages/*.deb redis-server python3-redis jq
          scripts/try-installed.sh
      - uses: actions/upload-artifact@v4
        with:
          name: files-${{ strategy.job-index }}
          path: build/packages
          if-no-files-found: error

  publish:
    name: Draft the release
    needs: [check, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          path: build/packages
          merge-multiple: true
      - run: scripts/release.sh checksums build/packages
      - name: Create the draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          scripts/release.sh notes "$GITHUB_REF_NAME" |
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file - build/packages/*
