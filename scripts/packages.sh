# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2034 # the lists are read by the scripts that source this one
# Sourced by run.sh and test.sh: the one list of distribution packages, and how they get here. The names are the same in
# Debian 12 and Debian 13. Other systems use environment.yml. These three scripts must also work on macOS, with bash 3.2 and BSD tools.

# The compiler and CMake come from the PATH, because Debian's are too old. The CMake files and environment.yml have the same limits.
least_gcc=16 least_clang=22 least_cmake=4.4 least_qt=6.4

packages_build=(
    binutils libc6-dev ninja-build pkg-config
    qt6-base-dev qt6-svg-dev qt6-l10n-tools
    libhiredis-dev zlib1g-dev libzstd-dev libncurses-dev libyaml-dev libzip-dev
    qtkeychain-qt6-dev
)
packages_run=(
    libqt6sql6-sqlite qt6-qpa-plugins qt6-translations-l10n
    fonts-dejavu-core # a fresh machine has no font at all
    redis-server      # the sandbox
    libsecret-1-0     # by which QtKeychain reaches the desktop's secret service, if it is there
)
# Only where there is a display: Wayland, and the system's own light or dark look.
packages_desktop=(qt6-wayland qt6-gtk-platformtheme)
# Installed only together with a required package, and only if apt offers them.
packages_optional=()
packages_test=(
    mold # links two hundred tests
    ccache
    openssl openssh-client desktop-file-utils appstream
    gnome-keyring dbus-x11 # a secret service, and a session bus that brings no systemd along
    python3-redis python3-dogpile.cache php-cli php-redis php-symfony-lock php-illuminate-cache php-illuminate-redis # real lock libraries
    jq # the recipes
    curl # the requests in the stress lab's guide
    procps # ps, for the process tree of systems without /proc
    zsh fish # completion and suggested commands in real shells
    python3-prometheus-client # the parser of OpenMetrics
)
packages_package=(debhelper)
# What an archive carries of them.
packages_portable=(libqt6sql6-sqlite qt6-translations-l10n)
packages_portable_window=("${packages_portable[@]}" qt6-qpa-plugins qt6-wayland libsecret-1-0 fonts-dejavu-core xkb-data xz-utils)
# Debian 12 has these in the package of the library.
grep -qs '^VERSION_ID="12"' /etc/os-release || packages_portable_window+=(qt6-svg-plugins)
# The formatter stays at Debian 12's default version, because another one would reformat files.
packages_lint=(clang-22 clang-tidy-22 clang-format shellcheck python3 flake8 mypy)
packages_sanitize=(clang-22 libclang-rt-22-dev llvm-22) # llvm-symbolizer names the functions in a report

no_services=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)/noservices

say() { printf '%s: %s\n' "${0##*/}" "$*"; }
complain() { printf '%s: %s\n' "${0##*/}" "$*" >&2; }

has_program() { command -v "$1" >/dev/null; }

# macOS has a display unless the user has logged in through SSH.
has_display() {
    if [[ $(uname) == Darwin ]]; then
        [[ -z ${SSH_CONNECTION:-} ]]
    else
        [[ -n ${DISPLAY:-} || -n ${WAYLAND_DISPLAY:-} ]]
    fi
}

# Prints those of the named packages that are not installed. One dpkg-query, no question to apt.
missing_packages() {
    local installed package
    installed=" $(dpkg-query --show --showformat '${db:Status-Status}:${Package} ' "$@" 2>/dev/null || true)"
    for package in "$@"; do
        [[ $installed == *" installed:$package "* ]] || printf '%s\n' "$package"
    done
}

# Prints the version of a package that apt would install, or nothing.
candidate_version() { LC_ALL=C apt-cache policy "$1" 2>/dev/null | sed -n '2,3s/^ *Candidate: \([0-9]\)/\1/p'; }

