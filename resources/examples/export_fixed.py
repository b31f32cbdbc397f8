# SPDX-License-Identifier: GPL-3.0-or-later
# mypy: disable-error-code=import
"""export.py with its fix: the job deletes the lock only if the lock still has its token."""
import os
import sys
import uuid

import redis

RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
client = redis.Redis.from_url(os.environ["REDIS_URL"])
token = uuid.uuid4().hex

if not client.set("lock:export", token, nx=True, px=30_000):
    sys.exit("another export is running")
try:
    print("orders exported")
finally:
    client.eval(RELEASE, 1, "lock:export", token)
