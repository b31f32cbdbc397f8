#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# test.sh [--all] [--no-install] [--conda] [--release] [options of ctest]: installs what is missing, builds everything, and runs the
# quick set of tests offscreen. --all adds the slow ones. An option that selects tests, such as -R or -L, selects from both sets.
# With -R NAME, it builds only what those tests need, in the dev preset unless --release is specified.
# test.sh --libraries [--newest] [PATTERN…] tests the CLI against real lock libraries instead, which needs the languages in
# tests/libraries/README.md.
set -euo pipefail
script=${BASH_SOURCE[0]}
while [[ -L $script ]]; do
    target=$(readlink "$script")
    [[ $target == /* ]] && script=$target || script=$(dirname "$script")/$target
done
root=$(CDPATH='' cd -P "$(dirname "$script")" && pwd)
source "$root/scripts/packages.sh"

install=yes from=auto chosen=no named=no release=no libraries=no all=no
options=(--output-on-failure) # bash 3.2 treats an empty array as unset
for argument in "$@"; do
    case $argument in
    --all) all=yes && continue ;;
    --no-install) install=no && continue ;;
    --conda) from=conda && continue ;;
    --release) release=yes && continue ;;
    --libraries) libraries=yes && continue ;;
    -R* | --tests-regex*) named=yes all=yes ;;
    -L* | -I* | --tests-* | --label-* | --rerun-failed) chosen=yes all=yes ;;
    -E* | -N | --exclude-* | --show-only*) chosen=yes ;;
    esac
    options+=("$argument")
done

ensure_dependencies "$root" "$install" "$from" "${packages_build[@]}" "${packages_run[@]}" "${packages_test[@]}"
if [[ $preset == release && $install == yes ]] && ! unpack_sshd "$root"; then
    complain "openssh-server could not be unpacked for the SSH tests; run apt-get update, or skip them with --no-install"
    exit 2
fi
cd "$root"
[[ $named == no || $release == yes || $preset != release ]] || preset=dev
quiet=(--)
[[ -t 1 ]] || quiet+=(--quiet)

if [[ $libraries == yes ]]; then
    tests/libraries/run.sh --check
    say "building the CLI (build/$preset)"
    build_preset "$root" "$preset" --target lockscope-cli "${quiet[@]}"
    exec tests/libraries/run.sh "build/$preset/app/cli/lockscope-cli" "${options[@]:1}"
fi

# With more jobs, the slow tests exceed their time limits on two slow cores. An option -j given to test.sh comes later and wins.
tests=(ctest --preset "$preset")
if [[ $all == yes ]]; then tests+=(--parallel 8 --label-exclude sample); else tests+=(--parallel 12 --label-exclude slow); fi

if [[ $named == yes ]]; then
    # ctest knows a new test file only after the build files have been brought up to date.
    build_preset "$root" "$preset" --target build.ninja "${quiet[@]}"
    # Each test has a target of its name, which also builds its parts.
    targets=()
    while read -r name; do
        targets+=("$name")
    done < <("${tests[@]}" "${options[@]}" -N 2>/dev/null | sed -n 's/_part[0-9]*$//; s/^ *Test *#[0-9]*: \([a-z_0-9]*\)$/\1/p')
    if ((${#targets[@]} > 0)); then
        say "building the selected tests (build/$preset)"
        build_preset "$root" "$preset" --target "${targets[@]}" "${quiet[@]}"
    fi
    exec "${tests[@]}" "${options[@]}" # also says that no test matches
fi

if [[ $chosen == yes ]]; then
    say "building everything (build/$preset)"
    build_preset "$root" "$preset" "${quiet[@]}"
    exec "${tests[@]}" "${options[@]}"
fi

# Tests mostly wait: while those of one group do, the next group is compiled. First the one that is soon compiled and takes long.
# The second build takes everything but the window's tests, so that small batches keep all cores busy until it ends.
say "building and running the tests (build/$preset)"
status=0 built=0
while read -r groups; do
    built=$((built + 1))
    # Each run ends with idle slots, so the groups that need no compiling share one.
    while read -r -t 15 next; do
        groups+="|$next" built=$((built + 1))
    done
    say "running the tests of $groups"
    "${tests[@]}" --label-regex "$groups" "${options[@]}" </dev/null || status=$?
done < <(
    niceness=10
    build_preset "$root" "$preset" --target tests_of_app "${quiet[@]}" >&2 && echo app &&
        build_preset "$root" "$preset" --target lockscope tests_of_{core,architecture,docs,fuzz,integration} "${quiet[@]}" >&2 && echo core &&
        build_preset "$root" "$preset" "${quiet[@]}" >&2 && echo 'ui|architecture|docs|fuzz|integration'
)
((built == 3)) || exit 1 # the compiler has said why
exit "$status"
