file(GLOB gui_sources CONFIGURE_DEPENDS "*.h" "*.cpp")
add_executable(lockscope ${gui_sources})
lockscope_run_moc(lockscope)
target_include_directories(lockscope PRIVATE "${PROJECT_SOURCE_DIR}/app")
target_link_libraries(lockscope PRIVATE lockscope_ui)
target_compile_options(lockscope PRIVATE ${LOCKSCOPE_LIGHTLY})
target_compile_options(lockscope PRIVATE ${hiredis_CFLAGS_OTHER}) # the precompiled header was built with these
target_precompile_headers(lockscope REUSE_FROM lockscope_fast)
lockscope_compile_in_batches(lockscope)
lockscope_link_program(lockscope)
if(APPLE)
    # The icon is icons/lockscope.svg at 128, 256 and 512 pixels, packed by png2icns.
    set(icon "${PROJECT_SOURCE_DIR}/resources/macos/lockscope.icns")
    target_sources(lockscope PRIVATE "${icon}")
    set_source_files_properties("${icon}" PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
    set_target_properties(lockscope PROPERTIES MACOSX_BUNDLE ON MACOSX_BUNDLE_BUNDLE_VERSION "${PROJECT_VERSION}"
        MACOSX_BUNDLE_INFO_PLIST "${PROJECT_SOURCE_DIR}/resources/macos/Info.plist.in")
endif()
install(TARGETS lockscope BUNDLE DESTINATION Applications RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}")
