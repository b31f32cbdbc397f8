# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock types under test, and what Lockscope must say about each."""
from dataclasses import dataclass, replace

NAME = 'invoice-run'


@dataclass(frozen=True)
class LockType:
    library: str
    name: str
    family: str
    keys: tuple = (NAME,)  # one for each row of `list`
    mode: str = 'exclusive'
    worker: str = ''  # the worker program, if it is not named like the library
    rival: str = ''  # the type that this one excludes, if not its own
    renews: bool = False  # without an explicit lease
    subscribes: bool = False  # its waiters listen on a channel
    listed: bool = True  # `list` can tell it from data
    no_waiters: str = ''  # what `show` says instead of counting waiters
    no_undo: str = ''  # what a release says if it cannot be undone
    undo_caution: str = ''  # what a restore warns of
    own_family: str = ''  # the --family that `acquire` needs
    no_acquire: str = ''  # what `acquire` says if it cannot keep the library out
    # The least that a diagnosis must give for a killed holder: a `lead`, a `problem`, or a `command` that releases.
    # It is a lead where Redis shows no waiter, or where refusals can be intended.
    killed: str = 'command'
    needs_lease: bool = False  # the library has no default for it
    only_defaults: bool = False  # no other check applies
    is_possible_by_default: bool = False  # without a TTL or a lock-like name, its token could be an ID

    def __str__(self):
        return f'{self.library}/{self.name}'


def redisson_types(library):
    lock = LockType(library, 'reentrant', 'redisson', renews=True, subscribes=True, undo_caution='stops renewing',
                    own_family='redisson')
    read_write = replace(lock, family='redisson-rwlock', own_family='redisson-rwlock', rival='write',
                         no_undo='stored in separate keys')
    semaphore = LockType(library, 'semaphore', 'redisson-semaphore', mode='semaphore', subscribes=True)
    return [
        lock,
        replace(lock, name='fair'),
        replace(lock, name='fenced'),
        replace(lock, name='spin', subscribes=False),
        replace(lock, name='multi', keys=(f'{NAME}:eu', f'{NAME}:us')),
        replace(lock, name='faster-multi', family='redisson-multilock', own_family='', no_acquire='WRONGTYPE',
                killed='problem'),
        replace(read_write, name='read', mode='read'),
        replace(read_write, name='write', mode='write'),
        replace(semaphore, listed=False, no_undo='cannot be taken back', no_acquire='already held', killed='problem'),
        replace(semaphore, name='permits', family='redisson-permits', keys=(f'{{{NAME}}}:timeout',), no_undo='permit',
                needs_lease=True, no_acquire='sorted set of this name'),
    ]


SPRING = LockType('spring', 'spin', 'spring-integration', (f'billing:{NAME}',), renews=True,
                  no_waiters='cannot be counted', undo_caution='stops renewing')
SHEDLOCK = LockType('shedlock', 'shedlock', 'shedlock', (f'job-lock:default:{NAME}',), worker='spring',
                    no_waiters='There are no waiters', killed='lead', needs_lease=True)
# Only its default lock, which has no TTL, can be told from data under a plain name.
REDIS_PY = LockType('redis-py', 'lock', 'redis-py', worker='python', only_defaults=True)

LOCK_TYPES = [
    *redisson_types('redisson3'),
    *redisson_types('redisson4'),
    SPRING,
    replace(SPRING, name='pubsub', subscribes=True, killed='lead'),
    SHEDLOCK,
    replace(SHEDLOCK, name='shedlock-safe'),
    LockType('redsync', 'redsync', 'redsync', worker='go', no_waiters='only a trace'),
    LockType('rueidislock', 'rueidislock', 'rueidislock', (f'rueidislock:0:{NAME}',), worker='go', renews=True,
             no_waiters='client-side caching', no_undo='requires a majority', killed='lead'),
    LockType('bullmq', 'job', 'bullmq', (f'bull:{NAME}:run:lock',), worker='node', renews=True,
             no_waiters='Jobs wait in their queue', no_acquire='Pause the queue', killed='lead'),
    LockType('huey', 'task', 'huey', ('huey.results.billing',), worker='python', no_waiters='waiter',
             no_acquire='hash of this name', killed='lead'),
    replace(REDIS_PY, is_possible_by_default=True),
    replace(REDIS_PY, library='redis-py8.1', worker='python-older'),
    replace(REDIS_PY, library='dogpile', name='mutex', family='dogpile', keys=(f'_lock{NAME}',)),
    replace(REDIS_PY, library='redbeat', name='leader', family='redbeat', keys=('redbeat::lock',)),
    replace(REDIS_PY, library='celery-once', name='queued', family='celery-once', keys=(f'qo_{NAME}',)),
]
