# SPDX-License-Identifier: GPL-3.0-or-later
"""An adapter for a sound lock. Each argument switches on one mistake, or one harmless peculiarity."""
import hashlib
import json
import os
import queue
import socket
import sys
import threading
import time

has = set(sys.argv[1:]).__contains__
IS_MINE = "redis.call('HEXISTS', KEYS[1], ARGV[1]) == 1" if has("hash") else "redis.call('GET', KEYS[1]) == ARGV[1]"
ENTER = f"""if redis.call('EXISTS', KEYS[1]) == 1 and not ({IS_MINE}) then return 0 end
redis.call('HINCRBY', KEYS[1], ARGV[1], 1) return redis.call('PEXPIRE', KEYS[1], ARGV[2])"""
SIGNAL = "redis.call('LPUSH', KEYS[1] .. ':signal', 1) redis.call('PEXPIRE', KEYS[1] .. ':signal', 5000)"
DELETE = f"if not ({IS_MINE}) then return 0 end {SIGNAL if has('signal-key') else ''} return redis.call('DEL', KEYS[1])"
if has("script-hides-error"):
    DELETE = f"if not ({IS_MINE}) then return 0 end redis.pcall('DEL', KEYS[1]) return 1"
RENEW = f"if not ({IS_MINE}) then return 0 end return redis.call('PEXPIRE', KEYS[1], ARGV[2])"
if has("renewal-persists"):
    RENEW = f"if not ({IS_MINE}) then return 0 end redis.call('SET', KEYS[1], ARGV[1]) return 1"
REVIVE = "if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 1 end " + RENEW
if has("expiry-in-hash"):  # the key's own TTL only removes leftovers
    IS_LIVE = """local time = redis.call('TIME') local now = time[1] * 1000 + math.floor(time[2] / 1000)
    local owner, expiry = unpack(redis.call('HMGET', KEYS[1], 'owner', 'expiry'))
    local live = owner and tonumber(expiry) > now """
    WRITE = "redis.call('HSET', KEYS[1], 'owner', ARGV[1], 'expiry', now + ARGV[2]) return "
    WRITE += "1" if has("no-ttl") else "redis.call('EXPIRE', KEYS[1], 3600)"
    ENTER = IS_LIVE + "if live then return 0 end " + WRITE
    RENEW = IS_LIVE + "if not live or owner ~= ARGV[1] then return 0 end " + WRITE
    DELETE = IS_LIVE + "if owner ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])"
local, output, loaded = threading.local(), threading.Lock(), set()
shared = type("Shared", (), {"token": None, "releases": 0})()


def call(port, *words):
    streams = local.__dict__.setdefault("streams", {})
    try:
        if port not in streams:
            streams[port] = socket.create_connection(("127.0.0.1", port)).makefile("rwb")
            if has("other-database"):
                call(port, "SELECT", 3)
        stream, words = streams[port], [str(word).encode() for word in words]
        stream.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in words))
        stream.flush()
        line = stream.readline().decode().strip()
        if not line:
            raise OSError("connection closed")
    except OSError:
        if has("hangs-when-closed"):
            with open(sys.argv[-1], "a") as hangs:
                hangs.write(".")
            threading.Event().wait()
        if not has("never-reconnects"):
            streams.pop(port, None)
        raise
    if line[0] == "-":
        raise OSError(line)
    if line[0] == "$":
        return None if line == "$-1" else stream.readline().decode().strip()
    return int(line[1:]) if line[0] == ":" else line[1:]


def script(port, source, *words):
    if (port, source) not in loaded:
        call(port, "SCRIPT", "LOAD", source)
        loaded.add((port, source))
    try:
        return call(port, "EVALSHA", hashlib.sha1(source.encode()).hexdigest(), 1, *words)
    except OSError as error:
        if "NOSCRIPT" not in str(error) or has("loads-once"):
            raise
        return call(port, "EVAL", source, 1, *words)


def is_reachable() -> bool:
    try:
        return bool(call(ports[0], "PING"))
    except OSError:
        return False


def majority(action):
    votes = []
    for port in ports:
        try:
            votes.append(bool(action(port)))
        except OSError:
            if len(ports) == 1 or has("needs-every-master"):
                raise
    return sum(votes) * 2 > len(votes if has("counts-reachable") else ports)


