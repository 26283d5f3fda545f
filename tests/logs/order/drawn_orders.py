"""Draws runs of the lock for the oracle of the order, and shrinks them."""

import itertools
import random
from collections.abc import Callable, Iterator
from dataclasses import replace

from logs.order.order_oracle import IGNORED, MILLISECOND, NOBODY, SECOND, Declaration, Line, Log, Run

FILES = ("api.log", "db.log", "web.log")
PEOPLE = ("ann", "bob", "cy")
CLOCK_ERRORS = (0, 0, 2 * MILLISECOND, 2 * MILLISECOND, 50 * MILLISECOND, 2 * SECOND, 7 * SECOND)
# The times between steps. They lie on both sides of the ticks, of the clock errors and of the window.
GAPS = ((0, 0, 1, 400, MILLISECOND), (0, MILLISECOND, 2 * MILLISECOND, 3 * MILLISECOND), (10 * MILLISECOND,),
        (0, 20 * MILLISECOND, 51 * MILLISECOND, 600 * MILLISECOND), (0, SECOND, 2 * SECOND, 3 * SECOND),
        (0, 3 * MILLISECOND, 1500 * MILLISECOND, 6 * SECOND, 9 * SECOND))
LONG_SHARE = 0.04
PRELUDE_SHARE = 0.3  # a whole check writes no checkpoint of fewer lines than a prelude has


def draw_declaration(draw: random.Random) -> Declaration:
    has_node = draw.random() < 0.35
    clock_error = draw.choice(CLOCK_ERRORS) if draw.random() < 0.5 else None
    order = draw.choice((None, None, None, None, "file", "causal" if has_node and clock_error is not None else None))
    return Declaration(has_node, draw.random() < 0.4, clock_error, order)


def draw_steps(draw: random.Random) -> list[Line]:
    """In the order in which they happened."""
    steps = [(op, who) for who in draw.choices(PEOPLE, k=draw.randint(2, 4)) for op in ("acquire", "release")]
    fault, at = draw.random(), draw.randrange(len(steps) - 1)
    if fault < 0.3:
        steps[at], steps[at + 1] = steps[at + 1], steps[at]
    elif fault < 0.4:
        del steps[at]
    times = itertools.accumulate(draw.choices(draw.choice(GAPS), k=len(steps)),
                                 initial=draw.choice((0, 500 * MILLISECOND, 997 * MILLISECOND)))
    return [Line(time, op, who, draw.choice("ab")) for time, (op, who) in zip(times, steps)]


