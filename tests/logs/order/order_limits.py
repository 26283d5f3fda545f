"""Where a mode of the checker may depart from the oracle. The law of the order has no other exceptions.

`allowed_results` has the limits of the design. `is_weaker_answer` has the results that say less than the rule, but give
no wrong verdict.
"""

import re
from collections.abc import Iterator
from dataclasses import replace

from logs.order.order_modes import Mode, Result, before_checkpoint
from logs.order.order_oracle import (CONTRADICTION, IGNORED, SECOND, Expectation, Line, Run, Step, Verdict, by_files,
                                     by_stamps, decided, doubted, expect, search)

WINDOW = 5 * SECOND
LATE = frozenset({"time-goes-back"})
REMEDY = re.compile(r"--[a-z]+|`\w+`|\b(declare|give|leave out|remove)\b")


def window_of(run: Run) -> int:
    return max(WINDOW, run.declaration.clock_error or 0)


def beyond_window(run: Run) -> list[Step]:
    """The steps that a window cannot put in place, because the time of their log has passed them by too much."""
    newest: dict[str, int] = {}
    steps = []
    for step in run.steps:
        newest[step.file] = max(newest.get(step.file, step.stamp), step.stamp)
        if newest[step.file] - step.stamp >= window_of(run):
            steps.append(step)
    return steps


def grows_beyond_window(run: Run) -> bool:
    """Whether a step that is written after the checkpoint belongs before the window at the checkpoint's end."""
    covered = set(before_checkpoint(run).steps)
    edge = max(step.stamp for step in covered) - window_of(run)
    return any(step.stamp <= edge for step in run.steps if step not in covered)


def gets_ignored_line_before_window(run: Run) -> bool:
    """Whether a log grows by an ignored line that belongs among the lines of other logs in the checkpoint."""
    covered = before_checkpoint(run)
    edge = max(step.stamp for step in covered.steps) - window_of(run)
    added = (line for log, first in zip(run.logs, covered.logs) for line in log.lines[len(first.lines):])
    return len(run.logs) > 1 and any(line.op == IGNORED and line.time is not None and line.time <= edge
                                     for line in added)


def up_to(run: Run, steps: list[Step]) -> Run:
    """Each log ends above its first line among the steps."""
    ends = {step.file: step.number - 1 for step in reversed(steps)}
    return replace(run, logs=tuple(replace(log, lines=log.lines[:ends.get(log.name)]) for log in run.logs))


def by_files_and_stamps(one: Step, other: Step) -> bool:
    return by_files(one, other) and by_stamps(0)(one, other)


def might_explain_a_violation(run: Run, whole: Verdict, late: Step) -> bool:
    """Whether the whole run, or its part above the late step, violates at a step that need not precede the late one."""
    rejected = whole.rejected | search(up_to(run, [late]), by_files_and_stamps).rejected
    return any((step.file, step.number) in rejected and not by_files_and_stamps(step, late) for step in run.steps)


def by_entity_in_one_stream(run: Run) -> Iterator[Expectation]:
    """Two lines of a key are ordered only where both readings agree.

    Neither reading is checked alone, so a late step gets its doubt even if both conform (ADR 0036). A step beyond the
    window may come after its key has failed, and then it withdraws a violation that it might explain.
    """
    wide = search(run, by_files_and_stamps)
    if not wide.conforms:
        yield decided(wide)
    elif run.has_late_step:
        yield doubted(run, first_conforms=True)
    if any(might_explain_a_violation(run, wide, step) for step in beyond_window(run)):
        yield Expectation(2, 2, LATE)


def by_entity_in_several_streams(run: Run) -> Iterator[Expectation]:
    """The stamps come first. The files keep a finite error, so they may lack an order that conforms."""
    by_time = by_stamps(0)
    stamps = search(run, by_time)
    if not stamps.conforms:
        yield decided(stamps)
        if search(run, by_files).conforms:
            yield doubted(run, first_conforms=False)
    elif not search(run, lambda one, other: by_files(one, other) or by_time(one, other)).conforms:
        yield doubted(run, first_conforms=True)


def without_second_reading(run: Run, mode: Mode) -> Iterator[Expectation]:
    """The first reading decides. The mode may say that it has not tried another place for a late step."""
    begins_with_stamps = mode.by_entity and run.stream_count > 1
    first = search(run, by_stamps(0) if begins_with_stamps else by_files)
    # By entity, one stream violates only in all orders. A whole log passes only after its second reading.
    if (first.conforms or begins_with_stamps) if mode.by_entity else not first.conforms:
        yield decided(first)
    if run.has_late_step:
        yield Expectation(0 if first.conforms else 2, 2, LATE)


def with_a_step_beyond_the_window(earlier: Run) -> Iterator[Expectation]:
    """The step is taken at once, with a doubt. A violation among the earlier lines may be final by then."""
    yield from (Expectation(0, 2, LATE), Expectation(2, 2, LATE))
    if (expected := expect(earlier)).exit_code == 1:
        yield expected


