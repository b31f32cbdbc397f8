# Every tst_*.cpp below this folder is one test executable; its folder says what it links and how it is labelled.
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)

# Tests mostly wait; benchmarks are measured, and run on the same support.
if(LOCKSCOPE_BENCHMARKS)
    add_compile_options(${LOCKSCOPE_LIGHTLY})
elseif(LOCKSCOPE_QUICK_BUILD)
    add_compile_options($<$<CONFIG:Release>:-O0>)
endif()

# The compiler cache shares an object file between checkouts only if it contains no path. Qt Test defines two paths for
# QFINDTESTDATA, which no test uses; support/buildpaths.cpp alone receives the others.
get_target_property(qt_test_definitions Qt6::Test INTERFACE_COMPILE_DEFINITIONS)
list(FILTER qt_test_definitions EXCLUDE REGEX "^QT_TESTCASE_")
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS "${qt_test_definitions}")

# Every <QTest> is ours: see support/patience.h.
include_directories(BEFORE support/patient)

set(window_program "${PROJECT_BINARY_DIR}/app/gui/lockscope")
if(APPLE)
    string(APPEND window_program ".app/Contents/MacOS/lockscope")
endif()
set(build_paths LOCKSCOPE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" LOCKSCOPE_BINARY_DIR="${PROJECT_BINARY_DIR}"
    LOCKSCOPE_CLI="$<TARGET_FILE:lockscope-cli>" LOCKSCOPE_GUI_PROGRAM="${window_program}")
