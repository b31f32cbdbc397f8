# SPDX-License-Identifier: GPL-3.0-or-later
# A long test runs as NAME_part1, NAME_part2 and so on, which ctest starts before all other tests. NAME itself only requires
# its parts as a fixture, so whatever selects NAME runs all of them.

# `unit` says what is distributed among the parts:
#   functions  They must not depend on each other. If they do, use one part.
#   rows       The data rows too. The _data functions must not depend on initTestCase(), which does not run for the listing.
#              Rows with the same tag are in the same part.
# Parts with a higher `cost` start earlier.
macro(lockscope_long_test name parts unit cost)
    list(APPEND long_tests ${name})
    set(split_of_${name} ${parts} ${unit} ${cost})
endmacro()

# Adds the test `part`, which has the properties of the test `name`. The further arguments are those of runpart.py.
function(lockscope_add_test_part name part)
    add_test(NAME ${part} COMMAND "${CMAKE_COMMAND}" -E env python3 -B "${PROJECT_SOURCE_DIR}/tests/support/runpart.py"
        "${CMAKE_CURRENT_BINARY_DIR}/${name}" ${ARGN})
    foreach(property LABELS TIMEOUT PROCESSORS DISABLED ENVIRONMENT ENVIRONMENT_MODIFICATION)
        get_property(value TEST ${name} PROPERTY ${property})
        string(REPLACE "/test-home/${name}/" "/test-home/${part}/" value "${value}")
        if(value)
            set_property(TEST ${part} PROPERTY ${property} "${value}")
        endif()
    endforeach()
endfunction()

# Call it once the tests have all their properties, which the parts inherit. Sets parts_of_NAME.
function(lockscope_add_test_parts)
    foreach(name IN LISTS long_tests)
        list(POP_FRONT split_of_${name} parts unit cost)
        set_property(TEST ${name} PROPERTY FIXTURES_REQUIRED ${name})
        foreach(number RANGE 1 ${parts})
            set(part ${name}_part${number})
            lockscope_add_test_part(${name} ${part} ${unit} ${number} ${parts})
            set_tests_properties(${part} PROPERTIES FIXTURES_SETUP ${name} COST ${cost})
            list(APPEND parts_of_${name} ${part})
        endforeach()
        set(parts_of_${name} ${parts_of_${name}} PARENT_SCOPE)
    endforeach()
endfunction()
