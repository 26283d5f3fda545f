#!/usr/bin/env python3
"""Runs Kelpie beside TLC or Porcupine on a folder of inputs, and prints a table of their times.

For `traces`, each folder holds a trace specification, its model file and a log.ndjson that it accepts. Environment
variables, such as JSON=log.ndjson, are passed on. Each time is the best of three. The start-up is the time for the
shortest accepted beginning of the log.

Exit 0; 1 if the two disagree on a count or a verdict; 3 for bad arguments or a program that fails.
"""
import argparse
import json
import os
import re
import shlex
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NoReturn

PROGRAMS = Path(os.environ.get("KELPIE_BIN", Path(__file__).parents[1] / "build/release/bin"))
CHECKER = PROGRAMS.resolve() / "kelpie-checker"
LOG = "log.ndjson"
TRACE_RUNS = 3
START_LINES_MAX = 20  # a specification that accepts no shorter beginning of its log is an error


@dataclass(frozen=True)
class Run:
    exit_code: int
    output: str
    seconds: float
    peak_megabytes: int

    def report(self) -> Any:
        """Returns what --json has printed, without the lines of standard error around it."""
        return json.JSONDecoder().raw_decode(self.output, self.output.index('{\n  "'))[0]


def fail(message: str) -> NoReturn:
    print(f"compare.py: {message}", file=sys.stderr)
    sys.exit(3)


