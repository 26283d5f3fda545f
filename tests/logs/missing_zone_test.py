"""A log without a zone beside one with a zone gets no verdict from a zone that their times do not confirm."""

import itertools
import unittest

from evidence_fixture import LOCK_RULES, mapping
from log_fixture import GOOD, LogTest
from logs.time_stamps_test import MILLIS, stamped

HOUR = 3600
ZONED = "%Y-%m-%dT%H:%M:%S.MSZ op=OP who=WHO"
SYSLOG = "%b %e %H:%M:%S host app[1]: op=OP who=WHO"
LOCAL_FORMS = MILLIS, SYSLOG, "[%H:%M:%S] op=OP who=WHO", "ts=%Y-%m-%dT%H:%M:%S.MS op=OP who=WHO"
BY_STAMPS = "[clock_error |-> 0]"
ONE_KEY = 'Entities == {IF event.who = "" THEN "none" ELSE "lock"}\n'
DOUBT = "[missing-zone]"
ACCEPT = "--accept-doubt", "missing-zone"
# Bob has the lock for ten seconds from each of these times.
TURNS = 0, 4 * HOUR + 700, 9 * HOUR + 300
BOB = stamped([turn + second for turn in TURNS for second in (0, 10)], GOOD[2:], ZONED)


def ann(begin, form=MILLIS):
    return stamped([begin, begin + 2], form=form)


