# SPDX-License-Identifier: GPL-3.0-or-later
"""Worker processes, Redis servers and the CLI, as the checks use them."""
import itertools
import json
import os
import socket
import subprocess
import threading
import time
from concurrent import futures
from dataclasses import dataclass

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

import acl

# The limit of every wait, in seconds. It is generous for a busy machine, but far below the leases of the locks, so a
# waiter that was not woken cannot succeed by itself.
PATIENCE = 180


def expect(condition, message):
    if not condition:
        raise AssertionError(message)


def wait_until(condition, what):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        expect(time.monotonic() < deadline, f'timed out waiting until {what}')
        time.sleep(0.2)


def result_of(call, what):
    """The reply of a worker, as a bool. An exception in the library fails the check."""
    expect(futures.wait([call], PATIENCE).done, f'timed out waiting until {what}')
    reply = call.result()
    expect(reply in ('true', 'false'), f'expected that {what}, but the library reported: {reply}')
    return reply == 'true'


class Worker:
    """A process that uses a library on request. Any thread may send requests."""

    def __init__(self, command, log_path):
        with open(log_path, 'a') as log:
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log,
                                            text=True)
        self.calls = {}
        self.ids = itertools.count()
        self.guard = threading.Lock()
        threading.Thread(target=self.read_replies, daemon=True).start()

    def read_replies(self):
        for line in self.process.stdout:
            number, _, reply = line.strip().partition(' ')
            if number in self.calls:
                self.calls.pop(number).set_result(reply)
        with self.guard:
            calls, self.calls = self.calls, None
        for call in calls.values():
            call.set_result('error the worker has exited')

    def send(self, *words):
        call = futures.Future()
        with self.guard:
            if self.calls is None:
                call.set_result('error the worker has exited')
                return call
            number = str(next(self.ids))
            self.calls[number] = call
        try:
            os.write(self.process.stdin.fileno(), ' '.join(map(str, (number, *words))).encode() + b'\n')
        except BrokenPipeError:
            pass  # read_replies() ends the call
        return call

    def kill(self):
        self.process.kill()
        self.process.wait()


class Victim(Worker):
    """A worker that several checks share, to save JVMs. It is killed when all of them are ready."""

    def __init__(self, command, log_path, checks):
        super().__init__(command, log_path)
        self.unready = set(checks)

    def ready(self, check):
        with self.guard:
            self.unready.discard(check)
            if not self.unready:
                self.process.kill()


def unused_port():
    with socket.socket() as probe:
        probe.bind(('127.0.0.1', 0))
        return probe.getsockname()[1]


class Server:
    """A redis-server on loopback. The checks use its Unix socket, which cannot belong to another server."""

    def __init__(self, folder, settings='', *, cluster=False, sentinel=False):
        folder.mkdir()
        # A Sentinel disconnects the clients of each server that it reconfigures.
        self.redis = redis.Redis(unix_socket_path=str(folder / 's'), socket_timeout=PATIENCE, protocol=2,
                                 retry=Retry(NoBackoff(), 3), decode_responses=True, encoding_errors='replace')
        for _ in range(10):  # another process may take the port first
            self.port, self.bus_port = unused_port(), unused_port()
            lines = [f'port {self.port}', 'bind 127.0.0.1', 'unixsocket s', 'logfile log', settings]
            if cluster:
                lines += ['cluster-enabled yes', f'cluster-port {self.bus_port}', 'cluster-node-timeout 120000']
            if not sentinel:
                lines += ['save ""', 'repl-diskless-sync-delay 0']
            (folder / 'conf').write_text('\n'.join(lines) + '\n')
            self.process = subprocess.Popen(['redis-server', 'conf', *['--sentinel'] * sentinel], cwd=folder)
            wait_until(lambda: self.process.poll() is not None or self.responds(), 'the server has started')
            if self.process.poll() is None:
                if not sentinel:
                    acl.create_operator(self.redis)
                return
        raise AssertionError('redis-server did not start: ' + (folder / 'log').read_text())

    def responds(self):
        try:
            return self.redis.ping()
        except redis.ConnectionError:
            return False

    def stop(self):
        self.redis.close()
        self.process.kill()
        self.process.wait()


