# SPDX-License-Identifier: GPL-3.0-or-later
# Stops with one message if the compiler or Qt is too old. scripts/packages.sh has the same limits.
function(lockscope_require name found least)
    if(found STREQUAL "")
        set(problem "none was found")
    elseif(found VERSION_LESS least)
        set(problem "this system has ${found}")
    else()
        return()
    endif()
    # Leading spaces keep CMake from wrapping the lines.
    message(FATAL_ERROR " Lockscope needs ${name} ${least} or later, but ${problem}.\n"
        " Install a newer version, or run ./run.sh --conda to build from conda-forge without root.")
endfunction()

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    lockscope_require(GCC "${CMAKE_CXX_COMPILER_VERSION}" 16)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    lockscope_require(Clang "${CMAKE_CXX_COMPILER_VERSION}" 22)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "AppleClang")
    lockscope_require("Apple Clang" "${CMAKE_CXX_COMPILER_VERSION}" 17)
endif()

find_package(Qt6 6.4 QUIET CONFIG COMPONENTS Core)
if(NOT Qt6_VERSION)
    list(POP_FRONT Qt6_CONSIDERED_VERSIONS older_qt)
    lockscope_require(Qt "${older_qt}" 6.4)
endif()