set_source_files_properties(support/buildpaths.cpp PROPERTIES
    COMPILE_DEFINITIONS "${build_paths}" SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# The model server replays millions of commands, so it is optimized.
file(GLOB replay_sources CONFIGURE_DEPENDS "support/replay/*.cpp")
add_library(lockscope_replay OBJECT ${replay_sources})
target_include_directories(lockscope_replay PRIVATE "${PROJECT_SOURCE_DIR}/tests")
target_link_libraries(lockscope_replay PRIVATE lockscope_lab Qt6::Test)
target_compile_options(lockscope_replay PRIVATE $<$<CONFIG:Release>:-O2>)
if(LOCKSCOPE_SANITIZE)
    target_compile_options(lockscope_replay PRIVATE -O1)
endif()
lockscope_compile_in_batches(lockscope_replay)

file(GLOB_RECURSE support_sources CONFIGURE_DEPENDS "support/*.h" "support/*.cpp")
list(REMOVE_ITEM support_sources ${replay_sources})
lockscope_add_library(lockscope_testsupport ${support_sources} $<TARGET_OBJECTS:lockscope_replay>)
target_include_directories(lockscope_testsupport PUBLIC "${PROJECT_SOURCE_DIR}/tests")
target_link_libraries(lockscope_testsupport PUBLIC lockscope_lab Qt6::Test PRIVATE ZLIB::ZLIB)
lockscope_run_moc(lockscope_testsupport)
lockscope_compile_in_batches(lockscope_testsupport)
set(test_headers <algorithm> <chrono> <deque> <expected> <functional> <memory> <optional> <vector>
    <QFile> <QFuture> <QJsonArray> <QJsonObject> <QProcess> <QRandomGenerator> <QSignalSpy> <QTest> <QTimer>)
target_precompile_headers(lockscope_testsupport PRIVATE ${test_headers})
if(LOCKSCOPE_GUI)
    file(GENERATE OUTPUT uitestheaders.cpp CONTENT "// The precompiled headers of the tests of ui.\n")
    add_library(lockscope_uitestheaders STATIC "${CMAKE_CURRENT_BINARY_DIR}/uitestheaders.cpp")
    target_link_libraries(lockscope_uitestheaders PRIVATE lockscope_ui Qt6::Test)
    target_precompile_headers(lockscope_uitestheaders PRIVATE ${test_headers} <QHeaderView> <QLabel> <QPushButton> <QVBoxLayout>)
endif()

# With LOCKSCOPE_MODULES, a unit test links only the modules and the support sources that it includes.
if(LOCKSCOPE_MODULES)
    file(GENERATE OUTPUT unittestheaders.cpp CONTENT "// The precompiled headers of the unit tests.\n")
    add_library(lockscope_unittestheaders STATIC "${CMAKE_CURRENT_BINARY_DIR}/unittestheaders.cpp")
    target_include_directories(lockscope_unittestheaders PUBLIC "${PROJECT_SOURCE_DIR}/tests")
    target_link_libraries(lockscope_unittestheaders PUBLIC lockscope_base Qt6::Test ZLIB::ZLIB)
    target_precompile_headers(lockscope_unittestheaders PRIVATE ${test_headers})
    foreach(name IN LISTS unit_test_support)
        add_library(lockscope_support_${name} STATIC EXCLUDE_FROM_ALL ${sources_of_${name}})
        target_link_libraries(lockscope_support_${name} PUBLIC lockscope_unittestheaders ${libraries_of_${name}})
        lockscope_reuse_headers(lockscope_support_${name} lockscope_unittestheaders)
        lockscope_run_moc(lockscope_support_${name})
    endforeach()
endif()

# The doors through which bytes of others come in: driven by libFuzzer (preset fuzz), and over the corpus by tst_corpus.
add_library(lockscope_fuzztargets STATIC fuzz/fuzztargets.h fuzz/fuzztargets.cpp fuzz/familytargets.cpp fuzz/connectiontargets.cpp
    fuzz/sharetargets.cpp fuzz/tracetargets.cpp fuzz/adaptertargets.cpp)
target_include_directories(lockscope_fuzztargets PUBLIC "${PROJECT_SOURCE_DIR}/tests")
target_link_libraries(lockscope_fuzztargets PUBLIC lockscope_lab Qt6::Test)
lockscope_reuse_headers(lockscope_fuzztargets lockscope_testsupport)
lockscope_compile_together(lockscope_fuzztargets)

# `tests_of_core` and the others build the tests of one folder.
foreach(label core app ui architecture docs fuzz integration sanitized)
    add_custom_target(tests_of_${label})
endforeach()

# CI runs these under ASan and UBSan too: parsers, recordings, connections, deployments, operations, traces and watches.
set(sanitized_tests
    "/tests/(fuzz|core/(recording|problems|operations|base|errors|families|table|trace|watch|redis|connections|deployment))/"
    "/tst_(alertfile|keyevent|markfile|evidenceledger|holdidentity|monitor[a-z]+|traceanalysis)\\.cpp$")
list(JOIN sanitized_tests "|" sanitized_tests)

# Hooks and the scripted kubectl start python3 very often, and the shim of a Python version manager is slower than they are.
set(test_tools "${CMAKE_CURRENT_BINARY_DIR}/tools")
file(MAKE_DIRECTORY "${test_tools}")
if(LINUX AND NOT LOCKSCOPE_CONDA_ENVIRONMENT)
    file(CREATE_LINK /usr/bin/python3 "${test_tools}/python3" SYMBOLIC) # a search of the PATH skips a dangling link
endif()

include(longtests.cmake)

# A program of one test, or of several: it then runs the one by whose name it is called.
function(lockscope_add_tests program label sources)
    set(compiled ${sources})
    list(TRANSFORM sources REPLACE "^.*/(tst_[a-z]+)\\.cpp$" "\\1" OUTPUT_VARIABLE names)
    list(LENGTH sources count)
    if(count GREATER 1)
        set(compiled "${CMAKE_CURRENT_BINARY_DIR}/${program}.cpp")
        list(JOIN sources "|" files)
        add_custom_command(OUTPUT "${compiled}"
            COMMAND "${CMAKE_COMMAND}" "-DOUTPUT=${compiled}" "-DFILES=${files}" -P "${PROJECT_SOURCE_DIR}/cmake/batchtests.cmake"
            DEPENDS ${sources} "${PROJECT_SOURCE_DIR}/cmake/batchtests.cmake" VERBATIM)
        set_property(GLOBAL APPEND PROPERTY LOCKSCOPE_TEST_MOCS "${compiled}") # read by tools, too
    endif()
    add_executable(${program} "${compiled}")
    add_dependencies(tests_of_${label} ${program})
    if(count GREATER 1) # GCC takes them for headers, in which unnamed namespaces would be a fault
        target_compile_options(${program} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
    endif()
    target_include_directories(${program} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/moc")
    if(NOT program IN_LIST unit_tests)
        target_link_libraries(${program} PRIVATE lockscope_testsupport lockscope_cli_commands)
        add_dependencies(${program} lockscope-cli)
    endif()
    if(program IN_LIST unit_tests)
        target_link_libraries(${program} PRIVATE lockscope_unittestheaders ${libraries_of_${program}})
        lockscope_reuse_headers(${program} lockscope_unittestheaders)
    elseif(label STREQUAL "ui")
        target_link_libraries(${program} PRIVATE lockscope_ui)
        lockscope_reuse_headers(${program} lockscope_uitestheaders)
        add_dependencies(${program} lockscope)
    else()
        lockscope_reuse_headers(${program} lockscope_testsupport)
    endif()
    # The linker keeps the first copy of each template and inline function. If that is a test's unoptimized copy, it slows down
    # the product's code too.
    if(LINUX AND LOCKSCOPE_QUICK_BUILD AND CMAKE_BUILD_TYPE STREQUAL "Release")
        set(optimized $<TARGET_FILE:lockscope_core> $<TARGET_FILE:lockscope_lab>)
        if(label STREQUAL "ui")
            list(APPEND optimized $<TARGET_FILE:lockscope_ui>)
        endif()
        target_link_options(${program} PRIVATE LINKER:--whole-archive ${optimized} LINKER:--no-whole-archive)
    endif()
    set(used_macros "")
    foreach(source name IN ZIP_LISTS sources names)
        set(moc "${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.moc")
        add_custom_command(OUTPUT "${moc}"
            COMMAND Qt6::moc $<$<BOOL:${LOCKSCOPE_GUI}>:-DLOCKSCOPE_HAS_GUI> "${source}" -o "${moc}"
            DEPENDS "${source}" VERBATIM COMMAND_EXPAND_LISTS) # without the GUI, the empty argument must disappear
        set_property(GLOBAL APPEND PROPERTY LOCKSCOPE_TEST_MOCS "${moc}")
        set_property(SOURCE "${compiled}" APPEND PROPERTY OBJECT_DEPENDS "${moc}")
        if(NOT name STREQUAL program)
            add_custom_command(TARGET ${program} POST_BUILD
                COMMAND "${CMAKE_COMMAND}" -E create_hardlink ${program} ${name} WORKING_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
            add_custom_target(${name} DEPENDS ${program})
        endif()
        if(name IN_LIST long_tests)
            add_test(NAME ${name} COMMAND "${CMAKE_COMMAND}" -E true)
        else()
            add_test(NAME ${name} COMMAND "${CMAKE_CURRENT_BINARY_DIR}/${name}")
        endif()
        set_tests_properties(${name} PROPERTIES
            LABELS "${label}" TIMEOUT 300 ENVIRONMENT_MODIFICATION "PATH=path_list_prepend:${test_tools}"
            ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;TERM=xterm;XDG_CONFIG_HOME=${PROJECT_BINARY_DIR}/test-home/${name}/config;XDG_DATA_HOME=${PROJECT_BINARY_DIR}/test-home/${name}/data")
        # Without optimization, the review of tst_overload's 50,000 locks takes minutes. CI runs it in the release build.
        if(source MATCHES "${sanitized_tests}" AND NOT name STREQUAL "tst_overload")
            set_property(TEST ${name} APPEND PROPERTY LABELS sanitized)
            add_dependencies(tests_of_sanitized ${program})
        endif()
        file(STRINGS "${source}" seeded REGEX "testSeed\\(\\)" LIMIT_COUNT 1)
        if(seeded)
            set_property(TEST ${name} APPEND PROPERTY LABELS seeded)
        endif()
        file(STRINGS "${source}" macros REGEX "LOCKSCOPE_(CMAKE|LUPDATE|HAS_GUI)" LIMIT_COUNT 1)
        string(APPEND used_macros "${macros}")
    endforeach()
    if(used_macros)
        target_compile_definitions(${program} PRIVATE
            LOCKSCOPE_CMAKE="${CMAKE_COMMAND}" LOCKSCOPE_LUPDATE="${LOCKSCOPE_LUPDATE}" $<$<BOOL:${LOCKSCOPE_GUI}>:LOCKSCOPE_HAS_GUI>)
    endif()
endfunction()

# Most of a test's compile time goes into headers and templates, which a batch processes once. A test needs as much memory as
# four sources of a library.
set(tests_together 12)
if(LOCKSCOPE_BATCH LESS 12 OR LOCKSCOPE_MODULES)
    set(tests_together 1)
elseif(LOCKSCOPE_BATCH GREATER 48)
    math(EXPR tests_together "${LOCKSCOPE_BATCH} / 4")
endif()
file(GLOB_RECURSE test_sources CONFIGURE_DEPENDS "tst_*.cpp")
set(groups "")
foreach(source IN LISTS test_sources)
    file(RELATIVE_PATH relative "${CMAKE_CURRENT_SOURCE_DIR}" "${source}")
    string(REGEX REPLACE "/.*" "" label "${relative}")
    if(label STREQUAL "ui" AND NOT LOCKSCOPE_GUI)
        continue()
    endif()
    # A template specialization or a custom main() cannot move into the namespace that a batch gives each test.
    file(STRINGS "${source}" alone REGEX "^(Q_DECLARE_METATYPE|template <>|int main)" LIMIT_COUNT 1)
    if(tests_together EQUAL 1 OR alone OR relative MATCHES "tst_corpus")
        get_filename_component(name "${source}" NAME_WE)
        lockscope_add_tests(${name} ${label} "${source}")
        continue()
    endif()
    # Separate batches keep the sanitized build from compiling tests that it does not run.
    set(group ${label})
    if(source MATCHES "${sanitized_tests}")
        string(APPEND group _sanitized)
    endif()
    list(APPEND groups ${group})
    list(APPEND sources_${group} "${source}")
endforeach()
list(REMOVE_DUPLICATES groups)
foreach(group IN LISTS groups)
    string(REPLACE _sanitized "" label ${group})
    list(LENGTH sources_${group} count)
    lockscope_even_batch_size(size ${count} ${tests_together})
    set(batch 0)
    while(sources_${group})
        list(SUBLIST sources_${group} 0 ${size} together)
        list(REMOVE_ITEM sources_${group} ${together})
        lockscope_add_tests(tests_${group}_${batch} ${label} "${together}")
        if(LOCKSCOPE_LARGE_BATCHES)
            set_target_properties(tests_${group}_${batch} PROPERTIES JOB_POOL_COMPILE lockscope_large_batches)
        endif()
        math(EXPR batch "${batch} + 1")
    endwhile()
endforeach()
target_link_libraries(tst_corpus PRIVATE lockscope_fuzztargets)
get_property(test_mocs GLOBAL PROPERTY LOCKSCOPE_TEST_MOCS)
add_custom_target(test_mocs DEPENDS ${test_mocs})
if(LOCKSCOPE_QUICK_BUILD)
    add_dependencies(moc test_mocs)
endif()

# tst_platform again, against the POSIX fallbacks of core/base/platform.
file(GLOB platform_sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/core/base/platform/*.cpp")
list(FILTER platform_sources EXCLUDE REGEX "/sleepwatcher\\.cpp$") # has no fallback, and needs moc
add_executable(tst_platformposix core/base/platform/tst_platform.cpp ${platform_sources})
target_compile_definitions(tst_platformposix PRIVATE LOCKSCOPE_LINUX_CALLS=0)
target_include_directories(tst_platformposix PRIVATE "${PROJECT_SOURCE_DIR}/core" "${CMAKE_CURRENT_BINARY_DIR}/posix_moc")
target_link_libraries(tst_platformposix PRIVATE lockscope_config Qt6::Test)
file(MAKE_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/posix_moc")
qt_generate_moc(core/base/platform/tst_platform.cpp "${CMAKE_CURRENT_BINARY_DIR}/posix_moc/tst_platform.moc")
target_sources(tst_platformposix PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/posix_moc/tst_platform.moc")
lockscope_compile_together(tst_platformposix)
set_target_properties(tst_platformposix PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
add_dependencies(tests_of_core tst_platformposix)
add_test(NAME tst_platformposix COMMAND tst_platformposix)
set_tests_properties(tst_platformposix PROPERTIES LABELS core TIMEOUT 300 ENVIRONMENT LC_ALL=C.UTF-8)

# The scripts that run the benchmarks and write their figures into the manual.
add_custom_target(tst_benchscripts)
add_test(NAME tst_benchscripts COMMAND "${CMAKE_COMMAND}" -E env python3 -B "${CMAKE_CURRENT_SOURCE_DIR}/bench/tst_benchscripts.py")
set_tests_properties(tst_benchscripts PROPERTIES LABELS docs TIMEOUT 300 ENVIRONMENT LC_ALL=C.UTF-8
    ENVIRONMENT_MODIFICATION "PATH=path_list_prepend:${test_tools}")

# These keep several threads or servers busy, so each counts as three tests. They run last whatever their cost, because ctest
# gives every slot that becomes free to a smaller test.
set_tests_properties(tst_overload tst_truth tst_corpus tst_historytruth tst_stresstopologies PROPERTIES PROCESSORS 3)
# Their results depend on the server's version, so CI runs them on current servers too.
set_property(TEST tst_aclactions tst_busycache tst_changefeed tst_cliholders tst_clisidekeys tst_cliwholehold tst_hashfields
    tst_holdendings tst_notouch tst_releaseinvariants tst_sampledwatch tst_scansplit tst_structurelocks
    APPEND PROPERTY LABELS versioned)
# The longest first, also where ctest has not yet seen how long they take.
set_tests_properties(tst_problemalerts tst_verdictinvariants tst_causes
    tst_cliservermemory tst_climemory tst_sharing tst_clianswers tst_cliservercopies tst_clisidekeys PROPERTIES COST 90)
set_tests_properties(tst_clialerts tst_connectionprobe tst_watchload tst_scanreplica tst_stressrun tst_outages tst_cliillserver
    tst_clilockedchild tst_changefeed tst_clusterwatch tst_acl tst_labfaults tst_pollwatch tst_sharedserver
    tst_announcements tst_jobrecords tst_releaseevidence tst_releaseproperties tst_install
    tst_sentinelwatch tst_busycache tst_adviceproperty PROPERTIES COST 30)
# These take over a minute, and much longer on a loaded machine.
# QtTest has its own limit of 300 s, which Qt 6.4 can apply to all rows of a function together.
foreach(name tst_scenarios tst_lockmistakes tst_rarelockmistakes tst_quorumchecks tst_stresstopologies tst_problemalerts
    tst_soundlocks tst_fixedttl tst_labguide tst_verdictinvariants tst_writefaults tst_clistressverdicts tst_causes
    tst_overload tst_watchload tst_contention tst_tracecounts tst_traceanalysis tst_quickreads)
    set_property(TEST ${name} PROPERTY TIMEOUT 900)
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
endforeach()

add_dependencies(tst_install manual)
if(LOCKSCOPE_GUI)
    add_dependencies(tst_install lockscope)
endif()
if(LOCKSCOPE_SHARED) # the shared libraries are not installed
    set_tests_properties(tst_install PROPERTIES DISABLED ON)
endif()

if(LOCKSCOPE_GUI)
    set_tests_properties(tst_program tst_auditwindow tst_windowalerts tst_livepages tst_shellwindow
        tst_watchboard tst_accessibility tst_stresslab tst_boardtrace tst_tracedproblems tst_states tst_monitor tst_tabs tst_writtenholds
        PROPERTIES COST 30)
    set_property(TEST tst_labchecks PROPERTY TIMEOUT 900)
    # Types into the real program as an operator would; TypedProgram names it in $QT_QPA_GENERIC_PLUGINS.
    find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)
    add_library(lockscope_typist MODULE ui/gui/typist.cpp)
    target_link_libraries(lockscope_typist PRIVATE Qt6::Widgets Qt6::Test)
    set_target_properties(lockscope_typist PROPERTIES AUTOMOC ON LIBRARY_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/plugins/generic")
    foreach(name tst_programend tst_programsecrets tst_secretservice)
        add_dependencies(${name} lockscope_typist)
    endforeach()
endif()

lockscope_add_test_parts()
include("${PROJECT_SOURCE_DIR}/cmake/LockscopeQuickSet.cmake")
include(quickset.cmake)

# cmake --build --preset dev --target update_families, after what a lock family says of itself has changed.
add_custom_target(update_families COMMAND "${CMAKE_CURRENT_BINARY_DIR}/tst_familytable" --update VERBATIM)
add_dependencies(update_families tst_familytable)

if(LOCKSCOPE_FUZZERS)
    foreach(target share announcement resp uri channel family familyfile text glob recording serverwords connectionexport savedconnections monitor adapter)
        add_executable(fuzz_${target} fuzz/fuzzmain.cpp)
        target_compile_definitions(fuzz_${target} PRIVATE LOCKSCOPE_FUZZ_TARGET=${target})
        target_link_libraries(fuzz_${target} PRIVATE lockscope_fuzztargets)
        target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer)
    endforeach()
endif()

if(LOCKSCOPE_BENCHMARKS)
    add_subdirectory(bench)
endif()
