# SPDX-License-Identifier: GPL-3.0-or-later
# redis-py's Lock. Run: lockscope-cli stress --uri sandbox: --adapter -- python3 redis_py.py
# mypy: disable-error-code="import"
import json
import sys
from typing import Any

import redis

for line in sys.stdin:
    request = json.loads(line)
    reply: dict[str, Any] = {"id": request["id"], "ok": True}
    try:
        if request["op"] == "init":
            client = redis.Redis.from_url(request["servers"][0]["url"])
            reply["name"] = f"redis-py {redis.__version__}"
        elif request["op"] == "acquire":
            lock = client.lock(request["key"], timeout=request["ttl_ms"] / 1000)
            reply["ok"] = lock.acquire(blocking=False)
            reply["token"] = lock.local.token.decode() if reply["ok"] else None
        elif request["op"] == "extend":
            lock.reacquire()
        elif request["op"] == "release":
            lock.release()
    except redis.exceptions.LockNotOwnedError:
        reply["ok"] = False
    except redis.RedisError as error:
        reply = {"id": request["id"], "error": repr(error)}
    print(json.dumps(reply), flush=True)
