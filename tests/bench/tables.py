#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the figures of docs/performance.md and of both READMEs from the JSON documents of tests/bench/run.

A benchmark in a later document replaces the same benchmark in an earlier one. After an error, no file has changed.
"""
import argparse
import json
import math
import re
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

Json = dict[str, Any]

BLOCK = re.compile(r"^(<!-- figures: ([a-z-]+) -->)\n.*?^(<!-- end of figures -->)$", re.MULTILINE | re.DOTALL)
MEASUREMENTS = ("Measurement", "Result", "Method")
# A list that needs longer to catch up after the last change has fallen behind.
LONGEST_CURRENT_DELAY_S = 2


class FigureError(Exception):
    pass


class Result:
    """One line of a benchmark's output. A key is the name of a value or of a goal."""

    def __init__(self, source: str, line: Json) -> None:
        self.source = source
        self.values = line | {goal["what"]: goal["measured"] for goal in line["goals"]}

    def __getitem__(self, key: str) -> float:
        value = self.values.get(key)
        if not isinstance(value, (int, float)) or not 0 <= value < math.inf:
            raise FigureError(f'{self.source} has no figure for "{key}"')
        return value


class Run:
    def __init__(self, documents: list[Json]) -> None:
        self.machine: Json = documents[0]["machine"]
        self.benchmarks: Json = {}
        for document in documents:
            if document["machine"] != self.machine:
                raise FigureError("the documents are from different machines")
            if document["settings"]:
                raise FigureError(f"the manual describes a default run, without {', '.join(document['settings'])}")
            self.benchmarks |= document["benchmarks"]

    def result(self, benchmark: str, name: str, **wanted: object) -> Result:
        """The line with this name, and with the wanted values if several have the name."""
        for line in self.benchmarks.get(benchmark, {}).get("results", []):
            if line["bench"] == name and wanted.items() <= line.items():
                return Result(f'"{name}" of {benchmark}', line)
        raise FigureError(f'{benchmark} has no result "{name}"')


def number(value: float, digits: int = 2) -> str:
    """Rounds to significant digits."""
    rounded = float(f"{value:.{digits}g}")
    decimals = max(0, digits - 1 - math.floor(math.log10(rounded))) if rounded else 0
    return f"{rounded:,.{decimals}f}"


def seconds(value: float) -> str:
    return f"{number(value)} s"


def milliseconds(value: float) -> str:
    return seconds(value / 1000) if value >= 100 else f"{number(value)} ms"


def megabytes(value: float) -> str:
    return f"{value:,.0f} MB"


def share_of_core(percent: float) -> str:
    return f"{number(percent)}% of a core"


def table(head: tuple[str, ...], *rows: tuple[str, ...]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in (head, ("---",) * len(head), *rows))


def scans(run: Run) -> list[Result]:
    return [run.result(name, "100 locks among cache keys, default options") for name in ("scan", "scan-link")]


def machine(run: Run) -> str:
    for key in ("cpu", "cores", "system", "server"):
        if not run.machine.get(key):
            raise FigureError(f'the description of the machine has no "{key}"')
    sentence = "The machine has {cores} cores ({cpu}), and runs {system}. {server} shares those cores."
    return sentence.format_map(run.machine)


def listing_times(run: Run) -> str:
    socket, link = scans(run)

    def both(key: str) -> tuple[str, str]:
        return seconds(socket[key]), seconds(link[key])

    return table(
        ("Program", "Unix socket", "30 ms round trip"),
        ("`list`", *both("list_s")),
        ("The window's first complete table", *both("first_table_s")),
        ("`list --match 'lock:*'`", *both("match_s")),
        ("`redis-cli --scan --pattern 'lock:*'`, with `GET` and `PTTL` for each match",
         seconds(socket["redis_cli_s"]), "Not run; it needs a round trip for every ten keys"),
        ("Bare `SCAN` with `MATCH lock:* COUNT 1000`, which reads no values", *both("bare_scan_s")))


def listing(run: Run) -> str:
    many = run.result("list", "first complete list, 100 000 locks of 1 000 000 keys")
    growth = run.result("growth", "list --json")
    return table(
        MEASUREMENTS,
        ("`list --json --pace full --match`, 100,000 locks among 1 million keys", seconds(many["cli_s"]), "`list`"),
        ("Peak memory of `list --json` with 1 million locks",
         megabytes(growth["resident MB at ten times the size"]), "`growth`"))


def diagnosis(run: Run) -> str:
    first = run.result("diagnose", "diagnose, one abandoned lock of 50 000 keys")
    contended = run.result("diagnose", "diagnose, 10 000 contended locks of 1 000 000 keys")
    week = run.result("memory", "memory")
    return table(
        MEASUREMENTS,
        ("First finding on a terminal, among 50,000 keys", seconds(first["first finding, s"]), "`diagnose`"),
        ("Peak memory, 10,000 contended locks among 1 million keys",
         megabytes(contended["peak memory, MB"]), "`diagnose`"),
        (f"First incident from a week's recording of {megabytes(week['recording_mb'])}",
         milliseconds(week["diagnose prints the incident ms"]), "`memory`"))


