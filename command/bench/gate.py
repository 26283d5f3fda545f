"""The measurements of each mode of the verb."""
import os
import random
from concurrent.futures import ThreadPoolExecutor

import intervals
import measure
from baseline import Baseline
from comparison import FALSE_ALARM_RATE, Comparison, Row
from config import HotPath
from errors import InputError, RunError
from trees import Tree


def _count_all(paths: list[HotPath], tree: Tree) -> list[int | RunError]:
    def count(path: HotPath) -> int | RunError:
        try:
            return measure.count_instructions(path, tree)
        except RunError as error:
            return error

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(pool.map(count, paths))


def count_head(paths: list[HotPath], head: Tree) -> list[Row]:
    rows = []
    for path, count in zip(paths, _count_all(paths, head)):
        if isinstance(count, RunError):
            raise InputError(f"'{path.name}' cannot be measured: {count}")
        rows.append(Row(path.name, count))
    return rows


def _least_count(path: HotPath, tree: Tree, first: int) -> int:
    """A background thread sometimes adds instructions to a run, so the least of three counts is the right one."""
    return min(first, *(row.head_instructions for row in count_head([path, path], tree)))


def count_baseline(paths: list[HotPath], head: Tree) -> dict[str, int]:
    return {path.name: _least_count(path, head, row.head_instructions)
            for path, row in zip(paths, count_head(paths, head))}


def _confirm_changes(comparison: Comparison, paths: list[HotPath], base: Tree | None, head: Tree) -> Comparison:
    for path, row in zip(paths, comparison.rows):
        if row.base_instructions is None or comparison.instruction_verdict(row) == "unchanged":
            continue
        row.head_instructions = _least_count(path, head, row.head_instructions)
        if base:
            row.base_instructions = _least_count(path, base, row.base_instructions)
    return comparison


def compare_with_baseline(paths: list[HotPath], baseline: Baseline, head: Tree, tolerance: float) -> Comparison:
    rows = count_head(paths, head)
    for row in rows:
        row.base_instructions = baseline.instructions.get(row.name)
        if row.base_instructions is None:
            row.problem = "the baseline has no count for it"
    return _confirm_changes(Comparison("the baseline", tolerance, rows, is_baseline=True), paths, None, head)


def check_rounds(rounds: int, path_count: int) -> None:
    needed = intervals.pairs_needed(FALSE_ALARM_RATE / path_count)
    if 0 < rounds < needed:
        raise InputError(f"{rounds} rounds are too few for {1 - FALSE_ALARM_RATE:.0%} confidence in all times; "
                         f"use --rounds {needed} or more, or --rounds 0 for instruction counts only")


def _time_pairs(path: HotPath, row: Row, base: Tree, head: Tree, rounds: int) -> None:
    order = random.Random(path.name)
    sides = [(base, row.base_seconds), (head, row.head_seconds)]
    try:
        for _ in range(rounds):
            for tree, seconds in order.sample(sides, 2):
                seconds.append(measure.time_seconds(path, tree))
    except RunError as error:
        raise InputError(f"'{path.name}' cannot be timed: {error}") from error


def compare_trees(paths: list[HotPath], base: Tree, head: Tree, tolerance: float, rounds: int) -> Comparison:
    """A path that the base lacks is reported as not compared."""
    rows = count_head(paths, head)
    for path, row, count in zip(paths, rows, _count_all(paths, base)):
        if isinstance(count, RunError):
            row.problem = str(count)
            continue
        row.base_instructions = count
        if rounds > 0:
            _time_pairs(path, row, base, head, rounds)
            row.time_ratio = intervals.ratio_interval(row.base_seconds, row.head_seconds, FALSE_ALARM_RATE / len(paths))
    return _confirm_changes(Comparison(base.name, tolerance, rows), paths, base, head)
