# SPDX-License-Identifier: GPL-3.0-or-later
"""suite.py INSTALLED CLI [PATTERN…]: runs the checks whose names match a pattern. run.sh calls this script."""
import fnmatch
import itertools
import os
import signal
import sys
import tempfile
import threading
import time
import traceback
from concurrent import futures
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Callable

import checks
from harness import PATIENCE, Cli, Cluster, Sentinel, Standalone, Victim, Worker, expect, result_of, wait_until
from locktypes import LOCK_TYPES, NAME, LockType

# No lock expires, and no waiter retries by itself, before a check has timed out.
LONG_LEASE_MS = 1_800_000
# The number of checks that may use the processor at once. A check gives up its slot when it begins a long wait.
SLOTS = 4
# A diagnosis stops its trace if the server is slow. A failed check runs again only if its report admits that.
MOST_INCOMPLETE_RUNS = 3


@dataclass(frozen=True)
class Check:
    function: Callable
    type: LockType
    topology: type = Standalone

    @property
    def worker(self):
        return self.type.worker or self.type.library

    def __str__(self):
        return f'{self.type}/{self.topology.__name__.lower()}/{self.function.__name__}'


def all_checks():
    functions = (checks.recognition, checks.release, checks.undo, checks.acquire, checks.healthy, checks.killed)
    for kind in LOCK_TYPES:
        if kind.listed:
            yield Check(checks.defaults, kind)
        if kind.only_defaults:
            continue
        yield from (Check(function, kind) for function in functions)
        if kind.library == 'redisson4' and kind.name in ('reentrant', 'fair', 'read', 'write', 'faster-multi'):
            yield Check(checks.acquire_after_wait, kind)
        if len(kind.keys) > 1:
            yield Check(checks.hung, kind)
        if kind.family == 'redisson' and kind.name in ('reentrant', 'fair'):
            yield from (Check(function, kind, Cluster) for function in functions)
            yield Check(checks.failover, kind, Sentinel)


def worker_command(installed, name):
    folder = installed / name
    if name == 'go':
        return [folder / 'worker']
    if name == 'node':
        return ['node', folder / 'worker.js']
    if name.startswith('python'):
        return [folder / 'venv/bin/python', folder / 'worker.py']
    return ['java', '-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData',
            '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn', '-cp', f'{folder}/classes:{folder}/jars/*',
            'SpringWorker' if name == 'spring' else 'RedissonWorker']


class Client:
    """One application instance with one thread, which uses one lock."""
    ids = itertools.count()

    def __init__(self, worker, *lock):
        self.worker, self.lock_words, self.id = worker, lock, next(self.ids)

    def send(self, verb):
        return self.worker.send(self.id, verb, *self.lock_words)

    def lock(self):
        return result_of(self.send('lock'), 'a client has the lock')

    def try_lock(self):
        return result_of(self.send('try'), 'a client has tried to acquire the lock')

    def unlock(self):
        return result_of(self.send('unlock'), 'a client has unlocked')


class Stage:
    """Everything that one check uses."""

    def __init__(self, check, folder, program, worker, victim):
        folder.mkdir()
        self.check, self.type, self.worker = check, check.type, worker
        self.slots = None  # the semaphore, while this check has a slot
        self.victim = victim if check.function is checks.killed else None
        self.default_lease_ms = 0 if self.type.renews else LONG_LEASE_MS
        self.servers = check.topology(folder)
        self.cli = Cli(program, folder)
        self.clients = []
        self.was_incomplete = False  # by the report of its own diagnosis
        self.in_background = futures.ThreadPoolExecutor(1).submit

    def start(self):
        self.servers.start()
        self.cli.connect(self.servers.uri)

    def client(self, type_name='', name=NAME, lease_ms=LONG_LEASE_MS, worker=None):
        client = Client(worker or self.worker, self.servers.uri, type_name or self.type.name, name, lease_ms)
        self.clients.append(client)
        return client

    def rival(self, **options):
        return self.client(self.type.rival, **options)

    def holder(self, **options):
        client = self.client(**options)
        expect(client.lock(), 'the first client did not get the lock')
        return client

    def waiter(self, **options):
        """A client that is blocked on the lock. Its `waiting` ends when it has the lock."""
        client = self.rival(**options)
        expect(not client.try_lock(), 'the lock does not keep a rival out')
        commands = self.servers.lock_commands()
        client.waiting = client.send('lock')

        def is_waiting():
            expect(not client.waiting.done(), 'the waiter did not wait')
            has_subscribed = not self.type.subscribes or self.servers.subscriptions() > 0
            return has_subscribed and self.servers.lock_commands() > commands
        wait_until(is_waiting, 'the waiter waits')
        return client

    def yield_slot(self):
        if self.slots:
            self.slots.release()
            self.slots = None

    def kill_victim(self):
        self.yield_slot()
        self.victim.ready(self.check)
        self.victim.process.wait(3 * PATIENCE)

    def stop(self):
        if self.victim:
            self.yield_slot()
            self.victim.ready(self.check)
            self.victim.process.wait()
        # The clients go first, because they would reconnect to whichever server gets the port next.
        futures.wait([client.send('close') for client in self.clients], 20)
        self.servers.stop()
        self.yield_slot()


