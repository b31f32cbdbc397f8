# SPDX-License-Identifier: GPL-3.0-or-later
"""A sound SET NX PX adapter with one quirk. Arguments: the quirk, and a file that gets `PID EVENT` lines.

Most quirks spare the check before a run, which asks for a TTL of 60 s.
"""
import json
import os
import socket
import sys
import threading
import time

quirk, journal = sys.argv[1:3]
RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
EXTEND = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 0"
guard = threading.RLock()
stream = held = None


def note(event):
    with open(journal, "a") as file:
        file.write(f"{os.getpid()} {event}\n")


def call(*words):
    global stream
    with guard:
        try:
            if stream is None:
                stream = socket.create_connection((server["host"], server["port"])).makefile("rwb")
                if server["password"]:
                    call("AUTH", server["username"] or "default", server["password"])
                if quirk == "wrong-db":
                    call("SELECT", server["db"] + 1)
            words = [str(word).encode() for word in words]
            stream.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in words))
            stream.flush()
            answer = stream.readline().decode().strip()
            if answer[:1] in ("", "-"):
                raise OSError(answer or "connection closed")
            return answer
        except OSError:
            stream = None
            raise


def watchdog(ttl):
    while True:
        time.sleep(ttl / 5000)
        if lock := held:
            call("EVAL", EXTEND, 1, *lock, ttl)


def misbehave(request):
    note("misbehaves")
    print("last words of the adapter", init if quirk == "leak" else "", file=sys.stderr, flush=True)
    if quirk in ("exit", "leak"):
        os._exit(7)
    elif quirk == "garbage":
        print("\x1b[2JConnecting...", flush=True)
    elif quirk == "twice":
        print((json.dumps({"id": request["id"] - 1, "ok": True}) + "\n") * 2, end="", flush=True)
    while quirk.startswith("flood"):
        (sys.stderr if quirk == "flood-log" else sys.stdout).write("x" * 65536)
    time.sleep(600)


def acquire(request, key, ttl):
    global held
    token = f"{os.getpid()}-{request['id']}"
    if quirk == "refuse":
        return {"ok": False}
    if quirk == "fail":
        return {"error": "out of luck"}
    if call("SET", key, token, "NX", *([] if quirk == "no-ttl" else ["PX", ttl])) != "+OK":
        if quirk == "stall" and is_run:  # a refusal renews the TTL, and no release succeeds
            call("PEXPIRE", key, ttl)
        return {"ok": False}
    held = key, token
    if quirk == "stray":
        call("SET", "stray:probe", 1)
        call("DEL", "stray:probe")
    note("granted")
    if quirk == "delay" and is_run:
        time.sleep(ttl / 1000 * (2, 0, 0.9)[request["id"] % 3])
    return {"ok": True, "token": token, "fence": 5 if quirk == "constant-fence" else None}


note("started")
for line in sys.stdin:
    request = json.loads(line)
    op, ttl = request["op"], request["ttl_ms"]
    key = request.get("key")
    reply = {"ok": True}
    try:
        if op == "init":
            init, server, is_run = line, request["servers"][0], ttl != 60000
            if quirk == "watchdog":
                threading.Thread(target=watchdog, args=(ttl,), daemon=True).start()
        elif is_run and request["id"] == 4 and quirk in "exit leak hang garbage twice flood flood-log".split():
            misbehave(request)
        elif op == "acquire":
            reply = acquire(request, key, ttl)
        elif op == "extend" and quirk == "fake-extend":
            pass
        elif op == "extend" and quirk == "shrinking-extend":
            call("PEXPIRE", key, ttl // 4)
        elif op == "extend":
            reply["ok"] = call("EVAL", EXTEND, 1, *held, ttl) == ":1"
        else:
            lock, held = held, None
            if quirk == "delay" and is_run and request["id"] % 4 == 0:
                time.sleep(ttl / 1000 * 1.5)
            # Like several libraries, it does not report whether the lock was still held.
            if quirk != "stall" or not is_run:
                call("EVAL", RELEASE, 1, *lock)
    except OSError as error:
        note("error")
        reply = {"error": str(error)}
    print(json.dumps({"id": request["id"], **reply}), flush=True)
