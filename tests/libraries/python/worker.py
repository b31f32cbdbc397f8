# SPDX-License-Identifier: GPL-3.0-or-later
"""Huey's task lock. The protocol is described in README.md."""
import os
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

from huey import RedisHuey
from huey.exceptions import TaskLockedException


class TaskLock:
    def __init__(self, uri, name):
        self.huey = RedisHuey('billing', url=f'{uri}?socket_timeout=120')
        self.task_lock = self.huey.lock_task(name)
        self.closed = threading.Event()
        self.thread = ThreadPoolExecutor(1)
        # The locks share their hash with the results of tasks.
        self.thread.submit(self.huey.put, '5d0e2c6a-7f41-4b8e-9c35-1a6f0b9d2e47', 'a result')

    def try_lock(self):
        try:
            return self.task_lock.acquire()
        except TaskLockedException:
            return False

    def lock(self):
        """Huey has no waiters, so this is a task that is queued every second until it has run."""
        while not self.try_lock():
            if self.closed.wait(1):
                return False
        return True

    def unlock(self):
        return bool(self.task_lock.release())


def reply(number, function):
    try:
        result = str(function()).lower()
    except Exception as error:
        result = f'error {error!r}'
    os.write(1, f'{number} {result}\n'.encode())


def main():
    locks = {}
    for line in sys.stdin:
        number, client, verb, uri, _, name, _ = line.split()
        if client not in locks:
            locks[client] = TaskLock(uri, name)
        lock = locks[client]
        if verb == 'close':
            lock.closed.set()
        verbs = {'lock': lock.lock, 'try': lock.try_lock, 'unlock': lock.unlock, 'close': lock.closed.is_set}
        lock.thread.submit(reply, number, verbs[verb])
    os._exit(0)  # threads may still wait for locks


if __name__ == '__main__':
    main()
