#!/usr/bin/env python3
"""Checks logs of etcd, and the planted faults of examples/real-servers, and prints their verdicts and costs.

Exit 1 if a correct run does not conform. A fault may conform, because a hidden step can explain it.
"""
import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

from compare import CHECKER, print_header, print_row, run

EXAMPLE = Path(__file__).resolve().parent.parent / "examples/real-servers"


def run_example(*arguments: str) -> str:
    return subprocess.run([sys.executable, "-B", *arguments], cwd=EXAMPLE, check=True, capture_output=True,
                          text=True).stdout.strip()


def check(name: str, folder: Path, options: list[str], planted_line: str = "") -> bool:
    """Returns whether the run conforms."""
    done = run([str(CHECKER), "check", str(folder), "--json", *options], EXAMPLE, "cpu")
    if done.exit_code >= 3:
        sys.exit(f"real_servers.py: {folder} cannot be checked: {done.output}")
    result = done.report()["checks"][0]
    event = result.get("event")
    line = f"{Path(event['file']).name}:{event['line']}" if event else ""
    print_row(name, result["verdict"], planted_line, line, f"{done.seconds:.1f}", done.peak_megabytes)
    return bool(result["verdict"] == "conforms")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("runs", nargs="*", type=Path, default=[EXAMPLE / "etcd/run"],
                        help="folders that record.py has written (default: the stored run)")
    parser.add_argument("--raft", type=Path, help="raft.tla of ongardie/raft.tla (default: our Leadership.tla)")
    args = parser.parse_args()
    options = ["--map", "etcd/RaftLog.tla", "--spec", str(args.raft.resolve())] if args.raft else [
        "--map", "etcd/EtcdLog.tla"]
    print_header("run", "verdict", "planted line", "reported line", "CPU (s)", "memory (MB)")
    conforming = [check(folder.name, folder.resolve(), options) for folder in args.runs]
    faults = run_example("-c", "from etcd.faults import FAULTS; print(*(fault.__name__ for fault in FAULTS))")
    with tempfile.TemporaryDirectory() as scratch:
        for fault in faults.split():
            copy = Path(scratch) / fault
            check(fault, copy, options, run_example("plant.py", "etcd", fault, str(copy)))
    return 0 if all(conforming) else 1


if __name__ == "__main__":
    sys.exit(main())
