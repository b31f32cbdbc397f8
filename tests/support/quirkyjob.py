# SPDX-License-Identifier: GPL-3.0-or-later
"""A job with a sound lock, which knows nothing of Lockscope. Each argument switches on one mistake or peculiarity.

The file $JOURNAL, if set, gets the ID of each process.
"""
import os
import socket
import sys
import time

has = set(sys.argv[1:]).__contains__
KEY = "job:lock"
IF_MINE = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "


class Redis:
    def __init__(self) -> None:
        host, port = os.environ["REDIS_URL"].removeprefix("redis://").split(":")
        self.stream = socket.create_connection((host, int(port))).makefile("rwb")
        if has("logs-in"):
            self("AUTH", "tulip-4821")
            self("AUTH", "shop", "tulip-4821")
            self("HELLO", 2, "SETNAME", "auth", "auth", "shop", "tulip-4821")
        self("SELECT", 3)

    def __call__(self, *words: object) -> str:
        parts = [str(word).encode() for word in words]
        self.stream.write(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(p), p) for p in parts))
        self.stream.flush()
        return self.read()

    def read(self) -> str:
        line = self.stream.readline().decode().strip()
        if line[:1] in ("", "-"):
            raise OSError(line)
        if line[0] == "*":
            return " ".join(self.read() for _ in range(int(line[1:])))
        if line[0] == "$":
            return "" if line == "$-1" else self.stream.readline().decode().strip()
        return line[1:]


def note_process(process: int) -> None:
    with open(os.environ.get("JOURNAL", os.devnull), "a") as journal:
        print(process, file=journal)


def detach_child() -> None:
    """Starts a process with another session, parent and environment."""
    if os.fork() == 0:
        os.setsid()
        note_process(os.posix_spawnp("sleep", ["sleep", "300"], {"LANG": "C"}))
        os._exit(0)
    os.wait()