def run(stage):
    """Returns whether the check passed."""
    began = time.monotonic()
    try:
        stage.start()
        stage.check.function(stage)
        failure = ''
    except Exception:
        failure = '\n'.join(['', *stage.cli.transcript[-6:], traceback.format_exc()])
    finally:
        stage.stop()
    sys.stdout.write(f'{"FAIL" if failure else "ok  "} {stage.check} ({time.monotonic() - began:.0f} s){failure}\n')
    sys.stdout.flush()
    return not failure


def run_stages(stages):
    """Returns the stages that failed."""
    slots, pool, runs = threading.Semaphore(SLOTS), futures.ThreadPoolExecutor(len(stages)), []
    try:
        for stage in stages:
            slots.acquire()
            stage.slots = slots
            runs.append(pool.submit(run, stage))
        return [stage for stage, passed in zip(stages, runs) if not passed.result()]
    finally:
        for stage in stages:  # after an interruption
            stage.servers.stop()


def run_checks(selected, installed, program, folder):
    """Starts the workers that these checks need. Returns the stages that failed."""
    workers, victims, warm_ups = {}, {}, []
    homes = (folder / str(number) for number in itertools.count())
    try:
        for name, first in {check.worker: check for check in reversed(selected)}.items():
            command, log = worker_command(installed, name), folder / f'{name}.log'
            workers[name] = Worker(command, log)
            if killing := [check for check in selected if check.worker == name and check.function is checks.killed]:
                victims[name] = Victim(command, log, killing)
            warm_ups += [Stage(replace(first, function=checks.warm_up, topology=Standalone), next(homes), program,
                               group[name], None) for group in (workers, victims) if name in group]
        run_stages(warm_ups)  # a broken worker also fails its checks
        order = (checks.killed, checks.hung, checks.healthy, checks.failover)  # the longest first
        ordered = sorted(selected, key=lambda check: ((*order, check.function).index(check.function),
                                                      check.type.killed != 'lead'))
        failed = run_stages([Stage(check, next(homes), program, workers[check.worker], victims.get(check.worker))
                             for check in ordered])
    finally:
        for worker in (*workers.values(), *victims.values()):
            worker.kill()
    for name in sorted({stage.check.worker for stage in failed}):
        print(f'The end of the log of the worker {name}:\n{(folder / f"{name}.log").read_text()[-2000:]}')
    return failed


def main(installed, program, *patterns):
    selected = [check for check in all_checks()
                if any(fnmatch.fnmatch(str(check), f'*{pattern}*') for pattern in patterns or ['*'])]
    if not selected:
        sys.exit('no check matches; a name is LIBRARY/TYPE/TOPOLOGY/CHECK')
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    began = time.monotonic()
    failed, pending = [], selected
    for attempt in range(1, MOST_INCOMPLETE_RUNS + 1):
        if attempt > 1:
            print(f'repeating {len(pending)} checks whose diagnosis reported itself incomplete', flush=True)
        with tempfile.TemporaryDirectory(prefix='lockscope-', ignore_cleanup_errors=True) as folder:
            failures = run_checks(pending, Path(installed), os.path.abspath(program), Path(folder))
        pending = [stage.check for stage in failures if stage.was_incomplete and attempt < MOST_INCOMPLETE_RUNS]
        failed += [stage.check for stage in failures if stage.check not in pending]
        if not pending:
            break
    print(f'{len(selected) - len(failed)} of {len(selected)} checks passed in {time.monotonic() - began:.0f} s')
    for check in failed:
        print(f'failed: {check}')
    return 1 if failed else 0


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
