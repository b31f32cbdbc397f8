# SPDX-License-Identifier: GPL-3.0-or-later
# mypy: disable-error-code=import
"""A service with a deliberate locking mistake, for the stress lab. shop_fixed.py has the fix."""
import os
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis

RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
client = redis.Redis.from_url(os.environ["REDIS_URL"])


def charge(order: str) -> int:
    """Returns the HTTP status."""
    key, token = f"lock:order:{order}", uuid.uuid4().hex
    client.set(key, token, nx=True, px=30_000)  # The mistake: a refusal is ignored.
    try:
        print(f"order {order} charged")
        return 200
    finally:
        client.eval(RELEASE, 1, key, token)


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        try:
            status = charge(self.path.rpartition("/")[2])
        except redis.RedisError:
            status = 503
        self.send_response(status)
        self.end_headers()


server = ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", "8000"))), Orders)
print(f"listening on port {server.server_port}")
server.serve_forever()
