# One INTERFACE target carries every compile rule, so that no folder sets flags of its own.
if(LOCKSCOPE_CONDA_ENVIRONMENT)
    list(PREPEND CMAKE_PREFIX_PATH "${LOCKSCOPE_CONDA_ENVIRONMENT}")
    set(CMAKE_DISABLE_FIND_PACKAGE_Qt6Keychain ON) # conda-forge has none for Qt 6, and the system's is built for another Qt
    if(LINUX)
        # The environment has no plain ar or ranlib, and the system may have none either.
        set(CMAKE_AR "${CMAKE_CXX_COMPILER_AR}")
        set(CMAKE_RANLIB "${CMAKE_CXX_COMPILER_RANLIB}")
    endif()
    # On Linux, cmake/carrylibraries.cmake then points the installed programs to copies of the libraries.
    set(CMAKE_INSTALL_RPATH "${LOCKSCOPE_CONDA_ENVIRONMENT}/lib")
    set(CMAKE_BUILD_WITH_INSTALL_RPATH ON)
endif()
include(LockscopeRequirements)
find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network Sql Concurrent)
# Not through Qt's LinguistTools package, for which Debian would also install Qt Designer, Qt Assistant and Qt Quick.
foreach(tool lrelease lupdate)
    string(TOUPPER ${tool} name)
    find_program(LOCKSCOPE_${name} NAMES ${tool} ${tool}-qt6 NAMES_PER_DIR REQUIRED NO_CMAKE_PATH NO_CMAKE_ENVIRONMENT_PATH
        HINTS "${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS}")
