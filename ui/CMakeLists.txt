file(GLOB_RECURSE ui_sources CONFIGURE_DEPENDS "*.h" "*.cpp"
    "${PROJECT_SOURCE_DIR}/core/base/platform/desktop/*.h" "${PROJECT_SOURCE_DIR}/core/base/platform/desktop/*.cpp")
if(NOT Qt6Keychain_FOUND)
    list(FILTER ui_sources EXCLUDE REGEX "/(keychaintask|sessionbus)\\.(h|cpp)$")
endif()

lockscope_add_library(lockscope_ui ${ui_sources})
target_include_directories(lockscope_ui PUBLIC "${PROJECT_SOURCE_DIR}/ui")
target_link_libraries(lockscope_ui PUBLIC lockscope_lab Qt6::Widgets Qt6::Svg)
if(Qt6DBus_FOUND)
    target_link_libraries(lockscope_ui PUBLIC Qt6::DBus)
endif()
if(Qt6Keychain_FOUND)
    target_link_libraries(lockscope_ui PRIVATE Qt6Keychain::Qt6Keychain)
endif()
if(NOT LOCKSCOPE_LARGE_BATCHES)
    # What most files need and no more: each of them reads all of it.
    target_precompile_headers(lockscope_ui PRIVATE
        <algorithm> <array> <chrono> <functional> <memory> <optional> <vector>
        <QCoreApplication> <QDateTime> <QFile> <QFutureWatcher> <QHeaderView> <QLabel> <QLocale> <QPushButton> <QTimer> <QVBoxLayout>
        <expected>)
endif()
target_compile_options(lockscope_ui PRIVATE ${LOCKSCOPE_LIGHTLY})
lockscope_run_moc(lockscope_ui)
lockscope_compile_in_batches(lockscope_ui)
