#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# toolchain.sh [FOLDER]: installs conda-forge's GCC and CMake in FOLDER, by default build/toolchain, without root. With FOLDER/bin first on
# the PATH, Lockscope builds against the libraries of this system, which must be a Linux with binutils and the headers of the C library.
set -euo pipefail
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
source "$root/scripts/packages.sh"

[[ $# -le 1 && ${1:-} != -* ]] || { complain "usage: toolchain.sh [FOLDER]" && exit 2; }
folder=$(realpath --canonicalize-missing "${1:-$root/build/toolchain}")
[[ $folder != *[][[:space:],:\;\']* ]] || { complain "conda-forge's compilers do not work in a path that contains spaces or any of [ ] , : ; '" && exit 2; }
triplet=$(uname -m)-conda-linux-gnu
platform=linux-$(uname -m | sed s/x86_64/64/)

# create NAME PACKAGE: each tool has its own environment, because the compiler would find the libraries that CMake depends on.
create() {
    run_quietly "$tool" create --yes --prefix "$folder/$1" --override-channels --channel conda-forge "$2" ||
        { complain "$tool could not install $2" && exit 2; }
}

# Programs find the compiler's runtime in a folder that has nothing else, so that no other library replaces one of the system.
# conda-forge's compiler would give every program an RPATH into its own environment.
collect_runtime() {
    sed -i 's/%{!static:-rpath [^}]*}//' "$folder/gcc/lib/gcc/$triplet"/*/specs
    mkdir "$folder/runtime"
    cp -P "$folder"/gcc/lib/lib{stdc++,gcc_s,atomic,*san}.so.* "$folder/runtime"
}

# write_driver NAME PROGRAM: a program with a static C++ runtime, such as an installed one, gets no path into this folder.
write_driver() {
    cat >"$folder/bin/$1" <<END
#!/bin/sh
case " \$* " in
*" -static-libstdc++ "*) ;;
*) set -- "\$@" '-Wl,-rpath,$folder/runtime' ;;
esac
exec '$folder/gcc/bin/$triplet-$2' --sysroot=/ "\$@"
END
    chmod +x "$folder/bin/$1"
}

wanted=$({ echo "$folder $least_gcc $least_cmake" && cat "${BASH_SOURCE[0]}"; } | cksum)
if [[ $(cat "$folder/.created" 2>/dev/null) != "$wanted" ]]; then
    tool=$(conda_tool)
    [[ -n $tool ]] || { complain "install micromamba, mamba or conda first; for example: $(conda_install_command)" && exit 2; }
    [[ -f $folder/.created || -z $(ls -A "$folder" 2>/dev/null) ]] || { complain "$folder is not empty; name a new folder" && exit 2; }
    say "installing GCC $least_gcc and CMake $least_cmake from conda-forge with $tool"
    rm -rf "${folder:?}"/{bin,cmake,gcc,runtime}
    mkdir -p "$folder/bin"
    : >"$folder/.created"
    create gcc "gxx_impl_$platform=$least_gcc"
    create cmake "cmake=$least_cmake"
    collect_runtime
    write_driver cc gcc
    write_driver gcc gcc
    write_driver c++ g++
    write_driver g++ g++
    ln -s ../cmake/bin/{cmake,cpack,ctest} "$folder/bin"
    echo "$wanted" >"$folder/.created"
fi
[[ :$PATH: == *":$folder/bin:"* ]] || say "to use this toolchain, run: export PATH=$folder/bin:\$PATH"