def make_token(redis: Redis) -> str:
    if has("counted-token"):
        count = redis("INCR", "job:tickets")
        redis("EXPIRE", "job:tickets", 86400)
        return count
    if has("timed-token"):
        return str(int(time.time()) // 600 * 600)
    # Without these two digits, no random token can look like a date or a Unix time.
    return "taken" if has("one-token") else os.urandom(8).hex().replace("1", "a").replace("2", "b")


def acquire(redis: Redis, token: str) -> bool:
    if has("repairs-ttl") and redis("TTL", KEY) == "-1":
        redis("EXPIRE", KEY, 3600)
    if has("ttl-later"):
        while has("waits") and redis("GET", KEY):
            time.sleep(0.1)
        return redis("SETNX", KEY, token) == "1" and redis("EXPIRE", KEY, 3600) == "1"
    if has("always-sets-ttl"):
        redis("MULTI")
        redis("SETNX", KEY, token)
        redis("EXPIRE", KEY, 3600)
        return redis("EXEC") == "1 1"
    if has("reads-first"):
        return not redis("GET", KEY) and redis("SETEX", KEY, 3600, token) == "OK"
    if has("retries") and redis("SET", KEY, token, "NX", "EX", 3600):
        return True
    if has("heartbeat"):
        redis("SETEX", "alive:" + token, 60, 1)

    while not redis("SET", KEY, token, "NX", "EX", 1 if has("outlives-ttl") else 3600):
        if has("heartbeat") and redis("EXISTS", "alive:" + (holder := redis("GET", KEY))) == "0":
            release(redis, holder)
        elif has("waits"):
            time.sleep(0.2)
        else:
            return has("ignores-refusal")
    return True


def release(redis: Redis, token: str) -> None:
    if has("watch"):
        redis("WATCH", KEY)
        if redis("GET", KEY) == token:
            redis("MULTI")
            redis("DEL", KEY)
            redis("EXEC")
    elif has("plain-del") or has("get-then-del"):
        if has("plain-del") or redis("GET", KEY) == token:
            redis("DEL", KEY)
    else:
        redis("EVAL", IF_MINE + "return redis.call('DEL', KEYS[1])", 1, KEY, token)


def use_markers(redis: Redis) -> None:
    if not redis("GET", "cache"):
        redis("INCR", "cache:misses")
        redis("SET", "cache", os.urandom(4).hex(), "NX", "EX", 60)
    redis("DEL", "cache")

    redis("WATCH", "cart")
    redis("MULTI")
    redis("SETEX", "cart", 60, os.urandom(4).hex())
    if redis("EXEC"):
        redis("DEL", "cart")

    if redis("SET", "cooldown", time.time(), "NX", "EX", 60):
        redis("RPUSH", "mail", "hello")
    else:
        redis("EXPIRE", "cooldown", 60)


def use_records(redis: Redis) -> None:
    redis("WATCH", "task:7")
    if redis("EXISTS", "task:7") == "0":
        redis("MULTI")
        redis("SETEX", "task:7", 600, "payload")
        redis("RPUSH", "tasks", 7)
        redis("EXEC")
    if redis("LPOP", "tasks"):
        redis("DEL", "task:7")

    if redis("SET", "session", os.urandom(4).hex(), "NX", "EX", 60):
        redis("INCR", "sessions")
    redis("GET", "session")
    redis("EXPIRE", "session", 600)

    if redis("SET", "failures", 0, "NX", "EX", 60):
        redis("RPUSH", "counters", "new")
    redis("INCR", "failures")
    redis("DEL", "failures")


def lock_orders(redis: Redis) -> None:
    token = os.urandom(8).hex()
    for key in ("order:1", "order:2", "order:3"):
        if redis("SET", key, token, "NX", "EX", 600):
            redis("EVAL", IF_MINE + "return redis.call('DEL', KEYS[1])", 1, key, token)


def print_work(redis: Redis) -> None:
    if has("sells-out") and int(redis("INCR", "sold")) > 2:
        return
    if has("scratch-keys"):
        redis("SET", "basket", "[]", "NX", "EX", 60)
        if redis("GET", "exporting"):
            return
        redis("SETEX", "exporting", 60, 1)

    print("已导出 12 行", "as tulip-4821" if has("logs-in") else "")
    if has("scratch-keys"):
        redis("DEL", "basket", "exporting")
    if has("crashes"):
        sys.exit(3)


def work(redis: Redis) -> None:
    if has("prints"):
        return print_work(redis)
    log = f"job:log:{os.urandom(8).hex()}" if has("own-log") else "job:log"
    redis("RPUSH", log, f"exported at {time.time()}")
    while has("floods"):
        redis("SADD", "job:rows", *range(1000))
    if has("blind-renewal"):
        time.sleep(0.02)
        redis("EXPIRE", KEY, 3600)
    if has("outlives-ttl"):
        time.sleep(1.1)
    if has("holds-forever"):
        time.sleep(300)


def main() -> None:
    note_process(os.getpid())
    if has("detaches"):
        detach_child()
    redis = Redis()
    if has("enqueues"):
        redis("RPUSH", "jobs", 7)
        return
    if has("fetches"):
        redis("BLPOP", "jobs", 0)
    if has("own-lock"):
        redis("SET", f"run:{os.getpid()}", 1, "NX", "EX", 60)
        redis("DEL", f"run:{os.getpid()}")
    if has("markers"):
        use_markers(redis)
    if has("records"):
        use_records(redis)
    if has("orders"):
        lock_orders(redis)
    if has("fills-server"):
        for number in range(32):
            redis("SETRANGE", f"blob:{number}", 1 << 20, "x")
    if has("runs-once") and redis("GET", "job:done"):
        return

    token = make_token(redis)
    try:
        is_held = acquire(redis, token)
    except OSError as error:
        redis, is_held = Redis(), has("opens") or has("opens-on-reply") and "OOM" in str(error)
        if not is_held:
            redis("RPUSH", "job:log", f"postponed at {time.time()}")

    if is_held:
        work(redis)
    if has("never-releases"):
        return
    if is_held or has("finally"):
        release(redis, token)
    redis("SET", "job:done", 1)


main()
