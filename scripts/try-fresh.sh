#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# try-fresh.sh [--again] [--packages | --conda] SUITE [COMMAND…]: runs the README's two commands from a git clone of HEAD as root on a fresh,
# minimal Debian (bookworm, trixie): a debootstrap root, entered by chroot in namespaces of its own. Fails on any warning
# of the compiler, and if a service was enabled, masked or started. The root gets this machine's micromamba, with which toolchain.sh
# installs GCC and CMake before the two commands.
# --again goes on in the root of the last time, with its packages and its build. Needs root, micromamba and
# debootstrap; the mirror is that of this machine's own apt. ../packages is a copy of build/packages. Roots: $LOCKSCOPE_ROOTS, by default
# /var/tmp/lockscope-roots.
# --packages builds the packages instead, installs them in a second fresh root that has neither a checkout nor a compiler, and
# runs try-installed.sh there. DEB_BUILD_OPTIONS and DEB_BUILD_PROFILES are passed on.
# --conda runs the two commands as a user without root who has only git and micromamba. Use it with bullseye, which stands
# for any older distribution. The package cache of micromamba is kept between runs.
set -euo pipefail
source_root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
roots=${LOCKSCOPE_ROOTS:-/var/tmp/lockscope-roots}

usage="usage: try-fresh.sh [--again] [--packages | --conda] SUITE [COMMAND…]"
again=no packages=no conda=no
while [[ ${1:-} == -* ]]; do
    case $1 in
    --again) again=yes ;;
    --packages) packages=yes ;;
    --conda) conda=yes ;;
    *) echo "$usage" >&2 && exit 2 ;;
    esac
    shift
