"""A confidence interval for the ratio of paired times (Hodges and Lehmann 1963, on Wilcoxon's signed-rank test).

It assumes only that the order within a pair is random, so outliers and a drifting machine do not invalidate it.
"""
import math
import statistics
from dataclasses import dataclass


@dataclass(frozen=True)
class Interval:
    low: float
    estimate: float
    high: float


def pairs_needed(error_rate: float) -> int:
    """Returns the least number of pairs for which any interval has this error rate."""
    return math.ceil(math.log2(2 / error_rate))


def _excluded_count(pair_count: int, error_rate: float) -> int:
    """Returns how many averages the interval omits at each end, from the exact distribution of the rank sum."""
    ways = [1] + [0] * (pair_count * (pair_count + 1) // 2)
    for rank in range(1, pair_count + 1):
        for total in range(len(ways) - 1, rank - 1, -1):
            ways[total] += ways[total - rank]
    allowed = error_rate / 2 * 2**pair_count
    excluded = 0
    tail = ways[0]
    while tail + ways[excluded + 1] <= allowed:
        excluded += 1
        tail += ways[excluded]
    return excluded


def ratio_interval(base: list[float], head: list[float], error_rate: float) -> Interval:
    """Requires at least pairs_needed(error_rate) pairs of positive times."""
    logs = [math.log(after / before) for before, after in zip(base, head, strict=True)]
    averages = sorted((a + b) / 2 for i, a in enumerate(logs) for b in logs[i:])
    excluded = _excluded_count(len(logs), error_rate)
    return Interval(*map(math.exp, (averages[excluded], statistics.median(averages), averages[-1 - excluded])))
