# Translations live in the core library (:/i18n, read by base/text/translations.cpp), the icon in the ui library (:/icons).
set(translation_files
    "${CMAKE_CURRENT_SOURCE_DIR}/translations/lockscope_en.ts" # plural forms only
    "${CMAKE_CURRENT_SOURCE_DIR}/translations/lockscope_zh_CN.ts")

# lupdate reads C++ only: what the data file says to people is written down for it.
set(data_file families/shipped.conf)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${data_file})
set(data_texts "")
foreach(entry IN ITEMS afterwards:Afterwards danger:Afterwards evidence:Rules waiters:Waiters release:Recipes)
    string(REPLACE ":" ";" entry "${entry}")
    list(GET entry 0 key)
    list(GET entry 1 context)
    file(STRINGS ${data_file} lines REGEX "^${key} = ")
    foreach(line IN LISTS lines)
        string(REGEX REPLACE "^${key} = " "" text "${line}")
        string(REGEX REPLACE "([\\\"])" "\\\\\\1" text "${text}")
        string(APPEND data_texts "QT_TRANSLATE_NOOP(\"lockscope::${context}\", \"${text}\")\n")
    endforeach()
endforeach()
file(CONFIGURE OUTPUT datatexts.cpp CONTENT "${data_texts}" @ONLY)

# cmake --build --preset dev --target update_translations, after texts have changed.
set(translated_folders "${PROJECT_SOURCE_DIR}/core" "${PROJECT_SOURCE_DIR}/ui" "${PROJECT_SOURCE_DIR}/app"
    "${CMAKE_CURRENT_BINARY_DIR}/datatexts.cpp")
add_custom_target(update_translations
    COMMAND "${LOCKSCOPE_LUPDATE}" -silent -locations none -no-obsolete -source-language en_US -target-language en_US -pluralonly
        ${translated_folders} -ts translations/lockscope_en.ts
    COMMAND "${LOCKSCOPE_LUPDATE}" -silent -locations none -no-obsolete -source-language en_US -target-language zh_CN
        ${translated_folders} -ts translations/lockscope_zh_CN.ts
    WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}" VERBATIM)

foreach(translation IN LISTS translation_files)
    get_filename_component(name "${translation}" NAME_WE)
    set(compiled "${CMAKE_CURRENT_BINARY_DIR}/i18n/${name}.qm")
    add_custom_command(OUTPUT "${compiled}"
        COMMAND "${CMAKE_COMMAND}" -E make_directory "${CMAKE_CURRENT_BINARY_DIR}/i18n"
        COMMAND "${LOCKSCOPE_LRELEASE}" -silent "${translation}" -qm "${compiled}"
        DEPENDS "${translation}" VERBATIM)
    list(APPEND compiled_translations "${compiled}")
endforeach()
set(core_library lockscope_core)
if(LOCKSCOPE_MODULES)
    set(core_library lockscope_base)
endif()
qt_add_resources(${core_library} translations
    PREFIX "/i18n" BASE "${CMAKE_CURRENT_BINARY_DIR}/i18n" OPTIONS ${LOCKSCOPE_RCC_OPTIONS}
    FILES ${compiled_translations})

qt_add_resources(${core_library} families PREFIX "/families" BASE families OPTIONS ${LOCKSCOPE_RCC_OPTIONS}
    FILES families/shipped.conf families/words.conf)

# For those who watch with Prometheus, and for systemd: docs/reference/recorder.md.
install(FILES monitoring/prometheus-rules.yml monitoring/grafana-dashboard.json kubernetes/lockscope-recorder.yaml
    DESTINATION "${CMAKE_INSTALL_DATADIR}/lockscope")
install(FILES "systemd/lockscope-record@.service" DESTINATION lib/systemd/system)
install(FILES systemd/lockscope.sysusers DESTINATION lib/sysusers.d RENAME lockscope.conf)
install(FILES systemd/lockscope-record.service DESTINATION lib/systemd/user)
set(launchers "lib/systemd/system/lockscope-record@.service" lib/systemd/user/lockscope-record.service)

# For scripts that read --json: docs/reference/json.md.
install(FILES output.schema.json DESTINATION "${CMAKE_INSTALL_DATADIR}/lockscope")

