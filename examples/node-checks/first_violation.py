"""Prints the report of a run's earliest violation, and names the later ones, which often follow from it.

usage: kelpie check RUN --json | first_violation.py
"""
import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any


def comment_above(place: dict[str, Any]) -> str | None:
    lines = Path(place["file"]).read_text().splitlines()
    before, marker, comment = lines[place["line"] - 2].partition("\\* ")
    return comment if marker and before.strip() in ("", "IN") else None


def false_parts(conjuncts: list[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    """Yields the first false conjunct, and then the formulas within it that make it false."""
    for conjunct in conjuncts:
        if conjunct["value"] is False:
            yield conjunct
            yield from conjunct["causes"]
            return


def broken_promise(check: dict[str, Any]) -> str | None:
    """KelpieClients has a comment above each guard, which tells what its violation means."""
    if check["spec"] != "KelpieClients" or not check["explanations"]:
        return None
    comments = (comment_above(part["place"]) for part in false_parts(check["explanations"][0]["conjuncts"]))
    return next(filter(None, comments), None)


def main() -> int:
    """Returns 1 if the result has no violation."""
    checks = [check for check in json.load(sys.stdin)["checks"] if check["verdict"] == "violates"]
    if not checks:
        return 1
    first, *later = sorted(checks, key=lambda check: check["failed_at"] or 0)
    for promise in filter(None, map(broken_promise, checks)):
        print(f"What the clients saw: {promise}")
    print(first["text"].rstrip("\n"))
    for check in later:
        print(f"{check['spec']} is violated too, at event {check['failed_at'] or 0}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
