"""The result of a comparison, and the rules that give its verdicts."""
from dataclasses import dataclass, field

from intervals import Interval

FALSE_ALARM_RATE = 0.01  # of the times of all paths together


@dataclass
class Row:
    name: str
    head_instructions: int
    base_instructions: int | None = None
    problem: str = ""  # why the base has no figure
    base_seconds: list[float] = field(default_factory=list)
    head_seconds: list[float] = field(default_factory=list)
    time_ratio: Interval | None = None

    @property
    def instruction_ratio(self) -> float | None:
        return self.head_instructions / self.base_instructions if self.base_instructions else None


@dataclass
class Comparison:
    base_name: str
    tolerance: float  # a fraction
    rows: list[Row]
    is_baseline: bool = False

    def _verdict(self, low: float, high: float, otherwise: str) -> str:
        return "slower" if low > 1 + self.tolerance else "faster" if high < 1 - self.tolerance else otherwise

    def instruction_verdict(self, row: Row) -> str:
        ratio = row.instruction_ratio
        return "not compared" if ratio is None else self._verdict(ratio, ratio, "unchanged")

    def time_verdict(self, row: Row) -> str:
        return self._verdict(row.time_ratio.low, row.time_ratio.high, "unclear") if row.time_ratio else ""

    def names_with(self, verdict: str) -> list[str]:
        return [row.name for row in self.rows if verdict in (self.instruction_verdict(row), self.time_verdict(row))]

    @property
    def is_outdated(self) -> bool:
        """A baseline that is too high would hide the next regression."""
        return self.is_baseline and bool(self.names_with("faster"))

    @property
    def exit_code(self) -> int:
        if self.names_with("slower") or self.is_outdated:
            return 1
        return 2 if self.names_with("not compared") else 0