if(LOCKSCOPE_GUI)
    file(GLOB icons CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" icons/*.svg)
    list(REMOVE_ITEM icons icons/recording-file.svg) # the desktop's
    qt_add_resources(lockscope_ui icons PREFIX "/icons" BASE icons OPTIONS ${LOCKSCOPE_RCC_OPTIONS} FILES ${icons})
    # The manual that F1 shows.
    get_filename_component(docs "${CMAKE_CURRENT_SOURCE_DIR}/../docs" ABSOLUTE)
    file(GLOB_RECURSE manual_files CONFIGURE_DEPENDS "${docs}/*.md" "${docs}/*.png")
    qt_add_resources(lockscope_ui docs PREFIX "/manual" BASE "${docs}" OPTIONS ${LOCKSCOPE_RCC_OPTIONS} FILES ${manual_files})

    set(application_id org.lockscope.Lockscope)
    install(FILES icons/lockscope.svg
        DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps" RENAME ${application_id}.svg)
    install(FILES ${application_id}.desktop DESTINATION "${CMAKE_INSTALL_DATADIR}/applications")
    install(FILES ${application_id}.metainfo.xml DESTINATION "${CMAKE_INSTALL_DATADIR}/metainfo")
    install(FILES ${application_id}.mime.xml DESTINATION "${CMAKE_INSTALL_DATADIR}/mime/packages" RENAME ${application_id}.xml)
    install(FILES icons/recording-file.svg
        DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/mimetypes" RENAME application-x-lockscope-recording.svg)
    list(APPEND launchers "${CMAKE_INSTALL_DATADIR}/applications/${application_id}.desktop")
endif()
install(CODE "set(LAUNCHERS \"${launchers}\")")
install(SCRIPT "${PROJECT_SOURCE_DIR}/cmake/afterinstall.cmake")

# Man pages and completions.
set(manual "${CMAKE_CURRENT_BINARY_DIR}/manual")
file(MAKE_DIRECTORY "${manual}")
set(man_pages "${manual}/lockscope-cli.1")
if(LOCKSCOPE_GUI)
    set(window "$<TARGET_FILE:lockscope>")
    list(APPEND man_pages "${manual}/lockscope.1")
endif()
add_custom_command(OUTPUT ${man_pages} "${manual}/lockscope-cli.bash" "${manual}/lockscope-cli.zsh" "${manual}/lockscope-cli.fish"
    COMMAND "${CMAKE_COMMAND}" "-DCLI=$<TARGET_FILE:lockscope-cli>" "-DWINDOW=${window}" "-DFOLDER=${manual}"
        -P "${PROJECT_SOURCE_DIR}/cmake/writemanual.cmake"
    DEPENDS "${PROJECT_SOURCE_DIR}/cmake/writemanual.cmake" lockscope-cli $<$<BOOL:${LOCKSCOPE_GUI}>:lockscope>
    COMMENT "Writing man pages and completions" VERBATIM)
add_custom_target(manual ALL DEPENDS ${man_pages})
install(FILES ${man_pages} DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
install(FILES "${manual}/lockscope-cli.bash" DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions" RENAME lockscope-cli)
install(FILES "${manual}/lockscope-cli.zsh" DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/site-functions" RENAME _lockscope-cli)
install(FILES "${manual}/lockscope-cli.fish" DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d")

# Adapters for the stress lab: docs/reference/adapters.md.
install(FILES adapters/broken.py adapters/laravel.php adapters/node_redlock.js adapters/redis_py.py
    adapters/redis_semaphore.js adapters/RedissonAdapter.java adapters/redsync.go adapters/symfony_lock.php
    DESTINATION "${CMAKE_INSTALL_DATADIR}/lockscope/adapters")

# Programs for the stress lab: docs/test-your-own-lock.md.
install(FILES examples/export.py examples/export_fixed.py examples/shop.py examples/shop_fixed.py
    DESTINATION "${CMAKE_INSTALL_DATADIR}/lockscope/examples")

# Examples of what alert rules can start.
install(PROGRAMS hooks/alertmanager hooks/mail hooks/pagerduty hooks/slack hooks/webhook
    DESTINATION "${CMAKE_INSTALL_DATADIR}/lockscope/hooks")
install(FILES hooks/lockscope_hooks.py DESTINATION "${CMAKE_INSTALL_DATADIR}/lockscope/hooks")
# The programs of a build find both folders where installed programs do: in ../share.
file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/app/share/lockscope")
foreach(folder adapters hooks)
    file(CREATE_LINK "${CMAKE_CURRENT_SOURCE_DIR}/${folder}" "${PROJECT_BINARY_DIR}/app/share/lockscope/${folder}" SYMBOLIC)
endforeach()