class MissingZone(LogTest):
    def run_folder(self, exit_code, logs, *options):
        self.count += 1
        self.write({f"{self.count}/{name}": text for name, text in logs.items()})
        return self.check(exit_code, str(self.count), "--map", "M.tla", *options)

    def each_mapping(self):
        """Yields whether the stamps alone order the logs."""
        orders = None, BY_STAMPS, '[order |-> "file", clock_error |-> 0]'
        for fields, keys in itertools.product(orders, ("", ONE_KEY)):
            self.write(mapping(LOCK_RULES + keys, fields))
            yield fields is not None or keys != ""

    def test_a_violation_that_the_zone_hides_does_not_pass(self):
        for _ in self.each_mapping():
            for form, hours in itertools.product(LOCAL_FORMS, (1, -3, 5.5)):
                logs = {"ann.log": ann(TURNS[1] + 4 + int(hours * HOUR), form), "bob.log": BOB}
                self.assertIn(DOUBT, self.run_folder(2, logs))
                self.run_folder(0, logs, "--strict", *ACCEPT)

    def test_a_violation_that_the_zone_may_cause_is_withdrawn_until_the_doubt_is_accepted(self):
        for is_by_stamps in self.each_mapping():
            for form in LOCAL_FORMS if is_by_stamps else ():
                logs = {"ann.log": ann(TURNS[1] + 4, form), "bob.log": BOB}
                self.assertIn("resolve missing-zone, or give --accept-doubt missing-zone", self.run_folder(2, logs))
                self.run_folder(1, logs, *ACCEPT)

    def test_a_violation_in_every_order_of_the_logs_stands(self):
        self.write(mapping(log_fields=None))
        self.run_folder(1, {"ann.log": stamped([5 * HOUR], GOOD[1:], MILLIS), "bob.log": BOB})

    def test_a_zone_in_the_log_or_in_the_mapping_ends_the_doubt(self):
        appended = '[time |-> IF LineFile = "ann.log" THEN event.at \\o "+01:00" ELSE event.at, clock_error |-> 0]'
        bob = stamped([turn + second for turn in TURNS for second in (0, 10)], GOOD[2:],
                      "op=OP who=WHO at=%Y-%m-%dT%H:%M:%SZ")
        for second, exit_code in (4, 1), (20, 0):
            begin = TURNS[1] + HOUR + second
            self.write(mapping(log_fields=BY_STAMPS))
            self.expect(exit_code, {"ann.log": ann(begin, ZONED.replace("Z", "+01:00")), "bob.log": BOB})
            logs = {"ann.log": ann(begin, "op=OP who=WHO at=%Y-%m-%dT%H:%M:%S"), "bob.log": bob}
            self.write(mapping(log_fields=appended, extends="Lock, Kelpie, Sequences"))
            self.expect(exit_code, logs)
            self.write(mapping(log_fields="[time |-> event.at, clock_error |-> 0]"))
            self.expect(2, logs, DOUBT)

    def test_a_zone_in_the_mapping_fits_a_count_since_1970_in_another_log(self):
        fields = ('[time |-> IF "ts" \\in DOMAIN event THEN event.ts ELSE event.at \\o "+01:00", clock_error |-> 0%s]')
        with_format = fields % ', time_format |-> IF "ts" \\in DOMAIN event THEN "%s" ELSE ""'
        counts = "EPOCH", "EPOCH.MS", "EPOCHMS", "EPOCHMS.5", "EPOCHMS000", "EPOCHMS000000"
        for count, name, (second, exit_code) in itertools.product(counts, "az", ((4, 1), (20, 0))):
            logs = {f"{name}.log": ann(TURNS[1] + HOUR + second, "op=OP who=WHO at=%Y-%m-%dT%H:%M:%S"),
                    "bob.log": stamped([turn + second for turn in TURNS for second in (0, 10)], GOOD[2:],
                                       f'{{"op": "OP", "who": "WHO", "ts": {count}}}')}
            self.write(mapping(log_fields=with_format, extends="Lock, Sequences"))
            self.expect(exit_code, logs)
            self.write(mapping(log_fields=fields % "", extends="Lock, Sequences"))
            self.expect(3, logs, 'needs time_format |-> "%s"')

    def test_other_numbers_are_no_count_since_1970(self):
        self.write(mapping(log_fields='[time |-> event.ts, time_format |-> "%s", clock_error |-> 0]'))
        for count in "17", "17723592001", "9772359200", "-1772359200", "1772359200.5.5", "1772359200x", "1" * 22:
            self.expect(3, stamped([0], form=f'{{"op": "OP", "who": "WHO", "ts": "{count}"}}'), "a.log:1", '"%s"')

    def test_a_violation_in_both_zones_is_shown_in_the_likely_one(self):
        """As UTC, Ann releases the lock before she has it. As UTC-1 only the last line is wrong."""
        bob = stamped([0, 2, 4], [("acquire", "ann"), ("acquire", "ann"), ("acquire", "cy")], ZONED)
        for form, keys in itertools.product((MILLIS, SYSLOG), ("", ONE_KEY)):
            self.write(mapping(LOCK_RULES + keys, BY_STAMPS))
            text = self.run_folder(1, {"ann.log": stamped([1 - HOUR], GOOD[1:], form), "bob.log": bob})
            self.assertRegex(text, r"as UTC-1 the log violates at \S*bob.log:3")
            self.assertEqual(text.count("[settled-guess]"), 1, text)
            self.assertNotIn(DOUBT, text)
            if not keys:
                self.assertIn("violated at event 4 (bob.log:3)", text)

    def test_a_violation_is_shown_in_utc_if_the_logs_end_together(self):
        """Ann's server idles before Bob's test begins, and its last line is wrong."""
        steps = [("acquire", "ann"), ("release", "ann"), ("release", "ann"), ("release", "cy")]
        bob = stamped([0, 1, 2, 20], [*GOOD[2:], ("acquire", "ann"), ("acquire", "bob")], ZONED)
        for form, keys, idle in itertools.product((MILLIS, SYSLOG), ("", ONE_KEY), (HOUR // 2, HOUR, 10 * HOUR)):
            self.write(mapping(LOCK_RULES + keys, BY_STAMPS))
            text = self.run_folder(1, {"ann.log": stamped([-idle, 1 - idle, 3, 4], steps, form), "bob.log": bob})
            self.assertRegex(text, r"violated at event 7 \(ann.log:4\)|ann.log:4 +\S*ann.log:4 +Release")

    def test_only_the_entities_that_violate_in_the_likely_zone_are_listed(self):
        """As UTC, each lock is released before it is acquired. The first line is wrong in both zones."""
        def log(form, op, shift, *keys):
            return "".join(stamped([2 * int(key) + shift], [(op, "ann")], f"{form} key=k{key}") for key in keys)

        self.write(mapping(LOCK_RULES + "Entities == {event.key}", BY_STAMPS))
        logs = {"ann.log": log(MILLIS, "release", 1 - HOUR, *"0123"), "bob.log": log(ZONED, "acquire", 0, *"123")}
        text = self.run_folder(1, logs, "--write-failures", "failures.jsonl")
        self.assertIn("4 entities, 1 violating", text)
        self.assertIn("as UTC-1 the log violates", text)
        self.assertEqual(len((self.folder / "failures.jsonl").read_text().splitlines()), 1)

    def test_a_constant_can_give_the_zone(self):
        fields = "[time |-> event.at \\o (IF LineFile = \"ann.log\" THEN Offset ELSE \"Z\"), clock_error |-> 0]"
        files = mapping(log_fields=fields, extends="Lock, Kelpie, Sequences")
        self.write({"M.tla": files["M.tla"].replace("VARIABLE", "CONSTANT Offset\nVARIABLE")})
        form = "op=OP who=WHO at=%Y-%m-%dT%H:%M:%S"
        logs = {"ann.log": ann(HOUR + 4, form), "bob.log": stamped([0, 10], GOOD[2:], form)}
        for offset, exit_code in ("+01:00", 1), ("+00:00", 0):
            self.run_folder(exit_code, logs, "--strict", "--constant", f'Offset="{offset}"')

    def test_logs_that_begin_or_end_together_confirm_utc(self):
        for _ in self.each_mapping():
            for form, begin in itertools.product(LOCAL_FORMS, (20, TURNS[2] + 20)):
                self.run_folder(0, {"ann.log": ann(begin, form), "bob.log": BOB}, "--strict")

    def test_logs_that_overlap_most_in_utc_confirm_it(self):
        self.write(mapping(log_fields=BY_STAMPS))
        for form, (second, exit_code) in itertools.product(LOCAL_FORMS, ((4, 1), (20, 0))):
            log = ann(600, form) + ann(TURNS[1] + second, form) + ann(TURNS[2] - 600, form)
            self.expect(exit_code, {"ann.log": log, "bob.log": BOB})

    def test_one_log_in_utc_confirms_no_other_log(self):
        cy = stamped([20, 21, TURNS[2] + 20, TURNS[2] + 21], [("acquire", "cy"), ("release", "cy")], MILLIS)
        for _ in self.each_mapping():
            for form, hours in itertools.product(LOCAL_FORMS, (1, -5, 9)):
                logs = {"ann.log": ann(TURNS[1] + 4 + hours * HOUR, form), "bob.log": BOB, "cy.log": cy}
                self.assertRegex(self.run_folder(2, logs, "--strict"), r"\d+/ann.log: .*\[missing-zone\]")

    def test_a_correct_run_whose_logs_lack_two_different_zones_does_not_violate(self):
        """Cy acquires and Ann releases, so neither UTC nor the zone of one of them explains both logs."""
        bob = stamped([0, 1, 30, 31], GOOD[2:], ZONED)
        for keys, (ann_hours, cy_hours) in itertools.product(("", ONE_KEY), ((-5, 0), (0, -5), (1, 2), (-8, -5))):
            self.write(mapping(LOCK_RULES + keys, BY_STAMPS))
            cy = stamped([second + cy_hours * HOUR for second in (2, 10, 20)], GOOD[:1], MILLIS)
            log = stamped([second + ann_hours * HOUR for second in (3, 11, 21)], GOOD[1:2], MILLIS)
            self.expect(2, {"ann.log": log, "bob.log": bob, "cy.log": cy}, DOUBT, strict=False)

    def test_the_doubt_names_each_log_that_confirms_no_zone(self):
        cy = stamped([2 * HOUR, 2 * HOUR + 1], [("acquire", "cy"), ("release", "cy")], MILLIS)
        self.expect(2, {"ann.log": ann(5 * HOUR), "bob.log": BOB, "cy.log": cy}, DOUBT,
                    "1/ann.log: the stamps of this log and of 1/cy.log have no zone")

    def test_logs_that_repeat_an_hour_when_summer_time_ends_do_not_violate(self):
        """Each log passes the change in another pause."""
        def log(who, day, *minutes):
            return "".join(f"{day} 02:{minute:02}:00 op={op} who={who}\n"
                           for minute, op in zip(minutes, itertools.cycle(("acquire", "release"))))

        for keys, day in itertools.product(("", ONE_KEY), ("2026-10-25", "2026-11-01", "Oct 25")):
            self.write(mapping(LOCK_RULES + keys, BY_STAMPS))
            ann_log = log("ann", day, 40, 45, 10, 15)
            self.expect(0, {"ann.log": ann_log, "bob.log": log("bob", day, 46, 47, 1, 5)}, "[guessed-date]",
                        options=("--accept-doubt", "guessed-date"))
            self.expect(1, {"ann.log": ann_log, "bob.log": log("bob", day, 46, 47, 1, 5).replace("bob", "cy", 1)})

    def test_a_log_without_steps_needs_no_zone_and_gives_none(self):
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.op = "tick"', BY_STAMPS))
        self.expect(0, {"noise.log": stamped([5 * HOUR], [("tick", "")], MILLIS), "bob.log": BOB})
        self.expect(0, {"ann.log": ann(5 * HOUR), "noise.log": stamped(TURNS, [("tick", "")], ZONED)})

    def test_a_check_that_cannot_try_the_likely_zone_has_the_doubt(self):
        """In UTC+1 the logs begin and end together, and both have the lock."""
        for form, keys in itertools.product(LOCAL_FORMS, ("", ONE_KEY)):
            logs = {"ann.log": ann(HOUR + 4, form), "bob.log": stamped([0, 10], GOOD[2:], ZONED)}
            self.write(mapping(LOCK_RULES + keys, BY_STAMPS))
            self.assertRegex(self.run_folder(2, logs, "--strict"), "as UTC.1 the log violates|missing-zone")
            self.assertIn(DOUBT, self.run_folder(2, logs, "--strict", "--checkpoint", f"{self.count}.checkpoint"))

    def test_a_followed_folder_has_the_doubt(self):
        self.write(mapping(log_fields='[clock_error |-> 0, kind |-> IF event.op = "end" THEN "end" ELSE "step"]'))
        logs = {"ann.log": ann(5 * HOUR) + stamped([5 * HOUR + 9], [("end", "")], MILLIS),
                "bob.log": BOB + stamped([10 * HOUR], [("end", "")], ZONED)}
        self.assertIn(DOUBT, self.run_folder(2, logs, "--follow", "--strict", "--accept-doubt", "unknown-end"))

    def test_a_deadline_between_two_logs_has_the_doubt(self):
        """Ann's step is late by half an hour, but her clock is an hour behind UTC."""
        spec = """---- MODULE Reply ----
EXTENDS Naturals
VARIABLE asked
Init == asked = 0
Ask(t) == asked' = t
Answer(t) == t <= asked + 7200 /\\ UNCHANGED asked
Next == \\E t \\in Nat : Ask(t) \\/ Answer(t)
====
"""
        rules = 'Mapping == IF event.op = "ask" THEN Ask(LineTime) ELSE Answer(LineTime)'
        asks = stamped([0, 9 * HOUR], [("ask", "")], ZONED)
        for fields in None, BY_STAMPS, '[order |-> "file"]':
            self.write({"Reply.tla": spec, "Reply.cfg": "INIT Init NEXT Next"}, mapping(rules, fields, "Reply, Kelpie"))
            self.expect(2, {"ann.log": stamped([5400], [("answer", "")], MILLIS), "bob.log": asks}, DOUBT)

    def test_long_logs_have_the_doubt(self):
        self.write(mapping(log_fields=BY_STAMPS))
        bob = stamped([second + step for second in range(0, 20 * HOUR, 10) for step in (0, 3)], GOOD[2:], ZONED)
        turns = [second + step for second in range(5 * HOUR, 9 * HOUR, 10) for step in (5, 6)]
        self.expect(2, {"ann.log": stamped(turns, GOOD[:2], SYSLOG), "bob.log": bob}, DOUBT)
        turns[-2] -= 3  # into Bob's turn
        logs = {"ann.log": stamped(turns, GOOD[:2], SYSLOG), "bob.log": bob}
        self.expect(2, logs, DOUBT, strict=False)
        self.expect(1, logs, f"(ann.log:{len(turns) - 1})", options=ACCEPT)


if __name__ == "__main__":
    unittest.main()