# too_old NAME VERSION LEAST: prints the reason and succeeds if the version is empty or lower than LEAST.
too_old() {
    if [[ -z $2 ]]; then
        echo "Lockscope needs $1 $3 or later, but none was found"
    elif [[ $(printf '%s\n' "$3" "$2" | sort -t . -k 1,1n -k 2,2n | sed -n 1p) != "$3" ]]; then
        echo "Lockscope needs $1 $3 or later, but this system has $2"
    else
        return 1
    fi
}

# Prints why the compiler or the CMake that a build would use is unsuitable, or nothing.
outdated_toolchain() (
    leave_active_environment
    name=GCC least=$least_gcc
    read -r -a compiler <<<"${CXX:-c++}"
    [[ $("${compiler[@]}" --version 2>/dev/null) != *clang* ]] || name=Clang least=$least_clang
    too_old "$name" "$("${compiler[@]}" -dumpversion 2>/dev/null)" "$least" ||
        too_old CMake "$(cmake --version 2>/dev/null | sed -n 's/^cmake version //p')" "$least_cmake" || true
)

# Prints why the installed Qt, or else the one that apt offers, is too old, or nothing.
outdated_package() {
    local version
    if [[ -z $(missing_packages qt6-base-dev) ]]; then
        version=$(dpkg-query --show --showformat '${Version}\n' qt6-base-dev | sed -n 1p)
    else
        version=$(candidate_version qt6-base-dev)
    fi
    [[ -z $version ]] || too_old Qt "${version#*:}" "$least_qt" || true
}

as_root() {
    if [[ $(id -u) == 0 ]]; then "$@"; else sudo "$@"; fi
}

is_root_without_password() { [[ $(id -u) == 0 ]] || sudo -n true 2>/dev/null; }

uses_debian_packages() { has_program dpkg-query && has_program apt-get; }

# try_packages yes|no PACKAGE…: installs what is missing, unless the first argument is no. On failure, $obstacle is the reason.
try_packages() {
    local may_install=$1 missing package
    shift
    obstacle="this system does not use Debian packages"
    uses_debian_packages || return 1
    obstacle=$(outdated_package)
    [[ -z $obstacle ]] || return 1
    read -r -d '' -a missing < <(missing_packages "$@") || true
    [[ -n ${missing[*]:-} ]] || return 0
    obstacle="missing packages: ${missing[*]}"
    [[ $may_install == yes ]] || return 1
    obstacle="packages cannot be installed from a checkout whose path contains a colon"
    [[ $no_services != *:* ]] || return 1
    obstacle="root access is needed to install the missing packages: ${missing[*]}"
    if ! is_root_without_password && has_program sudo; then
        say "sudo is needed to install ${#missing[@]} distribution packages; to build without root, use --conda"
    fi
    as_root true 2>/dev/null || return 1
    run_quietly as_root apt-get update -q || complain "apt-get update failed; trying with the lists that are here"
    obstacle=$(outdated_package) # apt may have had no package lists until now
    [[ -z $obstacle ]] || return 1
    for package in ${packages_optional[@]+"${packages_optional[@]}"}; do
        if [[ -n $(missing_packages "$package") && -n $(candidate_version "$package") ]]; then missing+=("$package"); fi
    done
    say "installing ${#missing[@]} distribution packages, without starting or enabling their services: ${missing[*]}"
    obstacle="apt-get could not install the missing packages"
    run_quietly as_root env DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 \
        apt-get install -q -y --no-install-recommends -o Dpkg::Use-Pty=0 -o "DPkg::Path=$no_services:/usr/sbin:/usr/bin:/sbin:/bin" \
        "${missing[@]}"
}

