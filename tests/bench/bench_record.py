# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the CPU time of `lockscope-cli record` on a default server, while locks change 10,000 times per second.

Usage: bench_record.py CLI

Each change acquires or releases one of 20,000 locks. The result has the format of benchreport.h.
"""
import json
import os
import random
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

LOCKS = 20_000
EVENTS_PER_SECOND = 10_000
BEATS_PER_SECOND = 200
SECONDS = 15
CATCH_UP_SECONDS = 2


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 30
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("the server or the recorder did not start")
        time.sleep(0.05)


def cpu_seconds(process: int) -> float:
    """User and system time of all threads."""
    fields = Path(f"/proc/{process}/stat").read_text().rpartition(") ")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def change_locks(address: Path) -> None:
    generator = random.Random(1)
    held: set[int] = set()

    def command(lock: int) -> str:
        held.symmetric_difference_update({lock})
        if lock in held:
            return f"SET lock:orders:{lock} {generator.getrandbits(128):032x} NX PX 60000\r\n"
        return f"DEL lock:orders:{lock}\r\n"

    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(str(address))
        replies = connection.makefile("rb")
        start = time.monotonic()
        for beat in range(SECONDS * BEATS_PER_SECOND):
            time.sleep(max(0, start + beat / BEATS_PER_SECOND - time.monotonic()))
            commands = [command(generator.randrange(LOCKS)) for _ in range(EVENTS_PER_SECOND // BEATS_PER_SECOND)]
            connection.sendall("".join(commands).encode())
            for _ in commands:
                replies.readline()


def measure(cli: str, folder: Path, address: Path) -> dict[str, object]:
    recording = folder / "bench.lockrec"
    homes = {name: str(folder) for name in ("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME")}
    command = [cli, "record", "--uri", f"unix://{address}", "--out", str(recording), "--json"]
    with subprocess.Popen(command, env=os.environ | homes, stdout=subprocess.PIPE) as recorder:
        try:
            wait_until(recording.exists)
            start, before = time.monotonic(), cpu_seconds(recorder.pid)
            change_locks(address)
            seconds = time.monotonic() - start
            # The recorder's work on its backlog counts too.
            time.sleep(CATCH_UP_SECONDS)
            used = cpu_seconds(recorder.pid) - before
        finally:
            recorder.terminate()
        summary = json.loads(recorder.communicate()[0])

    rate = summary["events"] / seconds
    # Close changes of one lock merge, but a recorder that drops many events would look cheap.
    goal = 0.7 * EVENTS_PER_SECOND
    return {"bench": "record", "percent_of_core": used / seconds * 100,
            "bytes_per_event": summary["bytes"] / summary["events"],
            "goals": [{"what": "recorded events per second", "measured": rate, "goal": goal, "kind": "at_least",
                       "met": rate >= goal}]}


def main() -> None:
    with tempfile.TemporaryDirectory() as name:
        address = Path(name) / "redis.sock"
        command = ["redis-server", "--port", "0", "--unixsocket", str(address), "--save", "", "--dir", name]
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as server:
            try:
                wait_until(address.exists)
                print(json.dumps(measure(sys.argv[1], Path(name), address)))
            finally:
                server.terminate()


if __name__ == "__main__":
    main()
