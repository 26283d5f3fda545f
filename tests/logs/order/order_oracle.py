"""The rule that orders the lines of a log, decided by brute force for runs of the lock.

Each step has a stream and an interval. A reading says which steps precede which, and it conforms if the lock allows
one of the orders that remain. Nothing here runs the checker. All times count microseconds.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property

MILLISECOND, SECOND = 1000, 1_000_000
NOBODY = "nobody"
IGNORED = "tick"  # the operation of a line that is no step

Location = tuple[str, int]  # a file's name, and a line's number


@dataclass(frozen=True)
class Line:
    time: int | None  # None only in an ignored line
    op: str
    who: str
    node: str = "a"  # within its log


@dataclass(frozen=True)
class Log:
    name: str
    tick: int  # the unit of the last digit of its stamps
    lines: tuple[Line, ...]


@dataclass(frozen=True)
class Declaration:
    """The keys of LogFields."""

    has_node: bool = False
    has_time: bool = False  # says only where the stamp is, so the rule never reads it
    clock_error: int | None = None
    order: str | None = None  # "file"; or "causal" beside a node and a clock error, where it changes nothing
    has_nodes_apart: bool = False  # no key: how the reading by the stamps takes `node` without a clock error

    @property
    def separates_nodes(self) -> bool:
        """Whether a stream is a node. Otherwise it is a file, because file order is the default of LogFields."""
        return self.has_node and (self.clock_error is not None or self.has_nodes_apart) and self.order != "file"

    @property
    def leaves_order_open(self) -> bool:
        return self.order != "file" and self.clock_error is None


@dataclass(frozen=True)
class Step:
    file: str
    number: int
    stream: str
    lane: int  # how often the stamps of its stream have decreased up to it
    stamp: int
    tick: int
    op: str
    who: str


@dataclass(frozen=True)
class Run:
    logs: tuple[Log, ...]
    declaration: Declaration

    @cached_property
    def steps(self) -> list[Step]:
        steps = []
        last: dict[str, Step] = {}
        for log in self.logs:
            for number, line in enumerate(log.lines, 1):
                if line.op == IGNORED or line.time is None:
                    continue
                stream = f"{log.name} {line.node}" if self.declaration.separates_nodes else log.name
                stamp = line.time - line.time % log.tick
                lane = last[stream].lane + (stamp < last[stream].stamp) if stream in last else 0
                last[stream] = Step(log.name, number, stream, lane, stamp, log.tick, line.op, line.who)
                steps.append(last[stream])
        return steps

    @property
    def stream_count(self) -> int:
        return len({step.stream for step in self.steps})

    @property
    def has_late_step(self) -> bool:
        return any(step.lane for step in self.steps)

    def with_nodes_apart(self) -> "Run":
        return replace(self, declaration=replace(self.declaration, has_nodes_apart=True))

    def as_declared(self) -> "Run":
        return replace(self, declaration=replace(self.declaration, has_nodes_apart=False))


Reading = Callable[[Step, Step], bool]  # whether the first step precedes the second


def by_files(one: Step, other: Step) -> bool:
    return one.stream == other.stream and one.number < other.number


def ends_before(one: Step, other: Step, error: int) -> bool:
    return one.stamp + one.tick + error <= other.stamp


def by_stamps(error: int) -> Reading:
    return lambda one, other: (by_files(one, other) and one.lane == other.lane) or ends_before(one, other, error)


def by_files_and_clocks(error: int) -> Reading:
    return lambda one, other: by_files(one, other) if one.stream == other.stream else ends_before(one, other, error)


def take(holder: str, step: Step) -> str | None:
    """The lock: the next holder, or None if the step is not allowed."""
    if step.op == "acquire":
        return step.who if holder == NOBODY else None
    return NOBODY if holder == step.who else None


@dataclass(frozen=True)
class Verdict:
    conforms: bool
    rejected: frozenset[Location]  # the steps that may come next after a longest order that the lock allows


def search(run: Run, precedes: Reading, take: Callable[[str, Step], str | None] = take) -> Verdict:
    """Tries every order. Orders that reach the same steps with the same holder are continued only once.

    Requires: a step precedes the rest of its lane, and all that the rest of its lane precedes.
    """
    by_lane: dict[tuple[str, int], list[Step]] = {}
    for step in run.steps:
        by_lane.setdefault((step.stream, step.lane), []).append(step)
    lanes = list(by_lane.values())

    def next_steps(cut: tuple[int, ...]) -> Iterator[tuple[int, Step]]:
        heads = [(index, lane[count]) for index, (lane, count) in enumerate(zip(lanes, cut)) if count < len(lane)]
        return ((index, head) for index, head in heads if not any(precedes(other, head) for _, other in heads))

    reached = {((0,) * len(lanes), NOBODY)}
    for _ in run.steps:
        further = {((*cut[:index], cut[index] + 1, *cut[index + 1:]), after)
                   for cut, holder in reached for index, step in next_steps(cut) if (after := take(holder, step))}
        if not further:
            return Verdict(False, frozenset((step.file, step.number)
                                            for cut, _ in reached for _, step in next_steps(cut)))
        reached = further
    return Verdict(True, frozenset())


@dataclass(frozen=True)
class Expectation:
    exit_code: int  # 0 also for a pass that a doubt removes, and that --accept-doubt gives back
    plain_exit_code: int  # with no flags
    doubts: frozenset[str] = frozenset()  # the result has exactly one of them, or no doubt if there are none
    blamed: frozenset[Location] = frozenset()  # a violation names one of them


PASS = Expectation(0, 0)
CONTRADICTION = Expectation(3, 3)  # the declaration allows no order at all


def decided(verdict: Verdict) -> Expectation:
    return PASS if verdict.conforms else Expectation(1, 1, blamed=verdict.rejected)


def doubted(run: Run, first_conforms: bool) -> Expectation:
    codes = {"time-goes-back"} if run.as_declared().has_late_step else set()
    if run.stream_count > 1:
        codes.add("stamp-order")
    return Expectation(0 if first_conforms else 2, 2, frozenset(codes))


def expect(run: Run) -> Expectation:
    """The result of a check that begins with the reading by the files."""
    error = run.declaration.clock_error
    if run.declaration.order == "file":
        reading = by_files if error is None else by_files_and_clocks(error)
        has_order = error is None or search(run, reading, lambda holder, _: holder).conforms
        return decided(search(run, reading)) if has_order else CONTRADICTION
    if error is not None:
        return decided(search(run, by_stamps(error)))
    files = search(run, by_files)
    if not files.conforms and not run.has_late_step:  # the stamps agree with the files, so no other order is tried
        return decided(files)
    stamps = search(run.with_nodes_apart(), by_stamps(0))
    if files.conforms != stamps.conforms:
        return doubted(run, files.conforms)
    return decided(Verdict(files.conforms, files.rejected | stamps.rejected))
