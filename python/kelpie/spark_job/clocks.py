"""Carries the order that `clock_error` gives one log into its parts, which see only some of its lines.

One check sorts the log by time. Two steps are then concurrent if their times differ by at most the clock error, and
they are of different nodes. In a log that names no nodes, a node is a run of steps whose times do not decrease.

A part is read in the order of the file, and gets the time and the run of each line. That allows the same orders if no
step is more than the clock error late, and the times of a named node never decrease. The job refuses other logs.
"""
from __future__ import annotations

import array
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple, Optional

from .job import UNSPLIT_HINT, Job, RoutedLine

SORT_HINT = f"sort the log by time first, or {UNSPLIT_HINT}"
TOO_LATE = f"this step is more than `clock_error` late, and the job cannot sort it; {SORT_HINT}"
NODE_GOES_BACK = f"this step is before the last one of its node, and the job cannot sort it; {SORT_HINT}"
NO_TIME = -2**63


class Clock(NamedTuple):
    error: int
    is_concurrent: bool  # False: the order of the file holds between the nodes too
    names_nodes: bool


class NodeTimes(NamedTuple):
    first_line: int
    first: int
    last: int


class PieceTimes(NamedTuple):
    """What the steps of later and earlier pieces are compared with."""
    clock: Clock
    nodes: dict[int, NodeTimes]
    earliest: tuple[int, int]  # the time and the line; only if there are nodes, like the next
    latest: int
    decrease_count: int


class LateStep(Exception):
    """Its arguments are the number of the line in the piece, and a message."""


def has_times(routes: Path) -> bool:
    with open(routes, "rb") as file:
        return file.readline(16) == b"times\n"


def in_file_order(job: Job) -> Job:
    return job._replace(options=(*job.options, "--order", "file"))


class LineTimes:
    """Those of one piece. Memory: 16 bytes for each line."""

    def __init__(self, path: Path, line_count: int) -> None:
        self.times = array.array("q", [NO_TIME]) * (line_count + 1)
        self.nodes = array.array("Q", [0]) * (line_count + 1)
        self.clock = Clock(0, False, False)
        with open(path, "rb") as file:
            for word, *numbers in map(bytes.split, file):
                if word == b"end":
                    self.clock = Clock(int(numbers[0]), numbers[1] == b"1", numbers[2] == b"1")
                elif numbers:
                    self.times[int(word)], self.nodes[int(word)] = map(int, numbers)

    def summarize(self) -> PieceTimes:
        nodes: dict[int, NodeTimes] = {}
        earliest, latest, decrease_count = (-NO_TIME, 0), NO_TIME, 0
        for line, (time, node) in enumerate(zip(self.times, self.nodes)):
            if time == NO_TIME:
                continue
            known = nodes.get(node) or NodeTimes(line, time, time)
            if time < known.last and self.clock.names_nodes:
                raise LateStep(line, NODE_GOES_BACK)
            if time < latest - self.clock.error and self.clock.is_concurrent:
                raise LateStep(line, TOO_LATE)
            decrease_count += time < known.last
            nodes[node] = NodeTimes(known.first_line, known.first, time)
            earliest, latest = min(earliest, (time, line)), max(latest, time)
        return PieceTimes(self.clock, nodes, earliest, latest, decrease_count)

    def add_to_rows(self, lines: Iterable[RoutedLine]) -> Iterator[RoutedLine]:
        """A line without a time stays with the step before it."""
        last, run = next((time for time in self.times if time != NO_TIME), NO_TIME), 0
        for parts, row, line in lines:
            time = self.times[int(row[:row.index(b" ")])]
            if time != NO_TIME:
                run += time < last and not self.clock.names_nodes
                last = time
            is_timed = self.clock.is_concurrent and last != NO_TIME
            yield parts, row[:-1] + b" %d %d\n" % (last % 2**64, run) if is_timed else row, line


class LogTimes:
    """Joins the pieces, in their order."""

    def __init__(self, clock: Optional[Clock]) -> None:
        self.clock = clock
        self.last_times: dict[int, int] = {}  # by node
        self.latest = NO_TIME
        self.run = 0

    def add(self, piece: PieceTimes) -> int:
        """Returns the number of the piece's first run."""
        if piece.clock != self.clock:
            raise LateStep(1, f"from here on the checker reads the times in another way; {UNSPLIT_HINT}")
        late = [one.first_line for node, one in piece.nodes.items() if one.first < self.last_times.get(node, NO_TIME)]
        if late and piece.clock.names_nodes:
            raise LateStep(min(late), NODE_GOES_BACK)
        if piece.clock.is_concurrent and piece.earliest[0] < self.latest - piece.clock.error:
            raise LateStep(piece.earliest[1], TOO_LATE)
        first_run = self.run + len(late)
        self.run = first_run + piece.decrease_count
        self.last_times.update((node, one.last) for node, one in piece.nodes.items())
        self.latest = max(self.latest, piece.latest)
        return first_run
