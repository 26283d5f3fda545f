"""The measurements of each mode of the verb."""
import dataclasses
import os
import random
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

import intervals
import measure
from baseline import Baseline
from comparison import FALSE_ALARM_RATE, Comparison, Row
from config import HotPath
from counts import METHOD, Count
from doubts import Doubt
from errors import InputError, RunError
from origin import OriginCheck, installed_copy_doubts
from trees import Repository, Tree

ITERATIONS_MIN = 100  # for work that only some iterations do
MISCOUNTED_MAX = 0.1  # of a count; that much shows a change of 3.3 % as 3 %


def _count_all(paths: list[HotPath], tree: Tree, earlier: Sequence[Count | None]) -> list[Count | RunError]:
    def count(path: HotPath, like: Count | None) -> Count | RunError:
        try:
            return measure.count_instructions(path, tree, like)
        except RunError as error:
            return error

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(pool.map(count, paths, earlier))


def _count_or_fail(paths: list[HotPath], tree: Tree, earlier: Sequence[Count | None]) -> list[Count]:
    counts = []
    for path, count in zip(paths, _count_all(paths, tree, earlier)):
        if isinstance(count, RunError):
            raise InputError(f"'{path.name}' cannot be measured: {count}")
        counts.append(count)
    return counts


def _least_count(path: HotPath, tree: Tree, first: Count, earlier: Count) -> Count:
    """A background thread sometimes adds instructions to a run, so the least of three counts is the right one."""
    others = [_count_or_fail([path], tree, [earlier])[0] for _ in range(2)]
    return min(first, *others, key=lambda count: count.total / count.iterations)


def count_baseline(paths: list[HotPath], head: Tree) -> dict[str, Count]:
    return {path.name: _least_count(path, head, count, count)
            for path, count in zip(paths, _count_or_fail(paths, head, [None] * len(paths)))}


def _count_rows(paths: list[HotPath], head: Tree, earlier: Sequence[Count | None], tolerance: float) -> list[Row]:
    return [Row(path.name, tolerance if path.tolerance is None else path.tolerance, count, like)
            for path, count, like in zip(paths, _count_or_fail(paths, head, earlier), earlier)]


def _benchmark_doubts(name: str, count: Count) -> list[Doubt]:
    doubts = []
    if count.iterations < ITERATIONS_MIN:
        counted = "one iteration" if count.iterations == 1 else f"{count.iterations} iterations"
        doubts.append(Doubt("few-iterations", f"'{name}' was counted over {counted}, which can miss periodic work"))
    if count.process_count > 1:
        doubts.append(Doubt("uncounted-process", f"'{name}' ran {count.process_count} processes, and only the "
                                                 "benchmark's own was counted"))
    return doubts


def _process_doubts(path: HotPath, head: Tree, count: Count) -> list[Doubt]:
    if count.method < METHOD:
        right = _count_or_fail([path], head, [dataclasses.replace(count, method=METHOD)])[0].total
        if abs(count.total - right) <= MISCOUNTED_MAX * right:
            return []
        return [Doubt("uncounted-process", f"an earlier release wrote the baseline of '{path.name}'. Its way to count "
                      f"gives {count.total:,} instructions in place of {right:,}, which can hide a change",
                      "write the baseline again with --save-baseline")]
    if count.repeated_max <= MISCOUNTED_MAX * count.total:
        return []
    return [Doubt("uncounted-process", f"the forked children of '{path.name}' are counted with their parent's work "
                  "before the fork, which can hide a change",
                  "do not strip a static program; measure a Go program and one that forks as two paths")]


def _finish(comparison: Comparison, paths: list[HotPath], base: Tree | None, head: Tree) -> Comparison:
    """Confirms each change, and notes what the counts leave out."""
    for path, row in zip(paths, comparison.rows):
        if row.head:
            comparison.doubts += (_benchmark_doubts(path.name, row.head) if path.benchmark
                                  else _process_doubts(path, head, row.head))
        if not row.base or not row.head or row.instruction_verdict == "unchanged":
            continue
        row.head = _least_count(path, head, row.head, row.base)
        if base:
            row.base = _least_count(path, base, row.base, row.base)
    return comparison


def compare_with_baseline(paths: list[HotPath], baseline: Baseline, head: Tree, repository: Repository,
                          tolerance: float) -> Comparison:
    rows = _count_rows(paths, head, [baseline.counts.get(path.name) for path in paths], tolerance)
    for row in rows:
        row.problem = "" if row.base else "the baseline has no count for it"
    doubts = [doubt for row in rows if row.head for doubt in installed_copy_doubts(row.name, row.head, repository)]
    return _finish(Comparison("the baseline", tolerance, rows, is_baseline=True, doubts=doubts), paths, None, head)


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


def compare_trees(paths: list[HotPath], base: Tree, head: Tree, origins: OriginCheck, tolerance: float,
                  rounds: int) -> Comparison:
    """A path that the base lacks is reported as not compared."""
    results = _count_all(paths, base, [None] * len(paths))
    rows = _count_rows(paths, head, [result if isinstance(result, Count) else None for result in results], tolerance)
    comparison = Comparison(base.name, tolerance, rows)
    for path, row, result in zip(paths, rows, results):
        if not row.base or not row.head:
            row.problem = str(result)
            continue
        comparison.doubts += origins.check(path.name, row.base, row.head, head)
        if rounds > 0:
            _time_pairs(path, row, base, head, rounds)
            row.time_ratio = intervals.ratio_interval(row.base_seconds, row.head_seconds, FALSE_ALARM_RATE / len(paths))
    return _finish(comparison, paths, base, head)
