"""The second stage: it pipes the lines of one part into `check --part`."""
from __future__ import annotations

import collections
import itertools
import json
import os
import shlex
from collections.abc import Iterable, Iterator, Sequence
from typing import IO, Any, Optional

from .clocks import Clock, LateStep, LogTimes
from .commands import error_line, move_places, read_json_lines, run_check, stand_in, task_folder
from .job import FAILURES, INPUT_FOLDER, UNSPLIT_HINT, Job, JobError, Outcome, Record, pack
from .partition import PieceFacts, first_error
from .stack_traces import stack_trace_doubts


def find_clock(records: Iterator[Record]) -> tuple[Optional[Clock], Iterator[Record]]:
    """That of the first piece with lines, and all records."""
    seen, clock = [], None
    for record in records:
        seen.append(record)
        facts = record[1]
        if not isinstance(facts, PieceFacts) or facts.line_count > 0:
            clock = facts.times.clock if isinstance(facts, PieceFacts) and facts.times else None
            break
    return clock, itertools.chain(seen, records)


def feed_part(job: Job, piece_count: int, part: int, records: Iterable[Record], times: LogTimes, rows: IO[bytes],
              text: IO[bytes], blanked: collections.Counter[str]) -> Optional[Outcome]:
    """Returns the first error of the first stage, and writes nothing of its piece. Adds to `blanked` by file."""
    next_piece, last_log, lines_before, bytes_before = 0, 0, 0, 0
    for (own_part, piece, block), value in records:
        if own_part != part or piece != (next_piece if block == 0 else next_piece - 1):
            raise JobError(f"part {part + 1} expects piece {next_piece} of the log, and has got a block of piece "
                           f"{piece} for part {own_part + 1}")
        if block > 0:
            rows.write(value[0])
            rows.flush()
            text.write(value[1])
            continue
        log, line_count, byte_count, head_count, head_bytes, counts, error, blanked_count, piece_times = value
        first_run = 0
        try:
            if piece_times is not None and (error is None or piece_times.clock == times.clock):
                first_run = times.add(piece_times)
        except LateStep as late:
            error = first_error((late.args[0], late.args[1]), error)
        if log != last_log:
            last_log, lines_before, bytes_before = log, 0, 0
        name = job.logs[log].name
        if error is not None:
            line, result = lines_before + error[0], error[1]
            if isinstance(result, str):
                return part, (log, line), pack(f"{name}:{line}: {result}")
            return part, (log, line), pack(move_places(result, stand_in(name), name, lines_before - head_count))
        blanked[name] += blanked_count
        numbers = (lines_before, (bytes_before - head_bytes) % 2**64, *counts, first_run)
        rows.write(b"piece %d %d %d %d %d %d %d " % numbers + os.fsencode(name) + b"\n")
        next_piece, lines_before, bytes_before = piece + 1, lines_before + line_count, bytes_before + byte_count
    if next_piece != piece_count:
        raise JobError(f"part {part + 1} lacks piece {next_piece} of the log")
    return None


def unrefused(check: Any) -> Any:
    """The result that the part would have if its unknown lines were declared."""
    return check["refused_shard"]["check"] if "refused_shard" in check else check


def name_log(job: Job, result: Any, name: str) -> Any:
    """The result of a check of the pipe `name`, as one about the job's log."""
    for check in result["checks"]:
        check["trace"] = unrefused(check)["trace"] = job.name or check["trace"]
    result = move_places(result, f"kelpie check {name}", f"kelpie check {shlex.quote(job.replay_name)}", 0)
    return move_places(result, name, job.logs[-1].name, 0)


def check_part(job: Job, kelpie: Sequence[str], piece_count: int, part: int, records: Iterable[Record],
               scratch: Optional[str] = None) -> Outcome:
    """The second stage. `records`: those of the part, sorted by their keys. Memory: one of them."""
    name = stand_in(job.logs[-1].name)
    refusal = None
    blanked: collections.Counter[str] = collections.Counter()
    with task_folder(job, scratch) as folder:
        (folder / name).symlink_to("/dev/stdin")
        for unread in set(map(stand_in, job.unread)) - {name}:
            (folder / unread).touch()
        command = [*kelpie, "check", name, *job.options, "--shard", f"{part + 1}/{job.part_count}", "--part",
                   "kelpie-rows", *(["--write-failures", FAILURES] if job.failures_file else [])]
        clock, records = find_clock(iter(records))
        (folder / "kelpie-rows").write_bytes(b"clock %d\n" % clock.error if clock and clock.is_concurrent else b"")
        with open(folder / "kelpie-rows", "ab") as rows, run_check(command, folder) as text:
            refusal = feed_part(job, piece_count, part, records, LogTimes(clock), rows, text, blanked)
            rows.write(b"end\n")
            rows.flush()
        result = name_log(job, json.loads((folder / "kelpie-result").read_bytes()), name)
        failures = list(read_json_lines(folder / FAILURES)) if (folder / FAILURES).exists() else []
    if job.unread:
        result = move_places(result, INPUT_FOLDER, os.path.join(os.path.dirname(job.logs[-1].name), ""), 0)
    # An entity's error is one cause among the others, which `kelpie report` merges. It also weighs unknown lines.
    check = unrefused(result["checks"][0])
    if result["exit"] < 3 or check["entities"]:
        if refusal is None and (doubts := [*job.doubts, *stack_trace_doubts(job, blanked)]):
            shard = (check["entities"] or {}).get("shard")
            if shard is None:
                raise JobError(f"the result of part {part + 1} cannot hold the doubt {doubts[0]['code']}; "
                               f"{UNSPLIT_HINT}")
            shard["doubts"] += doubts
        return refusal or (part, None, pack({**result, FAILURES: failures}))
    places = [(number, error_line(result, log.name)) for number, log in enumerate(job.logs)]
    place = next((one for one in places if one[1] > 0), None)
    if refusal is not None and (place is None or (refusal[1] or place) <= place):
        return refusal
    return part, place or (0, 0), pack(result)
