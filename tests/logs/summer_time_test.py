"""Stamps without a zone that repeat an hour, because summer time ends, hide no violation."""

import datetime
import itertools
import random
import unittest

from evidence_fixture import LOCK_RULES, mapping
from log_fixture import LogTest
from logs.missing_zone_test import BY_STAMPS, HOUR, ONE_KEY
from logs.stamp_meanings_test import BY_ENTITY, GUESSED, WHOLE_LOG, DeadlineTest, text

ACCEPT = "--accept-doubt", "guessed-date"
FORMS = "%Y-%m-%d %H:%M:%S", "%Y-%m-%dT%H:%M:%S.000", "%b %d %H:%M:%S"


def local(second, form=FORMS[0]):
    """At second 0 the clock is set back from 3:00 to 2:00."""
    return (datetime.datetime(2026, 10, 25, 3 if second < 0 else 2) + datetime.timedelta(0, second)).strftime(form)


def log(who, seconds, form=FORMS[0]):
    return "".join(f"{local(second, form)} op={op} who={who}\n"
                   for second, op in zip(seconds, itertools.cycle(("acquire", "release"))))


class Order(LogTest):
    def each_mapping(self):
        """Yields whether the check is by entity."""
        for fields, keys in itertools.product((BY_STAMPS, '[order |-> "file", clock_error |-> 0]'), ("", ONE_KEY)):
            self.write(mapping(LOCK_RULES + keys, fields))
            yield keys != ""

    def test_logs_that_all_show_the_change_keep_their_true_order(self):
        """Ann and Bob take turns. In the wrong run, Bob's last turn begins before Ann's ends."""
        draw = random.Random(1)
        for is_by_entity in self.each_mapping():
            for form, pause_max in zip(FORMS, (20, 100, 400)):
                seconds = list(itertools.accumulate((draw.randint(2, pause_max) for _ in range(3999)), initial=-HOUR))
                ann, bob = ([second for i, second in enumerate(seconds) if i // 2 % 2 == who] for who in (0, 1))
                logs = {"ann.log": log("ann", ann, form), "bob.log": log("bob", bob, form)}
                self.expect(0, logs, options=ACCEPT)
                self.expect(2, logs, GUESSED)
                bob[-2] = ann[-1] - 1
                if not is_by_entity:  # three hours without an order exceed the limits of one entity
                    self.expect(1, {**logs, "bob.log": log("bob", bob, form)}, "(bob.log:1999)")

    def test_a_log_that_does_not_show_the_change_hides_no_violation(self):
        """Bob takes the lock while Ann has it. His log begins after the change, or is silent around it."""
        ann = -60, -50, 60, 70, 5 * HOUR, 5 * HOUR + 10
        for _ in self.each_mapping():
            for form, before in itertools.product(FORMS, ((), (-2 * HOUR, 5 - 2 * HOUR))):
                bob = *before, 5 * HOUR + 4, 5 * HOUR + 6
                self.expect(2, {"ann.log": log("ann", ann, form), "bob.log": log("bob", bob, form)}, GUESSED)

    def test_a_check_that_reads_only_once_has_no_verdict(self):
        """Bob's correct turn seems to lie within Ann's first one after the change."""
        for _ in self.each_mapping():
            logs = {"ann.log": log("ann", (-60, -50, 60, 70)), "bob.log": log("bob", (HOUR + 64, HOUR + 66))}
            self.expect(2, logs, GUESSED, strict=False, options=("--checkpoint", f"{self.count}.checkpoint"))

    def test_late_lines_that_look_like_the_change_hide_no_violation(self):
        """Bob takes the lock while Ann has it, and his lines stand below hers."""
        for keys, form in itertools.product(("", ONE_KEY), FORMS):
            self.write(mapping(LOCK_RULES + keys, BY_STAMPS))
            self.expect(2, log("ann", (600, 610, 3300, 3310), form) + log("bob", (604, 606), form), GUESSED)

    def test_logs_of_that_night_that_repeat_no_hour_have_no_doubt(self):
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.op = "tick"', BY_STAMPS))
        ticks = "".join(f"{local(second)} op=tick who=ann\n" for second in (60, 1500))
        self.expect(0, {"ann.log": ticks + log("ann", (3000, 3010)), "bob.log": log("bob", (3020, 3030))})


class Deadlines(DeadlineTest):
    def test_the_pause_in_which_the_clock_is_set_back_counts(self):
        for rules, form in itertools.product((BY_ENTITY, WHOLE_LOG), FORMS):
            self.allow(300, rules=rules)
            self.expect(0, text(local(-100, form), local(200, form)))
            self.expect(1, text(local(-100, form), local(201, form)), "InTime")

    def test_a_deadline_that_the_added_hour_may_break_gives_no_violation(self):
        """Each job takes ten seconds. The second one finishes in a log that begins after the change."""
        for rules, form in itertools.product((BY_ENTITY, WHOLE_LOG), FORMS):
            self.allow(300, BY_STAMPS, rules)
            first, second = (text(local(begin, form), local(begin + 10, form)) for begin in (3000, 600))
            self.expect(2, first + second, GUESSED)
            begin, finish = second.splitlines(keepends=True)
            logs = {"a.log": text(local(-100, form), local(-90, form)) + finish, "b.log": begin}
            self.expect(2, logs, GUESSED, strict=False)


if __name__ == "__main__":
    unittest.main()