def window_under_load(run: Run) -> str:
    names = ("live", "live-million")
    traffic = [run.result(name, "traffic while rows are scrolled") for name in names]

    def row(label: str, key: str, unit: Callable[[float], str]) -> tuple[str, ...]:
        return label, *(unit(result[key]) for result in traffic)

    def verdict(result: Result) -> str:
        load = f"With {result['locks']:,} locks and {number(result['changes_per_s'])} changes per second"
        is_behind = result["catch_up_s"] > LONGEST_CURRENT_DELAY_S
        return f"**{load}, the list falls behind.**" if is_behind else f"{load}, the list stays current."

    return " ".join(map(verdict, traffic)) + "\n\n" + table(
        ("Measurement", *(f"{result['locks']:,} locks (`{name}`)" for name, result in zip(names, traffic))),
        row("Time to catch up after the last change", "catch_up_s", lambda value: milliseconds(value * 1000)),
        row("Wrong locks after catching up", "wrong locks at the end", "{:,.0f}".format),
        row("p99 frame time", "frame_p99_ms", milliseconds),
        row("p99 time of a force-release", "release_p99_ms", milliseconds),
        row("Memory after catching up", "settled_mb", megabytes))


def window(run: Run) -> str:
    def batch(locks: int) -> tuple[str, ...]:
        result = run.result("batch", "batch release", locks=locks)
        times = (seconds(result[key] / 1000) for key in ("release_ms", "undo_ms"))
        return f"Releasing {locks:,} locks, and undoing that", " and ".join(times), "`batch`"

    startup = run.result("startup", "start to first rows")
    tabs = run.result("tabs", "20 idle deployments")
    idle = run.result("idle", "idle window")
    grouped, large = (number(idle[f"{locks}, relative to 20 locks"])
                      for locks in ("10 000 locks in 2 000 groups", "100 000 locks"))
    return table(
        MEASUREMENTS,
        ("Startup to the first rows", milliseconds(startup["median ms"]), "`startup`"),
        batch(200),
        batch(2000),
        ("Idle CPU time with 20 locks, with 10,000 in 2,000 groups, and with 100,000",
         f"{share_of_core(idle['percent_of_core'])}; {grouped} and {large} times that", "`idle`"),
        ("20 idle deployments with recording and alerts",
         f"{megabytes(tabs['resident MB'])}; {share_of_core(tabs['% of a core'])}", "`tabs`"))


def watching(run: Run) -> str:
    delay = run.result("watch", "event to model at 5 000 events a second")
    memory = run.result("live", "watch --json with 100 000 locks")
    recorder = run.result("record", "record")
    batched = run.result("idle", "record, 1 000 events a second")
    queries = run.result("recording", "flight recorder")
    questions = run.result("questions", "small questions, a recording of 40 MB")
    statistics = run.result("questions", "history --stats, a recording at the default limit")
    shares = (number(100 * questions[f"{command}, share of a whole read's CPU time"]) + "%"
              for command in ("history --incidents", "show"))
    return table(
        MEASUREMENTS,
        ("Delay of a change, at 5,000 events per second",
         f"Median {milliseconds(delay['p50_ms'])}; p99 {milliseconds(delay['p99 ms'])}", "`watch`"),
        ("Peak memory of `watch --json` with 100,000 locks", megabytes(memory["resident MB"]), "`live`"),
        ("`record` on a default server, with 10,000 changes per second",
         f"{share_of_core(recorder['percent_of_core'])}; {number(recorder['recorded events per second'])} events "
         f"per second recorded, at {number(recorder['bytes_per_event'])} bytes each", "`record`"),
        ("CPU time of `record` for long holds, at 1,000 changes per second",
         f"{number(batched['CPU time of long holds, relative to short ones'])} times that for short holds", "`idle`"),
        ("Reading one lock's history from 1 million events",
         milliseconds(queries["R16 ms to the history of one lock in 10^6 events"]), "`recording`"),
        ("CPU time of `history --incidents` and of `show`, relative to reading a recording of 40 MB whole",
         " and ".join(shares), "`questions`"),
        ("Peak memory of `history --stats` with 1,000 keys in a full recording",
         megabytes(statistics["MB"]), "`questions`"))


def lock_operations(run: Run) -> str:
    lab = run.result("stress", "lab, uncontended, 256 clients")
    adapters = run.result("adapters", "adapters")
    return table(
        MEASUREMENTS,
        ("Stress lab throughput, in pairs of acquire and release",
         f"{number(lab['lab_pairs_s'])} per second; {number(lab['to a bare epoll loop'])} times a bare epoll loop",
         "`stress`"),
        ("Testing a small Python job with `stress --program`",
         seconds(adapters["seconds for the test of a Python job"]), "`adapters`"))


