# SPDX-License-Identifier: GPL-3.0-or-later
"""lint_cpp.py BUILD FILE...: runs clang-tidy on exactly these C++ files. Called by lint.sh.

Parsing Qt's headers takes most of the time, so several files are checked as one translation unit.
Findings in other files are not reported. A unit that has passed is skipped until one of its inputs changes. The
cache holds whole units, because a file can affect the findings in another: a warm run then equals a cold one.
"""
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lint_cache import ROOT, PassedChecks, digest, file_digest, tool_digest

BATCH_SIZE = 64
COMPILER = "clang++-22"
TIDY = "clang-tidy-22"


def compile_flags(build: Path) -> list[str]:
    """Returns the include paths and macros of all targets, so that one command line fits every file."""
    includes: dict[str, None] = {}
    macros: dict[str, str] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        for word, following in zip(words, words[1:]):
            if word == "-isystem":
                includes[word + following] = None
            elif word.startswith(("-I", "--gcc-install-dir=")):
                includes[word] = None
            elif word.startswith("-D"):
                macros.setdefault(word.partition("=")[0], word)
    return ["-std=c++23", "-fPIC", "-fno-exceptions", *includes, *macros.values()]


def is_test(file: str) -> bool:
    return file.startswith("tests/")


def split_stems(stems: list[str]) -> list[list[str]]:
    """Ends a batch at the end of a module where possible, so that a new file leaves most batches in the cache."""
    parts: list[list[str]] = [[]]
    for stem in stems:
        last = parts[-1]
        starts_module = bool(last) and stem.split("/")[:2] != last[-1].split("/")[:2]
        if len(last) == BATCH_SIZE or (starts_module and len(last) >= BATCH_SIZE // 2):
            parts.append([])
        parts[-1].append(stem)
    return parts


def tidy_config(files: list[str]) -> str:
    return "tests/.clang-tidy" if is_test(files[0]) else ".clang-tidy"


def batches(files: list[str]) -> list[list[str]]:
    """Groups the files by top folder, with the headers first. Test support code stays apart from the tests."""
    groups: dict[tuple[str, bool], list[str]] = {}
    for file in sorted(files):
        groups.setdefault((file.partition("/")[0], is_program(file)), []).append(file)
    result = []
    for group in groups.values():
        for chosen in split_stems(list(dict.fromkeys(file.rpartition(".")[0] for file in group))):
            members = [file for file in group if file.rpartition(".")[0] in chosen]
            result.append(sorted(members, key=lambda file: not file.endswith(".h")))
    return sorted(result, key=len, reverse=True)  # the small batches fill the cores at the end


def is_program(file: str) -> bool:
    return Path(file).name.startswith(("tst_", "bench_")) and file.endswith(".cpp")


def write_unit(build: Path, files: list[str]) -> Path:
    unit = build / "units" / f"{files[0].replace('/', '_')}_{len(files)}.cpp"
    unit.parent.mkdir(exist_ok=True)
    paths = [str(ROOT / file) for file in files]
    if is_program(files[0]) and len(files) > 1:  # each has a main(), so each needs a namespace of its own
        subprocess.run(["cmake", f"-DOUTPUT={unit}", "-DFILES=" + "|".join(paths), "-P", "cmake/batchtests.cmake"],
                       check=True)
    else:
        unit.write_text("".join(f'#include "{path}"\n' for path in paths))
    return unit


def findings(command: list[str], files: list[str], marker: str) -> tuple[list[str], list[str]]:
    """Runs one linter. Returns its findings in these files, and the errors that kept it from checking them."""
    done = subprocess.run(command, capture_output=True, text=True, errors="replace")
    lines = [line.replace(f"{ROOT}/", "") for line in (done.stdout + done.stderr).splitlines()]
    errors = [line for line in lines if re.search(r"(^|: )(fatal )?error: ", line)]
    if done.returncode != 0 and not errors:
        errors = [f"{command[0]} exited with status {done.returncode} on {files[0]}", *lines[-10:]]
    found = [line for line in lines if line.partition(":")[0] in files and re.search(marker, line)]
    return found, errors


def check(build: Path, flags: list[str], files: list[str]) -> list[str]:
    unit = str(write_unit(build, files))
    wanted = "(" + "|".join(file.replace(".", r"\.") for file in files) + ")$"
    command = [TIDY, "--quiet", f"--config-file={tidy_config(files)}", f"--header-filter={wanted}", unit, "--", *flags]
    found, errors = findings(command, files, r": warning: ")
    if errors and len(files) > 1:  # names of two files can collide in one unit
        half = len(files) // 2
        return check(build, flags, files[:half]) + check(build, flags, files[half:])
    return found + errors


def unit_digest(unit: Path, flags: list[str], tool: str, settings: list[str]) -> str | None:
    """Returns a digest of everything that the tool's findings depend on, or None if the unit's headers are unknown."""
    listed = subprocess.run([COMPILER, "-M", "-MT", "unit", *flags, unit], capture_output=True, text=True)
    if listed.returncode != 0:
        return None

    words = re.split(r"(?<!\\)\s+", listed.stdout.replace("\\\n", " ").strip())[1:]
    included = [re.sub(r"\\([ #])|\$(\$)", r"\1\2", word) for word in words]
    if not all(map(os.path.isfile, included)):
        return None

    inputs = [*included, *settings, os.path.abspath(__file__)]
    return digest([tool_digest(tool), *flags, *map(file_digest, inputs)])


def check_unless_passed(build: Path, flags: list[str], files: list[str]) -> list[str] | None:
    """Returns the findings of a unit, or None if the unit has passed before."""
    passed = PassedChecks()
    key = unit_digest(write_unit(build, files), flags, TIDY, [tidy_config(files)])
    if key and passed.contains(key):
        return None

    lines = check(build, flags, files)
    if key and not lines:
        passed.add(key)
    return lines


def main() -> int:
    build = Path(sys.argv[1]).resolve()
    files = [os.path.relpath(file) for file in sys.argv[2:]]
    flags = compile_flags(build)
    units = batches(files)
    print(f"lint.sh: clang-tidy on {len(files)} files in {len(units)} batches", flush=True)
    results = []
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for result in pool.map(lambda unit: check_unless_passed(build, flags, unit), units):
            results.append(result)
            for line in dict.fromkeys(result or []):
                print(line, flush=True)
    PassedChecks().remove_unused()

    print(f"lint.sh: {results.count(None)} of {len(units)} batches were unchanged")
    return 1 if any(results) else 0


if __name__ == "__main__":
    sys.exit(main())
