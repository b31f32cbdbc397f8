# SPDX-License-Identifier: GPL-3.0-or-later
# mypy: disable-error-code=import
"""A job with a deliberate locking mistake, for the stress lab. export_fixed.py has the fix."""
import os
import sys
import uuid

import redis

client = redis.Redis.from_url(os.environ["REDIS_URL"])
token = uuid.uuid4().hex

if not client.set("lock:export", token, nx=True, px=30_000):
    sys.exit("another export is running")
try:
    print("orders exported")
finally:
    client.delete("lock:export")  # The mistake: by now, the lock may belong to another run.