class Standalone:
    """A deployment: `uri` is its address, and `masters` are its current masters."""

    def __init__(self, folder):
        self.folder = folder
        self.servers = []

    def add(self, *settings, **modes):
        self.servers.append(Server(self.folder / str(len(self.servers)), *settings, **modes))
        return self.servers[-1]

    def start(self):
        self.masters = [self.add()]
        self.uri = f'redis://127.0.0.1:{self.masters[0].port}'

    def stop(self):
        for server in self.servers:
            server.stop()

    def subscriptions(self):
        return sum(int(client[kind]) for master in self.masters for client in master.redis.client_list()
                   for kind in ('sub', 'psub', 'ssub'))

    def lock_commands(self):
        """The number of commands so far with which a client may have tried to acquire a lock."""
        return sum(counts['calls'] for master in self.masters
                   for name, counts in master.redis.info('commandstats').items()
                   if name.removeprefix('cmdstat_') in ('eval', 'evalsha', 'set', 'hsetnx'))


class Cluster(Standalone):
    def start(self):
        self.masters = [self.add(cluster=True) for _ in range(3)]
        for master, slots in zip(self.masters, ((0, 5000), (5001, 11000), (11001, 16383))):
            master.redis.execute_command('CLUSTER', 'ADDSLOTSRANGE', *slots)
        # Gossip would introduce them only after half of the long node timeout.
        for one, other in itertools.combinations(self.masters, 2):
            one.redis.execute_command('CLUSTER', 'MEET', '127.0.0.1', other.port, other.bus_port)
        wait_until(lambda: all('cluster_state:ok' in master.redis.execute_command('CLUSTER', 'INFO')
                               for master in self.masters), 'the cluster has formed')
        self.uri = f'redis-cluster://127.0.0.1:{self.masters[0].port}'


class Sentinel(Standalone):
    def start(self):
        master = self.add()
        self.masters = [master]
        self.replica = self.add(f'replicaof 127.0.0.1 {master.port}')
        self.wait_for_replica()
        self.sentinel = self.add(f'sentinel monitor main 127.0.0.1 {master.port} 1\n'
                                 'sentinel down-after-milliseconds main 120000', sentinel=True)
        self.uri = f'redis-sentinel://127.0.0.1:{self.sentinel.port}?master=main'

    def wait_for_replica(self):
        offset = self.masters[0].redis.info('replication')['master_repl_offset']

        def has_caught_up():
            state = self.replica.redis.info('replication')
            return state.get('master_link_status') == 'up' and state['slave_repl_offset'] >= offset
        wait_until(has_caught_up, 'the replica has caught up')

    def fail_over(self):
        self.wait_for_replica()

        def has_switched():
            named = self.sentinel.redis.execute_command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'main')
            if int(named[1]) == self.replica.port:
                return True
            try:
                self.sentinel.redis.execute_command('SENTINEL', 'FAILOVER', 'main')
            except redis.ResponseError:
                pass  # the failover is in progress, or the Sentinel does not know the replica yet
            return False
        wait_until(has_switched, 'the Sentinel has promoted the replica')
        self.masters, self.replica = [self.replica], self.masters[0]
        self.wait_for_replica()


@dataclass
class Output:
    status: int
    out: str
    err: str

    @property
    def json(self):
        return json.loads(self.out)

    @property
    def text(self):
        """Both streams, without line wrapping."""
        return ' '.join((self.out + self.err).split())


class Cli:
    """lockscope-cli with a home folder of its own. `transcript` is printed if the check fails."""

    def __init__(self, program, home):
        self.program = program
        self.transcript = []
        self.environment = {name: os.environ[name] for name in ('PATH', 'LD_LIBRARY_PATH') if name in os.environ}
        self.environment.update(HOME=str(home), LC_ALL='C.UTF-8')

    def connect(self, uri):
        self.environment.update(LOCKSCOPE_URI=uri.replace('://', f'://{acl.USER}@'), REDISCLI_AUTH=acl.PASSWORD)

    def run_on_terminal(self, *words):
        """Returns the exit code. The output must fit in the terminal's buffer."""
        ours, theirs = os.openpty()
        try:
            return subprocess.run([self.program, '--timeout', '60s', *words], env=self.environment, stdin=theirs,
                                  stdout=theirs, stderr=theirs, timeout=PATIENCE).returncode
        finally:
            os.close(ours)
            os.close(theirs)

    def run(self, *words, status=0):
        """Fails the check on another exit code, unless `status` is None."""
        done = subprocess.run([self.program, '--timeout', '60s', *map(str, words)], env=self.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, errors='replace',
                              timeout=3 * PATIENCE)
        self.transcript.append(f'$ lockscope-cli {" ".join(map(str, words))}\n{done.stdout}{done.stderr}')
        expect(status in (None, done.returncode), f'{words[0]} exited with code {done.returncode}, not {status}')
        return Output(done.returncode, done.stdout, done.stderr)
