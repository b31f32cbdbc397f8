# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared by the hooks in this directory. A webhook's URL is its password, so no message here contains a URL."""
from __future__ import annotations

import argparse
import base64
import email.utils
import http.client
import json
import math
import os
import re
import socket
import ssl
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
from typing import Any, NoReturn

Alert = dict[str, Any]

TIMEOUT_S = 8  # below the default limit of a hook
DO_NOT_RETRY = 78  # EX_CONFIG: Lockscope reports the failure and does not run the hook again for this message
PASSING_CLIENT_ERRORS = (408, 425, 429)  # any other 4xx status would be the same for a retry


class Arguments(argparse.ArgumentParser):
    """A parser whose errors do not repeat the arguments, which may be secret."""

    def __init__(self, description: str | None) -> None:
        super().__init__(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)

    def error(self, message: str) -> NoReturn:
        sys.exit(self.format_help())


class RefuseRedirects(urllib.request.HTTPRedirectHandler):
    """urllib follows a redirect with a GET that has no body, and would report success."""

    def redirect_request(self, *_: Any, **__: Any) -> None:
        return None


def read_alert() -> Alert:
    try:
        alert: Alert = json.load(sys.stdin.buffer)
    except ValueError:
        sys.exit("Standard input is not an alert in JSON. Test the hook with: lockscope-cli alerts --test-hook NAME")
    return alert


def secret(argument: str) -> str:
    """Returns the argument, or for file:PATH the contents of that file, which the process list does not show."""
    if not argument.startswith("file:"):
        return argument
    try:
        with open(os.path.expanduser(argument[5:]), encoding="utf-8-sig") as file:
            return file.read().strip()
    except OSError as error:
        sys.exit(f"Cannot read {argument[5:]}: {error.strerror}")
    except ValueError:
        sys.exit(f"Cannot read {argument[5:]}: the file is not UTF-8")


def title(alert: Alert) -> str:
    return " ".join(f"[{alert['state']}] {alert['cause']}".split())


def details(alert: Alert) -> list[str]:
    """The body of a message for people, line by line."""
    joined = alert.get("joined") or []
    lines = [alert["evidence"], ""]
    lines += [f"Server: {alert['server']}", f"Since:  {alert['since']}", f"Locks:  {alert['key_count']}"]
    lines += [f"        {key}" + (" (new)" if key in joined else "") for key in alert["keys"]]
    for label, field in (("Diagnose", "diagnose"), ("Inspect", "look"), ("Trace", "trace"), ("Fix", "mend")):
        lines += [f"{label}: {alert[field]}"] if alert.get(field) else []
    return lines


def describe_failure(error: object) -> str:
    """The text of these exceptions may quote the URL, so only their type and error number are used."""
    if isinstance(error, urllib.error.URLError):
        return describe_failure(error.reason)
    if isinstance(error, ssl.SSLCertVerificationError):
        return "the receiver's TLS certificate is not trusted"
    if isinstance(error, ssl.SSLError):
        return "the TLS handshake failed"
    if isinstance(error, socket.gaierror):
        return "the receiver's host name cannot be resolved"
    if isinstance(error, TimeoutError):
        return f"the receiver did not reply within {TIMEOUT_S} s"
    if isinstance(error, OSError) and error.errno:
        return os.strerror(error.errno)
    if isinstance(error, (ValueError, http.client.InvalidURL)):
        return "the URL or a header is not valid"
    return "the receiver sent no valid HTTP reply"


def describe_refusal(error: urllib.error.HTTPError, url: str) -> str:
    text = f"HTTP status {error.code}"
    if 300 <= error.code < 400:
        return text + " (redirects are not followed; configure the final URL)"
    try:
        body = error.read(200).decode("ascii", "replace").strip()
    except (OSError, http.client.HTTPException):
        return text
    # Error pages quote the path. Only a bare error code, such as Slack's channel_not_found, is safe to show.
    return f"{text} ({body})" if re.fullmatch("[a-z_]{1,40}", body) and body not in url else text


def retry_after_s(header: str) -> int:
    """The header is a number of seconds or a date. Returns 0 if it is neither."""
    try:
        if re.fullmatch("[0-9]+", header.strip()):
            return int(header)
        return max(0, math.ceil(email.utils.parsedate_to_datetime(header).timestamp() - time.time()))
    except (ValueError, OverflowError):
        return 0


def exit_refused(error: urllib.error.HTTPError, url: str) -> NoReturn:
    print(f"Not delivered: {describe_refusal(error, url)}", file=sys.stderr)
    if 400 <= error.code < 500 and error.code not in PASSING_CLIENT_ERRORS:
        sys.exit(DO_NOT_RETRY)
    if seconds := retry_after_s(error.headers.get("Retry-After", "")):
        print(f"Retry-After: {min(seconds, 86400)}", file=sys.stderr)  # Lockscope reads this line
    sys.exit(1)


def build_request(url: str, body: bytes, headers: dict[str, str]) -> urllib.request.Request:
    parts = urllib.parse.urlsplit(url)
    if parts.scheme not in ("http", "https") or not parts.hostname:
        raise ValueError
    headers = {"Content-Type": "application/json", **headers}
    credentials, _, host = parts.netloc.rpartition("@")
    if credentials:
        basic = base64.b64encode(urllib.parse.unquote_to_bytes(credentials)).decode()
        headers.setdefault("Authorization", f"Basic {basic}")
    return urllib.request.Request(parts._replace(netloc=host).geturl(), body, headers)


def post(url: str, payload: object, headers: dict[str, str] | None = None) -> None:
    """Posts bytes as they are and anything else as JSON. Exits with an error unless the receiver replies 2xx."""
    body = payload if isinstance(payload, bytes) else json.dumps(payload).encode()
    try:
        request = build_request(url, body, headers or {})
        with urllib.request.build_opener(RefuseRedirects).open(request, timeout=TIMEOUT_S) as reply:
            print("HTTP status", reply.status)
    except urllib.error.HTTPError as error:
        exit_refused(error, url)
    except (OSError, ValueError, http.client.HTTPException) as error:
        sys.exit(f"Not delivered: {describe_failure(error)}")
