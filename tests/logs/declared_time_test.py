"""A declared `time` reads and sorts what a guessed stamp does, and `init` orders logs by the same stamps."""

import json
import re
import time
import unittest

from evidence_fixture import LOCK, json_lines, mapping
from log_fixture import EPOCH, GOOD, LogTest
from logs.time_stamps_test import FORMS, stamped

DECLARED = "[time |-> event.done, clock_error |-> %s]"
FINE = "%%Y-%%m-%%dT%%H:%%M:%%S.%d00Z"
MIDNIGHT = 14 * 3600
STAMPS = ["%Y-%m-%dT%H:%M:%SZ", "%Y-%m-%dt%H:%M:%S,5z", "%Y-%m-%d %H:%M:%S.25 UTC", "%Y/%m/%d %H:%M:%S +02",
          "%d/%b/%Y:%H:%M:%S +0000", "%d.%m.%Y %H:%M:%S", "%b %e, %Y %I:%M:%S %p", "%Y%m%d %H:%M:%S",
          "%b %e %H:%M:%S", "I%m%d %H:%M:%S.000001", "%H:%M:%S", "%a %b %d %H:%M:%S.100456 %Y",
          "%a %b %e %H:%M:%S %Y", "[%Y-%m-%d %H:%M:%S +0000]", "%a %b %e %H:%M:%S %Y +01:00",
          "%a %b %e %H:%M:%S UTC %Y"]


def timed(form: str, seconds: list[int], events: list[tuple[str, str]] = GOOD) -> str:
    return str(json_lines({"op": op, "who": who, "done": time.strftime(form, time.gmtime(EPOCH + second))}
                          for second, (op, who) in zip(seconds, events)))


def numbered(times: list[int], events: list[tuple[str, str]] = GOOD) -> str:
    return str(json_lines({"op": op, "who": who, "done": done} for done, (op, who) in zip(times, events)))


