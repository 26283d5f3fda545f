"""The first stage: `check --partition` says to which parts each line of a piece belongs."""
from __future__ import annotations

import itertools
import os
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple, Optional

from .clocks import LateStep, LineTimes, PieceTimes, has_times, in_file_order
from .commands import stand_in, task_folder, write_routes
from .job import UNSPLIT_HINT, Job, Piece, PieceError, Record, RoutedLine
from .pieces import PIECE_BYTES_MAX, check_head
from .stack_traces import INDENTED, blank_stack_traces, why_stack_traces_count

BLOCK_BYTES = 64 << 10  # of the lines of one part, which Spark moves as one record


class PieceFacts(NamedTuple):
    """What a part learns of a piece before its lines."""
    log: int
    line_count: int
    byte_count: int
    head_count: int  # of the file's first lines, which the checker has read before those of the piece
    head_bytes: int
    counts: tuple[int, ...]  # EVENTS, DIGEST, PAIRS and COUNT of partition.h
    error: Optional[PieceError]
    blanked_count: int
    times: Optional[PieceTimes]


class UnsplitLine(Exception):
    """Its argument is the number in the piece of a line that is no record."""


def route_lines(job: Job, piece: Piece, first: bytes, lines: Iterable[bytes],
                routes: Iterator[bytes]) -> Iterator[RoutedLine]:
    """All parts get a line that is no event: a header, skipped text, or the torn end. `first`: of the file."""
    all_parts = range(job.part_count)
    row, _, parts = next(routes, b"").rpartition(b" ")
    is_title = piece.is_first
    for number, line in enumerate(lines, 1):
        if row.startswith(b"%d " % number):
            yield all_parts if parts == b"*\n" else map(int, parts.split(b",")), row + b"\n", line
            row, _, parts = next(routes, b"").rpartition(b" ")
            is_title = False
        elif line.strip():
            if not (is_title or line == first or not line.endswith(b"\n") or "--skip-text" in job.options):
                raise UnsplitLine(number)
            yield all_parts, b"%d 0 0 0\n" % number, line


def make_blocks(part_count: int, piece: Piece, lines: Iterable[RoutedLine]) -> Iterator[Record]:
    rows = [bytearray() for _ in range(part_count)]
    texts = [bytearray() for _ in range(part_count)]
    numbers = itertools.count(1)

    def take(part: int) -> Record:
        block = bytes(rows[part]), bytes(texts[part])
        rows[part].clear()
        texts[part].clear()
        return (part, piece.number, next(numbers)), block

    for parts, row, line in lines:
        for part in parts:
            rows[part] += row
            texts[part] += line
            if len(texts[part]) >= BLOCK_BYTES:
                yield take(part)
    yield from (take(part) for part in range(part_count) if rows[part])


def first_error(*errors: Optional[PieceError]) -> Optional[PieceError]:
    found = [error for error in errors if error is not None]
    return min(found, key=lambda error: error[0]) if found else None


def route_piece(job: Job, kelpie: Sequence[str], folder: Path, name: str,
                head_count: int) -> tuple[Optional[PieceError], int]:
    """Writes the routes, and with `clock_error` also kelpie-times. Returns the first error, and the number of lines of
    stack traces that it has blanked."""
    error = write_routes(job, kelpie, folder, name, head_count)
    if has_times(folder / "kelpie-routes"):
        (folder / "kelpie-routes").rename(folder / "kelpie-times")
        later, blanked_count = route_piece(in_file_order(job), kelpie, folder, name, head_count)
        return first_error(error, later), blanked_count
    if error is None or all(one["code"] != "entities" for one in error[1]["diagnostics"]):
        return error, 0
    count = blank_stack_traces(job, kelpie, folder, name, head_count)
    if count is None:
        return error, 0
    if count > 0 and (why := why_stack_traces_count(job)):
        return (error[0], f"the job leaves out the lines of stack traces, but {why}; {UNSPLIT_HINT}"), 0
    return write_routes(job, kelpie, folder, name, head_count), count


def partition_piece(job: Job, kelpie: Sequence[str], piece: Piece, lines: Iterable[bytes],
                    scratch: Optional[str] = None) -> Iterator[Record]:
    """The first stage. Memory: a block for each part. Disk: the piece and its routes."""
    name = stand_in(job.logs[piece.log].name)
    head = [] if piece.is_first else [line.removesuffix(b"\n") + b"\n" for line in job.logs[piece.log].head]
    line_count, line = 0, b"\n"
    totals, error = [0] * (3 + job.part_count), None
    blanked_count, times, summary = 0, None, None
    with task_folder(job, scratch) as folder, open(folder / name, "wb") as copy:
        head_bytes = copy.write(b"".join(head))
        for line_count, line in enumerate(lines, 1):
            if line_count == 1:
                check_head(job.logs[piece.log].name, head[:1] or [line])
            copy.write(line)
        byte_count = copy.tell() - head_bytes
        if piece.log < len(job.logs) - 1 and not line.endswith(b"\n"):
            copy.write(b"\n")
        copy.flush()
        if line_count > 0:
            error, blanked_count = route_piece(job, kelpie, folder, name, len(head))
            if (folder / "kelpie-times").exists():
                times = LineTimes(folder / "kelpie-times", line_count)
                try:
                    summary = times.summarize()
                except LateStep as late:
                    error = first_error((late.args[0], late.args[1]), error)
            with open(folder / "kelpie-routes", "rb") as routes, open(folder / name, "rb") as text:
                first = text.readline()
                text.seek(head_bytes)
                # The checker looks at the times before it writes any route.
                sound_lines = itertools.islice(text, None if error is None else 0 if times else max(error[0] - 1, 0))
                if error is None and not piece.is_first and INDENTED.match(start := text.readline()) and start.strip():
                    error = 1, ("Spark has split the file before this indented line, which may continue a record; name "
                                f"the log by a path, or store it in files of at most {PIECE_BYTES_MAX >> 20} MiB")
                text.seek(head_bytes)
                try:
                    routed = route_lines(job, piece, first, sound_lines, routes)
                    yield from make_blocks(job.part_count, piece, times.add_to_rows(routed) if times else routed)
                except UnsplitLine as unsplit:
                    error = unsplit.args[0], ("this line is no record of its own, and the job cannot split records of "
                                              f"several lines; {UNSPLIT_HINT}")
                if error is None:
                    routes.seek(max(routes.seek(0, os.SEEK_END) - 24 * len(totals), 0))  # a number has 20 digits
                    totals = [int(word) for word in routes.read().rpartition(b"end ")[2].split()]
    for part in range(job.part_count):
        counts = (totals[0] + blanked_count, *totals[1:3], totals[3 + part])
        yield (part, piece.number, 0), PieceFacts(piece.log, line_count, byte_count, len(head), head_bytes, counts,
                                                  error, blanked_count, summary)
