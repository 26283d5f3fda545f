"""Calls RocksDB's C interface on a TransactionDB in a temporary folder. No call waits for a lock."""
import ctypes
import json
import sys
import tempfile
from typing import Any

INPUTS = {"Begin": ["t", "snapshot"], "Get": ["t", "k"], "GetForUpdate": ["t", "k", "mode"], "Put": ["t", "k"],
          "Delete": ["t", "k"], "SetSavePoint": ["t"], "RollbackToSavePoint": ["t"], "Commit": ["t"], "Rollback": ["t"]}
ERRORS = {"Operation timed out": "timed out", "Resource busy": "busy", "NotFound": "not found"}
library, run = ctypes.CDLL("librocksdb.so"), 0
transactions: dict[str, Any] = {}


def call(name: str, *args: Any) -> ctypes.c_void_p:
    function = library[f"rocksdb_{name}"]
    function.restype = ctypes.c_void_p
    return ctypes.c_void_p(function(*(ctypes.c_size_t(arg) if isinstance(arg, int) else arg for arg in args)))


def apply(action: str, t: str, k: str = "", mode: str = "", snapshot: bool = False) -> str:
    if action == "Begin":
        call("transaction_options_set_set_snapshot", transaction_options, snapshot)
        transactions[t] = call("transaction_begin", database, write_options, transaction_options, None)
        return "ok"
    name = f"{run}/{k}".encode()  # each run has new keys
    key, size, error = (name, len(name)), ctypes.c_size_t(), ctypes.c_char_p()
    function, *args = {
        "Get": ("get", read_options, *key, ctypes.byref(size)),
        "GetForUpdate": ("get_for_update", read_options, *key, ctypes.byref(size), mode == "exclusive"),
        "Put": ("put", *key, t.encode(), len(t)), "Delete": ("delete", *key), "SetSavePoint": ("set_savepoint",),
        "RollbackToSavePoint": ("rollback_to_savepoint",), "Commit": ("commit",), "Rollback": ("rollback",)}[action]
    value = call(f"transaction_{function}", transactions[t], *args, ctypes.byref(error))
    if action in ("Commit", "Rollback"):
        call("transaction_destroy", transactions.pop(t))
    if error.value:
        return ERRORS.get(error.value.decode().split(":")[0], error.value.decode())
    if action.startswith("Get"):
        return ctypes.string_at(value, size.value).decode() if value else "absent"
    return "ok"


options, read_options, write_options, transaction_options = (
    call(f"{kind}options_create") for kind in ("", "read", "write", "transaction_"))
call("options_set_create_if_missing", options, True)
call("transaction_options_set_lock_timeout", transaction_options, 0)
with tempfile.TemporaryDirectory() as folder:
    problem = ctypes.c_char_p()
    database = call("transactiondb_open", options, call("transactiondb_options_create"), folder.encode(),
                    ctypes.byref(problem))
    if problem.value:
        sys.exit(problem.value.decode())
    # No probes: the caller must not use a transaction that it has closed.
    print(json.dumps({"format": "kelpie.drive/1", "inputs": INPUTS, "probes": []}), flush=True)
    for request in map(json.loads, sys.stdin):
        if request.get("kind") == "init":
            run += 1
            for unfinished in list(transactions):
                apply("Rollback", unfinished)
        answer = {"updates": {"reply": apply(request["action"], **request["args"])}} if "action" in request else {}
        print(json.dumps(answer), flush=True)
