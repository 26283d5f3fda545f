"""What the driver and the tasks of the job exchange."""
from __future__ import annotations

import json
import re
import zlib
from collections.abc import Iterable
from typing import Any, NamedTuple, Optional

LINE_BYTES_MAX = 16 << 20
PARTS_MAX = 1000  # by default
INPUT_FOLDER = "kelpie-spark-input/"
URL_FOLDER = "kelpie-spark-url/"
FAILURES = "kelpie-failures"  # a part's file of --write-failures, and its key in the part's result
NO_REPLAY_NAME = "LOG"  # in a command, for a folder with copies of the files
ORDER_HINT = "name the newest file, and the others with --older, oldest first"
UNSPLIT_HINT = "check this log with `kelpie check`, whole or with --shard"

# The key is (part, piece, block). Block 0 describes the piece, and each other one has rows and their lines.
Record = tuple[tuple[int, int, int], Any]
RoutedLine = tuple[Iterable[int], bytes, bytes]  # its parts, its row and its text
PieceError = tuple[int, Any]  # the line in the piece, and the JSON result or a message
# The part, the file's number and the line of an error or None, and the compressed JSON result or a message.
Outcome = tuple[int, Optional[tuple[int, int]], bytes]


class JobError(Exception):
    """The job has no verdict; exit code 3."""


class LogFile(NamedTuple):
    name: str  # as the report prints it
    path: str
    head: tuple[bytes, ...]  # its first lines, or its first bytes if it is compressed and one piece
    size: Optional[int]  # when the job began; None: it is compressed


class Job(NamedTuple):
    logs: tuple[LogFile, ...]  # oldest first
    part_count: int
    options: tuple[str, ...]  # of `kelpie check`
    files: dict[str, bytes]  # the specification and the like, by absolute path
    folder: str  # from which the options name them
    unread: tuple[str, ...]  # names beside the log; the checker says whether they are older parts of it
    doubts: tuple[Any, ...] = ()  # about the folder
    failures_file: Optional[str] = None  # of --write-failures
    name: Optional[str] = None  # of the whole log; None: that of the newest file
    replay_name: str = NO_REPLAY_NAME  # by which `kelpie check` reads the same log


class Piece(NamedTuple):
    number: int
    log: int
    is_first: bool  # of its file


def is_url(name: str) -> bool:
    return re.match(r"[a-z][a-z0-9+.-]*://|file:/", name) is not None


def make_doubt(code: str, file: str, message: str, count: int, key: str = "") -> Any:
    """As the result of a shard has it. `kelpie report` weighs it."""
    return {"code": code, "file": file, "line": 0, "offset": 0, "message": message, "subject": "",
            "note": code in ("ordered-by-time", "settled-guess"), "count": count, "key": key}


def pack(value: Any) -> bytes:
    return zlib.compress(json.dumps(value).encode(), 1)
