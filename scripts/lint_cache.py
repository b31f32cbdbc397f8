# SPDX-License-Identifier: GPL-3.0-or-later
"""lint_cache.py [--input FILE]... COMMAND... -- FILE...: runs a linter on the files that it has not passed before.

A pass is stored under a digest of the linter's version and arguments, the file, and every --input, such as the
configuration. Findings are never stored. The cache is in $LOCKSCOPE_LINT_CACHE, by default ~/.cache/lockscope-lint.
"""
import contextlib
import functools
import hashlib
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Iterable

ROOT = Path.cwd()
UNUSED_FOR_SECONDS = 30 * 24 * 3600


def digest(parts: Iterable[str]) -> str:
    """Returns a digest that is the same in every checkout."""
    return hashlib.sha256(os.fsencode("\0".join(parts).replace(str(ROOT), "."))).hexdigest()


@functools.cache
def file_digest(name: str) -> str:
    """Returns a digest of a file's name and contents. A missing file has a digest too."""
    path = Path(name)
    return digest([name, path.read_bytes().decode(errors="surrogateescape") if path.is_file() else "\0missing"])


@functools.cache
def tool_digest(tool: str) -> str:
    """Identifies a program. A distribution can patch it without changing the version that it prints."""
    version = subprocess.run([tool, "--version"], capture_output=True, text=True, check=True).stdout
    program = Path(shutil.which(tool) or tool).stat()
    return digest([version, str(program.st_size), str(program.st_mtime_ns)])


class PassedChecks:
    """The digests of the checks that had no findings. An error in reading or writing them only causes a miss."""

    def __init__(self) -> None:
        default = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "lockscope-lint"
        self._folder = Path(os.environ.get("LOCKSCOPE_LINT_CACHE") or default)

    def contains(self, key: str) -> bool:
        with contextlib.suppress(OSError):
            entry = self._folder / key
            if entry.read_bytes() == key.encode():
                entry.touch()
                return True
        return False

    def add(self, key: str) -> None:
        with contextlib.suppress(OSError):
            self._folder.mkdir(parents=True, exist_ok=True)
            (self._folder / key).write_text(key)

    def remove_unused(self) -> None:
        oldest = time.time() - UNUSED_FOR_SECONDS
        with contextlib.suppress(OSError):
            for entry in self._folder.glob("[0-9a-f]" * 64):
                if entry.stat().st_mtime < oldest:
                    entry.unlink()


def main(arguments: list[str]) -> int:
    inputs = []
    while arguments[0] == "--input":
        inputs.append(arguments[1])
        arguments = arguments[2:]
    separator = arguments.index("--")
    command, files = arguments[:separator], arguments[separator + 1:]

    passed = PassedChecks()
    setup = digest([tool_digest(command[0]), *command, *map(file_digest, inputs)])
    keys = {file: digest([setup, file_digest(file)]) for file in files}
    unchecked = [file for file in files if not passed.contains(keys[file])]
    if not unchecked:
        return 0

    if subprocess.run(command + unchecked).returncode != 0:
        return 1
    for file in unchecked:
        passed.add(keys[file])
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
