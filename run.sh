#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# run.sh [--no-install] [options of lockscope]: installs what is missing, builds, and starts Lockscope.
set -euo pipefail
root=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
source "$root/scripts/packages.sh"

install=yes opens=sandbox shows=window
options=()
for argument in "$@"; do
    case $argument in
    --no-install) install=no && continue ;;
    --sandbox) continue ;; # added again below, once
    --uri | --uri=* | --connection | --connection=*) opens=named ;;
    --screenshot | --screenshot=*) shows=picture ;;
    -h | --help | --help-all) shows=help ;;
    -v | --version) shows=version ;;
    esac
    options+=("$argument")
done

if [[ $shows == help ]]; then
    echo "run.sh [--no-install] [options of lockscope]: installs missing packages, builds, and starts lockscope; --no-install only lists them."
    echo "Without --uri or --connection it opens the sandbox, a private server with a demo workload; without a display it watches in the terminal."
fi

packages=("${packages_build[@]}" "${packages_run[@]}")
if has_display; then
    packages+=("${packages_desktop[@]}")
fi
ensure_packages "$install" "${packages[@]}"
starts=lockscope
if ! has_display && [[ -z ${QT_QPA_PLATFORM:-} ]]; then
    if [[ $shows == window ]]; then
        starts=lockscope-cli
    else
        export QT_QPA_PLATFORM=offscreen # help, version and pictures need no display
    fi
fi
all=(lockscope lockscope-cli manual)
if [[ $shows == window ]]; then
    build_preset "$root" release --target "$starts"
    # Nobody waits for the other programs: they are compiled behind the first.
    (renice -n 19 "$BASHPID" && build_preset "$root" release --target "${all[@]}") >"$root/build/release/others.log" 2>&1 </dev/null &
else
    build_preset "$root" release --target "${all[@]}"
fi

if [[ $starts == lockscope-cli ]]; then
    say "no display found (neither DISPLAY nor WAYLAND_DISPLAY is set): watching in the terminal instead"
    [[ $opens == named ]] || options+=(--uri "sandbox:?workload=demo")
    exec "$root/build/release/app/cli/lockscope-cli" "${options[@]}" watch
fi
[[ $opens == named ]] || options+=(--sandbox)
exec "$root/build/release/app/gui/lockscope" "${options[@]}"
