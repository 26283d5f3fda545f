"""LineTime, EntityTick, and entities that sleep through the ticks which only set their clocks."""

import datetime
import json
import random
import re
import signal
import subprocess
import unittest
from typing import Any

from evidence_fixture import BIN, EvidenceTest, json_lines, mapping, run_verb
from seeds import assert_decided, for_each_seed
from entities.spark.spark_fixture import compact_json
from entities.spark.spark_stages import StagesTest

Line = dict[str, Any]

EARLY = "EntityStart == LineNumber < 9999 /\\ "
HOLD = r"""---- MODULE Hold ----
EXTENDS Integers
VARIABLES phase, began, now
vars == <<phase, began, now>>
Keep == UNCHANGED <<phase, began>>
Age == now - began
Init == phase = "none" /\ began = 0 /\ now = 0
Tick(t) == {tick}
Begin == phase \in {{"none", "done"}} /\ phase' = "held" /\ began' \in {began} /\ UNCHANGED now
Renew == phase = "held" /\ began' = now /\ UNCHANGED <<phase, now>>
Settle == phase = "held" /\ {settle} /\ phase' = "done" /\ UNCHANGED <<began, now>>
Sweep == phase = "expired" /\ phase' = "done" /\ UNCHANGED <<began, now>>
Expire == phase = "held" /\ Age >= 7 /\ phase' = "expired" /\ UNCHANGED <<began, now>>
Skip(t) == now' = now + t /\ Keep
Next == Begin \/ Renew \/ Settle \/ Sweep \/ Expire \/ Skip(1) \/ \E t \in {times} : Tick(t)
InTime == {invariant}
Steps == {steps}
====
"""
PLAIN = {"tick": "t >= now /\\ now' = t /\\ Keep", "began": "{now}", "settle": "TRUE", "times": "Nat",
         "invariant": 'phase = "held" => now <= began + 300', "steps": "[][TRUE]_vars"}
RULES = r"""IgnoredLines == event.op = "ping"
Mapping ==
  \/ event.op = "begin" /\ Begin
  \/ event.op = "renew" /\ Renew
  \/ event.op = "settle" /\ Settle
  \/ event.op = "sweep" /\ Sweep
"""
TICK_RULES = RULES + '  \\/ event.op = "tick" /\\ Tick(event.t)\n  \\/ event.op = "skip" /\\ Skip(1)\n'
BY_STAMP = 'Entities == {event.id}\nEntityTick == Tick(LineTime)\nEntityDone == phase = "done"\n'
ALL = 'Entities == IF event.op \\in {"tick", "skip"} THEN AllEntities ELSE {event.id}\n'
NEIGHBORS = ("k0", "k5", "k48")  # keys of one partition of the table
CHECK = ("t.log", "--map", "M.tla")
ACCEPT_LATE = ("--accept-doubt", "behind-clock")
EITHER_ORDER = ("--accept-doubt", "time-goes-back")  # for steps of one entity whose stamps contradict the file
EXPIRING = ("now' = t /\\ IF phase = \"held\" /\\ t > began + {n} THEN phase' = \"expired\" /\\ UNCHANGED began "
            "ELSE Keep")

# {n} is a drawn number.
FORMS = {
    "tick": ["now' = t /\\ Keep", "t >= now /\\ now' = t /\\ Keep", "now' = t /\\ now < now' /\\ Keep", EXPIRING,
             "now' = t /\\ Keep /\\ (phase = \"held\" => t <= began + {n})",
             "now' = t /\\ Keep /\\ (phase = \"held\" => now < began + {n})",
             "now' = t /\\ Keep /\\ (phase = \"held\" => t - now <= 3)",
             "now' = t /\\ Keep /\\ (phase = \"done\" => t # began + {n})",
             "now' = t /\\ (Keep \\/ (phase = \"held\" /\\ t = began + {n} /\\ phase' = \"expired\" /\\ began' = now))",
             "LET late == phase = \"held\" /\\ began + {n} <= t IN now' = t /\\ UNCHANGED phase /\\ "
             "began' = (CASE late -> now [] OTHER -> began)"],
    "began": ["{{now}}", "{{now}}", "{{now, now + 2}}"],
    "settle": ["TRUE", "TRUE", "Age >= 2", "Age < {n}"],
    "times": ["Nat", "Nat", "0..(30 + {n})", "Int"],
    "invariant": ["TRUE", 'phase = "held" => now <= began + {n}', 'phase # "held" \\/ {n} > Age',
                  'phase = "held" => began + {n} # now', '\\A d \\in {{3, {n}}} : phase = "done" => Age # d + 5',
                  'phase = "held" => now \\in (began - 2)..(began + {n})', 'phase = "held" => now >= began - 2',
                  'phase = "held" => Age \\div 2 <= {n}', 'phase = "expired" => ~(began < now - 2 * {n})'],
    "steps": ["[][TRUE]_vars", "[][TRUE]_vars", "[][now' >= now]_now",
              "[][phase = \"held\" => now' - began' < {n}]_vars", '[](phase = "held" => [](Age # {n} + 4))'],
}


def stamp(second: float) -> str:
    return (datetime.datetime(2025, 3, 1) + datetime.timedelta(seconds=second)).isoformat(timespec="milliseconds") + "Z"


def stamped(*lines: tuple[float, str, str]) -> str:
    return compact_json({"ts": stamp(second), "op": op, "id": key} for second, op, key in lines)


def holds(count: int, unpaid: range) -> list[tuple[float, str, str]]:
    """One begins each second, and is settled 20 seconds later."""
    return [line for t in range(count) for line in
            [(t, "begin", f"h{t}"), *([(t, "settle", f"h{t - 20}")] if t >= 20 and t - 20 not in unpaid else [])]]


def files(declarations: str = BY_STAMP + RULES, **forms: str) -> dict[str, str]:
    return {**mapping(declarations, extends="Hold, Kelpie"), "Hold.tla": HOLD.format(**{**PLAIN, **forms}),
            "Hold.cfg": "INIT Init\nNEXT Next\nINVARIANT InTime\nPROPERTY Steps\n"}


