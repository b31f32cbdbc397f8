#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs built benchmarks, and prints one JSON document. Progress and a table of the goals go to standard error.

Usage: runner.py FOLDER [NAME…]

FOLDER contains the programs. A NAME is that of a bench_NAME.cpp or bench_NAME.py, or one of VARIANTS. Without names,
all benchmarks run except those of ONLY_BY_NAME. The exit status is 1 if a benchmark missed a goal, failed or printed no
result, and 2 for an unknown name.
"""
import json
import os
import platform
import shutil
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Json = dict[str, Any]
SOURCES = Path(__file__).resolve().parent


@dataclass(frozen=True)
class Command:
    program: str
    arguments: tuple[str, ...] = ()
    settings: dict[str, str] = field(default_factory=dict)


VARIANTS = {
    "live-million": Command("live", arguments=("1000000", "20", "80000")),
    "scan-link": Command(
        "scan",
        settings={"LOCKSCOPE_BENCH_RTT_MS": "30", "LOCKSCOPE_BENCH_ROUNDS": "1", "LOCKSCOPE_BENCH_PARTS": "speed"}),
}
# The soak takes two hours. The proxy is a comparison without a goal.
ONLY_BY_NAME = ("proxy", "soak")
# These mostly wait, and measure counts or CPU time, so they run at the same time.
CONCURRENT = ("monitor", "readcost", "tabs", "watchrates")
# These share a recording that ends when the first one starts, so they follow each other.
SHARING_A_WEEK = ("memory", "search", "share")


def known_commands() -> dict[str, Command]:
    programs = [source.stem.removeprefix("bench_") for source in SOURCES.glob("bench_*.*")]
    return {program: Command(program) for program in programs} | VARIANTS


def stages_of(names: set[str]) -> list[list[str]]:
    """The benchmarks of one stage run at the same time."""
    alone = sorted(names - set(CONCURRENT), key=lambda name: (name in SHARING_A_WEEK, name))
    concurrent = sorted(names & set(CONCURRENT))
    return [[name] for name in alone] + ([concurrent] if concurrent else [])


def output_of(*command: str) -> str:
    """Empty if the program is not installed."""
    if not shutil.which(command[0]):
        return ""
    return subprocess.run(command, cwd=SOURCES, capture_output=True, text=True).stdout.strip()


def value_in(path: str, key: str, separator: str) -> str | None:
    lines = Path(path).read_text().splitlines() if os.path.exists(path) else []
    pairs = (line.partition(separator) for line in lines)
    return next((value.strip(' "') for name, _, value in pairs if name.strip() == key), None)


def server_version() -> str | None:
    # Both print a line such as "Redis server v=7.0.15 sha=…".
    words = (output_of("redis-server", "--version") or output_of("valkey-server", "--version")).split()
    return next((f"{words[0]} {word[2:]}" for word in words if word.startswith("v=")), None)


def describe_machine() -> Json:
    return {
        "cpu": value_in("/proc/cpuinfo", "model name", ":") or platform.machine(),
        "cores": os.cpu_count(),
        "system": value_in("/etc/os-release", "PRETTY_NAME", "=") or platform.system(),
        "server": server_version(),
    }


def run_benchmark(name: str, command: Command, folder: Path, cache: str) -> Json:
    """Returns the seconds, the results, and why the benchmark failed, if it did."""
    environment = os.environ | command.settings | {"QT_QPA_PLATFORM": "offscreen", "LOCKSCOPE_BENCH_CACHE": cache}
    started = time.monotonic()
    results: list[Json] = []
    try:
        process = subprocess.run([str(folder / f"bench_{command.program}"), *command.arguments],
                                 env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        print(process.stdout, end="", file=sys.stderr)
        results = [json.loads(line) for line in process.stdout.splitlines() if line.strip()]
        failure = failure_of(process.returncode, results)
    except OSError as error:
        failure = f"it could not be started: {error.strerror}"
    except ValueError:
        failure = "it printed a line that is not JSON"

    seconds = round(time.monotonic() - started, 1)
    print(f"run: {name} took {seconds} s", file=sys.stderr)
    return {"seconds": seconds, "failure": failure, "results": results}


def failure_of(status: int, results: list[Json]) -> str | None:
    if status < 0:
        return f"it was ended by signal {-status}"
    if not results:
        return "it printed no result"
    if not all(goal["met"] for result in results for goal in result["goals"]):
        return "it missed a goal"
    return f"it exited with status {status}" if status else None


def figure(value: float | None) -> str:
    if value is None:
        return "not measured"
    return f"{value:,.4g}" if abs(value) < 1000 else f"{value:,.0f}"


def print_summary(benchmarks: dict[str, Json]) -> None:
    rows = [(f"{name}: {result['bench']}: {goal['what']}", goal)
            for name, benchmark in benchmarks.items() for result in benchmark["results"] for goal in result["goals"]]
    width = max((len(label) for label, _ in rows), default=0)
    for label, goal in rows:
        sign = "≤" if goal["kind"] == "at_most" else "≥"
        verdict = "met" if goal["met"] else "MISSED"
        print(f"{label:<{width}}  {figure(goal['measured']):>12}  {sign} {figure(goal['goal']):>9}  {verdict}",
              file=sys.stderr)

    print(file=sys.stderr)
    for name, benchmark in benchmarks.items():
        verdict = f"FAILED: {benchmark['failure']}" if benchmark["failure"] else "passed"
        print(f"{name:<14} {benchmark['seconds']:>7.1f} s  {verdict}", file=sys.stderr)


def main(arguments: list[str]) -> int:
    if not arguments:
        print(__doc__, file=sys.stderr)
        return 2

    folder = Path(arguments[0]).resolve()
    commands = known_commands()
    names = set(arguments[1:]) or set(commands) - set(ONLY_BY_NAME)
    if unknown := sorted(names - set(commands)):
        print(f"Unknown benchmark {unknown[0]}. The names are: {', '.join(sorted(commands))}", file=sys.stderr)
        return 2

    benchmarks: dict[str, Json] = {}
    document = {
        "commit": output_of("git", "rev-parse", "--short", "HEAD"),
        "machine": describe_machine(),
        "load": os.getloadavg(),
        "settings": {name: value for name, value in os.environ.items() if name.startswith("LOCKSCOPE_BENCH_")},
        "benchmarks": benchmarks,
    }
    with tempfile.TemporaryDirectory() as cache, ThreadPoolExecutor(len(CONCURRENT)) as pool:
        for stage in stages_of(names):
            print(f"run: {', '.join(stage)}", file=sys.stderr)
            outcomes = pool.map(lambda name: run_benchmark(name, commands[name], folder, cache), stage)
            benchmarks.update(zip(stage, outcomes))

    print(json.dumps(document, indent=1, ensure_ascii=False))
    print_summary(benchmarks)
    return 1 if any(benchmark["failure"] for benchmark in benchmarks.values()) else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
