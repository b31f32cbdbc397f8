# SPDX-License-Identifier: GPL-3.0-or-later
# The toolchain of the linters, sanitizers and fuzzers: Debian's Clang 22, with the standard library of the GCC on the PATH.
# By itself, Clang would take the library of Debian's GCC, which lacks parts of C++23.
set(CMAKE_C_COMPILER clang-22)
set(CMAKE_CXX_COMPILER clang++-22)

# Sets `result` to the folder that contains this file of GCC.
function(lockscope_gcc_folder result name)
    execute_process(COMMAND g++ -print-file-name=${name} OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    file(REAL_PATH "${path}" path)
    cmake_path(GET path PARENT_PATH folder)
    set(${result} "${folder}" PARENT_SCOPE)
endfunction()

lockscope_gcc_folder(gcc_installation libgcc.a)
lockscope_gcc_folder(gcc_runtime libstdc++.so)
set(CMAKE_CXX_FLAGS_INIT "--gcc-install-dir=${gcc_installation}")
set(CMAKE_BUILD_RPATH "${gcc_runtime}")