def turns(first_time: int, gap: int, count: int) -> list[Line]:
    return [Line(first_time + gap * i, ("acquire", "release")[i % 2], PEOPLE[i // 2 % 3]) for i in range(2 * count)]


def lengthen(draw: random.Random, lines: list[Line], end: int) -> list[Line]:
    """Adds correct turns that no clock error makes concurrent with the others. One step may be written among them."""
    gap, before_count = draw.choice((MILLISECOND, 20 * MILLISECOND, SECOND)), draw.choice((40, 300, 1100))
    after = turns(end + 10 * SECOND, gap, draw.choice((40, 300, 1100)))
    if draw.random() < 0.3:
        after.insert(draw.randrange(len(after)), lines.pop(draw.randrange(len(lines))))
    return [*turns(-10 * SECOND - 2 * before_count * gap, gap, before_count), *lines, *after]


def disturb(draw: random.Random, lines: list[Line]) -> None:
    """Moves a line, as a buffer does, or changes a stamp, as a wrong clock does."""
    for _ in range(draw.choice((0, 0, 0, 1, 1, 2))):
        at = draw.randrange(len(lines))
        if draw.random() < 0.7:
            lines.insert(draw.randrange(len(lines)), lines.pop(at))
        else:
            shift = draw.choice((-1, 1)) * draw.choice(draw.choice(GAPS))
            lines[at] = replace(lines[at], time=(lines[at].time or 0) + shift)


def add_ignored_lines(draw: random.Random, lines: list[Line]) -> None:
    for _ in range(draw.choice((1, 2, 4))):
        shift = draw.choice((-1, 1)) * draw.choice((0, MILLISECOND, 2 * SECOND, 9 * SECOND, 3600 * SECOND))
        time = None if draw.random() < 0.1 else (draw.choice(lines).time or 0) + shift
        lines.insert(draw.randint(0, len(lines)), Line(time, IGNORED, NOBODY, draw.choice("ab")))


def draw_any_run(draw: random.Random) -> Run:
    steps = draw_steps(draw)
    names = FILES[:draw.choice((1, 1, 1, 2, 2, 3))]
    owners = [*names, *draw.choices(names, k=len(steps) - len(names))]
    draw.shuffle(owners)
    ticks = draw.choice(((MILLISECOND,), (MILLISECOND,), (1,), (SECOND,), (1, MILLISECOND, SECOND),
                         (MILLISECOND, SECOND)))
    long_name = draw.choice(names) if draw.random() < LONG_SHARE else None
    has_prelude = long_name is None and draw.random() < PRELUDE_SHARE
    logs = []
    for name in names:
        lines = [step for step, owner in zip(steps, owners) if owner == name]
        disturb(draw, lines)
        if name == long_name:
            lines = lengthen(draw, lines, max(step.time or 0 for step in steps))
        if has_prelude and name == names[0]:
            lines[:0] = turns(-40 * SECOND, SECOND, 8)
        if draw.random() < 0.3:
            add_ignored_lines(draw, lines)
        logs.append(Log(name, draw.choice(ticks), tuple(lines)))
    return Run(tuple(logs), draw_declaration(draw))


def asks_only_about_order(run: Run) -> bool:
    """False if the run deserves a doubt of another kind: `unused-rule`, `equal-times` or `runs-backwards`."""
    stamps = [[step.stamp for step in run.steps if step.file == log.name] for log in run.logs]
    return (len({step.op for step in run.steps}) == 2 and len({step.stamp for step in run.steps}) > 1 and all(stamps)
            and not any(len(one) > 2 and one[0] > one[-1] and one == sorted(one, reverse=True) for one in stamps))


def draw_run(seed: int) -> Run:
    draw = random.Random(seed)
    while not asks_only_about_order(run := draw_any_run(draw)):
        pass
    return run


def size_of(run: Run) -> int:
    return sum(len(log.lines) + 1 for log in run.logs)


def without(run: Run, dropped: set[tuple[str, int]]) -> Run:
    logs = (replace(log, lines=tuple(line for i, line in enumerate(log.lines) if (log.name, i) not in dropped))
            for log in run.logs)
    return replace(run, logs=tuple(log for log in logs if log.lines))


def smaller_runs(run: Run) -> Iterator[Run]:
    lines = sorted((line.op == IGNORED, line.time or 0, log.name, i)
                   for log in run.logs for i, line in enumerate(log.lines))
    places = [(name, i) for _, _, name, i in lines]
    for log in run.logs:
        yield without(run, {place for place in places if place[0] == log.name})
    width = 1 << len(places).bit_length()
    while (width := width // 2) >= max(1, len(places) // 16):
        for first in range(0, len(places), width if width > 2 else 1):
            yield without(run, set(places[first:first + width]))
    if any(log.tick != MILLISECOND for log in run.logs):
        yield replace(run, logs=tuple(replace(log, tick=MILLISECOND) for log in run.logs))


def shrink(run: Run, still_fails: Callable[[Run], bool], attempts_max: int = 80) -> Run:
    """Returns the smallest run so far when the attempts are used up."""
    candidates = filter(asks_only_about_order, smaller_runs(run))
    for _ in range(attempts_max):
        if (smaller := next(candidates, None)) is None:
            break
        if still_fails(smaller):
            run, candidates = smaller, filter(asks_only_about_order, smaller_runs(smaller))
    return run
