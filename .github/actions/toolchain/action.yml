# SPDX-License-Identifier: GPL-3.0-or-later
name: Toolchain
description: Puts micromamba, GCC and CMake on the PATH of a Linux job.

inputs:
  libraries:
    description: Whether to add the languages of the library suite
    default: "false"

runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - shell: bash
      run: |
        scripts/toolchain.sh "$RUNNER_TEMP/toolchain"
        echo "$RUNNER_TEMP/toolchain/bin" >>"$GITHUB_PATH"

    # The builds of actions/setup-python need a newer C library than that of Debian 12.
    - if: inputs.libraries == 'true'
      shell: bash
      run: |
        version=$(cat .python-version)
        micromamba create --yes --prefix "$RUNNER_TEMP/python" --override-channels --channel conda-forge "python=$version"
        ln -s "$RUNNER_TEMP/python/bin/python$version" "$RUNNER_TEMP/toolchain/bin"
    - if: inputs.libraries == 'true'
      uses: actions/setup-java@v4
      with:
        distribution: temurin
        java-version: "25"
    - if: inputs.libraries == 'true'
      uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - if: inputs.libraries == 'true'
      uses: actions/setup-go@v5
      with:
        go-version-file: tests/libraries/go/go.mod
        cache: false
    - if: inputs.libraries == 'true'
      uses: actions/setup-node@v4
      with:
        node-version-file: tests/libraries/node/package.json
