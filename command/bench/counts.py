"""The instruction count of one hot path in one tree, and the functions that explain a change of it."""
from dataclasses import dataclass, field
from pathlib import Path

LISTED_MAX = 3
# How whole commands are counted. Method 1 counts a parent's work again in each forked child, leaves out the work before
# `exec`, includes the shims of a version manager, and does not steady Go's runtime. Its baselines are compared by it.
METHOD = 2


@dataclass(frozen=True)
class Count:
    total: int  # of all iterations
    iterations: int = 1
    start: int = 0  # the part of the total that an interpreter needs to start
    functions: dict[str, int] = field(default_factory=dict)  # empty: an earlier release counted
    source_functions: dict[str, int] = field(default_factory=dict)  # the steps of a Python or Node program
    process_count: int = 1
    files: frozenset[Path] = frozenset()  # that ran, or that a system call named
    objects: frozenset[Path] = frozenset()  # the programs and libraries among them
    compiled_files: frozenset[Path] = frozenset()  # the sources of those, if they have debug information
    repeated_max: int = 0  # how much of the total may be a parent's work that its forked children repeat
    method: int = METHOD

    @property
    def instructions(self) -> int:
        return max(1, round(self.total / self.iterations))


@dataclass(frozen=True)
class Growth:
    name: str
    unit: str
    base: int
    head: int


def common_start(base: Count, head: Count) -> int:
    """Both sides lose the same number, so that a new import counts. A tenth stays, because the start varies too."""
    return min(base.start or head.start, head.start, min(base.total, head.total) * 9 // 10)


def ratio(base: Count, head: Count) -> float:
    start = common_start(base, head)
    return (head.total - start) / head.iterations / ((base.total - start) / base.iterations)


def _grown(before: dict[str, int], after: dict[str, int], unit: str, base: Count, head: Count) -> list[Growth]:
    changes = [Growth(name, unit, round(before.get(name, 0) / base.iterations), round(count / head.iterations))
               for name, count in after.items()] if before else []
    changes.sort(key=lambda change: (change.base - change.head, change.name))
    noise = sum(before.values()) / base.iterations / 200
    least = max(noise, (changes[0].head - changes[0].base) / 10) if changes else 0
    return [change for change in changes[:LISTED_MAX] if change.head - change.base > least]


def grown_functions(base: Count, head: Count) -> list[Growth]:
    """Returns the functions whose own cost grew most: those of the source if any did, and else those of the machine."""
    return (_grown(base.source_functions, head.source_functions, "steps", base, head)
            or _grown(base.functions, head.functions, "instructions", base, head))
