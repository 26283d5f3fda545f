"""The seeds on which a law is tested. seeds.h describes the variables of the environment that choose them."""

import os
import shlex
import sys
import unittest
from collections import Counter
from collections.abc import Callable, Iterable


def are_fixed() -> bool:
    return not any(name in os.environ for name in ("KELPIE_SEED", "KELPIE_CASES", "KELPIE_SECONDS"))


def assert_decided(test: unittest.TestCase, results: Iterable[int | str], share: float = 0.5) -> None:
    """Two refusals agree, and so do two withheld verdicts. So on the fixed seeds, that share of a law's exit codes or
    verdicts must be passes and violations, and both must occur."""
    counts = Counter({"conforms": 0, "violates": 1}.get(str(one), one) for one in results)
    print("  results:", dict(counts))
    if are_fixed():
        test.assertGreater(min(counts[0], counts[1]), 0, counts)
        test.assertGreaterEqual(counts[0] + counts[1], share * counts.total(), counts)


def cpu_seconds() -> float:
    return sum(os.times()[:4])


def for_each_seed(test: unittest.TestCase, count: int, law: Callable[[int], None]) -> None:
    """Tests the law on the seeds from 0 to count - 1, or on those of the environment, until one fails."""
    first = int(os.environ.get("KELPIE_SEED", 0))
    end = cpu_seconds() + float(os.environ.get("KELPIE_SECONDS", "inf"))
    count = int(os.environ.get("KELPIE_CASES", sys.maxsize - first if "KELPIE_SECONDS" in os.environ
                               else 1 if "KELPIE_SEED" in os.environ else count))
    test.assertGreater(count, 0, "KELPIE_CASES selects no seed")
    for seed in range(first, first + count):
        try:
            law(seed)
        except Exception:
            paths = (f"{name}={shlex.quote(os.environ[name])}" for name in ("KELPIE_BIN", "PYTHONPATH")
                     if name in os.environ)
            print(f"replay: KELPIE_SEED={seed}", *paths, "python3", shlex.quote(sys.argv[0]),
                  test.id().partition(".")[2])
            raise
        if cpu_seconds() >= end:
            break
    print(f"  seeds {first} to {seed}")
