"""Writes a run of the oracle as files, and checks it in each mode of the checker."""

import contextlib
import json
import shlex
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from pathlib import Path

from evidence_fixture import LOCK, LOCK_RULES, mapping, run_verb, write_files
from logs.order.order_oracle import IGNORED, MILLISECOND, NOBODY, SECOND, Declaration, Line, Location, Log, Run
from entities.spark.spark_stages import StagesTest, spark

EPOCH = datetime(2026, 3, 2, 10, 10)
PRECISIONS = {SECOND: "seconds", MILLISECOND: "milliseconds", 1: "microseconds"}
RULES = LOCK_RULES + f'IgnoredLines == event.op = "{IGNORED}"'
ONE_KEY = '\nEntities == IF "op" \\in DOMAIN event THEN {"key"} ELSE {}'
END = "end"  # the operation of the line that ends a followed node, so that no signal is needed
# These doubts are about other questions: whether files are rotated parts, and whether a followed folder is complete.
OTHER_DOUBTS = ("guessed-nodes", "parts-as-nodes", "unknown-end")
OPTIONS = ("--map", "M.tla", "--accept-doubt", ",".join(OTHER_DOUBTS))


@dataclass(frozen=True)
class Mode:
    input: str
    by_entity: bool

    def takes(self, run: Run) -> bool:
        return self.input != "pipe" or len(run.logs) == 1


MODES = {
    **{name: Mode(name, False) for name in ("file", "pipe", "checkpoint", "follow")},
    "key": Mode("file", True),
    **{f"key-{name}": Mode(name, True) for name in ("pipe", "checkpoint", "follow")},
    "spark": Mode("spark", True),
}


@dataclass(frozen=True)
class Result:
    exit_code: int  # as in Expectation
    plain_exit_code: int
    doubts: frozenset[str] = frozenset()  # without the notes
    blamed: Location | None = None
    limit: str = ""
    message: str = ""
    command: str = ""  # that repeats the check, in its folder


def log_fields(declaration: Declaration, has_ends: bool = False) -> str:
    keys = {"node": declaration.has_node and "event.host",
            "time": declaration.has_time and "event.ts",
            "clock_error": declaration.clock_error is not None and f'"{declaration.clock_error / SECOND:g}"',
            "order": declaration.order and f'"{declaration.order}"',
            "kind": has_ends and f'IF event.op = "{END}" THEN "end" ELSE "step"'}
    fields = ", ".join(f"{key} |-> {value}" for key, value in keys.items() if value)
    return f"[{fields}]" if fields else "<<>>"


def text_of(log: Log, has_node: bool) -> str:
    """Each line has its own id, so that none is a copy of another."""
    name = Path(log.name).stem

    def stamp(time: int) -> str:
        return f"ts={(EPOCH + timedelta(microseconds=time)).isoformat(timespec=PRECISIONS[log.tick])}Z "

    return "".join(f"{'' if line.time is None else stamp(line.time)}op={line.op} who={line.who}"
                   f"{f' host={name}-{line.node}' if has_node else ''} id={name}{number}\n"
                   for number, line in enumerate(log.lines, 1))


def with_ends(run: Run) -> list[Log]:
    time = max(step.stamp for step in run.steps) + SECOND

    def ends(log: Log) -> list[Line]:
        nodes = sorted({line.node for line in log.lines}) if run.declaration.has_node else ["a"]
        return [Line(time, END, NOBODY, node) for node in nodes]

    return [replace(log, lines=(*log.lines, *ends(log))) for log in run.logs]