endforeach()
find_package(PkgConfig REQUIRED)
pkg_check_modules(hiredis REQUIRED IMPORTED_TARGET hiredis>=0.14.1)
find_package(ZLIB REQUIRED)
pkg_check_modules(zstd REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(yaml REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(zip REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(ncurses REQUIRED ncursesw)

# Later forms hold the date of each file, and a program would differ with every checkout.
set(LOCKSCOPE_RCC_OPTIONS --format-version 1)

# The project has no C++ modules, and the search for them would preprocess every source once more.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

add_library(lockscope_config INTERFACE)
target_compile_features(lockscope_config INTERFACE cxx_std_23)
target_compile_definitions(lockscope_config INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_CAST_FROM_BYTEARRAY QT_NO_URL_CAST_FROM_STRING
    QT_NO_FOREACH QT_NO_KEYWORDS QT_NO_NARROWING_CONVERSIONS_IN_CONNECT QT_USE_QSTRINGBUILDER)
target_compile_options(lockscope_config INTERFACE
    -Wall -Wextra -Wpedantic $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local> -Wnon-virtual-dtor -Woverloaded-virtual -Wcast-align -Wunused
    -fno-exceptions # errors are values; the code for unwinding takes a seventh of the time to compile
    $<$<BOOL:${LOCKSCOPE_WERROR}>:-Werror>)
if(LOCKSCOPE_GUI)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg)
    if(LOCKSCOPE_DBUS)
        find_package(Qt6DBus QUIET CONFIG HINTS "${Qt6_DIR}/..")
    else()
        set(Qt6DBus_FOUND FALSE) # Qt Gui may have found it for its own use
    endif()
    if(Qt6DBus_FOUND)
        find_package(Qt6Keychain QUIET CONFIG) # its use depends on D-Bus: core/base/platform/desktop/sessionbus.h
    else()
        message(NOTICE "Building without Qt D-Bus: the window will show no desktop notifications.")
        target_compile_definitions(lockscope_config INTERFACE LOCKSCOPE_NO_DBUS)
    endif()
    if(NOT Qt6Keychain_FOUND)
        message(NOTICE "Building without QtKeychain: the window will store no passwords.")
        target_compile_definitions(lockscope_config INTERFACE LOCKSCOPE_NO_KEYCHAIN)
    endif()
endif()
if(LOCKSCOPE_SHARED)
    # All targets get the same flag, because they share precompiled headers.
    target_compile_options(lockscope_config INTERFACE -fPIC)
    set(CMAKE_LINK_DEPENDS_NO_SHARED ON)
    set(CMAKE_BUILD_RPATH_USE_ORIGIN ON)
endif()
# Adds one of the project's libraries, which is shared if LOCKSCOPE_SHARED is set.
function(lockscope_add_library target)
    if(LOCKSCOPE_SHARED)
        add_library(${target} SHARED ${ARGN})
        set_target_properties(${target} PROPERTIES DEFINE_SYMBOL "") # a macro of its own would invalidate the precompiled header
    else()
        add_library(${target} STATIC ${ARGN})
    endif()
endfunction()
# A conda installation carries its runtime. Shared libraries and sanitizers need the one that the whole process uses.
if(LOCKSCOPE_STATIC_RUNTIME AND LINUX AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU"
        AND NOT (LOCKSCOPE_CONDA_ENVIRONMENT OR LOCKSCOPE_SHARED OR LOCKSCOPE_SANITIZE))
    include(CheckLinkerFlag)
    check_linker_flag(CXX -static-libstdc++ LOCKSCOPE_HAS_STATIC_RUNTIME) # some distributions package it separately
    if(LOCKSCOPE_HAS_STATIC_RUNTIME)
        # Qt still loads the system's libstdc++. The copy exports nothing, so that it replaces no part of that library.
        set(LOCKSCOPE_RUNTIME_OPTIONS -static-libstdc++ -static-libgcc LINKER:--exclude-libs,libstdc++.a)
    endif()
endif()
# Sets the link options of a program that is installed.
function(lockscope_link_program target)
    target_link_options(${target} PRIVATE ${LOCKSCOPE_RUNTIME_OPTIONS} ${LOCKSCOPE_QUICK_PROGRAM_OPTIONS})
endfunction()
if(LOCKSCOPE_QUICK_BUILD)
    include(LockscopeQuickBuild)
else()
    # Optimization and the linker are the packager's choice. As in the quick build, these targets go without a warning that
    # GCC gives wrongly when an expected that holds an error is moved.
    set(LOCKSCOPE_LIGHTLY $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
    function(lockscope_run_moc target)
        set_target_properties(${target} PROPERTIES AUTOMOC ON)
    endfunction()
endif()
if(LOCKSCOPE_SANITIZE)
    # With sanitizers GCC takes values of optional and expected for uninitialised that are not (its manual says so, under -fsanitize).
    target_compile_options(lockscope_config INTERFACE -fsanitize=${LOCKSCOPE_SANITIZE} -fno-omit-frame-pointer -g1
        $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
    target_link_options(lockscope_config INTERFACE -fsanitize=${LOCKSCOPE_SANITIZE})
    # The sanitizers miss a bad index that stays within the capacity of a Qt container.
    target_compile_definitions(lockscope_config INTERFACE QT_FORCE_ASSERTS)
    if(LOCKSCOPE_SANITIZE MATCHES "thread")
        target_sources(lockscope_config INTERFACE "${PROJECT_SOURCE_DIR}/cmake/threadsanitizer.cpp")
    endif()
endif()

# A batch needs up to 13 MB of memory per source, and batches that share a core evict each other's data from its cache.
# 4 GB stay free for the desktop.
if(LOCKSCOPE_BATCH GREATER 32)
    set(LOCKSCOPE_LARGE_BATCHES ON)
    math(EXPR jobs "(${megabytes} - 4096) / (13 * ${LOCKSCOPE_BATCH})")
    if(jobs LESS 1)
        set(jobs 1)
    elseif(cores GREATER 0 AND jobs GREATER cores)
        set(jobs ${cores})
    endif()
    set_property(GLOBAL APPEND PROPERTY JOB_POOLS lockscope_large_batches=${jobs})
endif()

# Sets `result` to the size that spreads `count` sources evenly over the fewest batches of up to `limit`, so that they finish together.
function(lockscope_even_batch_size result count limit)
    math(EXPR batches "(${count} + ${limit} - 1) / ${limit}")
    math(EXPR size "(${count} + ${batches} - 1) / ${batches}")
    set(${result} ${size} PARENT_SCOPE)
endfunction()

# Compiles the sources of a library in batches, because most of the time goes into headers and templates that a batch processes once. Names
# in unnamed namespaces must therefore be unique in the library. Small batches stay within one folder, so that a new file changes few of them.
# OPTIMIZED: a fully optimized source takes three times as long to compile, so a large batch gets a third as many.
function(lockscope_compile_in_batches target)
    if(LOCKSCOPE_BATCH LESS 1)
        return()
    endif()
    get_target_property(sources ${target} SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(FILTER sources EXCLUDE REGEX "/mocs\\.cpp$")
    list(SORT sources)
    set(size ${LOCKSCOPE_BATCH})
    if(LOCKSCOPE_LARGE_BATCHES)
        if("OPTIMIZED" IN_LIST ARGN)
            math(EXPR size "${size} / 3")
        endif()
        list(LENGTH sources count)
        lockscope_even_batch_size(size ${count} ${size})
        set_target_properties(${target} PROPERTIES JOB_POOL_COMPILE lockscope_large_batches)
    endif()
    set(room all)
    foreach(source IN LISTS sources)
        if(NOT LOCKSCOPE_LARGE_BATCHES)
            cmake_path(GET source PARENT_PATH room)
            file(RELATIVE_PATH room "${PROJECT_SOURCE_DIR}" "${room}")
            string(MAKE_C_IDENTIFIER "${room}" room)
        endif()
        math(EXPR batch "0${count_${room}} / ${size}")
        math(EXPR count_${room} "0${count_${room}} + 1")
        set_property(SOURCE "${source}" PROPERTY UNITY_GROUP ${room}_${batch})
    endforeach()
    # The output of moc needs all headers, some of which any batch has read. A large batch that starts first can afford it best.
    if(LOCKSCOPE_LARGE_BATCHES)
        set(batch 0)
    endif()
    set_property(SOURCE "${CMAKE_CURRENT_BINARY_DIR}/${target}_moc/mocs.cpp" PROPERTY UNITY_GROUP ${room}_${batch})
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    # In a batch GCC takes every source for a header, in which unnamed namespaces would be a fault.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endfunction()

# Uses the precompiled header of `source`, if it has one.
function(lockscope_reuse_headers target source)
    if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
        target_precompile_headers(${target} REUSE_FROM ${source})
    endif()
endfunction()

# Uses the precompiled header of the core. Large batches have none: all cores would wait for it longer than it saves.
function(lockscope_reuse_core_headers target)
    if(NOT LOCKSCOPE_LARGE_BATCHES)
        target_compile_options(${target} PRIVATE ${hiredis_CFLAGS_OTHER}) # the header was compiled with these
        if(LOCKSCOPE_MODULES)
            lockscope_reuse_headers(${target} lockscope_base)
        else()
            lockscope_reuse_headers(${target} lockscope_fast)
        endif()
    endif()
endfunction()

# Compiles the sources of a small library as one batch, if batches are enabled.
function(lockscope_compile_together target)
    if(LOCKSCOPE_BATCH GREATER 0)
        set_target_properties(${target} PROPERTIES UNITY_BUILD ON)
    endif()
endfunction()
