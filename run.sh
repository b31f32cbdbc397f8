#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# run.sh [--no-install] [--conda] [options of lockscope]: installs what is missing, builds, and starts Lockscope.
set -euo pipefail
script=${BASH_SOURCE[0]}
while [[ -L $script ]]; do
    target=$(readlink "$script")
    [[ $target == /* ]] && script=$target || script=$(dirname "$script")/$target
done
root=$(CDPATH='' cd -P "$(dirname "$script")" && pwd)
source "$root/scripts/packages.sh"

install=yes from=auto opens=sandbox shows=window
options=()
for argument in "$@"; do
    case $argument in
    --no-install) install=no && continue ;;
    --conda) from=conda && continue ;;
    --sandbox) continue ;; # added again below, once
    --uri | --uri=* | --connection | --connection=*) opens=named ;;
    --screenshot | --screenshot=*) shows=picture ;;
    -h | --help | --help-all) shows=help ;;
    -v | --version) shows=version ;;
    esac
    options+=("$argument")
done

if [[ $shows == help ]]; then
    echo "run.sh [--no-install] [--conda] [options of lockscope]: installs missing packages, builds, and starts lockscope; --no-install only lists them."
    echo "Without GCC $least_gcc, CMake $least_cmake and Debian's packages, or with --conda, it builds from a conda-forge environment in build/conda-env, without root."
    echo "Without --uri or --connection it opens the sandbox, a private server with a demo workload; without a display it watches in the terminal."
fi

packages=("${packages_build[@]}" "${packages_run[@]}")
if has_display; then
    packages+=("${packages_desktop[@]}")
fi
# shellcheck disable=SC2034 # read by try_packages
packages_optional=(fonts-roboto-unhinted) # the font of the window, unless the desktop sets one
users_path=$PATH
ensure_dependencies "$root" "$install" "$from" "${packages[@]}"
built=$root/build/$preset
starts=lockscope
if ! has_display && [[ -z ${QT_QPA_PLATFORM:-} ]]; then
    if [[ $shows == window ]]; then
        starts=lockscope-cli
    else
        export QT_QPA_PLATFORM=offscreen # help, version and pictures need no display
    fi
fi
build_programs "$root" "$preset"

# The environment supplies redis-server, but must not replace the user's own ssh or python3.
PATH=$users_path
[[ $preset != conda ]] || PATH=$PATH:$root/build/conda-env/bin
if [[ $starts == lockscope-cli ]]; then
    say "no display found: watching in the terminal instead"
    [[ $opens == named ]] || options+=(--uri "sandbox:?workload=demo")
    exec "$built/app/cli/lockscope-cli" "${options[@]}" watch
fi
[[ $opens == named ]] || options+=(--sandbox)
window=$built/app/gui/lockscope
for bundled in "$built"/app/gui/*.app/Contents/MacOS/*; do
    [[ ! -x $bundled ]] || window=$bundled
done
exec "$window" "${options[@]}"
