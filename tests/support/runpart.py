# SPDX-License-Identifier: GPL-3.0-or-later
"""runpart.py PROGRAM functions|rows PART PARTS [only|except CASE...]: runs a part of a Qt test program.

A part is every PARTS-th function or data row, and PART counts from 1. The program itself lists what it has, so the
parts together run everything exactly once. A CASE is `function`, `function:row`, or `function:...` for all rows but
the first.
"""
import os
import signal
import subprocess
import sys


def listing(program: str, option: str) -> list[str]:
    output = subprocess.check_output([program, option])
    return [os.fsdecode(line) for line in output.split(b"\n") if line]


def cases_of(functions: list[str], tag_lines: list[str]) -> list[str]:
    """The arguments that select each row. `tag_lines` have the form `Class function tag`."""
    tags: dict[str, list[str]] = {function: [] for function in functions}
    for line in tag_lines:
        _, function, *tag = line.split(" ", 2)
        tags[function] += tag

    cases = []
    for function, names in tags.items():
        # Qt runs only the first row with a given tag, and its versions differ in how they select a global row.
        is_divisible = names and len(set(names)) == len(names) and all(n and "__global__" not in n for n in names)
        cases += [f"{function}:{name}" for name in names] if is_divisible else [function]
    return cases


def part_of(cases: list[str], part: int, parts: int) -> list[str]:
    """Rows with the same tag stay together, so that their functions can share a result."""
    subjects = [case.partition(":")[2] or case for case in cases]
    chosen = set(list(dict.fromkeys(subjects))[part - 1::parts])
    return [case for case, subject in zip(cases, subjects) if subject in chosen]


def named_cases(cases: list[str], names: tuple[str, ...]) -> set[str]:
    """Exits if a name matches nothing, so that a renamed case cannot silently change its set."""
    named: set[str] = set()
    for name in names:
        wanted = name.removesuffix(":...")
        matches = [case for case in cases if wanted in (case, case.partition(":")[0])]
        if not matches:
            sys.exit(f"the test has no case {name}; correct its entry in tests/quickset.cmake")
        named.update(matches if wanted == name else matches[1:])
    return named


def main(program: str, unit: str, part: str, parts: str, selection: str = "except", *names: str) -> None:
    functions = [line.removesuffix("()") for line in listing(program, "-functions")]
    cases = cases_of(functions, listing(program, "-datatags") if unit == "rows" else [])
    named = named_cases(cases, names)
    cases = [case for case in cases if (case in named) == (selection == "only")]
    chosen = part_of(cases, int(part), int(parts))
    if not chosen:
        sys.exit(f"{program} has only {len(cases)} {unit}; give it fewer parts in tests/longtests.cmake")

    # Python ignores these signals, and the test and its children would inherit that.
    for number in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)
    os.execv(program, [program, *chosen])


if __name__ == "__main__":
    main(*sys.argv[1:])
