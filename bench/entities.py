#!/usr/bin/env python3
"""Checks the log of examples/orders entity by entity, and prints its cost on one core and on all.

Exit 1 if the failures are not exactly the planted ones, or if a target is missed: 150 MB for a million lines, and at
most 12 times the time for ten times the lines. With --deadline, the orders must be paid within five minutes.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from compare import CHECKER, Run, print_header, print_row, run

EXAMPLE = Path(__file__).resolve().parents[1] / "examples" / "orders"


def write_log(folder: Path, lines: int) -> set[int]:
    """Returns the first wrong line of each faulty order."""
    with open(folder / "orders.log", "w") as log:
        subprocess.run([sys.executable, EXAMPLE / "write_log.py", str(lines), "--live", str(min(lines // 10, 10000)),
                        "--bugs", "0.01", "--truth", folder / "truth"], stdout=log, check=True)
    return {int(row.split()[0]) for row in (folder / "truth").read_text().splitlines()}


def write_unpaid_log(folder: Path, lines: int) -> set[int]:
    """Returns the first line after the deadline of each order that is not paid by then."""
    rate = 50
    with open(folder / "orders.log", "w") as log:
        subprocess.run([sys.executable, EXAMPLE / "write_log.py", str(lines), "--live", "2000", "--unpaid", "0.01",
                        "--rate", str(rate)], stdout=log, check=True)
    deadlines: dict[str, int] = {}
    with open(folder / "orders.log") as log:
        for number, line in enumerate(map(json.loads, log)):
            if line["op"] == "create":
                deadlines[line["order"]] = (number // rate + 301) * rate
            elif (line["op"] == "cancel" or line.get("due") == 0) and number < deadlines[line["order"]]:
                del deadlines[line["order"]]
    return {number + 1 for number in deadlines.values() if number < lines}


def check(folder: Path, mapping: str, truth: set[int], jobs: int) -> Run:
    failures = folder / "failures.jsonl"
    failures.unlink(missing_ok=True)
    begin = time.perf_counter()
    result = run([str(CHECKER), "check", "orders.log", "--map", str(EXAMPLE / mapping), "--jobs", str(jobs),
                  "--write-failures", failures.name], folder, "cpu")
    wall_seconds = time.perf_counter() - begin
    if result.exit_code != 1 or {json.loads(row)["line"] for row in failures.read_text().splitlines()} != truth:
        sys.exit(f"the failures are not the planted ones:\n{result.output[:2000]}")
    with open(folder / "orders.log") as log:
        print_row(f"{sum(1 for _ in log):,}", jobs, failures.read_text().count("\n"), f"{result.seconds:.1f}",
                  f"{wall_seconds:.1f}", result.peak_megabytes)
    return result


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lines", type=int, default=1_000_000)
    parser.add_argument("--scale", action="store_true", help="also check ten times the lines")
    parser.add_argument("--deadline", action="store_true", help="check PaymentLog.tla in place of OrderLog.tla")
    options = parser.parse_args()
    mapping, write = ("PaymentLog.tla", write_unpaid_log) if options.deadline else ("OrderLog.tla", write_log)
    print_header("lines", "threads", "failures", "CPU (s)", "wall (s)", "MB")
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        truth = write(folder, options.lines)
        alone = check(folder, mapping, truth, 1)
        together = check(folder, mapping, truth, len(os.sched_getaffinity(0)))
        is_met = options.lines > 1_000_000 or max(alone.peak_megabytes, together.peak_megabytes) <= 150
        if options.scale:
            longer = check(folder, mapping, write(folder, 10 * options.lines), 1)
            is_met = longer.seconds <= 12 * alone.seconds and is_met
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
