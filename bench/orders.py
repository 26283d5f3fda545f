#!/usr/bin/env python3
"""Checks everyday concurrent workloads with default options, and prints a table of their verdicts and costs.

Exit 1 if a run is undecided, has the wrong verdict, or is rejected before its fault.
"""
import argparse
import json
import random
import re
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

import order_workloads as workloads
from compare import CHECKER, print_header, print_row, run
from order_workloads import Recording

Workload = tuple[str, Callable[[Recording], None], Recording]


def list_workloads() -> list[Workload]:
    listed: list[Workload] = [
        ("queue, crowded", workloads.queue, Recording(64, 2000)),
        ("queue, 1 % timeouts", workloads.queue, Recording(16, 2000, timeout_share=0.01)),
        ("queue, five values", workloads.queue, Recording(16, 2000, variety=5)),
    ]
    for fault in (False, True):
        listed += [
            ("counter", workloads.counter, Recording(16, 5000, fault, variety=3)),
            ("counter, crowded", workloads.counter, Recording(64, 5000, fault, variety=3)),
            ("counter, 1,000 amounts", workloads.counter, Recording(16, 5000, fault, variety=1000)),
            ("queue", workloads.queue, Recording(16, 2000, fault)),
            ("pool", workloads.pool, Recording(16, 5000, fault)),
            ("appends to five keys", workloads.appends, Recording(50, 5000, fault)),
            ("flushed buffer", workloads.buffer, Recording(16, 5000, fault)),
            ("map with @@", workloads.table, Recording(16, 5000, fault)),
            ("locks with hidden expiry", workloads.locks, Recording(8, 5000, fault)),
            ("replicas", workloads.replicas, Recording(3, 20000, fault)),
        ]
    return sorted(listed, key=lambda one: one[0])


def check(name: str, recording: Recording, folder: Path, options: list[str]) -> bool:
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "S.tla").write_text(
        f"---- MODULE S ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n{recording.spec}\n====\n")
    (folder / "S.cfg").write_text(f"INIT Init NEXT Next {recording.model}\n")
    (folder / "log.jsonl").write_text("".join(json.dumps(line) + "\n" for line in recording.lines))
    event_count = len(recording.lines)
    recording.lines.clear()  # the peak memory of a child counts that of its parent
    done = run([str(CHECKER), "check", "log.jsonl", "--spec", "S.tla", "--json", *recording.options, *options], folder,
               "cpu")
    result = done.report()["checks"][0] if done.exit_code < 3 else {"verdict": done.output, "cuts": 0}
    verdict = result["verdict"]
    is_right = verdict == ("violates" if recording.has_fault else "conforms")
    if verdict == "violates" and result["event"]["line"] < recording.faulty_line:
        verdict, is_right = f"violates at line {result['event']['line']}, before {recording.faulty_line}", False
    print_row(name, recording.workers, f"{event_count:,}", "yes" if recording.has_fault else "no", verdict,
              f"{result['cuts'] or 0:,}", f"{done.seconds:.2f}", done.peak_megabytes)
    return bool(is_right)


def main(listed: list[Workload], description: str | None) -> int:
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("pattern", nargs="?", default="", help="run only the workloads whose names match")
    parser.add_argument("--scale", type=float, default=1, help="multiply the length of each run")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seconds", help="the time limit of each check")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="write the inputs there")
    options = parser.parse_args()
    chosen = [one for one in listed if re.search(options.pattern, one[0])]
    if not chosen:
        parser.error(f"no workload matches {options.pattern}")
    print_header("workload", "workers", "events", "fault", "verdict", "cuts", "CPU (s)", "memory (MB)")
    are_right = True
    with tempfile.TemporaryDirectory() as temporary:
        for name, generate, recording in chosen:
            recording.count = int(recording.count * options.scale)
            recording.draw = random.Random(options.seed)
            generate(recording)
            folder = Path(options.keep or temporary) / re.sub(r"\W+", "-", name + " fault" * recording.has_fault)
            are_right &= check(name, recording, folder, ["--seconds", options.seconds] if options.seconds else [])
    return 0 if are_right else 1


if __name__ == "__main__":
    sys.exit(main(list_workloads(), __doc__))