def before_checkpoint(run: Run) -> Run:
    """What the logs hold at the checkpoint. Each ends before its first step that is among the newest of the run."""
    time = sorted(step.stamp for step in run.steps)[-min(len(run.steps), max(3, len(run.steps) // 10))]

    def beginning(log: Log) -> Log:
        steps = [step for step in run.steps if step.file == log.name]
        count = next((i for i, step in enumerate(steps) if step.stamp > time), len(steps))
        return replace(log, lines=log.lines[:steps[max(count - 1, 0)].number])

    return replace(run, logs=tuple(map(beginning, run.logs)))


def read_result(exit_code: int, plain_exit_code: int, output: str, run: Run, command: str) -> Result:
    printed = json.loads(output)
    if "error" in printed:
        return Result(exit_code, plain_exit_code, message=printed["error"]["message"], command=command)
    check = printed["checks"][0]
    failures = (check["entities"] or {}).get("failures")
    event, blamed = failures[0] if failures else check["event"], None
    if exit_code == 1 and event:
        blamed = (run.logs[0].name if len(run.logs) == 1 else Path(event["file"]).name, event["line"])
    doubts = frozenset(one["code"] for one in check["doubts"] if one["fails_strict"]) - set(OTHER_DOUBTS)
    hints = [one["hint"] for one in check["diagnostics"] if one["severity"] == "error" and one["hint"]]
    return Result(exit_code, plain_exit_code, doubts, blamed, (check["limit"] or {}).get("name", ""),
                  "; ".join([check["summary"], *hints]), command)


def shell_words(*arguments: str) -> str:
    return shlex.join(("kelpie", "check", *arguments, *OPTIONS))


def check_and_accept(check: Callable[..., tuple[int, str]], run: Run, command: str) -> Result:
    """`check` takes further options. Accepting the doubts must give back the verdict that they have removed."""
    exit_code, output = check()
    if not output.startswith("{"):
        return Result(exit_code, exit_code, message=output, command=command)
    result = read_result(exit_code, exit_code, output, run, command)
    if result.limit != "doubt" and "--accept-doubt" not in result.message:
        return result
    accepted = check("--accept-doubt", ",".join(sorted(result.doubts)))[0]
    assert accepted == (0 if result.limit == "doubt" else 1), f"{accepted} with accepted doubts: {result}"
    return replace(result, exit_code=0) if accepted == 0 else result


def check_once(folder: Path, run: Run, arguments: tuple[str, ...], piped: str = "", before: str = "") -> Result:
    text = (folder / piped).read_text() if piped else ""

    def check(*options: str) -> tuple[int, str]:
        done = run_verb(folder, "check", *arguments, *OPTIONS, "--json", *options, input=text)
        return done.returncode, done.stdout

    return check_and_accept(check, run, f"{before}{f'cat {piped} | ' if piped else ''}{shell_words(*arguments)}")


def check_resumed(folder: Path, run: Run, trace: str) -> Result:
    """Checks the beginning of the logs, and resumes when they have grown. Too short a beginning has no checkpoint."""
    def texts(part: Run) -> dict[str, str]:
        return {log.name: text_of(log, run.declaration.has_node) for log in part.logs}

    for name, part in ("first", before_checkpoint(run)), ("whole", run):
        write_files(folder / name, texts(part))
    saving = (trace, "--checkpoint", "state", "--checkpoint-every", "0")
    write_files(folder / "logs", texts(before_checkpoint(run)))
    run_verb(folder, "check", *saving, *OPTIONS)
    write_files(folder / "logs", texts(run))
    resuming = ("--resume", "state") if (folder / "state").exists() else ()
    return check_once(folder, run, (trace, *resuming, "--checkpoint", "next"),
                      before=f"cp first/* logs; {shell_words(*saving)}; cp whole/* logs; ")


def check_on_spark(folder: Path, run: Run, trace: str) -> Result:
    command = shlex.join(("spark-submit", "spark.py", trace, *OPTIONS))
    piece_bytes = max(200, max(path.stat().st_size for path in (folder / "logs").iterdir()) // 2 + 1)

    def job(*options: str) -> tuple[int, str]:
        stages = StagesTest()
        with contextlib.chdir(folder):
            return stages.finish(stages.partition(trace, options=(*OPTIONS, *options), piece_bytes=piece_bytes),
                                 "--json")

    try:
        return check_and_accept(job, run, command)
    except spark.JobError as error:
        return Result(3, 3, message=str(error), command=command)


def check_in_mode(folder: Path, run: Run, mode: Mode) -> Result:
    """Requires: the folder is new."""
    follows = mode.input == "follow"
    write_files(folder, {**LOCK, **mapping(RULES + ONE_KEY * mode.by_entity, log_fields(run.declaration, follows))})
    write_files(folder / "logs", {log.name: text_of(log, run.declaration.has_node)
                                  for log in (with_ends(run) if follows else run.logs)})
    trace = "logs" if len(run.logs) > 1 else f"logs/{run.logs[0].name}"
    if mode.input == "checkpoint":
        return check_resumed(folder, run, trace)
    if mode.input == "spark":
        return check_on_spark(folder, run, trace)
    # A followed file with named nodes never ends, because another node may still begin. A followed pipe does.
    is_piped = mode.input == "pipe" or (follows and run.declaration.has_node and len(run.logs) == 1)
    return check_once(folder, run, ("-" if is_piped else trace, *["--follow"] * follows), trace if is_piped else "")
