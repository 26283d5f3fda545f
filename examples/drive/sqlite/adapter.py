"""Opens connections to one SQLite database in a temporary folder. No statement waits for a lock."""
import json
import sqlite3
import sys
import tempfile
from typing import Any

STATEMENTS = {"Begin": "BEGIN {mode}", "Read": "SELECT n FROM counter", "Increment": "UPDATE counter SET n = n + 1",
              "Commit": "COMMIT", "Rollback": "ROLLBACK", "Savepoint": "SAVEPOINT {name}",
              "Release": "RELEASE {name}", "RollbackTo": "ROLLBACK TO {name}"}
connections: dict[str, sqlite3.Connection] = {}


def reset(path: str, constants: dict[str, Any]) -> None:
    for connection in connections.values():
        connection.rollback()
    for name in set(constants["Connection"]["#set"]) - connections.keys():
        connections[name] = sqlite3.connect(path, timeout=0, isolation_level=None)
        connections[name].executescript(f"""PRAGMA synchronous = off; PRAGMA journal_mode = {constants["Journal"]};
            CREATE TABLE IF NOT EXISTS counter AS SELECT 0 AS n""")
    connections[min(connections)].execute("UPDATE counter SET n = 0")


def apply(action: str, args: dict[str, str]) -> dict[str, Any]:
    try:
        rows, reply = connections[args["c"]].execute(STATEMENTS[action].format(**args)).fetchall(), "ok"
    except sqlite3.OperationalError as error:
        rows, reply = [(0,)], "busy" if error.sqlite_errorname.startswith("SQLITE_BUSY") else "error"
    return {"args": {"value": rows[0][0]} if action == "Read" else {}, "updates": {"reply": reply}}


inputs = {action: ["c"] + [p for p in ("mode", "name") if p in sql] for action, sql in STATEMENTS.items()}
print(json.dumps({"format": "kelpie.drive/1", "inputs": inputs}), flush=True)
with tempfile.TemporaryDirectory() as folder:
    for request in map(json.loads, sys.stdin):
        if request.get("kind") == "init":
            reset(f"{folder}/counter.db", request["constants"])
        print(json.dumps(apply(request["action"], request["args"]) if "action" in request else {}), flush=True)
