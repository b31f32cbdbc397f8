# SPDX-License-Identifier: GPL-3.0-or-later
"""module_needs.py ROOT OUTPUT: writes as CMake variables which libraries the modules and the unit tests need.

A module is a folder of core. A unit test is a test in tests/core that needs no program, no build path and neither the
lab nor a whole deployment. OUTPUT is written only if it changes, because the build then configures again.
"""
import functools
import re
import sys
from pathlib import Path

INCLUDE = re.compile(rb'^#include "(.+?)"', re.MULTILINE)
INCLUDE_ROOTS = ("core", "tests", "app")
WHOLE_BUILD = ("app/", "core/lab/", "core/deployment/", "tests/support/buildpaths.")


class Tree:
    """The includes of the project's sources. Paths are relative to the root."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.files = {path.relative_to(root).as_posix() for folder in INCLUDE_ROOTS
                      for path in (root / folder).rglob("*") if path.suffix in (".cpp", ".h")}
        self.includes = functools.cache(self._read_includes)

    def _read_includes(self, file: str) -> set[str]:
        folders = (file.rpartition("/")[0], *INCLUDE_ROOTS)
        names = INCLUDE.findall((self.root / file).read_bytes())
        return {f"{folder}/{name.decode()}" for name in names for folder in folders} & self.files

    def reached_from(self, source: str) -> set[str]:
        """The test files that a test source needs, and the product headers that they include."""
        reached = {source}
        pending = [source]
        while pending:
            file = pending.pop()
            if not file.startswith("tests/"):
                continue

            implementation = {file.removesuffix(".h") + ".cpp"} & self.files
            found = (self.includes(file) | implementation) - reached
            reached |= found
            pending += found
        return reached


def modules_of(files: set[str]) -> set[str]:
    return {file.split("/")[1] for file in files if file.startswith("core/")}


def support_of(files: set[str]) -> set[str]:
    return {file for file in files if file.startswith("tests/support/") and file.endswith(".cpp")}


def libraries_of(files: set[str]) -> set[str]:
    modules = {f"lockscope_{module}" for module in modules_of(files)}
    return modules | {f"lockscope_support_{Path(file).stem}" for file in support_of(files)}


def module_variables(tree: Tree) -> dict[str, set[str]]:
    variables = {"core_modules": modules_of(tree.files) - {"lab"}}
    for module in variables["core_modules"]:
        own = {file for file in tree.files if file.startswith(f"core/{module}/")}
        included = {header for file in own for header in tree.includes(file)}
        variables[f"libraries_of_{module}"] = libraries_of(included - own)
    return variables


def test_variables(tree: Tree) -> dict[str, set[str]]:
    variables: dict[str, set[str]] = {"unit_tests": set()}
    support: set[str] = set()
    for test in tree.files:
        if not test.startswith("tests/core/") or not Path(test).match("tst_*.cpp"):
            continue
        reached = tree.reached_from(test)
        if any(file.startswith(WHOLE_BUILD) for file in reached):
            continue

        variables["unit_tests"].add(Path(test).stem)
        variables[f"libraries_of_{Path(test).stem}"] = libraries_of(reached)
        support |= support_of(reached)

    variables["unit_test_support"] = {Path(source).stem for source in support}
    for source in support:
        own = {source, source.removesuffix(".cpp") + ".h"}
        variables[f"sources_of_{Path(source).stem}"] = {f'"${{PROJECT_SOURCE_DIR}}/{file}"' for file in own}
        variables[f"libraries_of_{Path(source).stem}"] = libraries_of(tree.reached_from(source) - own)
    return variables


def main() -> None:
    tree = Tree(Path(sys.argv[1]))
    variables = module_variables(tree) | test_variables(tree)
    text = "".join(f"set({name} {' '.join(sorted(values))})\n" for name, values in sorted(variables.items()))

    output = Path(sys.argv[2])
    if not output.exists() or output.read_text() != text:
        output.write_text(text)


if __name__ == "__main__":
    main()
