"""Starts the etcd on the PATH, on sockets in a temporary folder, and calls it through its JSON gateway."""
import base64
import http.client
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
from typing import Any

Json = dict[str, Any]
INPUTS = {"Put": ["k", "lease"], "PutKeepingLease": ["k"], "Delete": ["k"], "Grant": ["lease"], "Revoke": ["lease"],
          "TimeToLive": ["lease"], "Range": ["revision"], "Compact": ["revision"],
          "Move": ["k", "field", "n", "other", "lease"]}
ALL_KEYS = {"key": "AA==", "range_end": "AA=="}
gateway = http.client.HTTPConnection("localhost")
base = 0  # etcd's revisions and lease ids are this much greater than the specification's


def post(path: str, body: Json) -> Any:
    gateway.request("POST", f"/v3/{path}", json.dumps(body).encode())
    return json.load(gateway.getresponse())


def real(number: int) -> int:
    return number and number + base


def relative(row: Json, field: str) -> int:
    return int(row.get(field, base)) - base


def call(action: str, k: str = "", other: str = "", field: str = "", n: int = 0, lease: int = 0,
         revision: int = 0) -> Any:
    key, other_key = ({"key": base64.b64encode(name.encode()).decode()} for name in (k, other))
    compared = {"version": n} if field == "version" else {f"{field}_revision": real(n)}
    requests: dict[str, tuple[str, Json]] = {
        "Put": ("kv/put", key | {"lease": real(lease)}),
        "PutKeepingLease": ("kv/put", key | {"ignore_lease": True}),
        "Delete": ("kv/deleterange", key),
        "Grant": ("lease/grant", {"ID": real(lease), "TTL": 3600}),
        "Revoke": ("lease/revoke", {"ID": real(lease)}),
        "TimeToLive": ("lease/timetolive", {"ID": real(lease), "keys": True}),
        "Range": ("kv/range", ALL_KEYS | {"revision": real(revision)}),
        "Compact": ("kv/compaction", {"revision": real(revision)}),
        "Move": ("kv/txn", {
            "compare": [key | compared | {"target": field.upper(), "result": "GREATER"}],
            "success": [{"request_delete_range": key}, {"request_put": other_key | {"lease": real(lease)}}],
            "failure": [{"request_put": key}]}),
    }
    return post(*requests[action])


def apply(action: str, args: Json) -> Json:
    answer = call(action, **args)
    result = answer.get("error", "ok").split(": ")[-1]
    shown = answer if (action, result) == ("Range", "ok") else post("kv/range", ALL_KEYS)
    if (action, result) == ("Move", "ok") and not answer.get("succeeded"):
        result = "else"
    keys = [[base64.b64decode(row["key"]).decode(),
             {"create": relative(row, "create_revision"), "mod": relative(row, "mod_revision"),
              "version": int(row["version"]), "lease": relative(row, "lease")}] for row in shown.get("kvs", [])]
    attached = {"keys": {"#set": [base64.b64decode(key).decode() for key in answer.get("keys", [])]}}
    reply = {"result": "expired" if answer.get("TTL") == "-1" else result, "keys": {"#set": keys},
             "revision": relative(answer.get("header", shown["header"]), "revision")}
    return {"args": attached if action == "TimeToLive" else {}, "updates": {"reply": reply}}


def reset(leases: list[int]) -> int:
    for lease in leases:
        call("Revoke", lease=lease)
    call("Put", k="new run")  # the deletion then makes a revision, which is not compacted
    return int(post("kv/deleterange", ALL_KEYS)["header"]["revision"]) - 1


# etcd takes the host and port of a unix URL as the name of a socket.
COMMAND = """etcd --unsafe-no-fsync --heartbeat-interval 10 --election-timeout 100 --logger zap --log-level error
    --listen-client-urls unix://client:0 --advertise-client-urls unix://client:0 --listen-peer-urls unix://peer:0
    --initial-advertise-peer-urls unix://peer:0 --initial-cluster default=unix://peer:0""".split()
with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
        COMMAND, cwd=folder, env={"PATH": os.environ["PATH"]}) as server:
    try:
        gateway.sock, gateway.auto_open = socket.socket(socket.AF_UNIX), False
        while gateway.sock.connect_ex(f"{folder}/client:0") != 0 and server.poll() is None:
            time.sleep(0.01)
        post("kv/range", ALL_KEYS)
        print(json.dumps({"format": "kelpie.drive/1", "inputs": INPUTS}), flush=True)
        for request in map(json.loads, sys.stdin):
            if request.get("kind") == "init":
                base = reset(request["constants"]["Lease"]["#set"])
            print(json.dumps(apply(request["action"], request["args"]) if "action" in request else {}), flush=True)
    finally:
        server.kill()
