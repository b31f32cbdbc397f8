# The commands are a library of their own, so that tests run them with buffers for their streams.
file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS "*.h" "*.cpp")
list(REMOVE_ITEM cli_sources "${CMAKE_CURRENT_SOURCE_DIR}/main.cpp")
lockscope_add_library(lockscope_cli_commands ${cli_sources})
target_include_directories(lockscope_cli_commands PUBLIC "${PROJECT_SOURCE_DIR}/app")
target_link_libraries(lockscope_cli_commands PUBLIC lockscope_lab)
target_link_libraries(lockscope_cli_commands PRIVATE ${ncurses_LINK_LIBRARIES}) # its flags are set already, and would cost the precompiled header
target_compile_options(lockscope_cli_commands PRIVATE ${LOCKSCOPE_LIGHTLY}) # no hot path
lockscope_reuse_core_headers(lockscope_cli_commands)
lockscope_run_moc(lockscope_cli_commands)
lockscope_compile_in_batches(lockscope_cli_commands)
set_source_files_properties(tui/terminal.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # curses.h has macros for common words
add_executable(lockscope-cli main.cpp)
target_link_libraries(lockscope-cli PRIVATE lockscope_cli_commands)
lockscope_link_program(lockscope-cli)
install(TARGETS lockscope-cli RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}")
