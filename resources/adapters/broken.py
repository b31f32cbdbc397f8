# SPDX-License-Identifier: GPL-3.0-or-later
# A deliberately broken lock with two common tutorial mistakes. Do not copy it.
# Run: lockscope-cli stress --uri sandbox: --adapter -- python3 broken.py
# mypy: disable-error-code="import"
import json
import sys
import uuid
from typing import Any

import redis

for line in sys.stdin:
    request = json.loads(line)
    reply: dict[str, Any] = {"id": request["id"], "ok": True}
    try:
        if request["op"] == "init":
            client = redis.Redis.from_url(request["servers"][0]["url"], decode_responses=True)
            reply["name"] = "deliberately broken lock"
        elif request["op"] == "acquire":
            token = reply["token"] = uuid.uuid4().hex
            # Mistake 1: SET NX returns None if the lock is held, but only an exception counts as a failure here.
            client.set(request["key"], token, nx=True, px=request["ttl_ms"])
        elif request["op"] == "extend":
            client.pexpire(request["key"], request["ttl_ms"])
        elif request["op"] == "release":
            # Mistake 2: the lock can expire and change hands between GET and DEL.
            if client.get(request["key"]) == token:
                client.delete(request["key"])
    except redis.RedisError as error:
        reply = {"id": request["id"], "error": repr(error)}
    print(json.dumps(reply), flush=True)
