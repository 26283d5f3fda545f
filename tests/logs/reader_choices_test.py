"""Choices of the reader that could let a wrong run pass, or fail a correct one."""

import itertools
import json
import unittest
from typing import Callable, Iterator

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping
from log_fixture import EPOCH, GOOD, LogTest, lines
from logs.time_stamps_test import MILLIS, stamped

NOISE = 'IgnoredLines == event.op = "tick"\n'
SKIPS = 'OtherLines == "ignored"\n'
TICK = ("tick", "")
BY_STAMPS = "[clock_error |-> 0]"
ZONED = "%Y-%m-%dT%H:%M:%S.MSZ op=OP who=WHO"
DATELESS = "%H:%M:%S op=OP who=WHO"
ONE_KEY = 'Entities == IF "op" \\in DOMAIN event THEN {"lock"} ELSE {}'
HOUR = 3600
IN_UTC = "--accept-doubt", "missing-zone"  # where the times of the logs do not confirm that


class Clocks(LogTest):
    def test_a_log_without_a_zone_may_be_in_local_time(self) -> None:
        for fields in (None, BY_STAMPS):
            self.write(mapping(log_fields=fields))
            ann = stamped([HOUR + 1, HOUR + 4], form=MILLIS)
            self.expect(2, {"ann.log": ann, "bob.log": stamped([2, 8], GOOD[2:], ZONED)},
                        "as UTC+1 the log violates", "[missing-zone]")
            self.expect(0, {"ann.log": ann, "bob.log": stamped([0, 0.5, 5, 6], GOOD[2:], ZONED)})

    def test_logs_that_overlap_in_utc_are_not_shifted(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        self.expect(0, {"ann.log": stamped([HOUR + 1, HOUR + 4, 2 * HOUR, 2 * HOUR + 1], GOOD[:2], MILLIS),
                        "bob.log": stamped([2, 8, 2 * HOUR + 2, 2 * HOUR + 3], GOOD[2:], ZONED)})

    def test_a_violation_that_the_zone_explains_is_withdrawn(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        ann = stamped([HOUR + 1, HOUR + 4], form=MILLIS)
        self.expect(2, {"ann.log": ann, "bob.log": stamped([5, 6, HOUR + 2, HOUR + 3], GOOD[2:], ZONED)},
                    "as UTC+1 the log conforms", strict=False)
        self.expect(1, {"ann.log": ann, "bob.log": stamped([2, 3, HOUR + 2, HOUR + 3], GOOD[2:], ZONED)})

    def test_the_ends_of_two_logs_show_the_zone_after_an_idle_start(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        idle = 20 * 60
        ann = stamped([HOUR, HOUR + 1, HOUR + idle + 3, HOUR + idle + 6], GOOD[:2], MILLIS)
        self.expect(2, {"ann.log": ann, "bob.log": stamped([idle + 4, idle + 5], GOOD[2:], ZONED)},
                    "as UTC+1 the log violates")
        self.expect(0, {"ann.log": ann, "bob.log": stamped([idle + 1, idle + 2], GOOD[2:], ZONED)})

    def each_late_start(self) -> Iterator[Callable[[int, int], dict[str, str]]]:
        """Bob has the lock from 1 to 4 seconds after a late hour. Ann's log has no dates, and begins at that hour."""
        for fields, form in ((BY_STAMPS, DATELESS), (BY_STAMPS, ZONED), (BY_STAMPS, "%b %e %H:%M:%S op=OP who=WHO"),
                             ("[time |-> event.at, clock_error |-> 0]", "op=OP who=WHO at=%H:%M:%S")):
            self.write(mapping(log_fields=fields))
            for name, late in itertools.product(("ann.log", "zoe.log"), (13 * HOUR, 15 * HOUR, 21 * HOUR)):
                early = [second + step for second in range(0, late, 5 * HOUR) for step in (0, 1)]
                yield lambda acquire, release: {
                    name: stamped([late + acquire, late + release], form=form if "at=" in form else DATELESS),
                    "bob.log": stamped([*early, late + 1, late + 4], GOOD[2:], form)}

    def test_a_pass_on_the_wrong_day_has_a_doubt(self) -> None:
        for logs in self.each_late_start():
            self.expect(2, logs(2, 3), "on the day that fits their times best the log violates", "[missing-date]")
            self.expect(0, logs(5, 6))

    def test_a_violation_on_the_wrong_day_is_withdrawn(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        for form, name, late in itertools.product((DATELESS, ZONED), "az", (13 * HOUR, 23 * HOUR + 20 * 60)):
            first = stamped([0, 1, late // 2, late // 2 + 1, late], form=form)
            for releaser, exit_code in ("ann", 2), ("bob", 1):
                second = stamped([late + 1], [("release", releaser)], DATELESS)
                self.expect(exit_code, {"first.log": first, f"{name}.log": second}, strict=False)

    def test_long_logs_on_the_wrong_day_keep_a_true_violation_and_hide_no_overlap(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        late = 15 * HOUR
        bob = stamped([second + step for second in range(0, 20 * HOUR, 10) for step in (0, 3)], GOOD[2:], ZONED)
        turns = [second + step for second in range(late, late + 4 * HOUR, 10) for step in (5, 6)]
        ann, end = stamped(turns, GOOD[:2], DATELESS), late + 4 * HOUR
        self.expect(0, {"ann.log": ann, "bob.log": bob}, options=IN_UTC)
        self.expect(2, {"ann.log": ann + stamped([end + 1, end + 2], form=DATELESS), "bob.log": bob},
                    "on the day that fits their times best the log violates", options=IN_UTC)
        self.expect(1, {"ann.log": ann + stamped([end + 5], GOOD[1:], DATELESS), "bob.log": bob},
                    f"ann.log:{len(turns) + 1}", options=IN_UTC)

    def test_a_time_without_a_year_needs_a_clock_error(self) -> None:
        form = "op=OP who=WHO at=%H:%M:%S"
        logs = {"ann.log": stamped([1, 2], form=form), "bob.log": stamped([3, 4], GOOD[2:], form)}
        self.write(mapping(log_fields="[time |-> event.at]"))
        self.expect(3, logs, "has no year", "`clock_error`")
        self.write(mapping(log_fields="[time |-> event.at, clock_error |-> 0]"))
        self.expect(0, logs)

    def test_logs_without_dates_that_begin_together_stay_on_their_day(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        bob = stamped([1, 4, *range(HOUR, 50 * HOUR + 1, HOUR)], GOOD[2:], DATELESS)
        for seconds, exit_code in ([0, 2], 1), ([2, 3], 1), ([-2, 0], 0):
            self.expect(exit_code, {"ann.log": stamped(seconds, form=DATELESS), "bob.log": bob})

    def test_logs_without_dates_pass_if_they_begin_close_together_or_never_meet(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        self.expect(0, {"a.log": stamped([0], form=DATELESS),
                        "b.log": stamped([HOUR, 12 * HOUR, 30 * HOUR], GOOD[1:], ZONED)}, options=IN_UTC)
        for exit_code, releaser in (0, "ann"), (1, "bob"):
            later = stamped([11 * HOUR, 15 * HOUR], [("release", releaser), GOOD[0]], DATELESS)
            self.expect(exit_code, {"a.log": stamped([0], form=ZONED), "b.log": later}, options=IN_UTC)

    def test_ignored_lines_show_the_day_of_a_log_whose_steps_begin_late(self) -> None:
        self.write(mapping(LOCK_RULES + NOISE, BY_STAMPS))
        ann = stamped([0, 10 * HOUR, 20 * HOUR], [TICK], DATELESS) + stamped([30 * HOUR], GOOD[1:], DATELESS)
        bob = stamped([1], GOOD[2:], ZONED) + stamped([29 * HOUR, 29 * HOUR + 1], [GOOD[3], GOOD[0]], ZONED)
        self.expect(2, {"ann.log": ann, "bob.log": bob}, "best the log conforms", strict=False)

    def test_an_idle_start_across_midnight_or_a_new_year_moves_no_log(self) -> None:
        new_year = (305 * 24 + 14) * HOUR
        syslog = "%b %e %H:%M:%S op=OP who=WHO"
        for fields, form, others in ((BY_STAMPS, DATELESS, ZONED), (BY_STAMPS, DATELESS, DATELESS),
                                     (BY_STAMPS, syslog, ZONED),
                                     ("[time |-> event.at, clock_error |-> 0]", *["op=OP who=WHO at=%H:%M:%S"] * 2)):
            idle_times = [40 * 24 * HOUR, 200 * 24 * HOUR] if form == syslog else [2 * HOUR, 8 * HOUR, 20 * HOUR]
            for idle, keys in itertools.product(idle_times, ("", ONE_KEY)):
                self.write(mapping(LOCK_RULES + NOISE + keys, fields))
                for acquire, exit_code in (0, 0), (3, 1), (7, 0):
                    ann = stamped([new_year + 60 - idle], [TICK], form)
                    ann += stamped([new_year + 60 + acquire, new_year + 61 + acquire], form=form)
                    bob = stamped([new_year + 62, new_year + 65], GOOD[2:], others)
                    self.expect(exit_code, {"ann.log": ann, "bob.log": bob}, strict=False)

    def test_a_year_behind_the_time_is_read(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        for stamp in ("[%a %b %d %H:%M:%S.MS000 %Y]", "%a %b %e %H:%M:%S %Y", "%a %b %e %H:%M:%S UTC %Y",
                      "%a %b %e %H:%M:%S CET %Y", "%a %b %e %H:%M:%S ChST %Y", "%a %d %b %H:%M:%S AEDT %Y"):
            ann = stamped([1, 15 * HOUR + 4], form=stamp + " op=OP who=WHO")
            self.expect(0, {"ann.log": ann, "bob.log": stamped([15 * HOUR + 6, 15 * HOUR + 8], GOOD[2:], MILLIS)})
            self.expect(1, {"ann.log": ann, "bob.log": stamped([15 * HOUR + 2, 15 * HOUR + 8], GOOD[2:], MILLIS)})
            self.expect(1, {"ann.log": ann, "bob.log": stamped([-24 * HOUR + 6, 15 * HOUR + 8], GOOD[2:], MILLIS)})
        ann = stamped([HOUR + 1, HOUR + 4], form="[%a %b %d %H:%M:%S.MS %Y] op=OP who=WHO")
        self.expect(2, {"ann.log": ann, "bob.log": stamped([2, 8], GOOD[2:], ZONED)}, "as UTC+1 the log violates")

    def test_a_coarse_clock_does_not_blur_two_fine_ones(self) -> None:
        # A declared clock error says how far the two fine clocks can differ, so the overlap is proved.
        for fields, exit_code, words in ((None, 2, "bob.log:1 [stamp-order]"), (BY_STAMPS, 1, "bob.log:1)")):
            self.write(mapping(log_fields=fields))
            logs = {"ann.log": stamped([1.1, 1.4], form=MILLIS),
                    "cy.log": stamped([1, 1, 5, 6], [("acquire", "cy"), ("release", "cy")])}
            self.expect(exit_code, {**logs, "bob.log": stamped([1.2, 1.8], GOOD[2:], MILLIS)}, words)
            self.expect(0, {**logs, "bob.log": stamped([1.5, 1.8], GOOD[2:], MILLIS)})

    def test_a_run_within_one_tick_of_the_coarser_clock(self) -> None:
        self.write(mapping(log_fields=BY_STAMPS))
        ann = stamped([1, 1])
        self.expect(0, {"ann.log": ann, "bob.log": stamped([1.2, 1.8], GOOD[2:], MILLIS)})
        self.expect(2, {"ann.log": ann, "bob.log": stamped([1, 1], GOOD[2:])}, "shorter than a tick [equal-times]")

    def test_a_violation_lists_the_next_line_of_each_log_that_the_clocks_leave_open(self) -> None:
        ann, bob = [("release", "ann")], [("acquire", "bob"), ("release", "bob"), ("release", "bob")]
        for error, late, count in (0, 1, 1), (0, 2, 0), (2, 3, 1), (2, 9, 0):
            self.write(mapping(log_fields=f"[clock_error |-> {error}]"),
                       {"run/ann.log": stamped([1], ann), "run/bob.log": stamped([1, 1, late], bob)})
            result = self.check_json(1, "run", "--map", "M.tla")
            self.assertEqual(len(result["stuck"]), count, result["text"])

    def test_a_stamp_under_another_name(self) -> None:
        iso = '"%Y-%m-%dT%H:%M:%SZ"'
        for name, value in (("created_at", iso), ("eventTime", iso), ("timestamp_ms", "EPOCHMS"), ("ts_utc", iso)):
            form = f'{{"op":"OP","who":"WHO","{name}":{value}}}'
            self.expect(2, stamped([0, 2, 1, 3], form=form), "a.log:3 [time-goes-back]")
            self.expect(0, stamped([2, 3, 0, 1], form=form))

    def test_a_date_that_is_data_is_no_stamp(self) -> None:
        self.expect(0, stamped([0, 2, 1, 3], form='{"op":"OP","who":"WHO","expires_at":"%Y-%m-%dT%H:%M:%SZ"}'))
        self.write(mapping(LOCK_RULES.replace("event.op", 'event.created_at # "" /\\ event.op')))
        self.expect(0, stamped([0, 2, 1, 3], form='{"op":"OP","who":"WHO","created_at":"%Y-%m-%dT%H:%M:%SZ"}'))


class IgnoredLines(LogTest):
    def test_an_ignored_line_does_not_free_the_steps_around_it(self) -> None:
        wrong = [GOOD[0], GOOD[2], TICK, GOOD[1], GOOD[3]]
        right = [GOOD[0], GOOD[1], TICK, GOOD[2], GOOD[3]]
        for keys in ("", 'Entities == IF event.op = "tick" THEN {} ELSE {"key"}\n'):
            self.write(mapping(LOCK_RULES + NOISE + keys, BY_STAMPS))
            for tick in (4, 6):
                self.expect(1, stamped([0, 5, tick, 5, 9], wrong), "a.log:2")
                self.expect(0, stamped([0, 5, tick, 5, 9], right))

    def test_an_ignored_line_does_not_open_a_run_again(self) -> None:
        fields = '[kind |-> IF event.op = "stop" THEN "end" ELSE "step"]'
        freed = 'Freed == holder # "nobody" ~> holder = "nobody"\n'
        self.write({"Lock.tla": LOCK["Lock.tla"].replace("====", freed + "===="),
                    "Lock.cfg": LOCK["Lock.cfg"] + "PROPERTY Freed\n"})
        for keys in ("", 'Entities == IF event.who = "" THEN {} ELSE {"key"}\n'):
            self.write(mapping(LOCK_RULES + NOISE + keys, fields))
            for events, options, exit_code in (([*GOOD, ("stop", ""), TICK], ["--require-end"], 0),
                                               ([*GOOD[:3], ("stop", ""), TICK], [], 1),
                                               ([*GOOD[:2], ("stop", ""), *GOOD[2:], TICK], ["--require-end"], 2)):
                self.write({"a.log": json_lines({"op": op, "who": who} for op, who in events)})
                self.check(exit_code, "a.log", "--map", "M.tla", "--strict", *options)

    def test_declared_noise_does_not_crowd_an_undescribed_line_out_of_the_report(self) -> None:
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.who = "cron"\n' + SKIPS))
        noise = lines("op=OP who=WHO", [("job" + letter, "cron") for letter in "abcdefghijklmnopqrstuvwxyz"] * 2)
        self.expect(0, noise + lines("op=OP who=WHO", GOOD) + "op=steal who=bob from=ann\n",
                    'ignored 1 line with op = "steal"', "ignored 44 more", options=["--show-ignored"])

    def test_a_line_that_differs_in_case_or_by_a_blank_is_similar(self) -> None:
        self.write(mapping('Mapping == \\/ Matches(event.text, "^ann took it$") /\\ Acquire("ann")\n'
                           '           \\/ Matches(event.text, "^ann freed it$") /\\ Release("ann")\n' + SKIPS,
                           extends="Lock, Kelpie"))
        for last in ("ann freed it ", "Ann freed it"):
            self.expect(2, f"ann took it\nann freed it\n{last}\n", "a.log:3", "[similar-line]")
        self.expect(0, "ann took it\nann freed it\nann went home\n")

    def test_the_properties_of_an_error_of_node_js_continue_its_record(self) -> None:
        self.write(mapping(LOCK_RULES + 'OtherLines == "error"\nIgnoredLines == Matches(event.text, "failed")',
                           extends="Lock, Kelpie"))
        error = "2026-03-01 10:00:00 ERROR failed Error: busy\n    at take (/srv/locks.js:41:9) {\n  errno: -16\n}\n"
        self.expect(0, stamped([0]) + error + stamped([1], GOOD[1:]))
        self.expect(3, stamped([0]) + "}\n" + stamped([1], GOOD[1:]))

    def test_the_cause_of_an_exception_is_no_step(self) -> None:
        trace = "java.lang.IllegalStateException: retry\nCaused by: a.Rejected: Request(op=acquire, who=bob)\n" \
                "\tat a.B.run(B.java:1)\n"
        form = '{"op":"OP","who":"WHO"}'
        self.expect(0, lines(form, GOOD[:1]) + trace + lines(form, GOOD[1:]), strict=False)

    def test_a_header_with_constants_under_log_fields(self) -> None:
        self.write(mapping(LOCK_RULES + SKIPS))
        header = {"format": "kelpie.trace/1"}
        steps = lines('{"op":"OP","who":"WHO"}', GOOD)
        self.expect(0, json.dumps({"header": header}) + "\n" + steps)
        self.expect(2, json.dumps({"header": {**header, "constants": {"N": 1}}}) + "\n" + steps, "a.log:1", "constants")


class Files(LogTest):
    def test_an_empty_file_hides_nothing(self) -> None:
        self.expect(0, {"a.log": stamped([0, 1]), ".gitkeep": ""})
        self.expect(2, {"a.log": stamped([0, 1]), "notes": "x"}, "[unread-file]")

    def test_numbered_parts_have_one_end_and_a_file_without_steps_needs_none(self) -> None:
        fields = '[clock_error |-> 0, kind |-> IF event.op = "stop" THEN "end" ELSE "step"]'
        self.write(mapping(LOCK_RULES + NOISE, fields),
                   {"run/api.1.log": stamped([0]), "run/api.2.log": stamped([2, 3], GOOD[1:]),
                    "run/api.3.log": stamped([5, 6], [GOOD[3], ("stop", "")]), "run/access.log": stamped([1], [TICK])})
        command = ("run", "--map", "M.tla", "--strict", "--require-end")
        self.check(0, *command)
        self.write({"run/api.1.log": stamped([0, 4], [GOOD[0], TICK])})  # so it is a process beside the others
        self.check(2, *command)

    def test_xml_is_named(self) -> None:
        for keys in ("", "Entities == {event.who}\n"):
            self.write(mapping(LOCK_RULES + keys))
            self.expect(3, '<?xml version="1.0"?>\n<log>\n<event kind="acquire"/>\n</log>\n', "is XML", name="a.xes")

    def test_dropped_events_of_a_span_matter_if_the_mapping_reads_events(self) -> None:
        def spans(dropped: int) -> str:
            records = [{"name": op, "startTimeUnixNano": str((EPOCH + i) * 10**9), "droppedEventsCount": dropped,
                        "endTimeUnixNano": str((EPOCH + i) * 10**9), "events": [{"name": op}]}
                       for i, (op, _) in enumerate(GOOD[:2])]
            return json.dumps({"resourceSpans": [{"scopeSpans": [{"spans": records}]}]}) + "\n"
        for field, exit_code in (("event.name", 0), ("event.events[1].name", 2)):
            self.write(mapping(LOCK_RULES.replace("event.op", field).replace("event.who", '"ann"')))
            self.expect(0, spans(0))
            self.expect(exit_code, spans(73))


class Traces(EvidenceTest):
    def test_an_answer_after_a_timeout(self) -> None:
        call = {"kind": "call", "operation": "p", "action": "Release", "args": ["bob"]}
        events = [{"action": "Acquire", "args": ["ann"]}, {"action": "Release", "args": ["ann"]}, call,
                  {"kind": "return", "operation": "p", "outcome": "unknown"}]
        self.write(LOCK, {"a.jsonl": json_lines(events),
                          "b.jsonl": json_lines([*events, {"kind": "return", "operation": "p", "outcome": "ok"}])})
        self.check(0, "a.jsonl", "--spec", "Lock.tla", "--strict")
        self.assertRegex(self.check(2, "b.jsonl", "--spec", "Lock.tla", "--strict"), r"b.jsonl:5: .*\[unpaired-return")

    def test_a_listed_specification_that_no_folder_has(self) -> None:
        events = [{"header": {"format": "kelpie.trace/1", "specs": ["Lock", "Latch"]}},
                  {"action": "Acquire", "args": ["ann"], "spec": "Lock"},
                  {"action": "Release", "args": ["ann"], "spec": "Lock"}, {"action": "Open", "spec": "Latch"}]
        self.write({f"specs/{name}": text for name, text in LOCK.items()}, {"t.jsonl": json_lines(events)})
        self.assertRegex(self.check(2, "t.jsonl", "--spec", "specs", "--strict"), r'"Latch".*\[unchecked-claim')
        self.check(0, "t.jsonl", "--spec", "specs/Lock.tla", "--strict")

    def test_a_draft_takes_no_bound_from_the_log_under_test(self) -> None:
        def tries(count: int) -> str:
            return "".join(f"op=try n={n}\n" for n in range(1, count + 1)) + "op=reset\n"
        self.write({"Retry.tla": "---- MODULE Retry ----\nEXTENDS Naturals\nCONSTANT MaxTries\nVARIABLE tries\n"
                                 "Init == tries = 0\nTry(n) == n = tries + 1 /\\ tries' = n\nReset == tries' = 0\n"
                                 "Next == Reset \\/ \\E n \\in 1..MaxTries : Try(n)\n====\n",
                    "good.log": tries(1) + tries(3) + tries(2), "bad.log": tries(7)})
        self.run_verb(0, "init", "good.log", "--spec", "Retry.tla")
        self.check(0, "good.log", "--map", "RetryMap.tla")
        self.assertIn("bad.log:4", self.check(1, "bad.log", "--map", "RetryMap.tla"))

    def test_a_draft_takes_no_modulus_and_no_stated_limit_from_the_log_under_test(self) -> None:
        def ticks(count: int, head: str = "") -> str:
            return head.format(count) + "".join(f"op=tick count={n}\n" for n in range(1, count + 1))
        for step, head in (("count' = (count + 1) % Limit", ""),
                           ("count < Limit /\\ count' = count + 1", "op=start limit={}\n")):
            for old in self.folder.glob("ClockMap.*"):
                old.unlink()
            self.write({"Clock.tla": "---- MODULE Clock ----\nEXTENDS Naturals\nCONSTANT Limit\nVARIABLE count\n"
                                     f"Init == count = 0\nTick == {step}\nNext == Tick\n====\n",
                        "Clock.cfg": "INIT Init\nNEXT Next\nCONSTANT Limit = 3\n",
                        "good.log": ticks(9, head), "bad.log": ticks(14, head)})
            self.run_verb(0, "init", "good.log", "--spec", "Clock.tla")
            self.check(0, "good.log", "--map", "ClockMap.tla")
            self.assertIn("violated", self.check(1, "bad.log", "--map", "ClockMap.tla"))


if __name__ == "__main__":
    unittest.main()
