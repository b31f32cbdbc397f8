# SPDX-License-Identifier: GPL-3.0-or-later
"""The locks of redis-py, and of the libraries that use it. The protocol is described in README.md.

Each class imports its own library, because the environment of an older redis-py has no other.
"""
import os
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import redis


class PolledLock:
    """A waiter tries again every second, until its client is closed."""

    def __init__(self):
        self.closed = threading.Event()

    def lock(self):
        while not self.try_lock():
            if self.closed.wait(1):
                return False
        return True


class HueyLock(PolledLock):
    def __init__(self, url, name, _):
        from huey import RedisHuey
        super().__init__()
        self.huey = RedisHuey('billing', url=url)
        self.task_lock = self.huey.lock_task(name)
        self.has_result = False

    def try_lock(self):
        from huey.exceptions import TaskLockedException
        if not self.has_result:  # the locks share their hash with the results of tasks
            self.huey.put('5d0e2c6a-7f41-4b8e-9c35-1a6f0b9d2e47', 'a result')
            self.has_result = True
        try:
            return self.task_lock.acquire()
        except TaskLockedException:
            return False

    def unlock(self):
        return bool(self.task_lock.release())


class RedisPyLock(PolledLock):
    def __init__(self, url, name, lease):
        super().__init__()
        self.mutex = redis.Redis.from_url(url).lock(name, timeout=lease)

    def try_lock(self):
        return self.mutex.acquire(blocking=False)

    def unlock(self):
        self.mutex.release()
        return True


class DogpileLock(RedisPyLock):
    def __init__(self, url, name, lease):
        from dogpile.cache import make_region
        super().__init__(url, name, lease)
        arguments = {'url': url, 'distributed_lock': True, 'thread_local_lock': False, 'lock_timeout': lease}
        self.mutex = make_region().configure('dogpile.cache.redis', arguments=arguments).backend.get_mutex(name)

    def try_lock(self):
        return self.mutex.acquire(wait=False)


class RedBeatLock(RedisPyLock):
    """The lock of the scheduler, whose name is fixed. RedBeat has no attempt that returns at once."""

    def __init__(self, url, name, lease):
        from celery import Celery
        super().__init__(url, name, lease)
        self.app = Celery(broker=url, set_as_current=False)

    def try_lock(self):
        from redbeat.schedulers import RedBeatScheduler, acquire_distributed_beat_lock
        scheduler = RedBeatScheduler(self.app, lazy=True)
        acquire_distributed_beat_lock(SimpleNamespace(scheduler=scheduler))
        self.mutex = scheduler.lock
        return True


class CeleryOnceLock(PolledLock):
    def __init__(self, url, name, _):
        from celery_once.backends.redis import Redis
        from celery_once.helpers import queue_once_key
        super().__init__()
        self.backend = Redis({'url': url})
        self.backend._redis = redis.Redis.from_url(url)  # the library keeps one connection for the whole process
        self.key = queue_once_key(name, {})

    def try_lock(self):
        from celery_once import AlreadyQueued
        try:
            self.backend.raise_or_lock(self.key, timeout=3600)  # the library's default
            return True
        except AlreadyQueued:
            return False

    def unlock(self):
        return bool(self.backend.clear_lock(self.key))


TYPES = {'task': HueyLock, 'lock': RedisPyLock, 'mutex': DogpileLock, 'leader': RedBeatLock, 'queued': CeleryOnceLock}


def reply(number, function):
    try:
        result = str(function()).lower()
    except Exception as error:
        result = f'error {error!r}'
    os.write(1, f'{number} {result}\n'.encode())


def main():
    clients = {}
    for line in sys.stdin:
        number, client, verb, uri, kind, name, lease_ms = line.split()
        if client not in clients:
            lease = int(lease_ms) / 1000 if int(lease_ms) > 0 else None
            clients[client] = TYPES[kind](f'{uri}/0?socket_timeout=120', name, lease), ThreadPoolExecutor(1)
        lock, thread = clients[client]
        if verb == 'close':
            lock.closed.set()
        verbs = {'lock': lock.lock, 'try': lock.try_lock, 'unlock': lock.unlock, 'close': lock.closed.is_set}
        thread.submit(reply, number, verbs[verb])
    os._exit(0)  # threads may still wait for locks


if __name__ == '__main__':
    main()
