# The core library: no Gui, no Widgets. Rooms and their include order: docs/architecture.md.
file(GLOB_RECURSE core_sources RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS "*.h" "*.cpp")
list(FILTER core_sources EXCLUDE REGEX "^base/platform/desktop/") # part of lockscope_ui, so that the CLI needs no D-Bus
list(FILTER core_sources EXCLUDE REGEX "^lab/") # lab/CMakeLists.txt
set_source_files_properties(base/version.cpp PROPERTIES
    COMPILE_DEFINITIONS LOCKSCOPE_VERSION="${PROJECT_VERSION}" SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
# The hot paths, which tests/bench measures. The quick build optimizes only these fully; otherwise all sources get the same flags.
set(fast
    "redis/(command|link/(connection|linkwaiter|reply|respreader|serverlink|subscriber|transport|tcptransport|unixtransport))"
    "locks/(changes/changebacklog|evidence/contention|names/(credentialname|keypattern|namevocabulary|namewords|similarnames)|renewalrhythm|verdict)"
    "families/(familyregistry|libraryhabits|librarysection|lockrole|secretvalue|guessablevalue|publictoken|declared/(namepattern|nameindex|declaredfamily)|heuristics/(plainfamily|plainname[a-z]+rules))"
    "families/model/(lockholders|operatortoken|stringfamily|tokenshape|valuekind|recordfields|countednumber|serialisedtext)"
    "watch/(nodewatcher|watchengine|lockexaminer|quorumtable|watcheddatabases|load/[a-z]+|listening/[a-z]+|scanning/(scanner|scansplit|typeprobe|passrunner|scanreplica|keysampler|keyselector|keycrowds|possiblesample)|discovery/(keytemplate|nameshapes))"
    "watch/holds/(announcedholds|holdending|holdhistory|lossevidence)"
    "watch/state/(changetriage|droppedchanges|fieldowners|holdendings|holdreviewer|lockeventwriter|losscheck|renewalhistories|routinereads)"
    "watch/state/(knownlockreads|peergroups|slotcalendar)"
    "watch/state/(behaviourevidence|deadlinequeue|keyclassifier|lockdeadlines|lockstore|locktracker|lockverifier|verifyqueue|watchedlocks)"
    "trace/((effects|sums|waits|keys)/[a-z]+|commands/(command|hold)[a-z]+|node/(nodetrace|capturefilter))"
    "table/(brief[a-z]+|distincttext|groupfigures|listsections|lock[a-z]+)"
    "trends/(activitylog|activityorder|activityrhythm|activitytable|groupcensus|keytimes|liveactivity|locktrends|restingturns|slowdownfinder)"
    "assessment/(assessment|carriedevidence|evidenceledger|expirytally|holdfacts|holdidentity|holdlengths|advice/slowholds|ledger/[a-z]+|lockaccount|problemfinder|results/heldgroups|suspicions|rules/[a-z]+)"
    "base/text/jsonwriter"
    "reports/(lockjson|diagnosis/hold(chart|period|plot))"
    "alerts/(alertcondition|alertjudge|alertsubject|lockincidents)"
    "recording/(deltawriter|lockhistory|packedbytes|recordedlock|recording|recordingentries|historymaker|holdstatistics|holdsums|liveholds|segmentfile)"
    "recording/(entryreader|recordedscope|recordedstatus|segment(digest|holders|reader|writer)|summedhistory)")
set(fast_sources "")
foreach(names IN LISTS fast)
    set(found ${core_sources})
    list(FILTER found INCLUDE REGEX "^${names}\\.")
    if(NOT found)
        message(FATAL_ERROR "No source matches the hot path ${names}")
    endif()
    list(APPEND fast_sources ${found})
endforeach()

set(core_headers <algorithm> <chrono> <deque> <expected> <functional> <memory> <optional> <ranges> <vector>
    <QByteArray> <QCoreApplication> <QDateTime> <QElapsedTimer> <QFile> <QFuture> <QHash> <QJsonArray> <QJsonDocument> <QObject>
    <QSslSocket> <QString> <QTimer>)

function(lockscope_configure_core_part part)
    target_include_directories(${part} PUBLIC "${PROJECT_SOURCE_DIR}/core")
    target_link_libraries(${part}
        PUBLIC lockscope_config Qt6::Core Qt6::Network Qt6::Sql Qt6::Concurrent
        PRIVATE PkgConfig::hiredis ZLIB::ZLIB PkgConfig::zstd PkgConfig::yaml PkgConfig::zip)
    lockscope_run_moc(${part})
    lockscope_compile_in_batches(${part} ${ARGN})
endfunction()

if(LOCKSCOPE_MODULES)
    add_library(lockscope_core INTERFACE)
    list(REMOVE_ITEM core_modules base)
    foreach(module base ${core_modules}) # the others reuse the precompiled header of base
        set(sources ${core_sources})
        list(FILTER sources INCLUDE REGEX "^${module}/")
        list(TRANSFORM sources PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
        lockscope_add_library(lockscope_${module} ${sources})
        lockscope_configure_core_part(lockscope_${module})
        target_link_libraries(lockscope_${module} PUBLIC ${libraries_of_${module}})
        target_link_libraries(lockscope_core INTERFACE lockscope_${module})
        if(module STREQUAL "base")
            target_precompile_headers(lockscope_base PRIVATE ${core_headers})
        else()
            lockscope_reuse_core_headers(lockscope_${module})
        endif()
    endforeach()
    return()
endif()

list(REMOVE_ITEM core_sources ${fast_sources})
foreach(sources core_sources fast_sources)
    list(TRANSFORM ${sources} PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
endforeach()

add_library(lockscope_fast OBJECT ${fast_sources})
lockscope_add_library(lockscope_core ${core_sources} $<TARGET_OBJECTS:lockscope_fast>)
target_compile_options(lockscope_core PRIVATE ${LOCKSCOPE_LIGHTLY})
lockscope_configure_core_part(lockscope_fast OPTIMIZED)
lockscope_configure_core_part(lockscope_core)
if(NOT LOCKSCOPE_LARGE_BATCHES)
    target_precompile_headers(lockscope_fast PRIVATE ${core_headers})
elseif(LOCKSCOPE_SANITIZE)
    # Unoptimized, the sanitized tests take several times as long. With small batches, all of the core shares one precompiled
    # header, and therefore one level of optimization.
    target_compile_options(lockscope_fast PRIVATE -O1)
endif()
lockscope_reuse_core_headers(lockscope_core)
