"""A line that is a little late happens at its own time, unless it follows a later step of its entity."""

import itertools
import json
import random
import unittest

from entity_deadlines_test import BY_STAMP, CHECK, RULES, failures_of, files, stamped
from evidence_fixture import EvidenceTest, run_verb
from seeds import for_each_seed

Step = tuple[int, str]

START = 'EntityStart == event.op # "begin" /\\ phase = "held" /\\ now = LineTime /\\ began = now\n'
OPEN_START = 'EntityStart == event.op # "begin" /\\ phase = "held" /\\ now = LineTime /\\ began \\in 0..LineTime\n'
IN_TIME = 'phase = "held" => Age <= 12'
# No entity can sleep with this one.
IN_TIME_AWAKE = 'phase = "held" => Age \\div 1 <= 12'


def is_behavior(steps: tuple[Step, ...], end: int, least_age: int) -> bool:
    """Each step happens at its own time, or at that of the step before it if that is later."""
    now, began = 0, None
    for time, op in (*steps, (end, "end")):
        now = max(now, time)
        if began is not None and now - began > 12:
            return False
        if op == "end":
            break
        if (began is None) != (op == "begin") or (op == "settle" and began is not None and now - began < least_age):
            return False
        began = None if op == "settle" else now
    return True


def has_behavior(steps: list[Step], end: int, least_age: int) -> bool:
    """Two steps may change places only if their stamps contradict the order of the file."""
    for order in itertools.permutations(range(len(steps))):
        if all(a < b or steps[a][0] < steps[b][0] for a, b in itertools.combinations(order, 2)) and \
                is_behavior(tuple(steps[i] for i in order), end, least_age):
            return True
    return False


