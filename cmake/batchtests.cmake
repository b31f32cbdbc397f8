# Writes OUTPUT: one program of several tests, the FILES, separated by "|". Each keeps its names to itself in a namespace of its own, and its
# main() there; the program runs the one whose name it is called by.
string(REPLACE "|" ";" files "${FILES}")
set(includes "")
set(tests "")
set(rows "")
foreach(file IN LISTS files)
    get_filename_component(name "${file}" NAME_WE)
    file(STRINGS "${file}" lines REGEX "^#include")
    list(FILTER lines EXCLUDE REGEX "\\.moc\"")
    list(APPEND includes ${lines})
    string(APPEND tests "namespace ${name} {\nnamespace lockscope {\nusing namespace ::lockscope;\n}\n#include \"${file}\"\n}\n")
    file(READ "${file}" text)
    string(REGEX MATCHALL "\n#define [A-Za-z0-9_]+" macros "${text}")
    list(TRANSFORM macros REPLACE "#define" "#undef")
    string(APPEND tests ${macros} "\n")
    string(APPEND rows "        { \"${name}\", ${name}::main },\n")
endforeach()
list(REMOVE_DUPLICATES includes)
list(JOIN includes "\n" includes)
file(WRITE "${OUTPUT}.new" "${includes}

#include <cstdio>
#include <memory>
#include <string_view>
#if __has_include(<QtCore/qtmochelpers.h>) // what moc writes includes these from Qt 6.5 on, which must not happen in a namespace
#include <QtCore/qtmochelpers.h>
#include <QtCore/qxptype_traits.h>
#endif

namespace lockscope { }

${tests}
int main(int argc, char** argv)
{
    struct Row {
        std::string_view name;
        int (*run)(int, char**);
    };
    const Row rows[] {
${rows}    };
    const std::string_view path(argv[0]);
    const std::string_view called = path.substr(path.rfind('/') + 1);
    for (const Row& row : rows)
        if (row.name == called)
            return row.run(argc, argv);
    for (const Row& row : rows)
        std::printf(\"%.*s\\n\", int(row.name.size()), row.name.data());
    return 2;
}
")
file(COPY_FILE "${OUTPUT}.new" "${OUTPUT}" ONLY_IF_DIFFERENT)
file(REMOVE "${OUTPUT}.new")