done
suite=${1:?$usage}
shift
[[ $packages == no ]] || (($#)) || set -- scripts/package.sh
pristine=$roots/$suite-pristine
fresh=$roots/$suite

make_pristine() {
    local mirror
    # shellcheck disable=SC2016 # these variables are apt's
    mirror=$(apt-get indextargets --format '$(SITE)' 'Created-By: Packages' 'Component: main' | grep -E '/debian/?$' | head -n 1)
    mkdir -p "$roots"
    debootstrap --variant=minbase --include=git,ca-certificates "$suite" "$pristine.part" \
        "${mirror:?no Debian mirror in the apt sources of this machine}" >"$roots/$suite.log" 2>&1 || {
        cat "$roots/$suite.log" >&2
        return 1
    }
    mv "$pristine.part" "$pristine"
}

# copy_pristine ROOT
copy_pristine() {
    rm -rf --one-file-system "$1"
    cp -a --reflink=auto "$pristine" "$1"
    cp /etc/resolv.conf "$1/etc/resolv.conf"
    # As Debian's installer writes it; debootstrap leaves it out.
    printf '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n' >"$1/etc/hosts"
    # The root shares this machine's network, so packages must not start their services.
    printf '#!/bin/sh\necho "$*" >>/var/log/service-requests\nexit 101\n' >"$1/usr/sbin/policy-rc.d"
    chmod +x "$1/usr/sbin/policy-rc.d"
}

# services ROOT: prints the enabled and masked services, and each attempt to start one.
services() (
    cd "$1"
    find etc -type l \( -path 'etc/systemd/*' -o -path 'etc/rc?.d/S*' \) | sort
    [[ ! -f var/log/service-requests ]] || cat var/log/service-requests
)

[[ -d $pristine ]] || make_pristine
[[ $again == yes ]] || copy_pristine "$fresh"
install "$(command -v micromamba)" "$fresh/usr/local/bin/micromamba"
# The root shares this machine's network, so it must trust the same certificate authorities.
cp /etc/ssl/certs/ca-certificates.crt "$fresh/etc/ssl/certs"
home=/root as_user=()
if [[ $conda == yes ]]; then
    home=/home/tester
    grep -q '^tester:' "$fresh/etc/passwd" || chroot "$fresh" useradd --create-home --shell /bin/bash --password '*' tester
    [[ ! -d $roots/conda-cache || $again == yes ]] || cp -al "$roots/conda-cache" "$fresh$home/cache"
    as_user=(HOME="$home" USER=tester CONDA_PKGS_DIRS="$home/cache" setpriv --reuid tester --regid tester --init-groups --pdeathsig keep)
fi
rm -rf "$fresh$home/bundle" && git -C "$source_root" bundle create -q "$fresh$home/bundle" HEAD

# A name that is no regular expression: the build takes folders apart by some.
mkdir -p "$fresh$home/c++" && rm -rf "$fresh$home/c++/packages"
[[ ! -d $source_root/build/packages ]] || cp -r "$source_root/build/packages" "$fresh$home/c++"
chown --reference "$fresh$home" "$fresh$home"/{bundle,c++}

cat >"$fresh$home/two-commands" <<'END'
set -euo pipefail
cd ~/c++
if [[ -d lockscope ]]; then
    git -C lockscope fetch -q ~/bundle HEAD && git -C lockscope reset -q --hard FETCH_HEAD
else
    git -c init.defaultBranch=main -c advice.detachedHead=false clone -q ~/bundle lockscope
fi
cd lockscope
if (($#)); then
    "$@"
    exit
fi
if ((EUID == 0)); then
    scripts/toolchain.sh
    PATH=$PWD/build/toolchain/bin:$PATH
fi
echo "== ./run.sh, until the window starts"
SECONDS=0
QT_QPA_PLATFORM=offscreen ./run.sh &
while program=$(cat "/proc/$!/comm") && [[ $program != lockscope ]]; do sleep 0.5; done
echo "the first window started after $SECONDS s"
kill $!
wait $! || true
echo "== ./run.sh --screenshot"
time ./run.sh --screenshot ~/lockscope.png
echo "== ./run.sh, in the terminal, ended after 10 s"
status=0
time timeout --foreground --signal=INT 10 ./run.sh | head -c 4000 || status=$?
((status == 0 || status == 124 || status == 130)) || exit "$status"
echo "== ./test.sh"
time ./test.sh
END

# The command line inside has nothing of this machine: no display, no proxies, no settings. Whatever a package starts ends with the
# process namespace.
# enter ROOT COMMAND…
enter() {
    local inside='mount -t proc proc /proc && { mount -t devpts devpts /dev/pts -o newinstance,ptmxmode=0666 && ln -sf pts/ptmx /dev/ptmx; }
        mkdir -p /dev/shm && mount -t tmpfs tmpfs /dev/shm
        exec env -i HOME=/root PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin TERM=dumb LC_ALL=C.UTF-8 "$@"'
    unshare --mount --pid --fork --kill-child chroot "$1" bash -c "$inside" bash \
        DEB_BUILD_OPTIONS="${DEB_BUILD_OPTIONS:-}" DEB_BUILD_PROFILES="${DEB_BUILD_PROFILES:-}" "${@:2}" 2>&1 </dev/null
}

log=$roots/$suite-run.log
status=0
enter "$fresh" "${as_user[@]}" bash "$home/two-commands" "$@" | tee "$log" || status=$?
[[ $conda == no || ! -d $fresh$home/cache || -d $roots/conda-cache ]] || cp -al "$fresh$home/cache" "$roots/conda-cache"
if grep -q 'warning:' "$log"; then
    echo "try-fresh.sh: there are warnings (see above)" >&2
    exit 1
fi
if ! diff <(services "$pristine") <(services "$fresh") >&2; then
    echo "try-fresh.sh: services were enabled, masked or started (see above)" >&2
    exit 1
fi
[[ $packages == yes && $status == 0 ]] || exit "$status"

installed=$roots/$suite-installed
copy_pristine "$installed"
cp "$fresh"/root/c++/lockscope/{build/packages/*.deb,scripts/try-installed.sh} "$installed/root"
enter "$installed" DEBIAN_FRONTEND=noninteractive bash -c '
    { apt-get update -q && apt-get install -q -y --no-install-recommends /root/*.deb redis-server python3-redis jq; } >/root/apt.log 2>&1 ||
        { cat /root/apt.log && exit 1; }
    /root/try-installed.sh' | tee "$roots/$suite-installed.log"
