# The stress lab: only its window and the command "stress" need it. Its clients are measured, too; its reports are not.
file(GLOB_RECURSE lab_sources CONFIGURE_DEPENDS "*.h" "*.cpp")
set(lab_fast_sources ${lab_sources})
list(FILTER lab_fast_sources INCLUDE REGEX
    "/lab/(strategies/|[a-z]+/(virtualclient|sectionmeter|stressworker|workerlinks|clustersender|duetimers|schedule|histogram|strategy|referee|keyhistory)\\.)")
list(REMOVE_ITEM lab_sources ${lab_fast_sources})
add_library(lockscope_lab_fast OBJECT ${lab_fast_sources})
add_library(lockscope_lab STATIC ${lab_sources} $<TARGET_OBJECTS:lockscope_lab_fast>)
target_compile_options(lockscope_lab PRIVATE ${LOCKSCOPE_LIGHTLY})
foreach(part lockscope_lab_fast lockscope_lab)
    target_link_libraries(${part} PUBLIC lockscope_core)
    target_compile_options(${part} PRIVATE ${hiredis_CFLAGS_OTHER}) # as the headers were compiled that it reuses
    target_precompile_headers(${part} REUSE_FROM lockscope_fast)
    lockscope_run_moc(${part})
    lockscope_compile_in_batches(${part})
endforeach()