class LateLines(EvidenceTest):
    def assert_deadline(self, last: int, *lines: tuple[float, str, str]) -> None:
        """The entity `a` must settle by the second `last`. A checkpoint rules out a second check."""
        for second, exit_code in (last, 0), (last + 1, 1):
            self.write({"t.log": stamped(*lines, (second, "settle", "a"))})
            self.assertNotIn("behind-clock", self.check(exit_code, *CHECK, "--checkpoint", "c"))

    def test_a_late_line_that_precedes_a_step_does_not_get_the_time_of_that_step(self) -> None:
        rules = RULES + '  \\/ event.op = "use" /\\ phase = "held"\n'
        any_start = 'EntityStart == phase \\in {"none", "held"} /\\ now = LineTime /\\ began = 0\n'
        for start, before in itertools.product(("", any_start), ((), ((1, "ping", ""),))):
            with self.subTest(start=start, before=before):
                self.write(files(BY_STAMP + start + rules, invariant=IN_TIME))
                self.assert_deadline(17, *before, (8, "use", "a"), (5, "begin", "a"))

    def test_a_tick_that_the_entity_has_taken_does_not_delay_its_late_line(self) -> None:
        lines = (0, "renew", "a"), (8, "ping", ""), (5, "renew", "a")
        for start, invariant in (START, IN_TIME), (OPEN_START, IN_TIME), (START, IN_TIME_AWAKE):
            with self.subTest(start=start, invariant=invariant):
                self.write(files(BY_STAMP + start + RULES, invariant=invariant))
                self.assert_deadline(17, *lines)

    def test_a_line_that_follows_a_later_step_has_the_time_of_that_step_and_not_of_the_log(self) -> None:
        self.write(files(invariant=IN_TIME))
        self.assert_deadline(18, (0, "begin", "a"), (6, "renew", "a"), (9, "ping", ""), (5, "renew", "a"))

    def test_a_tick_that_is_no_longer_kept_is_a_doubt_and_gets_a_second_check(self) -> None:
        for count in range(12, 18):
            self.write(files(invariant='phase = "held" => Age \\div 1 <= 20'), {"t.log": stamped(
                (0, "begin", "a"), *((t, "ping", "") for t in range(1, count + 1)), (count - 4, "renew", "a"),
                (count + 17, "settle", "a"))})
            done = run_verb(self.folder, "check", *CHECK)
            if done.returncode == 0:
                self.assertRegex(done.stdout, r"(?s)behind-clock.*in the order of the time stamps the log violates")
            else:
                self.assertEqual(done.returncode, 1, done.stdout)

    def test_a_start_with_a_set_that_cannot_be_listed_gets_a_verdict(self) -> None:
        self.write(files(BY_STAMP + OPEN_START + RULES, invariant=IN_TIME))
        for exit_code, lines in ((1, [(0, "renew", "a"), (18, "settle", "a")]),
                                 (1, [(0, "renew", "a"), (1, "sweep", "a")]),
                                 (0, [(0, "renew", "a"), (5, "settle", "a"), (3, "renew", "a")])):
            self.write({"t.log": stamped(*lines)})
            self.check(exit_code, *CHECK)
            self.check(exit_code, *CHECK, "--entity", "a")

    def test_a_start_with_unknown_values_is_tried_at_a_late_line(self) -> None:
        life = [(t, op, "a") for t in range(20, 120, 5) for t, op in ((t, "begin"), (t + 2, "settle"))]
        for values, rest in itertools.product(("0..LineTime", "Nat", "(LineTime - 99)..LineTime"), ([], life)):
            with self.subTest(values=values, rest=len(rest)):
                self.write(files(BY_STAMP + OPEN_START.replace("0..LineTime", values) + RULES, settle="Age >= 2"),
                           {"t.log": stamped((13, "settle", "a"), (10, "renew", "a"), *rest)})
                self.check(0, *CHECK)
                self.write({"t.log": stamped((13, "settle", "a"), (12, "renew", "a"), *rest)})
                self.assertIn(run_verb(self.folder, "check", *CHECK).returncode, (1, 2))

    def test_unknown_values_are_followed_in_the_order_of_the_stamps_too(self) -> None:
        rules = RULES + '  \\/ event.op = "use" /\\ phase = "held"\n'
        start = 'EntityStart == event.op = "use" /\\ phase = "held" /\\ now = LineTime /\\ began \\in Nat\n'
        self.write(files(BY_STAMP + start + rules, settle="Age >= 100", invariant="TRUE"))
        for count in 1, 20:
            uses = [(t, "use", "a") for t in range(count)]
            self.write({"t.log": stamped(*uses, (32, "settle", "a"), (30, "use", "a"))})
            self.assertIn("time-goes-back", self.check(0, *CHECK))
            self.write({"t.log": stamped(*uses, (32, "use", "a"), (30, "sweep", "a"))})
            self.assertIn("entity-orders", self.check(2, *CHECK))

    def law(self, seed: int) -> None:
        draw = random.Random(seed)
        arrivals = [(t, (t, "ping", "")) for t in range(0, 40, 3) if draw.random() < 0.4]
        for key in "abcdef":
            time = draw.randrange(6)
            for op in ["begin", "renew", "renew", "settle", "begin", "settle"][:draw.choice([4, 4, 6])]:
                arrivals.append((time + draw.choice([0, 0, 2, 4]), (time, op, key)))
                time += draw.choice([1, 1, 2, 3, 11, 12, 13] if draw.random() < 0.5 else [1, 2])
        lines = [line for _, line in sorted(arrivals)]
        least_age = draw.choice([0, 2])
        self.write(files(invariant=draw.choice([IN_TIME, IN_TIME, IN_TIME_AWAKE]), settle=f"Age >= {least_age}"),
                   {"t.log": stamped(*lines)})
        done = run_verb(self.folder, "check", *CHECK, "--json", "--entity", key := draw.choice("abcdef"))
        end = max(time for time, _, _ in lines)
        expected = {one for one in "abcdef"
                    if not has_behavior([(time, op) for time, op, name in lines if name == one], end, least_age)}
        self.assertEqual(done.returncode, int(key in expected), done.stdout)
        done = run_verb(self.folder, "check", *CHECK, "--json", "--checkpoint", "c", "--jobs", draw.choice("12"))
        if "behind-clock" not in done.stdout:
            self.assertEqual(set(failures_of(json.loads(done.stdout)["checks"][0])), expected, lines)

    def test_law_a_key_conforms_if_its_lines_do_in_an_order_that_the_file_or_the_stamps_give(self) -> None:
        for_each_seed(self, 40, self.law)


if __name__ == "__main__":
    unittest.main()
