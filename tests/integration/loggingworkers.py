# SPDX-License-Identifier: GPL-3.0-or-later
"""Workers that take redis-py locks and print each of their holds as a line of JSON.

Usage: loggingworkers.py SOCKET SEED. They stop when standard input closes.
"""
import hashlib
import json
import random
import sys
import threading
import time

import redis

KEYS = ["lock:stock:1", "lock:stock:2", "lock:stock:3", "lock:stock:4", "lock:stock:5", "lock:stock:6"]
WORKERS = 8  # more than keys, so some locks are contended
SHORT_TTL = 0.4
stopping = threading.Event()
printing = threading.Lock()


def hold_once(client, chance):
    """One hold in eight is abandoned, so its lease expires."""
    key = chance.choice(KEYS)
    abandons = chance.randrange(8) == 0
    lock = client.lock(key, timeout=SHORT_TTL if abandons else 5, sleep=0.003, blocking_timeout=0.02)
    began = time.time()  # a stalled worker learns of its acquisition late, so the logged times enclose the true ones
    if not lock.acquire():
        return
    fingerprint = hashlib.sha256(lock.local.token).hexdigest()[:8]
    ended, until = "expired", time.time() + SHORT_TTL
    if not abandons:
        time.sleep(chance.uniform(0.02, 0.06))
        try:
            lock.release()
            ended = "released"
        except redis.exceptions.LockError:
            ended = "lost"
        except redis.RedisError:
            ended = "unknown"
        until = time.time()
    line = {"key": key, "fingerprint": fingerprint, "from": began * 1000, "until": until * 1000, "ended": ended}
    with printing:
        print(json.dumps(line), flush=True)


def work(seed):
    client = redis.Redis(unix_socket_path=sys.argv[1])
    chance = random.Random(seed)
    while not stopping.is_set():
        try:
            hold_once(client, chance)
        except redis.RedisError:
            time.sleep(0.05)


threads = [threading.Thread(target=work, args=(int(sys.argv[2]) + index,)) for index in range(WORKERS)]
for thread in threads:
    thread.start()
sys.stdin.read()
stopping.set()
for thread in threads:
    thread.join()