def run(command: list[str], folder: Path, clock: str) -> Run:
    with tempfile.TemporaryFile("w+", errors="replace") as output:
        begin = time.perf_counter()
        try:
            process = subprocess.Popen(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        except OSError as error:
            fail(f"{command[0]} cannot be started: {error.strerror}")
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        seconds = time.perf_counter() - begin if clock == "wall" else usage.ru_utime + usage.ru_stime
        output.seek(0)
        return Run(process.returncode, output.read(), seconds, usage.ru_maxrss // 1024)


def module_of(model: Path) -> Path:
    """Returns the module whose name is the longest beginning of the model file's name."""
    modules = [module for module in model.parent.glob("*.tla") if model.stem.startswith(module.stem)]
    if not modules:
        fail(f"{model}: no module beside it has a name that this name begins with")
    return max(modules, key=lambda module: len(module.stem))


def print_row(*cells: object) -> None:
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def print_header(*names: str) -> None:
    print_row(*names)
    print_row(*["---"] * len(names))


def compare_with_tlc(tlc: list[str], models: list[Path], clock: str) -> bool:
    print_header("model", "states generated", "distinct", "TLC (s)", "Kelpie (s)", "ratio", "Kelpie (MB)")
    ratios = []
    agree = True
    for model in models:
        module = module_of(model).name
        with tempfile.TemporaryDirectory() as states:
            theirs = run([*tlc, "-workers", "1", "-metadir", states, "-config", model.name, module],
                         model.parent, clock)
        ours = run([str(CHECKER), "explore", module, "--config", model.name, "--workers", "1", "--json"],
                   model.parent, clock)
        for name, result in (("TLC", theirs), ("Kelpie", ours)):
            if result.exit_code != 0:
                fail(f"{model}: {name} exited with {result.exit_code}\n{result.output[-2000:]}")
        report = ours.report()
        generated, distinct = report["states_generated"], report["states_distinct"]
        if not re.search(rf"^{generated} states generated, {distinct} distinct", theirs.output, re.MULTILINE):
            print(f"compare.py: {model}: TLC does not count {generated} and {distinct} states", file=sys.stderr)
            agree = False
        ratios.append(theirs.seconds / ours.seconds)
        print_row(model.stem, f"{generated:,}", f"{distinct:,}", f"{theirs.seconds:.1f}", f"{ours.seconds:.2f}",
                  f"{ratios[-1]:.1f}", ours.peak_megabytes)
    print_row("**median**", "", "", "", "", f"**{statistics.median(ratios):.1f}**", "")
    return agree


def validate(tlc: list[str], model: Path, clock: str) -> Run:
    with tempfile.TemporaryDirectory() as states:
        return run([*tlc, "-workers", "1", "-metadir", states, "-config", model.name, module_of(model).name],
                   model.parent, clock)


def best_times(programs: list[list[str]], model: Path, clock: str) -> tuple[list[float], set[tuple[int, int]]]:
    """Runs the programs in turns. Returns the best time of each, and the counts of generated and distinct states."""
    seconds: list[list[float]] = [[] for _ in programs]
    counts = set()
    for _ in range(TRACE_RUNS):
        for program, times in zip(programs, seconds):
            result = validate(program, model, clock)
            count = re.search(r"^(\d+) states generated, (\d+) distinct", result.output, re.MULTILINE)
            if result.exit_code != 0 or not count:
                fail(f"{model}: {program[0]} does not accept the log (exit {result.exit_code})\n"
                     f"{result.output[-2000:]}")
            times.append(result.seconds)
            counts.add((int(count[1]), int(count[2])))
    return [min(times) for times in seconds], counts


def shorten_log(kelpie: list[str], model: Path, lines: list[bytes]) -> None:
    """Replaces the log beside the model with its shortest beginning that Kelpie accepts."""
    for length in range(1, START_LINES_MAX + 1):
        (model.parent / LOG).write_bytes(b"".join(lines[:length]))
        if validate(kelpie, model, "cpu").exit_code == 0:
            return
    fail(f"{model.name} accepts no beginning of its log of up to {START_LINES_MAX} lines")


def compare_trace_validation(tlc: list[str], models: list[Path], clock: str) -> bool:
    print_header("specification", "lines", "distinct states", "TLC (s)", "Kelpie (s)", "ratio",
                 "TLC without start-up (s)", "Kelpie without start-up (s)", "ratio")
    kelpie = [str(CHECKER), "tlc"]
    agree = True
    for model in models:
        if not (model.parent / LOG).is_file():
            fail(f"{model.parent} holds no {LOG}")
        lines = (model.parent / LOG).read_bytes().splitlines(keepends=True)
        (theirs, ours), counts = best_times([tlc, kelpie], model, clock)
        with tempfile.TemporaryDirectory() as folder:
            short = shutil.copytree(model.parent, Path(folder) / "short") / model.name
            shorten_log(kelpie, short, lines)
            (their_start, our_start), _ = best_times([tlc, kelpie], short, clock)
        if len(counts) > 1:
            print(f"compare.py: {model}: the counts of states differ: {sorted(counts)}", file=sys.stderr)
            agree = False
        their_work, our_work = theirs - their_start, ours - our_start
        print_row(model.resolve().parent.name, f"{len(lines):,}", f"{min(counts)[1]:,}", f"{theirs:.1f}", f"{ours:.3f}",
                  f"{theirs / ours:.0f}", f"{their_work:.1f}", f"{our_work:.3f}",
                  f"{their_work / our_work:.0f}" if min(their_work, our_work) > 0 else "")
    return agree


def compare_with_porcupine(porcupine: list[str], histories: list[Path], options: list[str], clock: str) -> bool:
    print_header("history", "linearizable", "Porcupine (s)", "Kelpie (s)", "ratio")
    agree = True
    for history in histories:
        theirs = run([*porcupine, str(history)], Path.cwd(), clock)
        ours = run([str(CHECKER), "check", str(history), *options], Path.cwd(), clock)
        for name, result in (("Porcupine", theirs), ("Kelpie", ours)):
            if result.exit_code not in (0, 1):
                fail(f"{history}: {name} exited with {result.exit_code}\n{result.output[-2000:]}")
        agree = agree and theirs.exit_code == ours.exit_code
        verdict = "**the verdicts differ**" if theirs.exit_code != ours.exit_code else "no" if ours.exit_code else "yes"
        print_row(history.name, verdict, f"{theirs.seconds:.3f}", f"{ours.seconds:.3f}",
                  f"{theirs.seconds / ours.seconds:.2f}")
    return agree


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rival", choices=["tlc", "traces", "porcupine"], help="traces: TLC on trace specifications")
    parser.add_argument("command", help="how to start it, such as 'java -XX:+UseParallelGC -cp /opt/tla2tools.jar "
                        "tlc2.TLC'; for Porcupine a program that takes a history and exits with 0 or 1")
    parser.add_argument("folder", type=Path, help="for TLC every .cfg file below it is a model; for Porcupine every "
                        "file is a history")
    parser.add_argument("--check", default="", help="the options of `kelpie check` for a history, such as --spec")
    parser.add_argument("--clock", choices=["wall", "cpu"], default="wall")
    try:
        options = parser.parse_args()
    except SystemExit as stop:
        return 3 if stop.code else 0
    pattern = "*" if options.rival == "porcupine" else "*.cfg"
    files = sorted(file for file in options.folder.rglob(pattern) if file.is_file())
    if not files:
        fail(f"{options.folder} holds no input")
    command = shlex.split(options.command)
    if options.rival == "tlc":
        return 0 if compare_with_tlc(command, files, options.clock) else 1
    if options.rival == "traces":
        return 0 if compare_trace_validation(command, files, options.clock) else 1
    return 0 if compare_with_porcupine(command, files, shlex.split(options.check), options.clock) else 1


if __name__ == "__main__":
    sys.exit(main())
