find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg PrintSupport DBus)
find_package(QCustomPlotQt6 QUIET CONFIG)
if(TARGET QCustomPlotQt6::QCustomPlotQt6)
    set(qcustomplot QCustomPlotQt6::QCustomPlotQt6)
else()
    # Elsewhere than in Debian it comes without a CMake package, under one of these names.
    find_path(QCUSTOMPLOT_INCLUDE_DIR qcustomplot.h REQUIRED)
    find_library(QCUSTOMPLOT_LIBRARY NAMES QCustomPlotQt6 qcustomplot-qt6 qcustomplot REQUIRED)
    add_library(lockscope_qcustomplot INTERFACE)
    target_include_directories(lockscope_qcustomplot SYSTEM INTERFACE "${QCUSTOMPLOT_INCLUDE_DIR}")
    target_link_libraries(lockscope_qcustomplot INTERFACE "${QCUSTOMPLOT_LIBRARY}" Qt6::PrintSupport)
    set(qcustomplot lockscope_qcustomplot)
endif()
find_package(Qt6Keychain REQUIRED CONFIG)
file(GLOB_RECURSE ui_sources CONFIGURE_DEPENDS "*.h" "*.cpp"
    "${PROJECT_SOURCE_DIR}/core/base/platform/desktop/*.h" "${PROJECT_SOURCE_DIR}/core/base/platform/desktop/*.cpp")
# The plots have a target of their own: QCustomPlot's header is written with Qt's keywords, which this project does without, and takes
# longer to read than all the rest.
set(plot_sources ${ui_sources})
list(FILTER plot_sources INCLUDE REGEX "plot\\.(h|cpp)$")
# A million holds in a picture are the one hot path here.
set(lane_sources "${CMAKE_CURRENT_SOURCE_DIR}/past/timelinelanes.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/past/timelinepicture.cpp")
list(REMOVE_ITEM ui_sources ${plot_sources} ${lane_sources})
add_library(lockscope_plots OBJECT ${plot_sources})
target_include_directories(lockscope_plots PUBLIC "${PROJECT_SOURCE_DIR}/ui")
target_link_libraries(lockscope_plots PUBLIC lockscope_lab Qt6::Widgets ${qcustomplot})
target_compile_options(lockscope_plots PRIVATE -UQT_NO_KEYWORDS -UQT_NO_FOREACH ${LOCKSCOPE_LIGHTLY})
# Its header reads all of Qt by this one, of which it needs nothing: half of the time.
target_compile_definitions(lockscope_plots PRIVATE QT_QTPRINTSUPPORT_MODULE_H)
lockscope_run_moc(lockscope_plots)
lockscope_compile_together(lockscope_plots)

add_library(lockscope_lanes OBJECT ${lane_sources})
target_include_directories(lockscope_lanes PRIVATE "${PROJECT_SOURCE_DIR}/ui")
target_link_libraries(lockscope_lanes PRIVATE lockscope_lab Qt6::Widgets)
target_compile_options(lockscope_lanes PRIVATE ${hiredis_CFLAGS_OTHER}) # as the headers were compiled that it reuses
target_precompile_headers(lockscope_lanes REUSE_FROM lockscope_fast)
lockscope_compile_together(lockscope_lanes)

add_library(lockscope_ui STATIC ${ui_sources} $<TARGET_OBJECTS:lockscope_plots> $<TARGET_OBJECTS:lockscope_lanes>)
target_include_directories(lockscope_ui PUBLIC "${PROJECT_SOURCE_DIR}/ui")
target_link_libraries(lockscope_ui PUBLIC lockscope_lab Qt6::Widgets Qt6::Svg PRIVATE ${qcustomplot} Qt6Keychain::Qt6Keychain Qt6::DBus)
# What most files need and no more: each of them reads all of it.
target_precompile_headers(lockscope_ui PRIVATE
    <algorithm> <array> <chrono> <functional> <memory> <optional> <vector>
    <QCoreApplication> <QDateTime> <QFile> <QFutureWatcher> <QHeaderView> <QLabel> <QLocale> <QPushButton> <QTimer> <QVBoxLayout>
    <tl/expected.hpp>)
target_compile_options(lockscope_ui PRIVATE ${LOCKSCOPE_LIGHTLY})
lockscope_run_moc(lockscope_ui)
lockscope_compile_in_batches(lockscope_ui)
