# SPDX-License-Identifier: GPL-3.0-or-later
# redis-py's Lock. Run: lockscope-cli stress --uri sandbox: --adapter -- python3 redis_py.py
# mypy: disable-error-code="import"
import json
import sys
import threading
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import redis

client: Any = None
locks: dict[str, Any] = {}  # The threads share one object for each key, as in an application.
output = threading.Lock()


def perform(request: dict[str, Any]) -> dict[str, Any]:
    global client
    if request["op"] == "init":
        client = redis.Redis.from_url(request["servers"][0]["url"])
        return {"ok": True, "name": f"redis-py {redis.__version__}", "features": ["wait", "threads"]}

    lock = locks.setdefault(request["key"], client.lock(request["key"], timeout=request["ttl_ms"] / 1000))
    if request["op"] == "acquire":
        wait = request.get("wait_ms", 0) / 1000
        acquired = lock.acquire(blocking=wait > 0, blocking_timeout=wait or None)
        return {"ok": acquired, "token": lock.local.token.decode() if acquired else None}
    if request["op"] == "extend":
        lock.reacquire()
    else:
        lock.release()
    return {"ok": True}


def serve(request: dict[str, Any]) -> None:
    reply: dict[str, Any]
    try:
        reply = perform(request)
    except redis.exceptions.LockError:
        reply = {"ok": False}
    except Exception as error:
        reply = {"error": repr(error)}
    with output:
        print(json.dumps({"id": request["id"], **reply}), flush=True)


threads: dict[int, ThreadPoolExecutor] = defaultdict(lambda: ThreadPoolExecutor(1))
for line in sys.stdin:
    message = json.loads(line)
    threads[message.get("thread", 0)].submit(serve, message)
