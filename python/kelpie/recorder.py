"""Writes the events of one node as JSON lines.

    with Recorder("run-7", "office") as trace:
        trace.emit("Reserve", {"n": 2}, updates={"free": 3})
"""
from __future__ import annotations

import json
import os
import threading
from collections.abc import Mapping, Sequence, Set
from enum import Enum
from pathlib import Path
from urllib.parse import quote

EventId = tuple[str, int, int]  # node, incarnation, seq


def encode(value: object) -> object:
    """Adds the tags of the trace format where JSON has no such value."""
    if isinstance(value, Enum):
        return encode(value.value)
    if isinstance(value, Mapping):
        if all(isinstance(key, str) for key in value):
            return {key: encode(entry) for key, entry in value.items()}
        return {"#map": [encode(pair) for pair in value.items()]}
    if isinstance(value, Set):
        return {"#set": sorted(map(encode, value), key=json.dumps)}
    if isinstance(value, Sequence) and not isinstance(value, str):
        return [encode(element) for element in value]
    return value


class Recorder:
    """Threads may share a recorder. Each process needs its own node, and a higher incarnation after a restart."""

    def __init__(self, folder: str | os.PathLike[str], node: str = "main", incarnation: int = 1) -> None:
        """Raises FileExistsError if the folder has a trace of this node and incarnation."""
        self.folder = Path(folder)
        self._last: EventId = (node, incarnation, 0)
        self._lock = threading.Lock()
        # A dot could make the file hidden, or make it look like a rotated part of another.
        name = quote(node, safe="").replace(".", "%2E") + ("" if incarnation == 1 else f"@{incarnation}")
        self.folder.mkdir(parents=True, exist_ok=True)
        self._file = (self.folder / f"{name}.jsonl").open("xb")

    def emit(self, action: str | None = None, args: object = None, **fields: object) -> EventId:
        """Writes an event with any fields of the trace format, and returns its id for `causes`.

        Call it while you hold the lock that orders the step. The line survives a kill once this has returned.
        """
        claim = {key: value for key, value in (("action", action), ("args", args)) if value is not None}
        with self._lock:
            node, incarnation, seq = self._last
            event = dict(node=node, incarnation=incarnation, seq=seq + 1, **claim, **fields)
            self._file.write(json.dumps(encode(event), allow_nan=False).encode() + b"\n")
            self._last = (node, incarnation, seq + 1)
            self._file.flush()
            return self._last

    def close(self) -> None:
        with self._lock:
            self._file.close()

    def __enter__(self) -> Recorder:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()
