"""Prints the report of a run's earliest violation, and names the later ones, which often follow from it.

usage: kelpie check RUN --json | first_violation.py
"""
import json
import sys


def main() -> int:
    """Returns 1 if the result has no violation."""
    checks = [check for check in json.load(sys.stdin)["checks"] if check["verdict"] == "violates"]
    if not checks:
        return 1
    first, *later = sorted(checks, key=lambda check: check["failed_at"] or 0)
    print(first["text"].rstrip("\n"))
    for check in later:
        print(f"{check['spec']} is violated too, at event {check['failed_at'] or 0}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