def overhead_of_list(run: Run) -> str:
    socket, _ = scans(run)
    effects = run.result("scan", "effects of one list")
    return table(
        MEASUREMENTS,
        ("Commands sent by `list`, 100 locks among 1 million keys", number(socket["list_commands"]), "`scan`"),
        ("Another client's p99 `GET` latency during that `list`, and during a bare `SCAN`",
         f"{milliseconds(socket['other_p99_ms_list'])} and {milliseconds(socket['other_p99_ms_bare_scan'])}", "`scan`"),
        ("Held locks that survive `allkeys-lru` eviction after a `list`",
         f"{effects['locks surviving memory pressure']:.0f} of 100", "`scan`"))


def overhead_of_watch(run: Run) -> str:
    modes = ("tracking", "notifications")
    rates = run.result("watchrates", "rates of a watch")
    changes = [run.result("servercost", f"server CPU, watched by {mode}")
               for mode in ("client tracking", "keyspace notifications")]
    caches = [run.result("servercost", f"server CPU, busy cache with {mode}") for mode in modes]

    def cost(label: str, results: list[Result], key: str) -> tuple[str, ...]:
        return f"Server CPU time, {label}", *(f"{result[key]:.2f} times" for result in results), "`servercost`"

    return table(
        ("Measurement", "Client tracking (a default server)", "Keyspace notifications", "Method"),
        ("Commands per second of an idle watch, 12 visible locks among 300 keys",
         *(number(rates[f"idle commands per second, {mode}"]) for mode in modes), "`watchrates`"),
        cost("10,000 changes per second among 100,000 locks", changes, "ratio"),
        cost("busy cache with `watch`", caches, "ratio_default_watch"),
        cost("busy cache with `watch --match 'lock:*'`", caches, "ratio_watch_with_pattern"))


BLOCKS = {
    block.__name__.replace("_", "-"): block
    for block in (machine, listing_times, listing, diagnosis, window_under_load, window, watching, lock_operations,
                  overhead_of_list, overhead_of_watch)
}


def with_blocks(text: str, run: Run) -> str:
    markers = [match[2] for match in BLOCK.finditer(text)]
    if sorted(markers) != sorted(BLOCKS):
        raise FigureError(f"docs/performance.md needs one pair of markers for each of: {', '.join(BLOCKS)}")
    return BLOCK.sub(lambda match: f"{match[1]}\n\n{BLOCKS[match[2]](run)}\n\n{match[3]}", text)


def headlines(run: Run) -> dict[str, dict[str, str]]:
    """For each README, the result in the table row with each label."""
    socket, link = (number(result["list_s"]) for result in scans(run))
    release = number(run.result("batch", "batch release", locks=200)["release_ms"] / 1000)
    percent = number(run.result("record", "record")["percent_of_core"])
    return {
        "README.md": {
            "Finding 100 locks among 1 million keys": f"{socket} s; {link} s over a 30 ms link",
            "Releasing 200 locks in the window": f"{release} s",
            "Recording 10,000 events per second": f"{percent}% of a core",
        },
        "README.zh-CN.md": {
            "在 100 万个键中找出 100 个锁": f"{socket} 秒；往返时间为 30 毫秒时 {link} 秒",
            "在窗口中释放 200 个锁": f"{release} 秒",
            "每秒录制 1 万个事件": f"单核的 {percent}%",
        },
    }


def with_rows(text: str, rows: dict[str, str]) -> str:
    for label, result in rows.items():
        text, count = re.subn(rf"^\| {re.escape(label)} \|.*$", f"| {label} | {result} |", text, flags=re.MULTILINE)
        if count != 1:
            raise FigureError(f'a README needs one table row "{label}"')
    return text


def new_pages(root: Path, run: Run) -> dict[Path, str]:
    manual = root / "docs/performance.md"
    pages = {manual: with_blocks(manual.read_text("utf-8"), run)}
    for name, rows in headlines(run).items():
        pages[root / name] = with_rows((root / name).read_text("utf-8"), rows)
    return pages


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("documents", nargs="+", type=Path, metavar="DOCUMENT")
    parser.add_argument("--root", type=Path, default=Path(__file__).resolve().parents[2], help="the checkout to change")
    options = parser.parse_args()

    try:
        run = Run([json.loads(path.read_text("utf-8")) for path in options.documents])
        pages = new_pages(options.root, run)
    except (FigureError, OSError) as error:
        print(f"tables.py: {error}. No file was changed.", file=sys.stderr)
        return 1
    except (KeyError, ValueError) as error:
        print(f"tables.py: a document is not from tests/bench/run ({error!r}). No file was changed.", file=sys.stderr)
        return 1

    for path, text in pages.items():
        path.write_text(text, "utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