# unpack_sshd ROOT: provides build/sshd/sshd for the SSH tests, unless the system has an sshd. The package is not installed, because
# systemd 256 and later open sockets for any installed sshd, even if its service is disabled.
unpack_sshd() (
    folder=$1/build/sshd
    [[ ! -x /usr/sbin/sshd && ! -x $folder/sshd ]] && ! has_program sshd && has_program dpkg-deb || exit 0

    say "unpacking openssh-server in build/sshd"
    mkdir -p "$folder" && cd "$folder" || exit
    libraries=$(LC_ALL=C apt-cache depends openssh-server | sed -n 's/^ *Depends: \(lib[^ ]*[0-9][^ ]*\)$/\1/p')
    # shellcheck disable=SC2046,SC2086 # lists of package names
    run_quietly apt-get download -q openssh-server $(missing_packages $libraries) || exit
    for package in *.deb; do
        dpkg-deb --extract "$package" . && rm "$package" || exit
    done

    # An sshd that runs as root needs this account to drop its privileges.
    [[ $(id -u) != 0 ]] || id sshd >/dev/null 2>&1 || useradd --system --home-dir /run/sshd --shell /usr/sbin/nologin sshd || exit
    cp "$1/tests/support/sshd.sh" sshd
)

# ensure_packages yes|no PACKAGE…: for scripts that need Debian. Exits with status 2 unless the packages are installed afterwards.
ensure_packages() {
    try_packages "$@" || { complain "$obstacle" && exit 2; }
}

# ensure_toolchain ROOT: for scripts that need Debian's libraries. If the compiler or CMake is too old, puts those of toolchain.sh on the
# PATH, or exits with status 2.
ensure_toolchain() {
    local outdated
    outdated=$(outdated_toolchain)
    if [[ -n $outdated ]]; then
        say "using build/toolchain ($outdated)"
        PATH=$1/build/toolchain/bin:$PATH
        "$1/scripts/toolchain.sh" || exit 2
        unset CC CXX
    fi
    leave_active_environment
}

# Prints the conda tool to use, or nothing. A tool that is only a shell function exports the path of its program.
conda_tool() {
    local tool
    for tool in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}" "${HOME:-}/.local/bin/micromamba"; do
        ! has_program "$tool" || { echo "$tool" && return; }
    done
}

# Prints the command that installs a conda tool on this system.
conda_install_command() {
    if has_program brew; then
        echo 'brew install micromamba'
    elif has_program dnf && [[ -f /etc/fedora-release ]]; then
        echo 'sudo dnf install conda'
    else
        echo "bash -c 'bash <(curl -fL https://micro.mamba.pm/install.sh)'"
    fi
}

# ensure_conda_environment ROOT yes|no: creates build/conda-env unless it is up to date, or exits with status 2. $obstacle says why
# Debian's packages are not used.
ensure_conda_environment() (
    folder=$1/build/conda-env
    wanted=$(echo "$folder" && cat "$1/environment.yml") # an environment cannot be moved
    mkdir -p "$1/build"
    exec 9>"$1/build/.conda-lock"
    lock_build_folder try || { say "waiting for the environment that is being created" && lock_build_folder wait; }
    if [[ $(cat "$folder/.created" 2>/dev/null) == "$wanted" ]]; then
        say "using build/conda-env ($obstacle)"
        exit 0
    fi
    tool=$(conda_tool)
    if [[ -z $tool ]]; then
        complain "$obstacle"
        complain "to build without root from conda-forge, install micromamba, mamba or conda and run ${0##*/} again; for example: $(conda_install_command)"
        exit 2
    elif [[ $2 == no ]]; then
        complain "$obstacle"
        complain "the environment of environment.yml is missing or outdated; run ${0##*/} without --no-install to create it"
        exit 2
    elif [[ $folder == *[][[:space:],:\;]* ]]; then
        complain "conda-forge's compilers do not work in a path that contains spaces or any of [ ] , : ; so move the checkout out of $1"
        exit 2
    fi
    say "$obstacle"
    say "creating build/conda-env from conda-forge with $tool"
    rm -rf "$folder" "$1/build/conda"
    # Unlike `env create`, this command ignores the user's other channels with all three tools.
    [[ $(uname) == Darwin ]] && system=osx || system=linux
    IFS=$'\n' read -r -d '' -a specs < <(sed -n "s/sel($system): //; /sel(/d; /^dependencies:/,\$s/^ *- //p" "$1/environment.yml") || true
    run_quietly "$tool" create --yes --prefix "$folder" --override-channels --channel conda-forge "${specs[@]}" ||
        { complain "$tool could not create the environment" && exit 2; }
    echo "$wanted" >"$folder/.created"
)

