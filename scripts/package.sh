#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# package.sh [--install | --portable | --portable-window | --all]: makes the packages lockscope and lockscope-cli for the Debian that it runs on, in
# build/packages. It builds in build/debian with the flags of dpkg-buildflags. DEB_BUILD_PROFILES=pkg.lockscope.nogui omits the window.
# If the compiler or CMake on the PATH is too old, it uses those of toolchain.sh.
# --install installs them, too. The others make an archive as well that runs on any Linux of this kind of processor: it carries its libraries, that
# of C included, and only takes redis-server (for sandbox:) and ssh from the machine. --portable: lockscope-cli; --portable-window: both programs;
# --all: both archives.
set -euo pipefail
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
source "$root/scripts/packages.sh"
source "$root/scripts/portable.sh"

wanted=${1:-packages}
needed=("${packages_build[@]}" "${packages_package[@]}")
case $wanted in
packages | --install) ;;
--portable) needed+=("${packages_portable[@]}") ;;
--portable-window | --all) needed+=("${packages_portable_window[@]}") ;;
*) complain "usage: package.sh [--install | --portable | --portable-window | --all]" && exit 2 ;;
esac

ensure_packages yes "${needed[@]}"
ensure_toolchain "$root"
cd "$root"
made=$root/build/packages
version=$(dpkg-parsechangelog --show-field Version)
SOURCE_DATE_EPOCH=$(dpkg-parsechangelog --show-field Timestamp)
export SOURCE_DATE_EPOCH
# Debian 13 shall take its own build for newer than that of Debian 12.
# shellcheck source=/dev/null
suffix=$(. /etc/os-release && printf '~%s%s' "$ID" "${VERSION_ID:-}")

# What debhelper leaves behind makes its next run skip steps.
tidy() { rm -rf debian/{.debhelper,tmp,lockscope,lockscope-cli,files,debhelper-build-stamp} debian/*.{substvars,debhelper,debhelper.log}; }

build_packages() {
    trap tidy EXIT
    tidy
    rm -rf "$made"
    mkdir -p "$made"
    say "building and packing $version$suffix (build/debian)"
    # CMake reads the flags from the environment only when it has no cache.
    rm -f build/debian/CMakeCache.txt
    local options="noautodbgsym ${DEB_BUILD_OPTIONS:-}"
    [[ $options == *parallel=* ]] || options+=" parallel=$(nproc)"
    # No package gets the debug symbols, so they are not worth their time.
    run_quietly env DEB_BUILD_OPTIONS="$options" DEB_CXXFLAGS_STRIP="${DEB_CXXFLAGS_STRIP--g}" \
        debian/rules binary PACKAGES="$made" VERSION="$version$suffix"
}

build_packages
[[ $wanted != --portable && $wanted != --all ]] || pack_portable "$made" "$version" lockscope-cli
[[ $wanted != --portable-window && $wanted != --all ]] || pack_portable "$made" "$version" lockscope lockscope-cli
if [[ $wanted == --install ]]; then
    run_quietly as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --reinstall -o Dpkg::Use-Pty=0 "$made"/*.deb
    say "installed version $version$suffix"
else
    (cd "$made" && ls -sh1 -- *)
fi
