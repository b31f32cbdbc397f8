# SPDX-License-Identifier: GPL-3.0-or-later
# The environment that run.sh and test.sh create in build/conda-env where Debian's packages cannot be used (docs/reference/installation.md).
name: lockscope
channels:
  - conda-forge
dependencies:
  # Build
  - sel(linux): gcc >=16
  - sel(linux): gxx >=16
  - sel(osx): c-compiler
  - sel(osx): cxx-compiler
  - cmake >=4.4
  - ninja
  - pkg-config
  - qt6-main >=6.4
  - libhiredis
  - zlib
  - zstd
  - libzip
  - yaml
  - ncurses
  # The sandbox
  - redis-server
  # Tests
  - openssl
  - openssh
  - jq
  - zsh
  - fish
  - python >=3.15
  - redis-py
  - dogpile.cache
  - prometheus_client