def by_entity_with_nodes_apart(run: Run) -> Iterator[Expectation]:
    """Both readings of a folder order the nodes as if each had a file. After a late step, only the stamps may do so."""
    apart = run.with_nodes_apart()
    yield expect(apart)
    yield from by_entity_in_several_streams(apart)
    if run.has_late_step and search(apart, by_stamps(0)).conforms and not search(run, by_files).conforms:
        yield doubted(run, first_conforms=True)


def allowed_results(run: Run, mode: Mode) -> Iterator[Expectation]:
    """The first is that of the rule."""
    yield (rule := expect(run))
    reads_once = mode.input in ("follow", "spark")
    if rule == CONTRADICTION:
        yield Expectation(2, 2, LATE)
    if run.declaration.leaves_order_open:
        if mode.by_entity:
            yield from (by_entity_in_one_stream if run.stream_count == 1 else by_entity_in_several_streams)(run)
        if mode.by_entity and run.declaration.has_node and len(run.logs) > 1:
            yield from by_entity_with_nodes_apart(run)
        if reads_once:
            yield from without_second_reading(run, mode)
    if run.declaration.order != "file":
        if reads_once and (steps := beyond_window(run)):
            yield from with_a_step_beyond_the_window(up_to(run, steps))
        if mode.input == "checkpoint" and grows_beyond_window(run):
            yield from with_a_step_beyond_the_window(before_checkpoint(run))


def has_stray_ignored_line(run: Run) -> bool:
    """Whether the stamp of an ignored line is out of order with another of its log."""
    def is_stray(lines: list[Line]) -> bool:
        return any(one.time > other.time and IGNORED in (one.op, other.op) for one, other in zip(lines, lines[1:]))

    return any(is_stray([line for line in log.lines if line.time is not None]) for log in run.logs)


def is_weaker_answer(run: Run, mode: Mode, result: Result, allowed: list[Expectation]) -> bool:
    declaration = run.declaration
    is_followed_folder = mode.input == "follow" and len(run.logs) > 1
    explained = set()
    if result.exit_code == 1:  # the doubt names the line that the other reading rejects
        explained |= {"time-goes-back", "stamp-order"}
    if declaration.has_time and declaration.clock_error is None and (declaration.order or is_followed_folder):
        explained.add("unused-clock")
    # Without another reading, a step that is far from its place may be a log that was joined in the wrong order.
    reads_once = mode.by_entity and mode.input in ("follow", "spark", "checkpoint")
    is_followed_in_place = mode.input == "follow" and declaration.leaves_order_open
    if run.has_late_step and (declaration.order == "file" or reads_once or is_followed_in_place):
        explained |= {"time-goes-back", "runs-backwards"}
    # By entity, if nothing is read again, the stamp of an ignored line is the time of its log.
    if has_stray_ignored_line(run) and reads_once:
        explained |= {"time-goes-back", "runs-backwards"}
    if result.exit_code > 2 or not result.doubts <= explained:
        return False
    if result.exit_code == 1:
        return any(result.blamed in one.blamed for one in allowed)
    if result.exit_code == 0:  # the pass is in doubt, because a line was checked too late or its time was not used
        return result.plain_exit_code == 2 and (result.doubts != {"unused-clock"} or any(
            one.exit_code == 0 for one in allowed))
    is_followed_pipe = mode.input == "follow" and "a file in place of -" in result.message
    has_dropped_lines = sum(len(log.lines) for log in run.logs) > 16 and result.limit.startswith("entity-")
    return bool(result.doubts - {"unused-clock"}) or is_followed_pipe or has_dropped_lines


def may_refuse_the_lines(run: Run, mode: Mode, result: Result) -> bool:
    """Spark neither merges nor sorts. A checkpoint need not take a line that belongs before its window.

    A check by entity does not sort a log that grows.
    """
    if mode.by_entity and mode.input in ("checkpoint", "follow") and "`clock_error`" in result.message:
        return run.has_late_step or has_stray_ignored_line(run) or len(run.logs) > 1
    if mode.input == "checkpoint":
        return "--resume" in result.message and (grows_beyond_window(run) or gets_ignored_line_before_window(run))
    stamps = [step.stamp for step in run.steps]
    return mode.input == "spark" and (len(run.logs) > 1 or stamps != sorted(stamps))


def may_refuse_a_declaration(run: Run, mode: Mode) -> bool:
    """A finished file or a pipe takes every declaration, unless a check by entity would have to search."""
    return mode.input not in ("file", "pipe") or (mode.by_entity and run.stream_count > 1)


def is_refusal(result: Result) -> bool:
    return result.exit_code == 3 and bool(REMEDY.search(result.message))
