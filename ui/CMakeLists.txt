file(GLOB_RECURSE ui_sources CONFIGURE_DEPENDS "*.h" "*.cpp"
    "${PROJECT_SOURCE_DIR}/core/base/platform/desktop/*.h" "${PROJECT_SOURCE_DIR}/core/base/platform/desktop/*.cpp")
if(NOT Qt6Keychain_FOUND)
    list(FILTER ui_sources EXCLUDE REGEX "/(keychaintask|sessionbus)\\.(h|cpp)$")
endif()
# A million holds in a picture are the one hot path here.
set(lane_sources "${CMAKE_CURRENT_SOURCE_DIR}/past/timelinelanes.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/past/timelinepicture.cpp")
list(REMOVE_ITEM ui_sources ${lane_sources})

add_library(lockscope_lanes OBJECT ${lane_sources})
target_include_directories(lockscope_lanes PRIVATE "${PROJECT_SOURCE_DIR}/ui")
target_link_libraries(lockscope_lanes PRIVATE lockscope_lab Qt6::Widgets)
target_compile_options(lockscope_lanes PRIVATE ${hiredis_CFLAGS_OTHER}) # as the headers were compiled that it reuses
target_precompile_headers(lockscope_lanes REUSE_FROM lockscope_fast)
lockscope_compile_together(lockscope_lanes)

add_library(lockscope_ui STATIC ${ui_sources} $<TARGET_OBJECTS:lockscope_lanes>)
target_include_directories(lockscope_ui PUBLIC "${PROJECT_SOURCE_DIR}/ui")
target_link_libraries(lockscope_ui PUBLIC lockscope_lab Qt6::Widgets Qt6::Svg)
if(Qt6DBus_FOUND)
    target_link_libraries(lockscope_ui PUBLIC Qt6::DBus)
endif()
if(Qt6Keychain_FOUND)
    target_link_libraries(lockscope_ui PRIVATE Qt6Keychain::Qt6Keychain)
endif()
if(LOCKSCOPE_LARGE_BATCHES) # too few to repay a precompiled header of their own
    target_compile_options(lockscope_ui PRIVATE ${hiredis_CFLAGS_OTHER})
    target_precompile_headers(lockscope_ui REUSE_FROM lockscope_fast)
else()
    # What most files need and no more: each of them reads all of it.
    target_precompile_headers(lockscope_ui PRIVATE
        <algorithm> <array> <chrono> <functional> <memory> <optional> <vector>
        <QCoreApplication> <QDateTime> <QFile> <QFutureWatcher> <QHeaderView> <QLabel> <QLocale> <QPushButton> <QTimer> <QVBoxLayout>
        <tl/expected.hpp>)
endif()
target_compile_options(lockscope_ui PRIVATE ${LOCKSCOPE_LIGHTLY})
lockscope_run_moc(lockscope_ui)
lockscope_compile_in_batches(lockscope_ui)
