# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures whether work follows change, as ratios within one run on default servers.

Usage: bench_idle.py WINDOW CLI

- The CPU time of windows with many unchanged locks, relative to one with 20 locks. The windows are painted offscreen.
- The CPU time that `record` needs for an event of a long hold, which it reads in batches, relative to a short one.
- The commands that `list --filter key==X` sends among 10,000 locks.

The results have the format of benchreport.h.
"""
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

from bench_record import wait_until

Json = dict[str, object]

SETTLING_SECONDS = 10
MEASURED_SECONDS = 30
EVENTS_PER_SECOND = 1000
# Digits would make two names one group, so the group's number is written in letters.
FILL = """for i = 1, ARGV[1] do
    local group = string.format('%04d', i % ARGV[2]):gsub('.', function(digit) return string.char(103 + digit) end)
    redis.call('SET', 'lock:team-' .. group .. ':' .. i, redis.sha1hex(i):sub(1, 32), 'PX', 3600000)
end"""


@contextmanager
def running(command: Sequence[str], environment: dict[str, str] | None = None) -> Iterator[int]:
    """Yields the process ID."""
    with subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            yield process.pid
        finally:
            process.terminate()


class Server:
    """A server with a home of its own for Lockscope. Both last as long as `stack`."""

    def __init__(self, stack: ExitStack, locks: int, groups: int) -> None:
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        self.address = Path(folder, "redis.sock")
        self.uri = f"unix://{self.address}"
        homes = {name: folder for name in ("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME")}
        self.environment = os.environ | homes | {"QT_QPA_PLATFORM": "offscreen"}
        stack.enter_context(
            running(["redis-server", "--port", "0", "--unixsocket", str(self.address), "--save", "", "--dir", folder]))
        wait_until(self.address.exists)
        self.ask("EVAL", FILL, "0", str(locks), str(groups))

    def ask(self, *words: str) -> str:
        return subprocess.check_output(["redis-cli", "-s", str(self.address), *words], text=True)

    def statistic(self, section: str, prefix: str) -> int:
        lines = (line.removeprefix(prefix) for line in self.ask("INFO", section).split() if line.startswith(prefix))
        return int(next(lines, "0").partition(",")[0])

    def start(self, stack: ExitStack, command: Sequence[str], locks: int) -> int:
        """Returns the process ID, once the program has read every lock."""
        process = stack.enter_context(running([*command, "--uri", self.uri], self.environment))
        wait_until(lambda: self.statistic("commandstats", "cmdstat_pttl:calls=") >= locks)
        return process


def cpu_seconds(process: int) -> float:
    """Reads the clock of clock_getcpuclockid(), because the kernel's count of ticks is too coarse."""
    return time.clock_gettime(~process << 3 | 2)


def at_most(what: str, measured: float, goal: float) -> Json:
    return {"what": what, "measured": measured, "goal": goal, "kind": "at_most", "met": measured <= goal}


def idle_windows(window: str) -> Json:
    with ExitStack() as stack:
        sizes = ((20, 1), (10_000, 2_000), (100_000, 8))
        windows = [Server(stack, locks, groups).start(stack, [window], locks) for locks, groups in sizes]
        time.sleep(SETTLING_SECONDS)
        before = [cpu_seconds(process) for process in windows]
        time.sleep(MEASURED_SECONDS)
        small, grouped, large = (cpu_seconds(process) - used for process, used in zip(windows, before, strict=True))
    return {"bench": "idle window", "percent_of_core": 100 * small / MEASURED_SECONDS,
            "goals": [at_most("10 000 locks in 2 000 groups, relative to 20 locks", grouped / small, 2),
                      at_most("100 000 locks, relative to 20 locks", large / small, 3)]}


def hold_locks(server: Server, hold_ms: int, first: int, seconds: int) -> int:
    """Acquires and releases one lock after the other. Returns the number of the next hold."""
    holds_per_second = EVENTS_PER_SECOND // 2
    held_at_once = max(1, hold_ms * holds_per_second // 1000)
    end = first + seconds * holds_per_second
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(str(server.address))
        start = time.monotonic()
        for event in range(2 * (end - first)):
            time.sleep(max(0, start + event / EVENTS_PER_SECOND - time.monotonic()))
            hold = first + event // 2
            acquisition = f"SET lock:orders:{hold} {os.urandom(16).hex()} NX PX 60000\r\n"
            connection.sendall((f"DEL lock:orders:{hold - held_at_once}\r\n" if event % 2 else acquisition).encode())
            connection.recv(64)
    return end


def recorder_seconds(cli: str, hold_ms: int) -> float:
    with ExitStack() as stack:
        server = Server(stack, 20, 1)
        recorder = server.start(stack, [cli, "record"], 20)
        learned = hold_locks(server, hold_ms, 0, 3)
        before = cpu_seconds(recorder)
        hold_locks(server, hold_ms, learned, 10)
        return cpu_seconds(recorder) - before


def batched_changes(cli: str) -> Json:
    ratio = recorder_seconds(cli, 500) / recorder_seconds(cli, 20)
    return {"bench": "record, 1 000 events a second",
            "goals": [at_most("CPU time of long holds, relative to short ones", ratio, 0.6)]}


def exact_list(cli: str) -> Json:
    with ExitStack() as stack:
        server = Server(stack, 10_000, 1)
        before = server.statistic("stats", "total_commands_processed:")
        subprocess.run([cli, "list", "--uri", server.uri, "--filter", "key==lock:team-gggg:7"], env=server.environment,
                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
        commands = server.statistic("stats", "total_commands_processed:") - before - 1
    return {"bench": "list of one key among 10 000 locks", "goals": [at_most("commands", commands, 40)]}


def main() -> None:
    window, cli = sys.argv[1:]
    for result in (idle_windows(window), batched_changes(cli), exact_list(cli)):
        print(json.dumps(result))


if __name__ == "__main__":
    main()
