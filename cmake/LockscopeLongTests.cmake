# SPDX-License-Identifier: GPL-3.0-or-later
# A long test runs as NAME_part1, NAME_part2 and so on, which ctest starts before all other tests. NAME itself only requires
# its parts as a fixture, so whatever selects NAME runs all of them. Parts with the label `slow` are not in the quick set.

# `unit` says what is distributed among the parts:
#   functions  They must not depend on each other. If they do, use one part.
#   rows       The data rows too. The _data functions must not depend on initTestCase(), which does not run for the listing.
#              Rows with the same tag are in the same part.
# Parts with a higher `cost` start earlier. One of these lists can follow, whose cases are `function` or `function:row`:
#   QUICK CASE…  Only these cases are in the quick set, as one further part. Without cases, the whole test is slow.
#   SLOW CASE…   Only these cases are not in the quick set. They are one further part.
macro(lockscope_long_test name parts unit cost)
    list(APPEND long_tests ${name})
    set(split_of_${name} ${parts} ${unit} ${cost} ${ARGN})
endmacro()

# The further arguments are those of runpart.py.
function(lockscope_add_test_part name number cost speed)
    set(part ${name}_part${number})
    add_test(NAME ${part} COMMAND "${CMAKE_COMMAND}" -E env python3 -B "${PROJECT_SOURCE_DIR}/tests/support/runpart.py"
        "${CMAKE_CURRENT_BINARY_DIR}/${name}" ${ARGN})
    set_tests_properties(${part} PROPERTIES FIXTURES_SETUP ${name} COST ${cost})
    foreach(property LABELS TIMEOUT PROCESSORS ENVIRONMENT ENVIRONMENT_MODIFICATION)
        get_property(value TEST ${name} PROPERTY ${property})
        string(REPLACE "/test-home/${name}/" "/test-home/${part}/" value "${value}")
        if(value)
            set_property(TEST ${part} PROPERTY ${property} "${value}")
        endif()
    endforeach()
    if(speed STREQUAL "SLOW")
        set_property(TEST ${part} APPEND PROPERTY LABELS slow)
    endif()
endfunction()

# Call it once the tests have all their properties, which the parts inherit.
function(lockscope_add_test_parts)
    foreach(name IN LISTS long_tests)
        set(cases ${split_of_${name}})
        list(POP_FRONT cases parts unit cost speed_of_cases)
        set(speed_of_rest QUICK)
        if(speed_of_cases STREQUAL "QUICK")
            set(speed_of_rest SLOW)
        endif()

        foreach(number RANGE 1 ${parts})
            lockscope_add_test_part(${name} ${number} ${cost} ${speed_of_rest} ${unit} ${number} ${parts} except ${cases})
        endforeach()
        if(cases)
            math(EXPR number "${parts} + 1")
            lockscope_add_test_part(${name} ${number} ${cost} ${speed_of_cases} ${unit} 1 1 only ${cases})
        endif()

        set_property(TEST ${name} PROPERTY FIXTURES_REQUIRED ${name})
        if(speed_of_cases) # in the quick set, NAME would bring its slow parts along
            set_property(TEST ${name} APPEND PROPERTY LABELS slow)
        endif()
    endforeach()
endfunction()
