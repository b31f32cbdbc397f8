# SPDX-License-Identifier: GPL-3.0-or-later
# LOCKSCOPE_MODULES: reads from the #include lines which libraries each module and each unit test needs. The build scans
# the sources again after an edit, and configures again only if the result has changed.
if(NOT LOCKSCOPE_SHARED OR NOT LOCKSCOPE_QUICK_BUILD)
    message(FATAL_ERROR "LOCKSCOPE_MODULES requires LOCKSCOPE_SHARED and LOCKSCOPE_QUICK_BUILD")
endif()

find_program(LOCKSCOPE_PYTHON python3 REQUIRED)
set(module_needs "${PROJECT_BINARY_DIR}/moduleneeds.cmake")
set(module_scanner "${PROJECT_SOURCE_DIR}/scripts/module_needs.py")
set(scan_modules "${LOCKSCOPE_PYTHON}" -B "${module_scanner}" "${PROJECT_SOURCE_DIR}" "${module_needs}")
execute_process(COMMAND ${scan_modules} COMMAND_ERROR_IS_FATAL ANY)
include("${module_needs}")

file(GLOB_RECURSE scanned_files CONFIGURE_DEPENDS
    core/*.h core/*.cpp tests/core/*.h tests/core/*.cpp tests/support/*.h tests/support/*.cpp)
add_custom_command(OUTPUT "${module_needs}" COMMAND ${scan_modules} DEPENDS "${module_scanner}" ${scanned_files}
    COMMENT "Scanning the includes" VERBATIM)
add_custom_target(module_needs DEPENDS "${module_needs}")