# The user's active conda environment must not supply the compiler, its flags or a library, because CMake would cache them.
leave_active_environment() {
    [[ -n ${CONDA_PREFIX:-} ]] || return 0
    local entry=:$CONDA_PREFIX/bin: path=:$PATH:
    while [[ $path == *"$entry"* ]]; do path=${path%%"$entry"*}:${path#*"$entry"}; done
    path=${path#:}
    PATH=${path%:}
    unset CONDA_PREFIX CC CXX CFLAGS CXXFLAGS CPPFLAGS LDFLAGS CMAKE_PREFIX_PATH PKG_CONFIG_PATH
}

# ensure_dependencies ROOT yes|no auto|conda PACKAGE…: provides Debian's packages if that is possible and the toolchain is recent
# enough, and otherwise the conda-forge environment, whose programs then come first on the PATH. Sets $preset to the preset to build.
ensure_dependencies() {
    local root=$1 may_install=$2 may_use_apt=$2 source=$3
    shift 3
    preset=release obstacle=
    if [[ $source == conda ]]; then
        obstacle="--conda was specified"
    elif uses_debian_packages; then
        obstacle=$(outdated_toolchain)
    fi
    # A user who has declined sudo is not asked for the password on every run.
    [[ ! -f $root/build/conda-env/.created ]] || is_root_without_password || may_use_apt=no
    if [[ -z $obstacle ]] && try_packages "$may_use_apt" "$@"; then
        leave_active_environment
        return
    fi
    ensure_conda_environment "$root" "$may_install" || exit
    leave_active_environment
    preset=conda
    export PATH=$root/build/conda-env/bin:$PATH
}

# On a terminal as it is; elsewhere (CI) its output is shown only where it fails.
run_quietly() {
    if [[ -t 1 ]]; then
        "$@"
        return
    fi
    local log status=0
    log=$(mktemp)
    "$@" >"$log" 2>&1 </dev/null || status=$?
    ((status == 0)) || cat "$log" >&2
    rm -f "$log"
    return "$status"
}

# lock_build_folder wait|try: locks file descriptor 9 until it is closed. macOS has no flock program, but it has Perl.
lock_build_folder() {
    if ! has_program flock; then
        perl -MFcntl=:flock -e 'exit !flock(STDIN, LOCK_EX | ($ARGV[0] eq "try" ? LOCK_NB : 0))' "$1" <&9
    elif [[ $1 == try ]]; then
        flock -n 9
    else
        flock 9
    fi
}

# build_preset ROOT PRESET [options of cmake --build]: configures once, and again when the presets have changed; ninja itself sees to everything else.
# One build runs at a time in a folder. $niceness lowers the priority of the build.
build_preset() (
    cd "$1" || exit
    name=$2 folder=build/$2
    shift 2
    mkdir -p "$folder"
    exec 9>"$folder/.lock"
    lock_build_folder try || { say "waiting for the build that is under way in $folder" && lock_build_folder wait; }
    if [[ ! -f $folder/build.ninja || CMakePresets.json -nt $folder/.configured ]]; then
        say "configuring $folder"
        # A first attempt that fails must not leave its compiler in the cache.
        [[ -f $folder/build.ninja ]] || rm -f "$folder/CMakeCache.txt" "$folder/.configured"
        cmake --preset "$name" --log-level=NOTICE || exit
        touch "$folder/.configured"
    fi
    nice -n "${niceness:-0}" cmake --build --preset "$name" "$@"
)

# build_programs ROOT PRESET: builds both programs and their manual pages. Progress and errors go to the terminal.
build_programs() {
    [[ -x $1/build/$2/app/cli/lockscope-cli ]] || say "building Lockscope in build/$2; the first build takes several minutes"
    build_preset "$1" "$2" --target lockscope lockscope-cli manual && return
    complain "the build failed; the messages above give the cause"
    return 1
}
