# SPDX-License-Identifier: GPL-3.0-or-later
"""lint_names.py BUILD: compiles all sources of each library as one translation unit. Called by lint.sh.

Two names in unnamed namespaces collide only while their files share a unity batch, and any new file moves the borders
of the batches. Every batch is a sorted selection from one library, so if the whole library compiles, every batch does.
"""
import json
import os
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lint_cache import PassedChecks
from lint_cpp import COMPILER, compile_flags, findings, unit_digest, write_unit

# The hot paths are a target of their own only in some presets.
LIBRARY_OF_TARGET = {"lockscope_fast": "lockscope_core"}


def libraries(build: Path) -> list[list[str]]:
    """Returns the sources that each library compiles in batches, the largest library first."""
    sources: dict[str, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        if batch := re.search(r"/(\w+)\.dir/Unity/", entry["file"]):
            included = re.findall(r'^#include "(.+)"$', Path(entry["file"]).read_text(), re.MULTILINE)
            written = [os.path.relpath(file) for file in included if not Path(file).is_relative_to(build)]
            sources.setdefault(LIBRARY_OF_TARGET.get(batch[1], batch[1]), []).extend(written)
    return sorted((sorted(files) for files in sources.values()), key=len, reverse=True)


def collisions(build: Path, flags: list[str], files: list[str]) -> list[str]:
    unit = write_unit(build, files)
    passed = PassedChecks()
    key = unit_digest(unit, flags, COMPILER, [__file__])
    if key and passed.contains(key):
        return []

    command = [COMPILER, "-fsyntax-only", "-w", "-ferror-limit=0", *flags, str(unit)]
    first_definitions, errors = findings(command, files, r": note: previous ")
    if key and not errors:
        passed.add(key)
    return errors + first_definitions


def main(build: Path) -> int:
    flags = compile_flags(build)
    units = libraries(build)
    print(f"lint.sh: looking for colliding names in {len(units)} libraries", flush=True)

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        lines = [line for found in pool.map(lambda files: collisions(build, flags, files), units) for line in found]
    if lines:
        print(*lines, "lint.sh: a name in an unnamed namespace must be unique in its library", sep="\n")
    return 1 if lines else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()))
