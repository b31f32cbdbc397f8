# SPDX-License-Identifier: GPL-3.0-or-later
# The quick set replaces a slow test by a sample of its cases, NAME_sample. The test and its parts get the label `slow`, and the
# sample gets the label `sample`. A run excludes one of these labels.

# lockscope_quick_set(NAME ONLY|EXCEPT CASE…): the cases are those of tests/support/runpart.py. With ONLY and no case, there is no
# sample. If a case names rows, the _data functions must not depend on initTestCase().
# Call it after lockscope_add_test_parts().
function(lockscope_quick_set name selection)
    if(ARGN)
        set(unit functions)
        if(ARGN MATCHES ":")
            set(unit rows)
        endif()
        string(TOLOWER ${selection} selection)
        lockscope_add_test_part(${name} ${name}_sample ${unit} 1 1 ${selection} ${ARGN})

        get_property(labels TEST ${name} PROPERTY LABELS)
        list(GET labels 0 group)
        set_tests_properties(${name}_sample PROPERTIES LABELS "${group};sample" COST 10)
    endif()
    set_property(TEST ${name} ${parts_of_${name}} APPEND PROPERTY LABELS slow)
endfunction()
