# SPDX-License-Identifier: GPL-3.0-or-later
# Run by `cmake --install` of a Linux build from the conda ENVIRONMENT, which is deleted with the checkout. Moves the PROGRAMS (given by
# their paths in the build folder) from BINDIR to lib/lockscope, copies what they need to that folder, and leaves launchers in BINDIR.
# The copy keeps the layout of the environment, because Qt finds its plugins and translations relative to its libraries.
cmake_policy(VERSION 4.4)
cmake_path(ABSOLUTE_PATH CMAKE_INSTALL_PREFIX NORMALIZE OUTPUT_VARIABLE prefix)
cmake_path(ABSOLUTE_PATH BINDIR BASE_DIRECTORY "${prefix}")
cmake_path(APPEND prefix lib lockscope OUTPUT_VARIABLE private)

set(loaded bin/redis-server lib/qt6/plugins/sqldrivers/libqsqlite.so lib/qt6/plugins/tls/libqopensslbackend.so)
set(data share/qt6/translations/qtbase_zh_CN.qm share/terminfo/[astvx]/* share/terminfo/l/linux)
if(PROGRAMS MATCHES "/lockscope(;|$)")
    foreach(plugin IN ITEMS platforms/libqxcb platforms/libqwayland* platforms/libqoffscreen wayland-shell-integration/libxdg-shell
            wayland-decoration-client/* platforminputcontexts/* platformthemes/* imageformats/libqsvg iconengines/*)
        list(APPEND loaded lib/qt6/plugins/${plugin}.so)
    endforeach()
    list(APPEND data fonts/DejaVuSans.ttf fonts/Inconsolata-*.ttf)
endif()
list(TRANSFORM loaded PREPEND "${ENVIRONMENT}/")
list(TRANSFORM data PREPEND "${ENVIRONMENT}/")
file(GLOB loaded ${loaded})
file(GLOB data ${data})

execute_process(COMMAND ldd ${PROGRAMS} ${loaded} OUTPUT_VARIABLE listing COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\t\n /]+ =>" libraries "${listing}")
list(REMOVE_DUPLICATES libraries)
list(TRANSFORM libraries REPLACE " =>" "")
list(TRANSFORM libraries PREPEND "${ENVIRONMENT}/lib/")
file(GLOB libraries ${libraries}) # drops the C library, which is the system's

message(STATUS "Installing libraries: ${private}")
foreach(file IN LISTS loaded libraries data)
    cmake_path(RELATIVE_PATH file BASE_DIRECTORY "${ENVIRONMENT}" OUTPUT_VARIABLE relative)
    cmake_path(GET relative PARENT_PATH folder)
    cmake_path(GET relative FILENAME name)
    file(REAL_PATH "${file}" file)
    file(INSTALL "${file}" DESTINATION "${private}/${folder}" RENAME "${name}" USE_SOURCE_PERMISSIONS MESSAGE_NEVER)
endforeach()
file(INSTALL "${CMAKE_CURRENT_LIST_DIR}/fonts.conf" DESTINATION "${private}/fonts" MESSAGE_NEVER)

file(RELATIVE_PATH PRIVATE_FROM_BINDIR "${BINDIR}" "${private}")
foreach(program IN LISTS PROGRAMS)
    cmake_path(GET program FILENAME name)
    file(RPATH_SET FILE "$ENV{DESTDIR}${BINDIR}/${name}" NEW_RPATH "$ORIGIN/../lib")
    file(INSTALL "$ENV{DESTDIR}${BINDIR}/${name}" DESTINATION "${private}/bin" USE_SOURCE_PERMISSIONS)
    file(REMOVE "$ENV{DESTDIR}${BINDIR}/${name}")
    configure_file("${CMAKE_CURRENT_LIST_DIR}/launcher.sh.in" "$ENV{DESTDIR}${BINDIR}/${name}" @ONLY)
endforeach()