def failures_of(result: dict[str, Any]) -> dict[str, int]:
    return {one["entity"]: one["line"] for one in result["entities"]["failures"]}


class LineTime(EvidenceTest):
    def assert_times(self, name: str, text: str, times: list[int], operator: str = "LineTime",
                     log_fields: str | None = "<<>>") -> None:
        spec = "---- MODULE S ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = n + 1\n====\n"
        for shift, exit_code in (0, 0), (1, 1):
            rule = f"Mapping == Next /\\ {operator} = <<{', '.join(map(str, times))}>>[n'] + {shift}"
            self.write(mapping(rule, log_fields, "S, Kelpie"),
                       {"S.tla": spec, "S.cfg": "INIT Init NEXT Next", name: text})
            self.check(exit_code, name, "--map", "M.tla")

    def test_the_stamps_of_json_text_and_tables(self) -> None:
        day = 1740787200
        text = stamped((0.9, "a", "x"), (61.25, "b", "x"))
        self.assert_times("a.log", text, [day, day + 61])
        self.assert_times("a.log", text, [day, day + 61], log_fields=None)
        self.assert_times("a.log", text, [day * 1000 + 900, day * 1000 + 61250], "LineTimeMs")
        self.assert_times("a.log", json_lines([{"ts": day * 1000 + 5}, {"ts": day * 1000 + 2005}]), [day, day + 2])
        self.assert_times("a.log", "23:59:58 INFO a=1\n00:00:03 INFO a=2\n", [86398, 86403])
        self.assert_times("a.csv", "case,time:timestamp\n1,2025-03-01 01:00:00.5+01:00\n2,2025-04-01 02:00:00+02:00\n",
                          [day, day + 31 * 86400], log_fields='[node |-> "one", seq |-> event.case]')

    def test_a_declared_stamp_goes_before_a_found_one(self) -> None:
        lines = json_lines([{"ts": stamp(0), "paid": stamp(7)}, {"ts": stamp(1), "paid": stamp(9)}])
        self.assert_times("a.log", lines, [1740787207, 1740787209],
                          log_fields="[time |-> event.paid, clock_error |-> 0]")

    def test_a_declared_stamp_may_lack_seconds(self) -> None:
        fields = "[time |-> event.on, clock_error |-> 0]"
        for first, second in (("2025-03-01 00:01", "2025-03-01 00:03"), ("2025-03-01T01:01+01:00", "2025-03-01T00:03Z"),
                              ("01.03.2025 00:01", "01.03.2025 00:03:00")):
            self.assert_times("a.log", json_lines([{"on": first}, {"on": second}]), [1740787260, 1740787380],
                              log_fields=fields)
        self.write(files(), mapping(BY_STAMP + RULES, fields, "Hold, Kelpie"),
                   {"t.log": json_lines([{"on": "01.03.25 00:01", "op": "begin", "id": "a"}])})
        self.assertIn('its `time` of LogFields, "01.03.25 00:01", is not', self.check(3, *CHECK))

    def test_a_choice_between_two_stamps_is_a_doubt(self) -> None:
        def write(*names: str, declarations: str = BY_STAMP + RULES) -> None:
            rows = [(stamp(0), "a", "begin", stamp(0)), (stamp(0), "a", "settle", stamp(900))]
            self.write(files(declarations), {"t.csv": "".join(
                ",".join(row) + "\n" for row in [(names[0], "id", "op", names[1]), *rows])})

        for own, other in ("created_at", "event_time"), ("case:startdate", "time:timestamp"), ("date", "timestamp"):
            with self.subTest(own=own):
                write(own, other)
                self.assertRegex(self.check(2, "t.csv", *CHECK[1:]),
                                 f"t.csv:3: LineTime is the field `{own}`, but `{other}` .*guessed-time")
        lines = [{"created_at": stamp(0), "id": "a", "op": "begin", "event_time": stamp(9)}]
        self.write({"t.log": json_lines(lines)})
        self.assertIn("in doubt: guessed-time", self.check(2, *CHECK))
        for own in "timestamp", "time:timestamp", "event_time":
            write(own, "expires")
            self.assertNotIn("guessed-time", self.check(0, "t.csv", *CHECK[1:]))
        reads_due = '  \\/ event.op = "x" /\\ event.due # "" /\\ Renew\n'
        write("created_at", "due", declarations=BY_STAMP + RULES + reads_due)
        self.assertNotIn("guessed-time", self.check(0, "t.csv", *CHECK[1:]))
        write("created_at", "event_time")
        self.write(mapping(BY_STAMP + RULES, "[time |-> event.event_time]", "Hold, Kelpie"))
        self.assertNotIn("guessed-time", self.check(1, "t.csv", *CHECK[1:]))

    def test_a_line_without_a_stamp_is_an_error_if_a_rule_takes_it(self) -> None:
        self.write(files(), {"t.log": stamped((0, "begin", "a")) + json_lines([{"op": "ping"}])})
        self.check(0, *CHECK)
        self.write({"t.log": stamped((0, "begin", "a")) + json_lines([{"op": "settle", "id": "a"}])})
        self.assertRegex(self.check(3, *CHECK), r"(?s)t.log:2.*no time stamp")

    def test_a_tick_is_never_ignored(self) -> None:
        tick = "EntityTick == Tick(LineTime)\n"
        for end, exit_code in (300, 0), (301, 1):
            self.write(files(tick + RULES), {"t.log": stamped((0, "begin", "a"), (end, "settle", "a"))})
            self.assertIn("add Entities == {1}", self.check(3, *CHECK))
            for keys in "{1}", '{"all"}', "1..1":
                self.write(files(f"{tick}Entities == {keys}\n{RULES}"))
                self.check(exit_code, *CHECK)
        self.write({"Outer.tla": "---- MODULE Outer ----\nEXTENDS Hold, M\n====\n"})
        self.check(1, "t.log", "--map", "Outer.tla", "--spec", "Hold.tla")

    def test_a_definition_of_the_user_goes_first(self) -> None:
        own = "LineTime == event.t\nEntityTick == Begin\nEntities == {event.id}\n"
        self.write(files(own + "Mapping == Tick(LineTime) \\cdot EntityTick"),
                   {"t.log": json_lines([{"id": "a", "t": 1}, {"id": "b", "t": 900}])})
        self.check(0, *CHECK)


