#!/usr/bin/env python3
"""Writes a shop's log to standard output, and the first wrong line of each faulty order to the file of --truth."""
import argparse
import datetime
import json
import random
import sys
import uuid
from pathlib import Path

Line = dict[str, str | int]
BUGS = ["ships-unpaid", "charged-twice", "wrong-due", "refund-too-large", "delivers-cancelled", "paid-after-close"]


def draw_life(draw: random.Random, bug: str | None) -> list[Line]:
    """The lines of one order. The line that shows the bug names it."""
    def line(op: str, **fields: int) -> Line:
        return {"op": op, **fields}

    def wrong(op: str, **fields: int) -> Line:
        return {"op": op, **fields, "bug": bug or ""}

    total = draw.randint(200, 50000)
    part = draw.randint(1, total - 1)
    create, whole = line("create", amount=total), line("pay", amount=total, due=0)
    first, rest = line("pay", amount=part, due=total - part), line("pay", amount=total - part, due=0)
    ship, deliver, cancel, close = map(line, ["ship", "deliver", "cancel", "close"])
    if bug:
        return {
            "ships-unpaid": [create, first, wrong("ship"), deliver, close],
            "charged-twice": [create, whole, wrong("pay", amount=total, due=0), ship, deliver, close],
            "wrong-due": [create, wrong("pay", amount=part, due=total), rest, ship, deliver, close],
            "refund-too-large": [create, whole, ship, deliver, wrong("refund", amount=total + part), close],
            "delivers-cancelled": [create, cancel, wrong("deliver"), close],
            "paid-after-close": [create, cancel, close, wrong("pay", amount=total, due=0)],
        }[bug]
    if draw.random() < 0.2:
        return [create, cancel, close]
    refunds = [line("refund", amount=part)] if draw.random() < 0.1 else []
    return [create, *([first, rest] if draw.random() < 0.3 else [whole]), ship, deliver, *refunds, close]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("lines", type=int)
    parser.add_argument("--live", type=int, default=1000, help="orders that are open at one time")
    parser.add_argument("--bugs", type=float, default=0, help="share of the orders that have one of six bugs")
    parser.add_argument("--midlife", action="store_true", help="the first orders began before the log, and are correct")
    parser.add_argument("--unpaid", type=float, default=0, help="share of the orders that have only their first line")
    parser.add_argument("--rate", type=int, default=1000, help="lines a second")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--truth", type=Path)
    options = parser.parse_args()
    draw = random.Random(options.seed)

    def draw_order(is_old: bool) -> tuple[str, list[Line]]:
        lines = draw_life(draw, draw.choice(BUGS) if not is_old and draw.random() < options.bugs else None)
        key = str(uuid.UUID(int=draw.getrandbits(128), version=4))
        if options.unpaid and not is_old and draw.random() < options.unpaid:
            return key, lines[:1]
        return key, lines[draw.randrange(1, len(lines)) if is_old else 0:]

    live = [draw_order(options.midlife) for _ in range(options.live)]
    truth = []
    second = ""
    for number in range(options.lines):
        if number % options.rate == 0:
            second = (datetime.datetime(2025, 3, 1) + datetime.timedelta(seconds=number // options.rate)).isoformat()
        millisecond = number % options.rate * 1000 // options.rate
        at = draw.randrange(options.live)
        key, lines = live[at]
        line: dict[str, str | int] = {"ts": f"{second}.{millisecond:03}Z", "order": key, **lines.pop(0)}
        if bug := line.pop("bug", None):
            truth.append(f"{number + 1}\t{key}\t{bug}\n")
        sys.stdout.write(json.dumps(line, separators=(",", ":")) + "\n")
        if not lines:
            live[at] = draw_order(False)
    if options.truth:
        options.truth.write_text("".join(truth))


if __name__ == "__main__":
    main()
