"""usage: adapter.py ISOLATION-LEVEL. Each transaction has a connection to the server that PGHOST names."""
import functools
import json
import os
import sys
from typing import Any

import psycopg2  # type: ignore[import]

table, run = f"rows_{os.getpid()}", 0
opened: set[str] = set()


@functools.cache
def session(name: str) -> Any:
    connection = psycopg2.connect(host=os.environ["PGHOST"])
    connection.autocommit = True
    cursor = connection.cursor()
    cursor.execute(f"""CREATE UNLOGGED TABLE IF NOT EXISTS {table} (k text PRIMARY KEY, v text);
        PREPARE read AS SELECT v FROM {table} WHERE k = $1;
        PREPARE write AS INSERT INTO {table} VALUES ($1, $2) ON CONFLICT (k) DO UPDATE SET v = $2""")
    return cursor


def apply(action: str, t: str, k: str = "") -> dict[str, Any]:
    if action == "Commit" and t not in opened:
        return {"outcome": "refused"}
    sql = {"Read": "EXECUTE read(%(k)s)", "Write": "EXECUTE write(%(k)s, %(t)s)", "Commit": "COMMIT"}[action]
    begin = "" if t in opened else f"BEGIN ISOLATION LEVEL {sys.argv[1]}; "
    opened.discard(t)
    try:
        session(t).execute(begin + sql, {"k": f"{run}/{k}", "t": t})  # each run has new keys
    except psycopg2.errors.SerializationFailure:
        session(t).execute("ROLLBACK")
        return {"action": "Abort", "args": {"t": t}}
    if action != "Commit":
        opened.add(t)
    return {"args": {"v": (session(t).fetchone() or ["none"])[0]}} if action == "Read" else {}


print(json.dumps({"format": "kelpie.drive/1", "probes": ["Commit"],
                  "inputs": {"Read": ["t", "k"], "Write": ["t", "k"], "Commit": ["t"]}}), flush=True)
for request in map(json.loads, sys.stdin):
    if request.get("kind") == "init":
        run += 1
        while opened:
            session(opened.pop()).execute("ROLLBACK")
    print(json.dumps(apply(request["action"], **request["args"]) if "action" in request else {}), flush=True)
