#!/usr/bin/env python3
"""Checks the log of examples/orders entity by entity, and prints its cost on one core and on all.

Exit 1 if the failures are not exactly the planted ones, or if a target is missed: 150 MB for a million lines, and at
most 12 times the time for ten times the lines.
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


def check(folder: Path, truth: set[int], jobs: int) -> Run:
    failures = folder / "failures.jsonl"
    failures.unlink(missing_ok=True)
    begin = time.perf_counter()
    result = run([str(CHECKER), "check", "orders.log", "--map", str(EXAMPLE / "OrderLog.tla"), "--jobs", str(jobs),
                  "--write-failures", failures.name], folder, "cpu")
    wall_seconds = time.perf_counter() - begin
    if result.exit_code != 1 or {json.loads(row)["line"] for row in failures.read_text().splitlines()} != truth:
        sys.exit(f"the failures are not the planted ones:\n{result.output[:2000]}")
    with open(folder / "orders.log") as log:
        print_row(f"{sum(1 for _ in log):,}", jobs, len(truth), f"{result.seconds:.1f}", f"{wall_seconds:.1f}",
                  result.peak_megabytes)
    return result


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lines", type=int, default=1_000_000)
    parser.add_argument("--scale", action="store_true", help="also check ten times the lines")
    options = parser.parse_args()
    print_header("lines", "threads", "failures", "CPU (s)", "wall (s)", "MB")
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        truth = write_log(folder, options.lines)
        alone = check(folder, truth, 1)
        together = check(folder, truth, len(os.sched_getaffinity(0)))
        is_met = options.lines > 1_000_000 or max(alone.peak_megabytes, together.peak_megabytes) <= 150
        if options.scale:
            is_met = check(folder, write_log(folder, 10 * options.lines), 1).seconds <= 12 * alone.seconds and is_met
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
