#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# check-macos.sh [--tests]: on Linux, compiles every source file of the macOS build for aarch64-macos, and with --tests the tests too.
# It uses conda-forge's zig, with zig's own libc++ and Darwin headers and the Linux headers of Qt, but no Apple SDK. Nothing is linked
# or run. Warnings are errors.
set -euo pipefail
script=$(readlink -f "${BASH_SOURCE[0]}")
root=$(dirname "$(dirname "$script")")
output=$root/build/macos

# As CMake's compiler launcher: keeps the options that do not depend on the compiler or the target.
if [[ ${1:-} == --compile ]]; then
    shift 2
    options=()
    while (($#)); do
        case $1 in
        -isystem | -o | -c | -MT | -MF) options+=("$1" "$2") && shift ;;
        -D* | -U* | -I* | -std=* | -MD | -fno-exceptions) options+=("$1") ;;
        esac
        shift
    done
    export ZIG_GLOBAL_CACHE_DIR=$output/cache ZIG_LOCAL_CACHE_DIR=$output/cache
    # Unlike Apple's compiler, zig revives the function std::unexpected(), which hides the class.
    options+=(-U_LIBCPP_ENABLE_CXX17_REMOVED_UNEXPECTED_FUNCTIONS)
    exec "$root/build/zig-env/bin/zig" c++ -target aarch64-macos -O0 -g0 -fno-sanitize=all -Wall -Wextra -Werror "${options[@]}" \
        -idirafter "$root/build/conda-env/include" # conda's own compiler searches this folder without being told
fi

source "$root/scripts/packages.sh"
case $* in
"") tests=OFF ;;
--tests) tests=ON ;;
*) complain "usage: check-macos.sh [--tests]" && exit 2 ;;
esac

if [[ ! -x $root/build/zig-env/bin/zig ]]; then
    tool=$(conda_tool)
    run_quietly "${tool:?install micromamba, mamba or conda}" create --yes --prefix "$root/build/zig-env" --override-channels --channel conda-forge zig
fi
ensure_dependencies "$root" yes conda

cd "$root"
run_quietly cmake --preset conda -B "$output" --log-level=ERROR -DLOCKSCOPE_TESTS="$tests" -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON \
    -DLOCKSCOPE_DBUS=OFF "-DCMAKE_CXX_COMPILER_LAUNCHER=$script;--compile"
# Test objects wait for the programs, which cannot be linked, so the compile commands are run without ninja's ordering.
ninja -C "$output" --quiet moc
mapfile -t objects < <(ninja -C "$output" -t targets all | sed -n '/qrc_/d; s/^\(.*\.o\): CXX_COMPILER.*/\1/p')
say "compiling ${#objects[@]} batches of sources for aarch64-macos"
cd "$output"
ninja -t commands -s "${objects[@]}" | xargs -d '\n' -n 1 -P "$(nproc)" sh -c || { complain "there are errors" && exit 1; }
say "no errors"
