"""Compares the result of a mode with what the oracle allows, and says how they differ."""

import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from logs.order.order_limits import (allowed_results, is_refusal, is_weaker_answer, may_refuse_a_declaration,
                                     may_refuse_the_lines)
from logs.order.order_modes import Mode, Result, check_in_mode
from logs.order.order_oracle import MILLISECOND, SECOND, Declaration, Expectation, Line, Log, Run

Checker = Callable[[Run, Mode], Result]
# The most serious first.
KINDS = ("false pass", "false violation", "error", "missing doubt", "needless inconclusive", "needless doubt",
         "wrong doubt", "wrong line")
AGREES, LIMITED, WEAKER, REFUSED = "agrees", "within a limit", "weaker", "refused"


@dataclass(frozen=True)
class Comparison:
    kind: str  # one of KINDS, or AGREES, LIMITED, WEAKER or REFUSED
    expected: Expectation
    result: Result


def check(run: Run, mode: Mode) -> Result:
    with tempfile.TemporaryDirectory() as folder:
        return check_in_mode(Path(folder), run, mode)


@cache
def refuses(checker: Checker, mode: Mode, declaration: Declaration, names: tuple[str, ...]) -> bool:
    """Whether the declaration is the cause of a refusal: the mode refuses it even for logs without a late step."""
    logs = (Log(name, MILLISECOND, tuple(Line(10 * SECOND * (2 * (turn * len(names) + i) + j), op, "ann", node)
                                         for turn, node in enumerate("ab")
                                         for j, op in enumerate(("acquire", "release"))))
            for i, name in enumerate(names))
    return is_refusal(checker(Run(tuple(logs), declaration), mode))


def has_exit_codes(result: Result, expected: Expectation) -> bool:
    return (result.exit_code, result.plain_exit_code) == (expected.exit_code, expected.plain_exit_code)


def has_doubt(result: Result, expected: Expectation) -> bool:
    return len(result.doubts) == bool(expected.doubts) and result.doubts <= expected.doubts


def meets(result: Result, expected: Expectation) -> bool:
    return has_exit_codes(result, expected) and (result.exit_code == 3 or (
        has_doubt(result, expected) and (result.exit_code != 1 or result.blamed in expected.blamed)))


def kind_of_difference(result: Result, expected: Expectation) -> str:
    if has_exit_codes(result, expected):
        return "wrong line" if has_doubt(result, expected) else "wrong doubt" if expected.doubts else "needless doubt"
    if result.exit_code > 2 or result.exit_code < 0:
        return "error"
    if result.exit_code == 1:
        return "false violation"
    if result.exit_code == 2:
        return "needless inconclusive"
    if expected.exit_code != 0:
        return "false pass"
    return "missing doubt" if expected.doubts else "needless doubt"


def compare(run: Run, mode: Mode, checker: Checker = check) -> Comparison:
    result = checker(run, mode)
    allowed: list[Expectation] = []
    for expected in allowed_results(run, mode):
        if meets(result, expected):
            return Comparison(LIMITED if allowed else AGREES, expected, result)
        allowed.append(expected)
    if is_weaker_answer(run, mode, result, allowed):
        return Comparison(WEAKER, allowed[0], result)
    if is_refusal(result) and (may_refuse_the_lines(run, mode, result) or (
            may_refuse_a_declaration(run, mode)
            and refuses(checker, mode, run.declaration, tuple(log.name for log in run.logs)))):
        return Comparison(REFUSED, allowed[0], result)
    nearest = max(allowed, key=lambda one: (has_exit_codes(result, one), result.exit_code == one.exit_code))
    return Comparison(kind_of_difference(result, nearest), nearest, result)


def describe_expected(expected: Expectation) -> str:
    return f"{expected.exit_code}/{expected.plain_exit_code} {'|'.join(sorted(expected.doubts))}".strip()


def describe_result(result: Result) -> str:
    """The two exit codes, the doubts, and the limit that was reached."""
    limit = [f"limit:{result.limit}"] if result.limit and result.exit_code == 2 else []
    return " ".join([f"{result.exit_code}/{result.plain_exit_code}", *sorted(result.doubts), *limit])


def describe(comparison: Comparison) -> str:
    expected, result = comparison.expected, comparison.result

    def at(*locations: tuple[str, int] | None) -> str:
        return " or".join(f" at {one[0]}:{one[1]}" for one in locations if one)

    return (f"{comparison.kind}\ncommand: {result.command}\n"
            f"expected: {describe_expected(expected)}{at(*sorted(expected.blamed))}\n"
            f"got: {describe_result(result)}{at(result.blamed)}; {result.message}\n")