class Declared(LogTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(mapping(log_fields=DECLARED % 0))

    def test_every_form_orders_two_logs_across_midnight(self) -> None:
        for form in STAMPS:
            ann = timed(form, [MIDNIGHT - 3, MIDNIGHT + 2])
            self.expect(0, {"ann.log": ann, "bob.log": timed(form, [MIDNIGHT + 3, MIDNIGHT + 4], GOOD[2:])})
            self.expect(1, {"ann.log": ann, "bob.log": timed(form, [MIDNIGHT + 1, MIDNIGHT + 4], GOOD[2:])},
                        "bob.log:1")

    def test_every_form_sorts_one_log(self) -> None:
        for form in STAMPS:
            self.expect(0, timed(form, [20, 30, 0, 10]))
            self.expect(1, timed(form, [0, 20, 10, 30]), "a.log:3")

    def test_a_line_that_goes_back_late_in_a_long_log_is_sorted_too(self) -> None:
        seconds = list(range(10, 1210))
        self.expect(0, timed(STAMPS[0], [*seconds, 0, 1], GOOD * 301))
        self.expect(1, timed(STAMPS[0], [*seconds, 0, 20], GOOD * 301), "a.log:1")

    def test_a_number_keeps_its_unit_when_it_is_sorted(self) -> None:
        log = json_lines({"op": op, "who": who, "done": done} for done, (op, who) in zip([100, 120, 110, 130], GOOD))
        for clock_error, exit_code in ((9, 1), (10, 0)):
            self.write(mapping(log_fields=DECLARED % clock_error))
            self.expect(exit_code, log)

    def test_a_step_that_is_late_within_the_clock_error_is_sorted_as_by_a_guessed_stamp(self) -> None:
        swapped = [GOOD[1], GOOD[0], *GOOD[2:]]
        for entities in ("", '\nEntities == {IF event.who = "" THEN "none" ELSE "all"}'):
            self.write(mapping(log_fields=DECLARED % 2 + entities))
            self.expect(0, timed(STAMPS[0], [1, 0, 10, 20], swapped))
            self.expect(0, timed(STAMPS[0], [1, 0, 10, 20]))
            self.expect(1, timed(STAMPS[0], [0, 1, 20, 19], swapped))

    def test_a_late_line_that_no_rule_takes_stays_in_its_place(self) -> None:
        noise = timed(STAMPS[0], [5], [("tick", "ann")])
        ignored = '\nIgnoredLines == event.op = "tick"'
        log = timed(STAMPS[0], [10, 20]) + noise + timed(STAMPS[0], [30, 40], GOOD[2:])
        for order in ("", ', order |-> "file"', ", seq |-> LineNumber"):
            self.write(mapping(log_fields=DECLARED % f"0{order}" + ignored, extends="Lock, Kelpie"))
            self.expect(0, log)
            self.expect(1, timed(STAMPS[0], [10]) + noise + timed(STAMPS[0], [30, 40], GOOD[2:]), "a.log:3")
        self.expect(3, timed(STAMPS[0], [10, 20]) + noise + timed(STAMPS[0], [15, 40], GOOD[2:]), "a.log:4")

    def test_the_tick_of_a_coarse_clock_counts_as_with_a_guessed_stamp(self) -> None:
        ann = timed(FINE % 1, [1]) + timed(FINE % 2, [1], GOOD[1:])
        for entities in ("", '\nEntities == {IF event.who = "" THEN "none" ELSE "all"}'):
            self.write(mapping(log_fields=DECLARED % '"0.002"' + entities))
            self.expect(0, {"ann.log": ann, "bob.log": timed(STAMPS[0], [1, 2], GOOD[2:])})
            self.expect(1, {"ann.log": ann, "bob.log": timed(STAMPS[0], [0, 2], GOOD[2:])}, "ann.log:1")

    def test_a_declared_time_without_a_zone_may_be_local(self) -> None:
        ann = timed("%Y-%m-%dT%H:%M:%S+01:00", [1, 5])
        local = "%Y/%m/%d %H:%M:%S"
        self.expect(2, {"ann.log": ann, "bob.log": timed(local, [3, 7], GOOD[2:])}, "as UTC+1 the log violates")
        self.write(mapping(log_fields='[time |-> event.done \\o " +01:00", clock_error |-> 0]',
                           extends="Lock, Sequences"))
        self.expect(1, {"ann.log": timed(local, [1, 5]), "bob.log": timed(local, [3, 7], GOOD[2:])}, "bob.log:1")

    def test_counts_since_1970_must_have_one_unit(self) -> None:
        ann = numbered([EPOCH, EPOCH + 6])
        for factor in (1000, 10 ** 6):
            bob = numbered([(EPOCH + 3) * factor, (EPOCH + 9) * factor], GOOD[2:])
            self.expect(3, {"ann.log": ann, "bob.log": bob}, "in the same unit")
            self.expect(3, {"a.log": bob, "b.log": ann}, "in the same unit")

    def test_nanoseconds_since_the_start_may_grow_a_thousandfold(self) -> None:
        self.expect(0, numbered([count * 15 * 10 ** 8 for count in (1, 10, 1000, 1001)]))

    def test_processes_may_share_a_log_with_a_declared_time(self) -> None:
        steps = [(1, "acquire", "ann"), (2, "acquire", "bob"), (2, "release", "ann"), (3, "release", "bob")]
        self.expect(2, json_lines({"op": op, "who": who, "pid": who, "done": f"2026-03-01T10:00:0{second}.000Z"}
                                  for second, op, who in steps), "[shared-log]")

    def test_a_stated_order_is_not_sorted(self) -> None:
        self.write(mapping(log_fields='[time |-> event.done, clock_error |-> 0, order |-> "file"]'))
        self.expect(2, timed(STAMPS[0], [20, 30, 0, 10]), "a.log:3", "[time-goes-back]")

    def test_a_time_that_cannot_be_read_is_refused(self) -> None:
        for form in ("%d%b%Y %H:%M", "%m/%d/%Y %H.%M.%S", "%Y-%m-%d", "soon"):
            self.expect(3, timed(form, [0, 1, 2, 3]), "a.log:1", "ISO 8601")
        text = (self.folder / "M.tla").read_text()
        self.write({"M.tla": text.replace("====", 'IgnoredLines == event.op = "tick"\n====')})
        self.expect(0, json.dumps({"op": "tick", "done": "soon"}) + "\n" + timed(STAMPS[0], [0, 1, 2, 3]))

    def test_an_export_that_is_grouped_by_key(self) -> None:
        self.write(mapping(log_fields=DECLARED % 0 + "\nEntities == {event.who}"))
        self.expect(0, timed(STAMPS[0], [0, 20, 10, 30]))
        self.expect(1, timed(STAMPS[0], [0, 20, 30, 10]), "a.log:4")


class Drafts(LogTest):
    def test_a_draft_orders_two_logs_by_every_stamp_that_check_reads(self) -> None:
        for number, form in enumerate([*FORMS, "%Y-%m-%d %H:%M:%S.MS UTC INFO op=OP who=WHO"]):
            ann = stamped([1, 2, 5, 7], GOOD[:2], form)
            self.write(LOCK, {f"good{number}/ann.log": ann, f"bad{number}/ann.log": ann,
                              f"good{number}/bob.log": stamped([3, 4, 8, 9], GOOD[2:], form),
                              f"bad{number}/bob.log": stamped([3, 4, 6, 9], GOOD[2:], form)})
            draft = f"Draft{number}.tla"
            with self.subTest(form):
                self.run_verb(0, "init", f"good{number}", "--spec", "Lock.tla", "--out", draft)
                self.assertRegex((self.folder / draft).read_text(), re.compile(r"^LogFields ==[^=]*clock_error", re.M))
                self.assertIn("bob.log:3", self.check(1, f"bad{number}", "--map", draft))


if __name__ == "__main__":
    unittest.main()
