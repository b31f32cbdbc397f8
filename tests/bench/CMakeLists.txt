# Every bench_*.cpp is one program that prints one JSON object a line (benchreport.h); tests/bench/run runs them all.
add_custom_target(benchmarks)
if(LOCKSCOPE_QUICK_BUILD)
    add_compile_options($<$<CONFIG:Release>:-O2>)
endif()
file(GLOB bench_sources CONFIGURE_DEPENDS "bench_*.cpp")
foreach(source IN LISTS bench_sources)
    get_filename_component(name "${source}" NAME_WE)
    if(name MATCHES "^bench_(alerts|share|table|startup|tabs|monitor|live|proxy|page|pagelists)$" AND NOT LOCKSCOPE_GUI)
        continue()
    endif()
    if(name STREQUAL "bench_batch" AND NOT LOCKSCOPE_GUI)
        continue()
    endif()
    add_executable(${name} "${source}")
    target_link_libraries(${name} PRIVATE lockscope_testsupport lockscope_cli_commands)
    add_dependencies(${name} lockscope-cli)
    add_dependencies(benchmarks ${name})
    if(name MATCHES "^bench_(alerts|share|table|live|proxy|page|pagelists)$")
        target_link_libraries(${name} PRIVATE lockscope_ui)
    elseif(name STREQUAL "bench_operations")
        # What the core is compared with; nothing else of the project speaks to hiredis outside core/redis.
        target_link_libraries(${name} PRIVATE PkgConfig::hiredis)
    elseif(name MATCHES "^bench_(startup|tabs|monitor)$")
        add_dependencies(${name} lockscope)
    elseif(name STREQUAL "bench_batch")
        target_link_libraries(${name} PRIVATE lockscope_ui)
    elseif(name STREQUAL "bench_stress")
        target_link_libraries(${name} PRIVATE PkgConfig::hiredis) # the plain client that it is measured against
    elseif(name STREQUAL "bench_adapters")
        target_link_libraries(${name} PRIVATE PkgConfig::hiredis) # the lock in its adapter
    endif()
endforeach()

# These benchmarks are scripts, which need only the paths of the programs.
if(LOCKSCOPE_GUI)
    file(GENERATE OUTPUT bench_idle
        CONTENT "#!/bin/sh\nexec python3 -B '${CMAKE_CURRENT_SOURCE_DIR}/bench_idle.py' '$<TARGET_FILE:lockscope>' '$<TARGET_FILE:lockscope-cli>'\n"
        FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
    add_dependencies(benchmarks lockscope)
endif()
file(GENERATE OUTPUT bench_record
    CONTENT "#!/bin/sh\nexec python3 -B '${CMAKE_CURRENT_SOURCE_DIR}/bench_record.py' '$<TARGET_FILE:lockscope-cli>'\n"
    FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
