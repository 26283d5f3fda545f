"""Each mode of the checker orders the lines of drawn logs as the oracle does, within the limits of order_limits.py.

With `--survey`, the arguments go to order_survey.py, which lists all differences of a range of seeds.
"""

import itertools
import sys
import unittest
from collections import Counter
from dataclasses import replace

from logs.order import order_survey
from logs.order.drawn_orders import draw_run
from logs.order.order_differences import AGREES, KINDS, REFUSED, Checker, compare, describe
from logs.order.order_limits import beyond_window
from logs.order.order_modes import MODES, Mode, Result, log_fields, text_of
from logs.order.order_oracle import (CONTRADICTION, IGNORED, MILLISECOND, NOBODY, PASS, SECOND, Declaration,
                                     Expectation, Line, Log, Reading, Run, by_files, by_files_and_clocks, by_stamps,
                                     expect, search, take)
from seeds import are_fixed, for_each_seed

SEED_COUNT = 50


def show(run: Run) -> str:
    texts = (f"{log.name}\n{text_of(log, run.declaration.has_node)[:2000]}" for log in run.logs)
    return f"LogFields == {log_fields(run.declaration)}\n{''.join(texts)}"


class Modes(unittest.TestCase):
    def law(self, seed: int) -> None:
        run = draw_run(seed)
        for name, mode in MODES.items():
            if mode.takes(run):
                comparison = compare(run, mode)
                self.assertFalse(comparison.kind in KINDS, f"{name}: {describe(comparison)}{show(run)}")
                self.counts[name, comparison.kind] += 1
                self.counts[name, comparison.result.plain_exit_code] += 1
                self.counts[name, "resumed"] += "--resume" in comparison.result.command

    def test_law_each_mode_agrees_with_the_oracle(self) -> None:
        self.counts: Counter[tuple[str, str | int]] = Counter()
        for_each_seed(self, SEED_COUNT, self.law)
        for name in MODES if are_fixed() else ():
            self.assertGreater(min(self.counts[name, 0], self.counts[name, 1]), 0, name)
            self.assertGreater(self.counts[name, AGREES], self.counts[name, REFUSED] // 3, name)
            self.assertEqual(self.counts[name, "resumed"] > 5, MODES[name].input == "checkpoint", name)

    def assert_no_difference(self, seeds: tuple[int, ...], mode_names: tuple[str, ...]) -> None:
        for seed, name in itertools.product(seeds, mode_names):
            comparison = compare(draw_run(seed), MODES[name])
            self.assertNotIn(comparison.kind, KINDS, f"{seed}, {name}: {describe(comparison)}")

    def test_rare_logs_under_file_order_and_checkpoints(self) -> None:
        self.assert_no_difference((1155, 1238, 1597, 1774, 1858, 2181, 3042, 3126), ("file", "checkpoint", "follow"))

    def test_rare_logs_with_named_nodes_or_a_very_late_step(self) -> None:
        self.assert_no_difference((225, 695, 1090, 2133, 20482, 34033, 508470), ("file", "key"))

    def test_rare_logs_whose_very_late_step_has_the_stamp_of_a_rejected_one(self) -> None:
        self.assert_no_difference((500978, 502011, 508053, 510686), ("key", "key-pipe", "key-checkpoint"))

    def test_a_resumed_check_by_entity_refuses_a_very_late_node_with_a_remedy(self) -> None:
        self.assert_no_difference((700058, 703273), ("key-checkpoint",))

    def test_a_resumed_check_by_entity_takes_a_new_node_whose_first_line_is_ignored(self) -> None:
        self.assert_no_difference((202701080000116,), ("key-checkpoint",))

    def test_a_resumed_check_refuses_a_very_late_ignored_line_with_a_remedy(self) -> None:
        comparison = compare(draw_run(202701050000405), MODES["checkpoint"])
        self.assertEqual(comparison.kind, REFUSED, describe(comparison))
        self.assertIn("without --resume", comparison.result.message)

    def test_a_followed_check_by_entity_refuses_a_late_node_with_a_remedy(self) -> None:
        for seed in 2125, 2161, 2181:
            comparison = compare(draw_run(seed), MODES["key-follow"])
            self.assertEqual(comparison.kind, REFUSED, describe(comparison))
            self.assertIn("without --follow", comparison.result.message)


def log_of(name: str, steps: str, tick: int = MILLISECOND) -> Log:
    """A step is written as `20+ann` if ann acquires the lock at 20 ms, and as `20-ann` if she releases it."""
    parts = (word.partition("+" if "+" in word else "-") for word in steps.split())
    return Log(name, tick, tuple(Line(int(ms) * MILLISECOND, "acquire" if sign == "+" else "release", who, who)
                                 for ms, sign, who in parts))


def violation(name: str, number: int) -> Expectation:
    return Expectation(1, 1, blamed=frozenset({(name, number)}))


def conforms_in_some_permutation(run: Run, precedes: Reading) -> bool:
    return any(all(itertools.accumulate(order, lambda holder, step: holder and take(holder, step), initial=NOBODY))
               and not any(precedes(later, step) for step, later in itertools.combinations(order, 2))
               for order in itertools.permutations(run.steps))


class Oracle(unittest.TestCase):
    def test_examples_of_the_rule(self) -> None:
        overlap = log_of("a", "0+ann 20-ann 10+bob 30-bob")
        neighbours = (log_of("a", "0+ann 1000-ann", SECOND), log_of("b", "999+bob 3000-bob"))
        sorted_overlap = log_of("a", "1000+ann 2000+bob 3000-ann 4000-bob")
        two_ms, two_s = Declaration(clock_error=2 * MILLISECOND), Declaration(clock_error=2 * SECOND)
        for logs, declaration, expected in (
                ((overlap,), Declaration(), Expectation(0, 2, frozenset({"time-goes-back"}))),
                ((overlap,), Declaration(order="file"), PASS),
                ((overlap,), replace(two_ms, has_node=True, has_time=True), violation("a", 3)),
                ((log_of("a", "0+ann 20+bob 10-ann 30-bob"),), two_ms, PASS),
                ((log_of("a", "10+ann 8-ann"),), two_ms, PASS),
                ((log_of("a", "10+ann 7-ann"),), two_ms, violation("a", 2)),
                ((sorted_overlap,), two_s, violation("a", 2)),
                ((sorted_overlap,), replace(two_s, has_node=True), PASS),
                ((sorted_overlap,), replace(two_s, has_node=True, order="file"), violation("a", 2)),
                (neighbours, Declaration(), Expectation(0, 2, frozenset({"stamp-order"}))),
                (neighbours, two_ms, PASS),
                ((log_of("a", "20+ann 0-ann"), log_of("b", "10+bob")), replace(two_ms, order="file"), CONTRADICTION)):
            with self.subTest(logs=logs, declaration=declaration):
                self.assertEqual(expect(Run(logs, declaration)), expected)

    def test_the_fixed_seeds_draw_each_kind_of_log(self) -> None:
        runs = [draw_run(seed) for seed in range(SEED_COUNT)]
        self.assertLessEqual({(0, 0), (0, 2), (1, 1), (2, 2)},
                             {(one.exit_code, one.plain_exit_code) for one in map(expect, runs)})
        for name, holds in {
            "named nodes": lambda run: run.stream_count > len(run.logs),
            "mixed precisions": lambda run: len({log.tick for log in run.logs}) > 1,
            "equal stamps": lambda run: len({step.stamp for step in run.steps}) < len(run.steps),
            "a slightly late step": lambda run: run.has_late_step and not beyond_window(run),
            "a step beyond the window": beyond_window,
            "ignored lines": lambda run: any(line.op == IGNORED for log in run.logs for line in log.lines),
            "file order": lambda run: run.declaration.order == "file",
            "thousands of lines": lambda run: len(run.steps) > 2000,
        }.items():
            self.assertTrue(any(map(holds, runs)), name)

    def test_the_search_agrees_with_all_permutations(self) -> None:
        verdicts = set()
        for run in (run for run in map(draw_run, range(200)) if len(run.steps) <= 6):
            error = run.declaration.clock_error or 0
            for reading in by_files, by_stamps(error), by_files_and_clocks(error):
                verdicts.add(conforms := search(run, reading).conforms)
                self.assertEqual(conforms, conforms_in_some_permutation(run, reading), show(run))
        self.assertEqual(verdicts, {False, True})

    def test_wrong_checkers_break_the_law(self) -> None:
        def misreading(misread) -> Checker:
            def checker(run: Run, _: Mode) -> Result:
                found = expect(misread(run))
                return Result(found.exit_code, found.plain_exit_code, frozenset(sorted(found.doubts)[:1]),
                              min(found.blamed, default=None))
            return checker

        def declaring(**keys) -> Checker:
            return misreading(lambda run: replace(run, declaration=replace(run.declaration, **keys)))

        def changing(change) -> Checker:
            return misreading(lambda run: replace(run, logs=tuple(map(change, run.logs))))

        def is_caught(checker: Checker) -> bool:
            return any(compare(run, MODES["file"], checker).kind in KINDS for run in runs)

        runs = [run for run in map(draw_run, range(400)) if len(run.steps) < 10]
        self.assertFalse(is_caught(declaring()))
        for name, checker in {
            "no second reading": declaring(order="file"),
            "no nodes": declaring(has_node=False),
            "a fixed clock error": declaring(clock_error=0),
            "the coarsest tick": changing(lambda one: replace(one, tick=SECOND)),
            "ignored lines have no number": changing(lambda one: replace(one, lines=tuple(
                line for line in one.lines if line.op != IGNORED))),
            "refuses all": lambda *_: Result(3, 3, message="declare `time`"),
        }.items():
            self.assertTrue(is_caught(checker), name)


if __name__ == "__main__":
    if sys.argv[1:2] == ["--survey"]:
        sys.exit(order_survey.main(sys.argv[2:]))
    unittest.main()
