"""Ignored lines, wherever they stand and whatever their stamps say, change neither the exit code nor a doubt.

Only the joining of files with names such as app-1.log and app-2.log uses all their lines, so no such names are drawn.
"""

import gzip
import itertools
import random
import unittest

from logs.order.drawn_logs import Line, Logs, Outcome, draw_logs, files_of, outcome_of_check
from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, mapping
from seeds import are_fixed, assert_decided, for_each_seed

RULES = LOCK_RULES + 'IgnoredLines == event.op = "tick"\n'
ONE_KEY = 'Entities == IF "op" \\in DOMAIN event THEN {"key"} ELSE {}\n'
ACCEPT = "--accept-doubt", "time-goes-back"
# LogFields, and the options.
ORDERS: tuple[tuple[str | None, tuple[str, ...]], ...] = (
    (None, ()),
    ("<<>>", ()),
    (None, ("--order", "file")),
    ("[clock_error |-> 0]", ()),
    ('[clock_error |-> "0.01"]', ()),
    ("[time |-> event.ts, clock_error |-> 0]", ()),
)


def with_copy(draw: random.Random, logs: Logs) -> Logs:
    lines = draw.choice(list(logs.values()))
    kept = sorted(draw.sample(range(len(lines)), draw.randint(1, len(lines))))
    return {**logs, draw.choice(("all.log", "error.log")): [lines[i] for i in kept]}


def with_noise(draw: random.Random, logs: Logs) -> Logs:
    noisy = {name: list(lines) for name, lines in logs.items()}
    for _ in range(draw.choice((1, 2, 6))):
        lines = draw.choice(list(noisy.values()))
        offset = draw.choice((0, 0, 1, -1, 2000, -2000, 9000, -9000))
        lines.insert(draw.randint(0, len(lines)), Line(draw.choice(lines).ms + offset, "tick", "nobody"))
    if len(logs) > 1 and draw.random() < 0.3:
        noisy["start.log"] = [Line(draw.choice((-9000, 0, 90000)), "tick", "nobody")]
    return noisy


