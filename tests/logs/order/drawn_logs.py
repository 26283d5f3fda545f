"""Draws small logs of the lock, with equal stamps, late lines and faults, for the laws about how a log is read."""

import json
import random
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from evidence_fixture import run_verb

FILES = ("api.log", "db.log", "web.log")


@dataclass(frozen=True)
class Line:
    ms: int
    op: str
    who: str

    def text(self) -> str:
        stamp = f"2026-03-02T10:{10 + self.ms // 60000:02}:{self.ms // 1000 % 60:02}.{self.ms % 1000:03}Z"
        return f"ts={stamp} op={self.op} who={self.who}\n"


Logs = dict[str, list[Line]]


@dataclass(frozen=True)
class Outcome:
    exit_code: int
    doubts: frozenset[str]  # that fail --strict


def draw_logs(draw: random.Random, file_count: int) -> Logs:
    """Each file has a line."""
    steps = [(op, who) for who in draw.choices(("ann", "bob", "cy"), k=draw.randint(2, 4))
             for op in ("acquire", "release")]
    if draw.random() < 0.3:
        at = draw.randrange(len(steps) - 1)
        steps[at], steps[at + 1] = steps[at + 1], steps[at]
    gaps = draw.choice(((0,), (0, 0, 2000), (3, 20), (0, 3, 1500, 7000)))
    names = [*FILES[:file_count], *draw.choices(FILES[:file_count], k=len(steps) - file_count)]
    draw.shuffle(names)
    logs: Logs = {name: [] for name in FILES[:file_count]}
    ms = 0
    for name, (op, who) in zip(names, steps):
        ms += draw.choice(gaps)
        logs[name].append(Line(ms, op, who))
    for lines in logs.values():
        fate = draw.random()
        if fate < 0.35:
            lines.insert(draw.randrange(len(lines)), lines.pop(draw.randrange(len(lines))))
        elif fate < 0.45:
            lines.reverse()
    return logs


def files_of(folder: str, logs: Logs) -> dict[str, str]:
    return {f"{folder}/{name}": "".join(line.text() for line in lines) for name, lines in logs.items()}


def outcome_of_check(folder: Path, trace: str, options: Sequence[str] = ()) -> Outcome:
    done = run_verb(folder, "check", trace, "--map", "M.tla", "--json", *options)
    doubts = json.loads(done.stdout)["checks"][0]["doubts"]
    return Outcome(done.returncode, frozenset(doubt["code"] for doubt in doubts if doubt["fails_strict"]))
