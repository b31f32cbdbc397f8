# SPDX-License-Identifier: GPL-3.0-or-later
"""lint_includes.py BUILD COMMIT: compiles by itself each C++ file that has changed since COMMIT. Called by lint.sh.

In a unity batch, a file also sees the includes of its neighbors. A file counts as changed, too, if it has lost an
indirect include. A pass is cached until the file, its own header or the list of its includes changes.
"""
import io
import os
import re
import subprocess
import sys
import tarfile
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from itertools import takewhile
from pathlib import Path

from lint_cache import PassedChecks, digest, tool_digest
from lint_cpp import COMPILER, compile_flags

INCLUDE = re.compile(rb'^#\s*include\s*["<](.+?)[">]', re.MULTILINE)
INCLUDE_ROOTS = ("core", "ui", "app", "tests", ".")
SUFFIXES = (".cpp", ".h")
FILES_PER_PRECOMPILED_HEADER = 24


class Sources:
    """The C++ files of one version of the project."""

    def __init__(self, texts: dict[str, bytes]) -> None:
        self.texts = texts
        self._includes: dict[str, set[str]] = {}

    def includes(self, file: str) -> set[str]:
        """Returns the direct and indirect includes. The includes of system headers are left out."""
        if file not in self._includes:
            found = self._includes[file] = set()
            for name in INCLUDE.findall(self.texts.get(file, b"")):
                header = self._resolve(name.decode(), file)
                found |= {header} | self.includes(header)
        return self._includes[file]

    def system_includes(self, file: str) -> set[str]:
        return {name for name in self.includes(file) if name not in self.texts and not name.endswith(".moc")}

    def _resolve(self, name: str, includer: str) -> str:
        paths = (os.path.normpath(os.path.join(root, name)) for root in (os.path.dirname(includer), *INCLUDE_ROOTS))
        return next((path for path in paths if path in self.texts), name)


def committed_sources(commit: str) -> Sources:
    texts = {}
    with tarfile.open(fileobj=io.BytesIO(subprocess.check_output(["git", "archive", commit]))) as archive:
        for member in archive:
            if member.name.endswith(SUFFIXES) and (file := archive.extractfile(member)):
                texts[member.name] = file.read()
    return Sources(texts)


def present_sources() -> Sources:
    names = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], text=True)
    files = [name for name in names.split("\0") if name.endswith(SUFFIXES) and os.path.isfile(name)]
    return Sources({file: Path(file).read_bytes() for file in files})


def changed_files(old: Sources, new: Sources) -> list[str]:
    """A header is checked through the source file of the same name, which includes it first."""
    deleted = old.texts.keys() - new.texts.keys()
    changed = set()
    for file, text in new.texts.items():
        has_lost_include = bool(old.includes(file) - new.includes(file) - deleted)
        if text != old.texts.get(file) or has_lost_include:
            source = str(Path(file).with_suffix(".cpp"))
            changed.add(source if source in new.texts else file)
    return sorted(changed)


class SystemHeaders:
    """Precompiles the system headers that many files share, because parsing them takes most of the time.

    A file gets only headers that it includes anyway, so a missing include is still found.
    """

    def __init__(self, sources: Sources, files: list[str]) -> None:
        self._choices: dict[str, tuple[str, ...]] = {}
        self._compiled: dict[tuple[str, ...], Path] = {}
        for folder in {Path(file).parts[0] for file in files}:
            self._choose({file: sources.system_includes(file) for file in files if Path(file).parts[0] == folder})

    def _choose(self, includes: dict[str, set[str]]) -> None:
        """Each file gets the most common headers, up to the first one that a similar file lacks."""
        counts = Counter(header for headers in includes.values() for header in sorted(headers))
        common = [header for header, _ in counts.most_common()]
        leading = {file: tuple(takewhile(headers.__contains__, common)) for file, headers in includes.items()}
        richest_first = sorted(leading, key=lambda file: -len(leading[file]))
        for start in range(0, len(richest_first), FILES_PER_PRECOMPILED_HEADER):
            similar = richest_first[start:start + FILES_PER_PRECOMPILED_HEADER]
            if len(similar) > FILES_PER_PRECOMPILED_HEADER // 4:
                self._choices |= dict.fromkeys(similar, leading[similar[-1]])

    def compile(self, pool: ThreadPoolExecutor, flags: list[str], folder: Path) -> None:
        def precompile(number: int, headers: tuple[str, ...]) -> None:
            source, output = folder / f"{number}.h", folder / f"{number}.pch"
            source.write_text("".join(f"#include <{header}>\n" for header in headers))
            command = [COMPILER, "-w", "-fpch-instantiate-templates", *flags, "-x", "c++-header", str(source)]
            # A header can belong to another platform.
            if subprocess.run([*command, "-o", str(output)], capture_output=True).returncode == 0:
                self._compiled[headers] = output

        wanted = set(filter(None, self._choices.values()))
        list(pool.map(precompile, range(len(wanted)), wanted))

    def flags_for(self, file: str) -> list[str]:
        compiled = self._compiled.get(self._choices.get(file, ()))
        return ["-include-pch", str(compiled)] if compiled else []


def cache_key(file: str, sources: Sources) -> str:
    texts = [sources.texts.get(name, b"").hex() for name in (file, str(Path(file).with_suffix(".h")))]
    return digest([tool_digest(COMPILER), file, *texts, *sorted(sources.includes(file))])


def errors_in(file: str, sources: Sources, flags: list[str]) -> str:
    command = [COMPILER, "-fsyntax-only", "-w", "-ferror-limit=3", *flags, "-x", "c++", file]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace")
    if done.returncode != 0:
        return f"{done.stderr}lint.sh: {file} does not compile by itself"

    PassedChecks().add(cache_key(file, sources))
    return ""


def main(build: str, commit: str) -> int:
    sources = present_sources()
    files = changed_files(committed_sources(commit), sources)
    flags = compile_flags(Path(build))
    print(f"lint.sh: compiling {len(files)} changed files by themselves", flush=True)

    unchecked = [file for file in files if not PassedChecks().contains(cache_key(file, sources))]
    headers = SystemHeaders(sources, unchecked)
    status = 0
    with ThreadPoolExecutor(os.cpu_count()) as pool, tempfile.TemporaryDirectory() as folder:
        headers.compile(pool, flags, Path(folder))
        results = pool.map(lambda file: errors_in(file, sources, flags + headers.flags_for(file)), unchecked)
        for errors in filter(None, results):
            print(errors, flush=True)
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