class Deadlines(EvidenceTest):
    UNPAID = ((0, "begin", "a"), (1, "begin", "b"), (300.9, "settle", "b"), (301, "ping", ""), (400, "settle", "a"))

    def test_the_report_has_the_line_that_begins_the_deadline_and_the_one_that_passes_it(self) -> None:
        self.write(files(), {"t.log": stamped(*self.UNPAID)})
        (cause,) = self.check_json(1, *CHECK)["entities"]["causes"]
        self.assertIn("Tick: the invariant InTime does not hold", cause["title"])
        example = cause["example"]
        self.assertEqual((example["entity"], [one["line"] for one in example["lines"]]), ("a", [1, 4]))
        self.assertEqual(self.check_json(1, *CHECK, "--entity", "a")["entities"]["failures"][0]["line"], 4)
        self.check(0, *CHECK, "--entity", "b")

    def test_a_guard_and_an_expiry(self) -> None:
        guard = PLAIN["tick"] + ' /\\ (phase = "held" => t <= began + 300)'
        for tick, line in (guard, 4), (EXPIRING.format(n=300), 5):
            self.write(files(tick=tick, invariant="TRUE"), {"t.log": stamped(*self.UNPAID)})
            result = self.check_json(1, *CHECK)
            self.assertEqual(failures_of(result), {"a": line})
            self.assertNotIn("every-tick", str(result["doubts"]))

    def test_an_action_of_all_entities_is_seen_even_if_none_has_begun(self) -> None:
        self.write(files(ALL + "EntityTick == Tick(LineTime)\n" + TICK_RULES),
                   {"t.log": stamped((0, "skip", ""), (0.1, "begin", "a"), (0.2, "settle", "a"))})
        for jobs in "13":
            coverage = self.check_json(0, *CHECK, "--jobs", jobs)["coverage"]
            self.assertEqual((coverage["Skip"], coverage["Tick"]), (1, 1))

    def test_the_coverage_is_the_same_on_any_number_of_threads_if_init_is_infinite(self) -> None:
        spec = files(ALL + "EntityTick == Tick(LineTime)\n" + TICK_RULES)
        spec["Hold.tla"] = spec["Hold.tla"].replace("began = 0", "began \\in Nat")
        pings = [(t, "ping", "") for t in range(1, 40)]
        self.write(spec, {"t.log": stamped((0, "skip", ""), *pings, (40, "begin", "a"))})
        one, three = (self.check_json(0, *CHECK, "--jobs", jobs)["coverage"] for jobs in "13")
        self.assertEqual((one, one["Skip"]), (three, 1))

    def test_a_tick_of_another_form_is_refused(self) -> None:
        for tick in "Tick(now + 1)", "Tick(LineTime) /\\ Keep", "Begin":
            self.write(files(f"Entities == {{event.id}}\nEntityTick == {tick}\n" + RULES),
                       {"t.log": stamped(*self.UNPAID)})
            self.assertIn("EntityTick does not apply", self.check(3, *CHECK))

    def test_ticks_cost_steps_only_where_something_falls_due(self) -> None:
        lines = holds(600, range(100, 101))
        for forms in {}, {"tick": EXPIRING.format(n=300), "invariant": 'phase = "expired" => Age < 310'}:
            self.write(files(**forms), {"t.log": stamped(*lines)})
            result = self.check_json(1, *CHECK, "--max-entities", "4096")
            self.assertEqual(list(failures_of(result)), ["h100"])
            self.assertLess(result["coverage"]["Tick"], len(lines))

    def use_times(self, declarations: str, config: str) -> None:
        spec = files(times="Times")
        spec["Hold.tla"] = spec["Hold.tla"].replace("Init ==", f"{declarations}\nInit ==")
        self.write(spec, {"Hold.cfg": f"{spec['Hold.cfg']}CONSTANT {config}\n", "t.log": stamped(*self.UNPAID)})

    def test_entities_sleep_if_the_model_file_gives_the_times(self) -> None:
        for declarations, config in (("CONSTANT Times", "Times <- Nat"), ("CONSTANT Times", "Times <- Int"),
                                     ("Times == 0..3", "Times <- Nat"),
                                     ("CONSTANT Times, Last\nAll == 0..Last", "Times <- All Last = 2000000000"),
                                     ("CONSTANT Times, Any\nAll == Any", "Times <- All Any <- Nat")):
            self.use_times(declarations, config)
            result = self.check_json(1, *CHECK)
            self.assertEqual(failures_of(result), {"a": 4}, config)
            self.assertNotIn("every-tick", str(result["doubts"]), config)

    def test_one_missed_deadline_is_found_among_many_if_the_model_file_gives_the_times(self) -> None:
        self.use_times("CONSTANT Times", "Times <- Nat")
        lines = holds(5000, range(4000, 4001))
        self.write({"t.log": stamped(*lines)})
        result = self.check_json(1, *CHECK)
        self.assertEqual(list(failures_of(result)), ["h4000"])
        self.assertLess(result["coverage"]["Tick"], len(lines))

    def test_the_times_of_a_header_replace_those_of_the_model_file(self) -> None:
        self.use_times("CONSTANT Times", "Times <- Nat")
        self.write(mapping(ALL + TICK_RULES, None, "Hold, Kelpie"))
        lines = [{"op": "begin", "id": "a"}, *({"op": "tick", "t": t} for t in range(1, 5)), {"op": "renew", "id": "a"}]
        for times, exit_code in ([1, 2, 3, 4], 0), ([1, 2, 4], 1):
            header = {"header": {"format": "kelpie.trace/1", "constants": {"Times": {"#set": times}}}}
            self.write({"t.jsonl": json_lines([header, *lines])})
            result = self.check_json(exit_code, "t.jsonl", *CHECK[1:])
            self.assertEqual(failures_of(result).get("a"), 5 if exit_code else None)

    def test_times_that_are_no_interval_are_the_place_of_the_note(self) -> None:
        self.use_times("CONSTANT Times\nAll == Nat \\ {7}", "Times <- All")
        lines = (self.folder / "Hold.tla").read_text().splitlines()
        number = next(i for i, line in enumerate(lines, 1) if line.startswith("Next"))
        self.assertRegex(self.check(1, *CHECK), rf"Hold.tla:{number}: .*Tick.*\[every-tick]")

    def test_ticks_do_not_crowd_the_lines_of_an_entity_out_of_its_report(self) -> None:
        idle = [(50, "renew", "a"), *((t, "ping", "") for t in range(1, 400, 14))]
        busy = [*((t + 0.5, "renew", "a") for t in range(1, 13)), *((t, "ping", "") for t in (*range(1, 13), 400))]
        for lines, invariant, renewal_count in (idle, 'phase = "held" => Age \\div 60 < 5', 1), (busy, "Age < 300", 12):
            self.write(files(invariant=f"phase # \"none\" => ({invariant})"),
                       {"t.log": stamped((0, "begin", "a"), *sorted(lines))})
            text = self.check(1, *CHECK)
            counts = [text.count(words) for words in ('"op":"begin"', '"op":"renew"', "the time of {")]
            self.assertEqual(counts, [1, renewal_count, 1], text)

    def test_an_unknown_use_of_the_clock_is_checked_at_each_tick_and_noted(self) -> None:
        self.write(files(invariant='phase = "held" => Age \\div 60 < 5'), {"t.log": stamped(*self.UNPAID)})
        result = self.check_json(1, *CHECK)
        self.assertEqual(failures_of(result), {"a": 3})
        self.assertIn("every-tick", [doubt["code"] for doubt in result["doubts"]])

    def test_a_line_that_is_a_little_late_may_precede_the_tick(self) -> None:
        for second, exit_code in (300.5, 0), (301.5, 1):
            lines = stamped((0, "begin", "a"), (301.2, "begin", "b"), (302, "ping", ""), (second, "settle", "a"))
            self.write(files())
            self.check(exit_code, "/dev/stdin", *CHECK[1:], "--checkpoint", "c", input=lines)

    def test_no_line_happens_before_its_own_time(self) -> None:
        by_case = stamped((9000, "begin", "b"), (9001, "settle", "b"), (0, "begin", "a"), (9000, "settle", "a"))
        late = stamped((0, "begin", "a"), (9002, "begin", "b"), (9000, "settle", "a"))
        same_second = stamped((0, "begin", "a"), (301.8, "begin", "b"), (301.2, "settle", "a"))
        self.write({"late.log": late, "second.log": same_second, "case.log": by_case,
                    "two/1.log": stamped((0.5, "begin", "b"), (1, "settle", "b"), (900, "begin", "b")),
                    "two/2.log": stamped((0, "begin", "a"), (900, "settle", "a"))})
        expiring = {"tick": EXPIRING.format(n=300), "invariant": "TRUE"}
        for forms in {}, {"tick": "t > now /\\ now' = t /\\ Keep"}, expiring:
            self.write(files(**forms))
            for log, fields in (("late.log", "<<>>"), ("second.log", "<<>>"), ("two", "<<>>"),
                                ("case.log", "[clock_error |-> 0]"), ("late.log", "[clock_error |-> 3]")):
                with self.subTest(forms=forms, log=log, fields=fields):
                    self.write(mapping(BY_STAMP + RULES, fields, "Hold, Kelpie"))
                    self.assertEqual(list(failures_of(self.check_json(1, log, *CHECK[1:]))), ["a"])

    def test_law_lines_that_are_a_little_late_miss_the_deadlines_of_the_sorted_log(self) -> None:
        def law(seed: int) -> None:
            draw = random.Random(seed)
            lines, expected = [], set()
            for number in range(12):
                begin, wait = 1000 * number, draw.choice([20, 298, 300, 301, 302, 700])
                lines += [(begin, "begin", f"h{number}"), (begin + wait + draw.choice([0, 0.5, 1, 4]), "ping", ""),
                          (begin + wait, "settle", f"h{number}")]
                expected |= {f"h{number}"} if wait > 300 else set()
            self.write(files(), mapping(BY_STAMP + RULES, draw.choice(["<<>>", "[clock_error |-> 4]"]), "Hold, Kelpie"),
                       {"t.log": stamped(*lines)})
            self.assertEqual(set(failures_of(self.check_json(1 if expected else 0, *CHECK))), expected)

        for_each_seed(self, 10, law)

    def test_a_line_far_behind_the_time_of_the_log_is_a_doubt(self) -> None:
        by_case = (9000, "begin", "a"), (9001, "settle", "a"), (0, "begin", "b"), (900, "settle", "b")
        stamp_ahead = (0, "ping", ""), (9e8, "ping", ""), (1, "begin", "b"), (900, "settle", "b")
        by_number = json_lines([{"t": t, "op": op, "id": key} for t, op, key in by_case])
        for text, time in (stamped(*by_case), "LineTime"), (stamped(*stamp_ahead), "LineTime"), (by_number, "event.t"):
            self.write(files(BY_STAMP.replace("LineTime", time) + RULES), {"t.log": text})
            for options in (), ("--jobs", "2"), ("--checkpoint", "c"):
                with self.subTest(text=text, options=options):
                    self.assertRegex(self.check(2, *CHECK, *options), r"t.log:3: .*t.log:2, .*\[behind-clock]")
        self.write(files(), mapping(BY_STAMP + RULES, "[clock_error |-> 0]", "Hold, Kelpie"),
                   {"t.log": stamped(*by_case)})
        self.assertEqual(failures_of(self.check_json(1, *CHECK)), {"b": 4})

    def test_ignored_lines_are_sorted_too(self) -> None:
        lines = (0, "begin", "a"), (60, "settle", "a"), (1800, "ping", "a"), (30, "begin", "b"), (120, "settle", "b")
        self.write(files(), mapping(BY_STAMP + RULES, "[clock_error |-> 0]", "Hold, Kelpie"),
                   {"t.log": stamped(*lines), "late.log": stamped(*lines[:4]), "logs/a.log": stamped(*lines),
                    "logs/b.log": stamped((900, "ping", "c"), (5, "begin", "c"), (6, "settle", "c"))})
        for log, exit_code in ("t.log", 0), ("logs", 0), ("late.log", 1):
            self.check(exit_code, log, *CHECK[1:])

    def failures_in_one_pass(self, exit_code: int, *lines: tuple[float, str, str]) -> set[str]:
        """A pipe with a checkpoint gets no second check."""
        result = self.check_json(exit_code, "/dev/stdin", *CHECK[1:], "--checkpoint", "c", input=stamped(*lines))
        self.assertEqual({doubt["code"] for doubt in result["doubts"]} & {"behind-clock", "time-goes-back"}, set())
        return set(failures_of(result))

    def test_a_deadline_begins_at_the_time_of_a_late_line(self) -> None:
        first_line = (4, "ping", ""), (0, "begin", "a")
        new_entity = (-9, "ping", ""), (2, "ping", ""), *first_line
        sleeper = (-50, "begin", "a"), (4, "ping", ""), (0, "renew", "a")
        retired = (-50, "begin", "a"), (-40, "settle", "a"), (-9, "ping", ""), *first_line
        two_late_lines = (-9, "ping", ""), (3, "ping", ""), (-1, "begin", "a"), (0, "renew", "a")
        for lines in first_line, new_entity, sleeper, retired, two_late_lines:
            with self.subTest(lines=lines):
                self.write(files())
                self.assertEqual(self.failures_in_one_pass(1, *lines, (301, "settle", "a")), {"a"})
                self.failures_in_one_pass(0, *lines, (300, "settle", "a"))
                self.write(files(settle="Age >= 9"))
                self.failures_in_one_pass(0, *lines, (9, "settle", "a"))
                self.failures_in_one_pass(1, *lines, (8, "settle", "a"))

    def test_a_late_line_may_begin_a_deadline_that_has_passed(self) -> None:
        self.write(files(invariant='phase = "held" => Age <= 2'),
                   {"t.log": stamped(*((t, "ping", "") for t in range(1, 5)), (0, "begin", "a"))})
        self.assertEqual(failures_of(self.check_json(1, *CHECK)), {"a": 3})

    def test_a_late_line_may_precede_the_tick_that_expires_its_entity_and_later_ones(self) -> None:
        self.write(files(tick=EXPIRING.format(n=10), invariant="TRUE"))
        for last, options in (13, ()), (60, ACCEPT_LATE + EITHER_ORDER):
            lines = stamped((0, "begin", "a"), *((t, "ping", "") for t in (10, 11, 12, last)), (9.5, "settle", "a"))
            self.check(0, "/dev/stdin", *CHECK[1:], "--checkpoint", "c", *options, input=lines)

    def test_a_late_line_that_cannot_have_its_own_time_is_a_doubt(self) -> None:
        for lines in (((-9, "begin", "a"), (4, "skip", ""), (0, "skip", "")),
                      ((-9, "begin", "a"), (4, "renew", "a"), (0, "skip", "")),
                      ((-9, "ping", ""), (4, "ping", ""), (4, "skip", ""), (0, "begin", "a")),
                      ((-9, "begin", "a"), (4, "renew", "a"), (0, "renew", "a"))):
            with self.subTest(lines=lines):
                self.write(files(ALL + "EntityTick == Tick(LineTime)\n" + TICK_RULES))
                one_pass = "/dev/stdin", *CHECK[1:], "--checkpoint", "c"
                output = self.check(0, *one_pass, *ACCEPT_LATE, *EITHER_ORDER, input=stamped(*lines))
                self.check(2, *one_pass, input=stamped(*lines))
                self.assertRegex(output, f":{len(lines)}: the time .*(behind-clock|time-goes-back)")

    def test_a_late_line_has_its_own_time_in_a_declared_order(self) -> None:
        for fields in "[seq |-> LineNumber]", "[time |-> event.ts, clock_error |-> 5]":
            declared = mapping(BY_STAMP + RULES, fields, "Hold, Kelpie")
            self.write(files(), declared)
            self.failures_in_one_pass(0, (4, "ping", ""), (0, "begin", "a"), (300, "settle", "a"))
            self.failures_in_one_pass(1, (4, "ping", ""), (0, "begin", "a"), (301, "settle", "a"))
            self.write(files(invariant='phase = "held" => Age <= 2'), declared,
                       {"t.log": stamped((4, "ping", ""), (0, "begin", "a"), (1, "settle", "a"))})
            self.assertNotIn("behind-clock", self.check(0, *CHECK, "--checkpoint", "c"))

    def test_a_late_line_may_precede_the_first_line_of_its_entity(self) -> None:
        for tick in PLAIN["tick"], "t > now /\\ now' = t /\\ Keep":
            self.write(files(tick=tick, settle="Age >= 2"))
            for begin, exit_code in (10, 0), (11, 0), (12, 1):
                lines = stamped((13, "settle", "a"), (begin, "begin", "a"))
                self.check(exit_code, "/dev/stdin", *CHECK[1:], "--checkpoint", "c", *EITHER_ORDER, input=lines)

    def test_an_entity_from_before_the_log_begins_at_its_first_line(self) -> None:
        start = EARLY + 'event.op # "begin" /\\ phase = "held" /\\ now = LineTime /\\ began = now\n'
        for init in "", 'LogInit == phase = "none" /\\ began = 0 /\\ now = LineTime\n':
            self.write(files(BY_STAMP + start + init + RULES))
            for first in 9, 12:
                lines = (10, "ping", ""), (11, "ping", ""), (first, "renew", "b")
                self.assertEqual(self.failures_in_one_pass(0, *lines, (first + 300, "settle", "b")), set())
                self.assertEqual(self.failures_in_one_pass(1, *lines, (first + 301, "settle", "b")), {"b"})

    def test_an_entity_from_before_the_log_may_begin_at_a_late_line(self) -> None:
        start = EARLY + 'event.op # "begin" /\\ phase = "held" /\\ now = LineTime /\\ began = now\n'
        self.write(files(BY_STAMP + start + RULES, settle="Age >= 2"))
        long_life = [(t, op, "b") for t in range(20, 120, 5) for t, op in ((t, "begin"), (t + 2, "settle"))]
        for exit_code, lines in (
                (0, [(13, "settle", "b"), (10, "renew", "b")]),
                (1, [(13, "settle", "b"), (12, "renew", "b")]),
                (0, [(13, "settle", "b"), (11, "renew", "b"), (10, "renew", "b")]),
                (0, [(13, "settle", "b"), (10, "renew", "b"), *long_life]),
                (1, [(13, "settle", "b"), (10, "renew", "b"), *long_life, (130, "renew", "b")]),
                # EntityStart does not allow the line that was read first.
                (0, [(13, "begin", "b"), (12, "settle", "b"), (10, "renew", "b"), (20, "settle", "b")]),
                (1, [(13, "begin", "b"), (12, "settle", "b"), (10, "renew", "b"), (320, "settle", "b")]),
                (1, [(13, "begin", "b"), (10, "renew", "b"), (9, "begin", "b"), (20, "settle", "b")])):
            for before in [], [(8, "ping", "")]:
                with self.subTest(lines=lines, before=before):
                    self.write({"t.log": stamped(*before, *lines)})
                    options = *EITHER_ORDER, "--accept-doubt", "runs-backwards"  # the stamps of some only decrease
                    self.check(exit_code, *CHECK, *options)
                    self.check(exit_code, *CHECK, *options, "--entity", "b")

    def test_entity_start_may_read_its_state_from_a_late_line(self) -> None:
        start = EARLY + 'phase = IF event.op = "sweep" THEN "expired" ELSE "none"\n'
        self.write(files("Entities == {event.id}\n" + start + RULES))
        for sweep, exit_code in (10, 0), (14, 1):
            self.write({"t.log": stamped((13, "begin", "b"), (sweep, "sweep", "b"))})
            self.check(exit_code, *CHECK, *EITHER_ORDER)

    def test_law_entities_from_before_the_log_violate_only_if_the_sorted_log_does(self) -> None:
        verdicts = []  # of the entities of the logs with late lines

        def law(seed: int) -> None:
            draw = random.Random(seed)
            lines = [(t, "ping", "") for t in range(60) if draw.random() < 0.3]
            for number in range(6):
                time = draw.randrange(10)
                for op in (["renew", "renew", "settle", "begin"] * 6)[draw.randrange(4):draw.choice([5, 7, 24])]:
                    lines.append((time, op, f"h{number}"))
                    time += draw.choice([1, 2, 2, 3, 3, 3, 4])
            start = EARLY + 'event.op # "begin" /\\ phase = "held" /\\ now = LineTime /\\ began = now - 3\n'
            forms = draw.choice([{"settle": "Age >= 2"}, {"invariant": 'phase = "held" => Age <= 3'},
                                 {"tick": "t > now /\\ now' = t /\\ Keep", "settle": "Age \\in 2..3"}])
            self.write(files(BY_STAMP + start + RULES, **forms))
            late = sorted(lines, key=lambda line: line[0] + (draw.choice([0, 0, 4]) if line[0] < 12 else 0))
            violating = []
            for order in sorted(lines), late:
                self.write({"t.log": stamped(*order)})
                result = run_verb(self.folder, "check", *CHECK, "--json", "--jobs", draw.choice("12"))
                failures = json.loads(result.stdout)["checks"][0]["entities"]["failures"]
                violating.append({one["entity"] for one in failures if one["verdict"] == "violates"})
            self.assertLessEqual(violating[1], violating[0], forms)
            verdicts.extend([*(one["verdict"] for one in failures), *["conforms"] * (6 - len(failures))])

        for_each_seed(self, 30, law)
        assert_decided(self, verdicts)

    def test_a_line_that_is_a_little_late_or_ignored_is_no_doubt(self) -> None:
        self.write(files(), {"t.log": stamped((10, "begin", "a"), (6, "begin", "b"), (0, "ping", "a"))})
        self.assertNotIn("behind-clock", self.check(0, *CHECK))

    def test_a_stamp_that_is_ahead_causes_no_violation(self) -> None:
        self.write(files(), {"t.log": stamped((0, "begin", "a"), (9e8, "ping", ""), (1, "settle", "a"))})
        self.assertRegex(self.check(0, *CHECK, *EITHER_ORDER), r"note: .*before that of.*\[settled-guess\]")
        self.assertRegex(self.check(2, *CHECK, *EITHER_ORDER, "--checkpoint", "c"), "in doubt: behind-clock")

    def test_an_entity_from_before_the_log(self) -> None:
        start = (EARLY + 'event.op # "begin" /\\ phase = "held" /\\ now = LineTime '
                 '/\\ began \\in {now - 5, now}\n')
        lines = [(0, "begin", "new"), (10, "renew", "old"), (20, "settle", "older")]
        self.write(files(BY_STAMP + start + RULES),
                   {"t.log": stamped(*lines, *((t, "ping", "") for t in range(21, 320)))})
        result = self.check_json(1, *CHECK)
        self.assertEqual(failures_of(result), {"new": 284, "old": 294})

    def test_entity_start_must_take_the_clock_from_the_line(self) -> None:
        log = {"t.log": stamped((0, "begin", "a"), (900, "settle", "a"))}
        for clock, exit_code in ("now \\in Nat", 3), ("now = 0", 3), ("TRUE", 3), ("now = LineTime", 1):
            start = EARLY + f'phase \\in {{"none", "held"}} /\\ began \\in Nat /\\ {clock}\n'
            self.write(files(BY_STAMP + start + RULES), log)
            self.assertEqual("now = LineTime, or" in self.check(exit_code, *CHECK), exit_code == 3)

    def test_an_unknown_beginning_fails_when_its_latest_deadline_passes(self) -> None:
        start = EARLY + 'event.op = "seen" /\\ phase = "held" /\\ now = LineTime /\\ began \\in 0..LineTime\n'
        seen = '  \\/ event.op = "seen" /\\ phase = "held"\n'
        lines = [(0, "seen", "old"), (0, "seen", "paid"), *((t, "ping", "") for t in range(1, 320))]
        lines[200] = 199, "settle", "paid"
        self.write(files(BY_STAMP + start + RULES + seen), {"t.log": stamped(*lines)})
        self.assertEqual(failures_of(self.check_json(1, *CHECK)), {"old": 303})

    def test_log_init_may_read_the_line_of_the_first_tick(self) -> None:
        start = 'LogInit == phase = "none" /\\ began = 0 /\\ now = LineTime\n'
        self.write(files(BY_STAMP + start + RULES), {"t.log": stamped(*self.UNPAID)})
        self.assertEqual(failures_of(self.check_json(1, *CHECK)), {"a": 4})

    def test_the_logs_of_a_folder_share_their_time(self) -> None:
        lines = holds(400, range(7, 8))
        self.write(files(), {f"logs/{op}.log": stamped(*((t + shift, one, key) for t, one, key in lines if one == op))
                             for op, shift in (("begin", 0), ("settle", 0.5))})
        (failure,) = self.check_json(1, "logs", *CHECK[1:])["entities"]["failures"]
        self.assertEqual((failure["entity"], failure["file"], failure["line"]), ("h7", "logs/begin.log", 309))

    def test_entity_done_may_read_the_clock_or_the_line(self) -> None:
        lines = (0, "begin", "a"), (1, "settle", "a"), (50, "begin", "b"), (51, "settle", "b"), (70, "ping", "")
        for done, count in ('phase = "done" /\\ Age > 60', 1), ('event.op = "settle"', 0):
            self.write(files(BY_STAMP.replace('phase = "done"', done) + RULES), {"t.log": stamped(*lines)})
            self.assertEqual(self.check_json(0, *CHECK)["entities"]["counts"]["open"], count)

    def test_a_followed_log_reports_the_deadline_without_a_line_of_the_entity(self) -> None:
        self.write(files(), {"t.log": stamped(*self.UNPAID[:3])})
        with subprocess.Popen([BIN / "kelpie-checker", "check", *CHECK, "--follow"], cwd=self.folder, text=True,
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            self.addCleanup(process.kill)
            with open(self.folder / "t.log", "a") as log:
                log.write(stamped(self.UNPAID[3]))
            assert process.stderr is not None
            self.assertIn("t.log:4", next(line for line in process.stderr if "entity a: " in line))
            process.send_signal(signal.SIGTERM)
            self.assertEqual(process.wait(), 1)


class SparkJob(StagesTest):
    def test_each_part_sees_the_time_of_the_other_parts(self) -> None:
        self.write(files(), {"t.log": stamped(*holds(500, range(30, 180, 37)))})
        expected = failures_of(self.check_json(1, *CHECK))
        exit_code, output = self.finish(self.partition("t.log", options=CHECK[1:], part_count=3), "--json")
        self.assertEqual((exit_code, len(expected)), (1, 5), output)
        self.assertEqual(failures_of(json.loads(output)["checks"][0]), expected)

    def test_a_line_far_behind_the_time_of_the_log_has_the_doubt_of_one_check(self) -> None:
        self.write(files(), {"t.log": stamped(*holds(200, range(0)), (7, "begin", "late"))})
        (cause,) = re.findall(r"note: (.*) \[settled-guess\]", self.check(0, *CHECK))
        exit_code, output = self.finish(self.partition("t.log", options=CHECK[1:], part_count=3))
        self.assertEqual((exit_code, f"{cause} [behind-clock]" in output), (2, True), output)

    def test_a_deadline_begins_at_the_time_of_a_late_line(self) -> None:
        self.write(files(), {"t.log": stamped(*holds(11, range(0)), (7, "begin", "late"),
                                              *((50, "settle", f"h{t}") for t in range(11)), (308, "settle", "late"))})
        exit_code, output = self.finish(self.partition("t.log", options=CHECK[1:], part_count=3), "--json")
        self.assertEqual((exit_code, list(failures_of(json.loads(output)["checks"][0]))), (1, ["late"]), output)

    def test_with_a_clock_error_the_lines_must_be_sorted(self) -> None:
        lines = holds(400, range(30, 31))
        timed = mapping(BY_STAMP + RULES, "[clock_error |-> 2]", "Hold, Kelpie")
        self.write(files(), timed, {"t.log": stamped(*lines)})
        expected = failures_of(self.check_json(1, *CHECK))
        _, output = self.finish(self.partition("t.log", options=CHECK[1:]), "--json")
        self.assertEqual(failures_of(json.loads(output)["checks"][0]), expected)
        lines[1], lines[2] = lines[2], lines[1]
        self.write({"t.log": stamped(*lines)})
        exit_code, output = self.finish(self.partition("t.log", options=CHECK[1:]))
        self.assertEqual((exit_code, "need them sorted" in output), (3, True), output)


class Law(EvidenceTest):
    """The oracle is the ordinary check of each key's lines, with a line for every tick."""

    def draw_lines(self, draw: random.Random, has_ticks: bool) -> list[Line]:
        lines: list[Line] = []
        held: set[str] = set()
        time = 1
        goes_back = draw.random() < 0.3
        for _ in range(draw.randint(10, 50)):
            time = max(time + draw.choice([0, 1, 1, 1, 2, 4] + [-3] * goes_back), 0)
            key = draw.choice(NEIGHBORS)
            op = draw.choice(["settle", "settle", "settle", "renew", "sweep"]) if key in held else "begin"
            if draw.random() < 0.7:
                op = "skip" if draw.random() < 0.04 else "tick" if has_ticks else "ping"
            elif op != "renew":
                held ^= {key}
            lines.append({"op": op, "id": key, "t": time})
        return lines

    def failure_of_key(self, lines: list[Line], key: str, has_ticks: bool) -> Any:
        own: list[tuple[int, Line]] = []
        time = -1
        for number, line in enumerate(lines, 1):
            if not has_ticks and line["t"] > time:
                time = line["t"]
                own.append((number, {"op": "tick", "t": time}))
            if line["op"] in ("tick", "skip") or (line["id"] == key and line["op"] != "ping"):
                own.append((number, line))
        self.write({"own.log": json_lines(line for _, line in own)})
        done = run_verb(self.folder, "check", "own.log", "--map", "whole/M.tla", "--spec", "Hold.tla", "--json")
        self.assertIn(done.returncode, (0, 1), done.stdout)
        if done.returncode == 0:
            return None
        result = json.loads(done.stdout)["checks"][0]
        return own[(result["event"]["line"] if result["event"] else result["liveness"][0]["settled_at"]) - 1][0]

    def law(self, seed: int) -> None:
        draw = random.Random(seed)
        forms = {name: draw.choice(all).format(n=draw.randint(4, 14)) for name, all in FORMS.items()}
        has_ticks = draw.random() < 0.5
        hidden = draw.choice(["", "", "", "Hidden == [Expire |-> 1]\n"])
        done = draw.choice(["", 'EntityDone == phase = "done"\n', 'EntityDone == phase = "done" /\\ Age > 6\n'])
        lines = self.draw_lines(draw, has_ticks)
        tick = "" if has_ticks else "EntityTick == Tick(event.t)\n"
        self.write(files(ALL + tick + done + hidden + TICK_RULES, **forms), {"t.log": json_lines(lines)},
                   {"whole/M.tla": mapping(hidden + TICK_RULES, extends="Hold")["M.tla"]})
        keys = {line["id"] for line in lines if line["op"] not in ("tick", "skip", "ping")}
        expected = {key: line for key in keys if (line := self.failure_of_key(lines, key, has_ticks))}
        if not keys:
            return
        exit_code = 1 if expected else 0
        # With few entities allowed, all but one of a partition are parked. The oracle too takes a late line at the
        # time of the lines before it.
        options = (*CHECK, *ACCEPT_LATE, *draw.choice([(), ("--max-entities", "640")]))
        self.assertEqual(failures_of(self.check_json(exit_code, *options, "--jobs", "2")), expected, forms)
        (self.folder / "c").unlink(missing_ok=True)
        for end in draw.randrange(1, len(lines)), len(lines):
            self.write({"t.log": json_lines(lines[:end])})
            resumed = run_verb(self.folder, "check", *options, "--checkpoint", "c", "--resume", "c", "--json")
        self.assertEqual(failures_of(json.loads(resumed.stdout)["checks"][0]), expected, forms)

    def test_law_sleeping_changes_no_failure(self) -> None:
        for_each_seed(self, 40, self.law)

    def test_a_tick_that_violates_a_property_of_a_retired_entity_is_its_failed_line(self) -> None:
        self.law(202701050000146)

    def test_a_property_is_violated_by_the_line_that_its_last_behavior_fails_at(self) -> None:
        self.law(202701050000080)

    def test_threads_and_shards_agree(self) -> None:
        self.write(files(), {"t.log": stamped(*holds(700, range(0, 390, 13)))})
        one, three = (self.check_json(1, *CHECK, "--jobs", jobs)["entities"] for jobs in "13")
        self.assertEqual((one["failures"], one["counts"]), (three["failures"], three["counts"]))
        self.assertEqual(len(one["failures"]), 30)
        for shard in "12":
            result = run_verb(self.folder, "check", *CHECK, "--shard", f"{shard}/2", "--json")
            self.write({f"{shard}.json": result.stdout})
        merged = json.loads(run_verb(self.folder, "report", "1.json", "2.json", "--json").stdout)
        self.assertEqual(merged["checks"][0]["entities"]["failures"], one["failures"])


class Gaps(EvidenceTest):
    NOTICE = "2026-03-02 10:00:01 systemd-journald[1]: Suppressed 2 messages from hold.service\n"
    ACCEPT = ("--accept-doubt", "lost-lines")

    def use(self, log, checks="INVARIANT InTime"):
        keys = BY_STAMP.replace("{event.id}", 'IF "id" \\in DOMAIN event THEN {event.id} ELSE {}')
        self.write(mapping(RULES + keys + 'OtherLines == "ignored"', extends="Hold, Kelpie"),
                   {"Hold.tla": HOLD.format(**{**PLAIN, "steps": '<>(phase = "done")'}),
                    "Hold.cfg": "INIT Init NEXT Next " + checks, "t.log": log})

    @staticmethod
    def steps(minute, op, keys):
        return "".join(f"2026-03-02 10:{minute:02}:00 INFO op={op} id={key}\n" for key in keys)

    def test_shards_agree_with_one_check(self):
        for exit_code, text, op, options in ((1, "4 violating", "begin", ()), (2, "5 possibly violating", "settle", ()),
                                             (1, "5 violating", "settle", self.ACCEPT)):
            self.use(self.steps(0, "settle", "abcd") + self.NOTICE + self.steps(1, op, "e"))
            self.assertIn(text, self.check(exit_code, *CHECK, *options))
            for shard in "12":
                run_verb(self.folder, "check", *CHECK, *options, "--shard", f"{shard}/2", "--save-json", shard)
            self.assertIn(text, self.run_verb(exit_code, "report", "1", "2"))

    def test_the_missing_lines_may_meet_a_deadline_or_end_pending_work(self):
        for checks, rest in ("INVARIANT InTime", self.steps(9, "begin", "b")), ("PROPERTY Steps", ""):
            self.use(self.steps(0, "begin", "a") + self.NOTICE + rest, checks)
            self.assertIn("resolve lost-lines, or give", self.check(2, *CHECK, "--assume-end"))
            self.check(1, *CHECK, "--assume-end", *self.ACCEPT)


if __name__ == "__main__":
    unittest.main()
