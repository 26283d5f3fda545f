"""Writes the events of one node as JSON lines.

    with Recorder("run-7", "office") as trace:
        trace.emit("Reserve", {"n": 2}, updates={"free": 3})

These values are converted at any depth, also as keys and as elements of sets:

    Python                  in the trace
    list, tuple, set, dict  sequence, set, record or function
    Enum                    its value
    data class              a record of its fields, without the name of the class
    UUID                    "6f1c2a0e-8d3b-4c55-9a10-3e7b5d2f4c81"
    date, time, datetime    ISO 8601, with the offset that it has: "2031-05-04T09:30:00.250000+02:00"
    timedelta               "1 day, 0:00:01.500000"
    Decimal                 all its digits, as a string: "19.90"

A specification compares strings, so 19.90 differs from 19.9, and an instant differs from itself in another time zone.
Use `quantize` or `astimezone` where they should be equal. TLA+ has no fractions: to calculate, record integers such as
cents.
"""
from __future__ import annotations

import dataclasses
import datetime
import json
import os
import threading
from collections.abc import Collection, Mapping, Sequence, Set
from decimal import Decimal
from enum import Enum
from pathlib import Path
from urllib.parse import quote
from uuid import UUID

EventId = tuple[str, int, int]  # node, incarnation, seq


def _encode_distinct(values: Collection[object]) -> list[object]:
    """Encodes the keys of a dictionary or the elements of a set, of which none may be lost."""
    encoded = [encode(value) for value in values]
    seen: dict[str, object] = {}
    for value, result in zip(values, encoded):
        text = json.dumps(result, sort_keys=True)
        if text in seen:
            raise ValueError(f"{seen[text]!r} and {value!r} would both be recorded as {text}; convert one of them")
        seen[text] = value
    return encoded


def encode(value: object) -> object:
    """Converts a value to JSON, with the tags of the trace format where JSON has no such value."""
    if isinstance(value, Enum):
        return encode(value.value)
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, Mapping):
        if all(isinstance(key, str) for key in value):
            return {key: encode(entry) for key, entry in value.items()}
        pairs = list(zip(_encode_distinct(value.keys()), map(encode, value.values())))
        is_record = all(isinstance(key, str) and not key.startswith("#") for key, _ in pairs)
        return dict(pairs) if is_record else {"#map": [list(pair) for pair in pairs]}
    if isinstance(value, Set):
        return {"#set": sorted(_encode_distinct(value), key=json.dumps)}
    if isinstance(value, Sequence):
        return [encode(element) for element in value]
    if isinstance(value, (UUID, Decimal, datetime.timedelta)):
        return str(value)
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: encode(getattr(value, field.name)) for field in dataclasses.fields(value)}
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
        It writes nothing, and raises TypeError for a value of an unknown type, or ValueError if two keys of a
        dictionary or two elements of a set would become equal.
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
