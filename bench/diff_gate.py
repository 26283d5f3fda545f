#!/usr/bin/env python3
"""Measures the false alarms and the findings of `kelpie diff` on examples/jobs, with default options.

Batches of 20 runs are recorded one after another, ten runs at a time. Keep the machine busy meanwhile.
"""
import argparse
import itertools
import json
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from compare import CHECKER

EXAMPLE = Path(__file__).resolve().parents[1] / "examples/jobs"
# What a finding that names each cause looks like.
CAUSES = {"extra_retry": "Retry", "changed_order": "step after (Fetch|Validate|Enrich)", "starved_worker": "w4",
          "slower_step": "time from Validate to Enrich", "slow_tail": r"to Fetch.*tail", "no_repair": "action Repair",
          "larger_batch": "size in Claim 5", "dies_early": "steps in a run"}


def record(folder: Path, *change: str) -> list[Path]:
    folder.mkdir(parents=True, exist_ok=True)
    logs = [folder / f"{number}.log" for number in range(20)]
    with ThreadPoolExecutor(10) as pool:
        service = EXAMPLE / "service.py"
        list(pool.map(lambda log: log.exists() or subprocess.run([sys.executable, service, log, *change]),
                      logs))
    return logs


def findings(checker: Path, base: list[Path], head: list[Path]) -> list[str]:
    mapping = EXAMPLE / "JobsMap.tla"
    done = subprocess.run([checker, "diff", "--json", "--map", mapping, "--base", *base, "--head", *head],
                          stdout=subprocess.PIPE)
    return [f"{one['change']} {one['measure']} {one['outcome']}" for one in json.loads(done.stdout)["findings"]]


def measure(checker: Path, folder: Path) -> None:
    clean, changed = [], []
    for number, change in enumerate(CAUSES):
        clean.append(record(folder / f"clean{number}"))
        changed.append(record(folder / change, change))
    alarms = [found[0] for pair in itertools.combinations(clean, 2) if (found := findings(checker, *pair))]
    print(f"clean: {len(alarms)} of {len(clean) * (len(clean) - 1) // 2} pairs alarm", *alarms, sep="\n  ")
    for (change, cause), head in zip(CAUSES.items(), changed):
        results = [findings(checker, base, head) for base in clean]
        ranked = sum(any(re.search(cause, finding) for finding in found[:2]) for found in results)
        print(f"{change}: found against {sum(map(bool, results))} of {len(clean)} bases, "
              f"among the first two in {ranked}; "
              f"{results[0][:2]}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checker", type=Path, default=CHECKER)
    parser.add_argument("--logs", type=Path, help="a folder that keeps the logs for the next call")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        measure(options.checker, options.logs or Path(folder))


if __name__ == "__main__":
    main()