class IgnoredLines(EvidenceTest):
    def setUp(self) -> None:
        super().setUp()
        self.seen: set[str] = set()
        self.exit_codes: list[int] = []

    def law(self, seed: int) -> None:
        draw = random.Random(seed)
        log_fields, options = draw.choice(ORDERS)
        logs = draw_logs(draw, draw.randint(1, 3))
        has_copy = draw.random() < 0.3
        if has_copy:
            logs = with_copy(draw, logs)
        rules = RULES + draw.choice(("", "", ONE_KEY))
        noisy = files_of(f"{seed}/noisy", with_noise(draw, logs))
        self.write(LOCK, mapping(rules, log_fields), files_of(f"{seed}/plain", logs), noisy)
        name = "/api.log" if len(logs) == 1 else ""
        plain = outcome_of_check(self.folder, f"{seed}/plain{name}", options)
        other = outcome_of_check(self.folder, f"{seed}/noisy{name}", options)
        self.assertEqual(plain, other, f"\n{log_fields} {options} {rules.endswith(ONE_KEY)}\n" +
                         "".join(f"{file}\n{text}" for file, text in noisy.items()))
        self.seen.update(plain.doubts)
        self.exit_codes.append(plain.exit_code)

    def test_law_ignored_lines_change_nothing(self) -> None:
        for_each_seed(self, 250, self.law)
        assert_decided(self, self.exit_codes)
        if are_fixed():
            self.assertLessEqual({"equal-times", "time-goes-back", "runs-backwards", "stamp-order",
                                  "copied-lines", "parts-as-nodes"}, self.seen)

    def test_an_ignored_first_line_does_not_hide_that_a_log_runs_backwards(self) -> None:
        lines = [Line(15502, "tick", "nobody"), Line(15503, "release", "ann"), Line(15500, "acquire", "ann"),
                 Line(8500, "release", "ann"), Line(7000, "acquire", "ann")]
        self.write(LOCK, mapping(RULES + ONE_KEY, "<<>>"), files_of("logs", {"api.log": lines}))
        self.assertIn("runs-backwards", outcome_of_check(self.folder, "logs/api.log", ()).doubts)

    def test_an_ignored_first_line_does_not_hide_that_an_older_part_ends_the_log(self) -> None:
        lines = [Line(0, "tick", "nobody"), Line(6000, "acquire", "ann"), Line(4000, "release", "ann")]
        self.write(LOCK, mapping(RULES, None), files_of("logs", {"api.log": lines}))
        self.assertIn("time-goes-back", outcome_of_check(self.folder, "logs/api.log", ("--order", "file")).doubts)

    def test_an_ignored_line_that_is_ahead_does_not_end_the_wait_for_a_late_step(self) -> None:
        steps = [Line(10 * i + shift, op, "ann") for i in range(50) for shift, op in ((0, "acquire"), (5, "release"))]
        for place in 1, 99:
            ahead = Line(60_000, "tick", "nobody")
            lines = [*steps[:place - 1], ahead, steps[place], steps[place - 1], *steps[place + 1:]]
            self.write(LOCK, mapping(RULES + ONE_KEY, None), files_of("logs", {"api.log": lines}))
            self.assertIn("time-goes-back", self.check(0, "logs/api.log", "--map", "M.tla", *ACCEPT))

    def test_a_late_step_may_explain_a_failure_by_preceding_an_earlier_step_than_the_failed_one(self) -> None:
        steps = [Line(20, "acquire", "ann"), Line(69, "release", "ann"), Line(40, "release", "ann"),
                 Line(43, "acquire", "ann")]
        self.write(LOCK, mapping(RULES + ONE_KEY, None),
                   files_of("logs", {"api.log": [Line(9000, "tick", "nobody"), *steps]}))
        self.check(0, "logs/api.log", "--map", "M.tla", *ACCEPT)
        self.assertIn("time-goes-back", self.check(0, "logs/api.log", "--map", "M.tla", "--checkpoint", "c", *ACCEPT))

    def test_seeds_with_twin_lines_and_with_equal_stamps(self) -> None:
        for seed in 8001070, 8003040, 8007525, 32005380, 32008550, 32010331, 202701030000326:
            self.law(seed)

    def test_an_ignored_line_that_breaks_a_tie_of_two_rejections_adds_no_doubt(self) -> None:
        self.law(202701050001011)

    def test_an_ignored_line_does_not_decide_which_order_gets_further(self) -> None:
        self.law(202701050001803)

    def test_a_late_step_after_a_failure_is_a_doubt_however_long_its_entity_has_waited(self) -> None:
        steps = [Line(20, "release", "bob"), Line(26, "acquire", "ann"), Line(23, "acquire", "bob")]
        self.write(LOCK, mapping(RULES + ONE_KEY, None))
        for place in range(4):
            lines = [*steps[:place], Line(9000, "tick", "nobody"), *steps[place:]]
            self.write(files_of("logs", {"api.log": lines}))
            self.assertEqual(outcome_of_check(self.folder, "logs/api.log"), Outcome(1, frozenset({"time-goes-back"})))

    def test_an_ignored_line_does_not_let_equal_stamps_change_places_in_a_second_check(self) -> None:
        others = {"api.log": [Line(20, "acquire", "bob")], "db.log": [Line(30, "release", "bob")]}
        for log_fields, noise in itertools.product((None, "<<>>"), (-9000, 9, 11, 9000)):
            with self.subTest(log_fields=log_fields, noise=noise):
                swapped = [Line(10, "release", "bob"), Line(noise, "tick", "nobody"), Line(10, "acquire", "bob")]
                self.write(LOCK, mapping(RULES, log_fields), files_of("logs", {"web.log": swapped, **others}))
                self.assertIn("stamp-order", outcome_of_check(self.folder, "logs").doubts)

    def test_ignored_lines_do_not_choose_the_order_of_the_report(self) -> None:
        db = "op=acquire who=cy\nop=release who=cy\nop=acquire who=bob\nop=acquire who=cy\n"
        self.write(LOCK, mapping(RULES, None))
        for count in 0, 1, 2, 40:
            with self.subTest(count=count):
                api = "op=release who=cy\n" + "op=tick who=nobody\n" * count + "op=release who=ann\n"
                self.write({"logs/api.log": api, "logs/db.log": db})
                self.assertIn("(api.log:1)", self.check(1, "logs", "--map", "M.tla").splitlines()[0])

    def test_a_late_ignored_line_does_not_let_equal_stamps_settle_the_nodes(self) -> None:
        self.write(LOCK, mapping(RULES))
        for noise in [], [Line(0, "tick", "nobody")]:
            logs = {"api.log": [Line(10, "acquire", "ann"), *noise, Line(10, "release", "ann")],
                    "db.log": [Line(10, "acquire", "bob"), Line(10, "release", "bob")]}
            self.write(files_of("logs", logs))
            self.assertIn("[guessed-nodes]", self.check(2, "logs", "--map", "M.tla"))

    def test_a_copy_with_noise_of_its_own_is_found_in_any_notation(self) -> None:
        steps = [Line(0, "acquire", "ann"), Line(10, "release", "ann")]
        copy = [Line(-5, "tick", "nobody"), steps[1], Line(20, "tick", "nobody")]
        text = "".join(line.text() for line in copy)
        self.write(LOCK, mapping(RULES, None))
        for i, (name, content) in enumerate((("error.log", text.encode()), ("error.log", text.encode("utf-16")),
                                             ("error.log.gz", gzip.compress(text.encode())))):
            self.write(files_of(str(i), {"api.log": steps}), {f"{i}/{name}": content})
            self.assertRegex(self.check(2, str(i), "--map", "M.tla"), r"error.log\S*: .* conforms \[copied-lines]")

    def test_equal_steps_without_stamps_are_no_copies_although_their_noise_has_stamps(self) -> None:
        steps = "op=acquire who=ann\n"
        self.write(LOCK, mapping(RULES, None), {"logs/api.log": Line(0, "tick", "api").text() + steps,
                                                "logs/db.log": Line(5, "tick", "db").text() + steps})
        self.assertNotIn("copied-lines", self.check(1, "logs", "--map", "M.tla"))


if __name__ == "__main__":
    unittest.main()
