# SPDX-License-Identifier: GPL-3.0-or-later
# The shortcuts of LOCKSCOPE_QUICK_BUILD, which run.sh and the development presets use. LOCKSCOPE_LIGHTLY holds the flags of
# the targets that contain no hot path.
include(CheckCXXCompilerFlag)

find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${PROJECT_SOURCE_DIR}/cmake/cachedcompile.sh" "${CCACHE_PROGRAM}" "${PROJECT_SOURCE_DIR}")

    # __FILE__ and the debug information then name no checkout, so that another checkout can use the same objects.
    target_compile_options(lockscope_config INTERFACE "-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.")

    # Clang's precompiled headers contain the paths of their checkout. Large batches gain little from any precompiled header.
    if(LOCKSCOPE_BATCH GREATER 32)
        set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
    endif()
endif()

# Some two hundred tests are linked: mold takes a fifth of the time.
find_program(MOLD_PROGRAM mold)
if(MOLD_PROGRAM AND NOT LOCKSCOPE_CONDA_ENVIRONMENT AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_link_options(-fuse-ld=mold)
endif()

# -O3 costs build time and was not measured to bring anything. What waits for people and servers is optimised lightly: that takes
# a third off its time to compile. GCC's manual says of -Wmaybe-uninitialized that it errs the more the less is optimised.
string(REPLACE "-O3" "-O2" CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
set(LOCKSCOPE_LIGHTLY $<$<CONFIG:Release>:-Og> $<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:-Wno-maybe-uninitialized>)
# With GCC, -O2 turns these on, and no precompiled header is read where they differ.
check_cxx_compiler_flag(-munroll-only-small-loops LOCKSCOPE_UNROLLS_SMALL_LOOPS)
if(LOCKSCOPE_UNROLLS_SMALL_LOOPS)
    list(APPEND LOCKSCOPE_LIGHTLY $<$<CONFIG:Release>:-munroll-only-small-loops> $<$<CONFIG:Release>:-mvzeroupper>)
endif()

# GCC tidies its memory after every 128 MB: a twelfth of its time, and nothing that a machine of today needs.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(lockscope_config INTERFACE --param=ggc-min-heapsize=524288)
endif()

# What is installed loads only what it uses, cannot be bent after its start, and has the same bytes wherever it is built: mold may be there or not.
if(LINUX)
    set(LOCKSCOPE_QUICK_PROGRAM_OPTIONS $<$<CONFIG:Release>:-fuse-ld=bfd> $<$<CONFIG:Release>:LINKER:--as-needed,-z,relro,-z,now>)
endif()

add_custom_target(moc COMMENT "All that moc generates, for tools that read the sources one by one")

# What AUTOMOC does, 30 times as fast: moc needs none of Qt's headers, and with AUTOMOC spends nearly all of its time in them.
function(lockscope_run_moc target)
    get_target_property(files ${target} SOURCES)
    list(FILTER files INCLUDE REGEX "\\.(h|cpp)$")
    list(JOIN files "|" listed)
    set(folder "${CMAKE_CURRENT_BINARY_DIR}/${target}_moc")
    add_custom_command(OUTPUT "${folder}/mocs.cpp"
        COMMAND "${CMAKE_COMMAND}" "-DMOC=$<TARGET_FILE:Qt6::moc>" "-DFOLDER=${folder}" "-DFILES=${listed}" -P "${PROJECT_SOURCE_DIR}/cmake/runmoc.cmake"
        DEPENDS ${files} "${PROJECT_SOURCE_DIR}/cmake/runmoc.cmake"
        COMMENT "Running moc for ${target}" VERBATIM)
    add_custom_target(${target}_moc DEPENDS "${folder}/mocs.cpp")
    add_dependencies(moc ${target}_moc)
    target_sources(${target} PRIVATE "${folder}/mocs.cpp")
    target_include_directories(${target} PRIVATE "${folder}")
endfunction()