class Lock:
    def __init__(self, key, ttl):
        self.key = "library:" + key if has("own-prefix") else key
        self.ttl = (ttl // 1000 + 1) * 1000 if has("whole-seconds") else 7000 if has("own-ttl") else ttl
        self.ttl = 3_600_000 if has("one-hour") else self.ttl * 10 if has("tenfold") else self.ttl
        self.token = "taken" if has("one-token") else str(os.getpid()) if has("process-token") else os.urandom(8).hex()
        self.ttl = 30_000 if has("half-minute") else 60_000 if has("one-minute") else self.ttl
        if has("deadline-token"):
            self.token += f":{int(time.time() * 1000) + self.ttl}"
        self.renewals, self.done, self.since = 0, threading.Event(), time.monotonic()

    def take(self, port):
        if has("misspells") or has("no-key") or (has("single-use") and shared.releases):
            return call(port, "SETNXX" if has("misspells") else "PING") and has("no-key")
        if has("hash") or has("expiry-in-hash"):
            return script(port, ENTER, self.key, self.token, self.ttl)
        if has("deletes-expired"):
            self.token = str(time.time() + self.ttl / 1000)
            if call(port, "SETNX", self.key, self.token):
                return True
            deadline = call(port, "GET", self.key)
            if float(deadline or "inf") >= time.time():
                return False
            # The pause stands for a busy machine: the acquisition outlasts the shortest TTL, so attempt() gives it up.
            if call(port, "GETDEL", self.key) != deadline:
                time.sleep(1.1)
            return call(port, "SETNX", self.key, self.token)
        if has("get-then-set"):
            return call(port, "GET", self.key) is None and call(port, "SET", self.key, self.token, "PX", self.ttl)
        if has("ttl-later"):
            return call(port, "SETNX", self.key, self.token) and script(port, RENEW, self.key, self.token, self.ttl)
        if has("hour-first") or has("expires-twice"):
            taken = call(port, "SET", self.key, self.token, "NX", "PX", 3_600_000 if has("hour-first") else self.ttl)
            return taken and call(port, "PEXPIRE", self.key, self.ttl)
        expiry = [] if has("no-ttl") else ["EX" if has("wrong-unit") else "PX", self.ttl]
        if has("deducts-wait"):
            expiry = ["PX", max(1, self.ttl - int((time.monotonic() - self.since) * 1000))]
        if has("side-keys"):
            script(port, "redis.call('INCR', KEYS[1]) return redis.call('EXPIRE', KEYS[1], 3600)", "fence:" + self.key)
        taken = call(port, "SET", self.key, self.token, *([] if has("no-nx") else ["NX"]), *expiry)
        if taken and has("side-keys"):
            call(port, "SET", self.key + ":holder", f"process {os.getpid()}", *expiry)
        if not taken and has("refusal-renews"):
            call(port, "PEXPIRE", self.key, self.ttl)
        return (taken or has("ignores-reply")) and not has("never-acquires")

    def attempt(self):
        start = min(time.monotonic(), self.since + self.ttl / 1000) if has("times-whole-wait") else time.monotonic()
        try:
            taken = majority(self.take)
        except OSError:
            if has("error-deletes"):
                call(ports[0], "DEL", self.key)
            if has("error-acquires") or (has("outage-acquires") and not is_reachable()):
                return True
            raise
        if taken and has("times-from-start") and time.monotonic() - self.since >= self.ttl / 1000 * 0.9:
            majority(self.delete)
            raise OSError("the lock has expired")
        if taken and (has("ignores-time") or time.monotonic() - start < self.ttl / 1000 * 0.99):
            return True
        if taken or len(ports) > 1:
            majority(self.delete)
        return False

    def acquire(self, wait):
        while not self.attempt():
            if has("sleeps-through"):
                time.sleep(wait)
            while has("awaits-signal") and time.monotonic() < self.since + wait:
                if call(ports[0], "LPOP", self.key + ":signal"):
                    break
                time.sleep(0.05)
            if time.monotonic() >= self.since + wait:
                if wait > 0 and has("keeps-trying"):
                    threading.Thread(target=self.acquire, args=(60,), daemon=True).start()
                return wait > 0 and has("barges-in")
            time.sleep(0.05)
        shared.token = self.token
        if has("watchdog"):
            threading.Thread(target=self.watch, daemon=True).start()
        return True

    def is_starved(self):
        """Stands for a busy machine, which does not run the watchdog within the shortest TTL."""
        return has("starves") and self.ttl <= 1000

    def watch(self):
        try:
            while not self.is_starved() and not self.done.wait(self.ttl / 3000) and majority(self.renew):
                pass
        except OSError:
            pass

    def renew(self, port):
        if has("blind-renewal") or has("get-then-expire"):
            is_mine = has("blind-renewal") or call(port, "GET", self.key) == self.token
            return is_mine and call(port, "PEXPIRE", self.key, self.ttl)
        if has("idle-renewal"):
            return call(port, "GET", self.key) == self.token
        source = DELETE if has("renewal-deletes") else REVIVE if has("revives") else RENEW
        return script(port, source, self.key, self.token, self.ttl)

    def extend(self):
        if has("exits-on-extend"):
            os._exit(3)
        self.renewals += 1
        if has("silent-extend") or (has("renewal-limit") and self.renewals > 1):
            return has("silent-extend")
        try:
            return (majority(self.renew) or has("ignores-renewal")) and not has("denies-renewal")
        except OSError:
            if has("error-renews"):
                return True
            raise

    def delete(self, port):
        if has("blind-release") or has("get-then-del"):
            return (has("blind-release") or call(port, "GET", self.key) == self.token) and call(port, "DEL", self.key)
        return has("keeps-lock") or script(port, DELETE, self.key, self.token)

    def release(self):
        self.done.set()
        shared.releases += 1
        if self.is_starved() and time.monotonic() > self.since + 2:
            time.sleep(3)
        if has("clears-token"):
            self.token = shared.token or "cleared"
        try:
            return majority(self.delete) and not has("denies-release")
        except OSError:
            if has("hides-error"):
                return True
            raise
        finally:
            shared.token = None


def perform(request):
    if has("typo-in-" + request["op"]):
        raise OSError("name 'lokc' is not defined")
    owner = shared if has("shared-object") else local
    if request["op"] != "acquire":
        return getattr(owner.lock, request["op"])()
    owner.lock = Lock(request["key"], request["ttl_ms"])
    return owner.lock.acquire(request.get("wait_ms", 0) / 1000)


def send(request, reply):
    with output:
        print(json.dumps({"id": request["id"], **reply}), flush=True)


def serve(requests):
    for request in iter(requests.get, None):
        try:
            send(request, {"ok": bool(perform(request))})
        except OSError as error:
            send(request, {"error": str(error)})


init, threads = json.loads(sys.stdin.readline()), {}
ports = [server["port"] for server in init["servers"]]
send(init, {"ok": True, "features": [feature for feature in ("wait", "threads") if has(feature)]})
for message in map(json.loads, sys.stdin):
    number = message.get("thread", 0)
    if number not in threads:
        threads[number] = queue.SimpleQueue()
        threading.Thread(target=serve, args=(threads[number],), daemon=True).start()
    threads[number].put(message)
