"""Starts the redis-server on the PATH, on a socket in a temporary folder, and reports its stream after each command."""
import json
import os
import string
import subprocess
import sys
import tempfile
import time
from typing import Any

import redis  # type: ignore[import]

COMMANDS = {"Add": "XADD s 0-* f v", "Delete": "XDEL s 0-{id}", "Trim": "XTRIM s MAXLEN {length}",
            "TrimBelow": "XTRIM s MINID 0-{id}", "Read": "XREADGROUP GROUP g {c} COUNT {count} STREAMS s >",
            "History": "XREADGROUP GROUP g {c} STREAMS s 0", "Acknowledge": "XACK s g 0-{id}",
            "Claim": "XCLAIM s g {c} 0 0-{id}", "ClaimAll": "XAUTOCLAIM s g {c} 0 0", "Info": "XINFO GROUPS s",
            "DeleteConsumer": "XGROUP DELCONSUMER s g {c}", "SetId": "XGROUP SETID s g 0-{id}"}


def call(*commands: str) -> list[Any]:
    connection.send_packed_command(connection.pack_commands([command.split() for command in commands]))
    return [connection.read_response() for _ in commands]


def ids(reply: Any) -> list[int]:
    if isinstance(reply, list):
        return [one for part in reply for one in ids(part)]
    return [int(reply[2:])] if isinstance(reply, str) and reply.startswith("0-") and reply != "0-0" else []


def apply(action: str, args: dict[str, Any]) -> dict[str, Any]:
    reply, entries, pending = call(COMMANDS[action].format(**args), "XRANGE s - +", "XPENDING s g - + 100")
    updates = {"entries": ids(entries), "pending": [[*ids(row[0]), row[1]] for row in pending]}
    if action != "Info":
        return {"updates": updates | {"reply": ids(reply[1] if action == "ClaimAll" else reply)}}
    group = dict(zip(reply[0][::2], reply[0][1::2]))
    return {"args": {"lag": -1 if group["lag"] is None else group["lag"]},
            "updates": updates | {"delivered": int(group["last-delivered-id"][2:])}}


inputs = {action: [part[1] for part in string.Formatter().parse(text) if part[1]] for action, text in COMMANDS.items()}
with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
        ["redis-server", "--port", "0", "--unixsocket", "socket", "--save", ""], cwd=folder, stdout=2) as server:
    try:
        while not os.path.exists(f"{folder}/socket") and server.poll() is None:
            time.sleep(0.01)
        connection = redis.UnixDomainSocketConnection(f"{folder}/socket", decode_responses=True)
        call("PING")
        print(json.dumps({"format": "kelpie.drive/1", "inputs": inputs, "probes": []}), flush=True)
        for request in map(json.loads, sys.stdin):
            if request.get("kind") == "init":
                call("DEL s", "XGROUP CREATE s g 0 MKSTREAM")
            print(json.dumps(apply(request["action"], request.get("args", {})) if "action" in request else {}),
                  flush=True)
    finally:
        server.kill()
