"""The result of a comparison, and the rules that give its verdicts."""
from dataclasses import dataclass, field

import counts
from counts import Count
from doubts import Doubt
from intervals import Interval

FALSE_ALARM_RATE = 0.01  # of the times of all paths together


@dataclass
class Row:
    name: str
    tolerance: float  # a fraction
    head: Count | None = None
    base: Count | None = None
    problem: str = ""  # why one side has no figure
    base_seconds: list[float] = field(default_factory=list)
    head_seconds: list[float] = field(default_factory=list)
    time_ratio: Interval | None = None

    def _verdict(self, low: float, high: float, otherwise: str) -> str:
        return "slower" if low > 1 + self.tolerance else "faster" if high < 1 - self.tolerance else otherwise

    @property
    def instruction_ratio(self) -> float | None:
        return counts.ratio(self.base, self.head) if self.base and self.head else None

    @property
    def instruction_verdict(self) -> str:
        ratio = self.instruction_ratio
        return "not compared" if ratio is None else self._verdict(ratio, ratio, "unchanged")

    @property
    def time_verdict(self) -> str:
        return self._verdict(self.time_ratio.low, self.time_ratio.high, "unclear") if self.time_ratio else ""

    @property
    def start_instructions(self) -> int:
        return counts.common_start(self.base, self.head) if self.base and self.head else 0

    @property
    def grown_functions(self) -> list[counts.Growth]:
        is_slower = self.instruction_verdict == "slower"
        return counts.grown_functions(self.base, self.head) if is_slower and self.base and self.head else []


@dataclass
class Comparison:
    base_name: str
    tolerance: float  # of the paths that have none of their own
    rows: list[Row]
    is_baseline: bool = False
    is_strict: bool = False
    doubts: list[Doubt] = field(default_factory=list)
    inputs: dict[str, object] | None = None  # see sources.py

    def rows_with(self, verdict: str) -> list[Row]:
        return [row for row in self.rows if verdict in (row.instruction_verdict, row.time_verdict)]

    @property
    def is_outdated(self) -> bool:
        """A baseline that is too high would hide the next regression."""
        return self.is_baseline and bool(self.rows_with("faster"))

    @property
    def is_in_doubt(self) -> bool:
        return any(doubt.prevents_pass(self.is_strict) for doubt in self.doubts)

    @property
    def exit_code(self) -> int:
        if self.rows_with("slower") or self.is_outdated:
            return 1
        return 2 if self.rows_with("not compared") or self.is_in_doubt else 0
