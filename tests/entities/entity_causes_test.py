"""No cause hides another: narrow titles, the lines after an accepted cause, and lines that cannot be evaluated."""

import unittest
from typing import Any

from entities import entity_reports_test as reports
from evidence_fixture import json_lines, mapping

TANK = {
    "Tank.tla": r"""---- MODULE Tank ----
EXTENDS Integers
VARIABLES level, meter, used
Init == level = 50 /\ meter = [ins |-> 0, outs |-> 0] /\ used = FALSE
Fits(d) == d > -200 /\ d < 200
Install == ~used /\ used' = TRUE /\ level' = 50 /\ meter' = [ins |-> 0, outs |-> 0]
Change(d) == Fits(d) /\ level' = level + d /\ UNCHANGED <<meter, used>>
Count == meter' = [ins |-> meter.ins + 1, outs |-> meter.outs + 1] /\ UNCHANGED <<level, used>>
Next == Install \/ Count \/ \E d \in Int : Change(d)
InRange == level >= 0 /\ level <= 100
Bounded(n) == n >= 0 /\ n <= 100
Nested == \A n \in {level} : Bounded(n)
====
""",
    "Tank.cfg": "INIT Init NEXT Next INVARIANT InRange\n",
    "Nested.cfg": "INIT Init NEXT Next INVARIANT Nested\n",
}
RULES = r"""Entities == {event.tank}
Mapping ==
  \/ event.op = "install" /\ Install
  \/ event.op = "change" /\ Change(event.by)
  \/ event.op = "count" /\ Count /\ meter' = [ins |-> event.ins, outs |-> event.outs]
  \/ event.op = "pair" /\ Count /\ <<meter'.ins, meter'.outs>> = <<event.ins, event.outs>>
"""
CHECK = ("a.log", "--map", "M.tla")
BROAD = "Change: the invariant InRange does not hold"
HIGH = BROAD + ", at level <= 100"
LOW = BROAD + ", at level >= 0"
Line = dict[str, Any]


def change(tank: str, by: Any) -> Line:
    return {"op": "change", "tank": tank, "by": by}


def install(tank: str) -> Line:
    return {"op": "install", "tank": tank}


def stamped(lines: list[Line]) -> list[Line]:
    """A failure is then decided only after the later lines were read."""
    return [{"time": f"2026-01-01T10:00:00.{number:03}Z", **one} for number, one in enumerate(lines)]


class CauseTest(reports.EntityTest):
    maxDiff = None

    def setUp(self) -> None:
        super().setUp()
        self.write(TANK, mapping(RULES, log_fields=None, extends="Tank"))

    def outcome(self, exit_code: int, lines: list[Line], *options: str) -> Any:
        """Returns the result, which neither threads nor shards change."""
        self.write({"a.log": json_lines(lines)})
        one, many = (reports.without_times(self.check_json(exit_code, *CHECK, *options, "--jobs", jobs))
                     for jobs in ("1", "3"))
        for field in ("events", "doubts"):
            self.assertEqual(one[field], many[field])
        self.assertEqual(one["entities"]["failures"], many["entities"]["failures"])
        self.assert_shards_equal_one_run(3, *CHECK, *options)
        return one

    def titles(self, lines: list[Line], *options: str) -> list[str]:
        return [cause["title"] for cause in self.outcome(1, lines, *options)["entities"]["causes"]]


def failed_lines(result: Any) -> list[int]:
    return [failure["line"] for failure in result["entities"]["failures"]]


def unchecked(result: Any) -> list[tuple[int, int]]:
    return [(one["line"], one["count"]) for one in result["doubts"] if "was not checked" in one["message"]]


class TitleTest(CauseTest):
    def test_each_conjunct_has_a_title(self) -> None:
        both = [change("a", 51), change("b", -90), change("c", 60)]
        self.assertEqual(self.titles(both), [HIGH, LOW])
        self.assertEqual(len(self.titles(both, "--config", "Nested.cfg")), 2)
        self.assertEqual(self.titles([change("a", 300), change("b", -300)]),
                         ["Change: Fits(d) is false, at d < 200", "Change: Fits(d) is false, at d > -200"])
        self.write({"known": HIGH})
        self.assertEqual(self.outcome(1, both, "--accept", "known")["entities"]["counts"]["accepted"], 2)

    def test_each_compared_field_has_a_title(self) -> None:
        for op in ("count", "pair"):
            counts = [(7, 1), (1, 7), (8, 1), (7, 7)]
            lines = [{"op": op, "tank": f"t{n}", "ins": ins, "outs": outs} for n, (ins, outs) in enumerate(counts)]
            self.assertEqual([cause["count"] for cause in self.outcome(1, lines)["entities"]["causes"]], [2, 1, 1])

    def test_titles_are_whole_and_plain_and_those_of_a_release_still_match(self) -> None:
        long = r"d \in {" + ", ".join(map(str, range(50))) + "}"
        for guard, title, released in (
                (long, long + " is false", [long[:117] + "... is false"]),
                ("d < (* litres *) 9", "d < 9 is false", ["d < (* litres *) 9 is false"]),
                ("d < \\* litres\n   9", "d < 9 is false", [r"d < \* litres 9 is false"]),
                (r"d < 9 /\ Fits(d)", "d < 9 is false", ["d < 9 is false", "d < 9 is false, at d < 200"])):
            with self.subTest(guard=guard):
                self.write({"Tank.tla": TANK["Tank.tla"].replace("== Fits(d)", "== " + guard),
                            "known": "".join(f"Change: {one}\n" for one in released)})
                result = self.outcome(0, [change("a", 60), change("b", 300), install("b")], "--accept", "known")
                self.assertEqual([(one["title"], one["count"]) for one in result["entities"]["causes"]],
                                 [("Change: " + title, 2)])
                self.assertEqual(unchecked(result), [])
                self.assertNotIn("unused-acceptance", result["text"])

    def test_a_title_lacks_the_states_that_only_the_set_of_a_quantifier_reads(self) -> None:
        self.write({"Tank.tla": r"""---- MODULE Tank ----
            VARIABLE mode
            Init == mode = "idle"
            Sizes == {n \in {1, 2} : mode = "idle"}
            Next == (\A n \in Sizes : n = 1) /\ mode' = "busy"
            ====""", "Tank.cfg": "INIT Init NEXT Next"},
                   mapping("Entities == {event.tank}\nMapping == Next", None, "Tank"))
        self.assertEqual(self.titles([install("a")]), [r"(\A n \in Sizes : n = 1) is false, at n = 1"])

    def test_a_broad_title_accepts_a_cause_only_if_it_covers_no_other(self) -> None:
        self.write({"known": BROAD})
        result = self.outcome(0, [change("a", 51), change("b", 60)], "--accept", "known")
        self.assertIn(f"replace it with `{HIGH}`", result["text"])
        for other in "bcd":  # in the same shard, and in others
            result = self.outcome(1, [change("a", 51), change(other, -90)], "--accept", "known")
            self.assertIn("known:1: this title covers 2 causes", result["text"])
        self.write({"known": f"{BROAD}\n{HIGH}\n"})
        result = self.outcome(1, [change("a", 51), change("b", -90)], "--accept", "known")
        self.assertEqual([cause["accepted"] for cause in result["entities"]["causes"]], [True, False])


class LaterLinesTest(CauseTest):
    ACCEPT = ("--accept", "known")

    def setUp(self) -> None:
        super().setUp()
        self.write({"known": HIGH})

    def test_they_are_counted_as_unchecked(self) -> None:
        lines = [change("a", 51), change("b", 51), change("c", 1), *[change(tank, -1) for tank in "abab"]]
        for log in (lines, stamped(lines)):
            result = self.outcome(0, log, *self.ACCEPT)
            self.assertEqual((result["events"], unchecked(result)), (3, [(4, 4)]))

    def test_they_fail_strict(self) -> None:
        counts = [{"op": op, "tank": op, "ins": 1, "outs": 1} for op in ("count", "pair")]
        lines = [install("b"), change("b", 1), *counts, change("a", 51)]
        self.outcome(0, lines, *self.ACCEPT, "--strict")
        result = self.outcome(2, [*lines, change("a", 1)], *self.ACCEPT, "--strict")
        self.assertRegex(result["text"], "--strict .*: accepted-cause a.log:6")
        self.check(0, *CHECK, *self.ACCEPT, "--strict", "--accept-doubt", "accepted-cause")

    def test_they_are_checked_where_the_entity_begins_anew(self) -> None:
        lines = [change("a", 51), change("a", -70), install("a"), change("a", 51), install("a"), change("a", 5),
                 change("a", -70), install("a"), change("a", 300)]
        for log in (lines, stamped(lines)):
            result = self.outcome(1, log, *self.ACCEPT)
            self.assertEqual((failed_lines(result), unchecked(result)), ([1, 4, 7], [(2, 1)]))
            self.assertIn("a.log:7", self.check(1, *CHECK, *self.ACCEPT, "--entity", "a").splitlines()[0])
            self.assertEqual(failed_lines(self.outcome(1, log)), [1])

    def test_a_line_that_no_step_can_precede_is_a_beginning(self) -> None:
        rules = reports.ENTITIES + reports.START + reports.RULES
        spec = reports.JOB["Job.tla"].replace("size' = n", "size' = size + n")
        self.write(mapping(rules, extends="Job, Kelpie"), {"Job.tla": spec, "known": reports.TOO_LARGE})
        steps = [("open", 5), ("grow", 5), ("close", None), ("open", 1), ("open", 1)]
        result = self.outcome(1, [reports.line("a", op, n) for op, n in steps], *self.ACCEPT)
        self.assertEqual((failed_lines(result), unchecked(result)), ([2, 5], [(3, 1)]))

    def test_a_checkpoint_keeps_the_causes_for_a_later_acceptance(self) -> None:
        lines = [change("a", 51), change("a", 1), change("b", 51)]
        self.write({"a.log": json_lines(lines)})
        self.check(1, *CHECK, "--checkpoint", "state", "--jobs", "3")
        self.write({"a.log": json_lines([*lines, change("a", 1), install("b"), change("b", -90)])})
        result = self.check_json(1, *CHECK, *self.ACCEPT, "--resume", "state", "--jobs", "2")
        self.assertEqual((failed_lines(result), unchecked(result)), ([1, 3, 6], [(2, 2)]))


class ErrorTest(CauseTest):
    def test_an_error_hides_no_later_failure(self) -> None:
        good = [change(f"t{number}", 1) for number in range(1500)]
        for odd in ({"op": "change", "tank": "odd"}, change("odd", None), {"op": "count", "tank": "odd"},
                    {"op": "change", "by": 1}, {"op": "change", "by": 1.0}, {"op": "change", "by": "1", "at": [2.0]}):
            result = self.outcome(3, [odd, *good, change("t7", 50)])
            self.assertEqual((failed_lines(result), result["entities"]["counts"]["errors"]), ([1, 1502], 1))

    def test_errors_alone_leave_the_log_without_a_verdict(self) -> None:
        odd = [{"op": "change", "tank": tank} for tank in "abc"]
        for lines in (odd, [change("a", 1), change("d", 1), *odd, {"op": "count", "tank": "e"}]):
            self.assertIn("has no field by", self.outcome(3, lines)["text"])
        self.write({"known": "cannot be evaluated: event.by\ncannot be evaluated: event.ins\n"})
        self.check(3, *CHECK, "--accept", "known")


class FirstStartTest(CauseTest):
    def test_a_service_resumes_from_the_checkpoint_that_it_has_yet_to_write(self) -> None:
        self.write({"a.log": json_lines([change("a", 30)])})
        self.check(3, *CHECK, "--resume", "state")
        self.check(3, *CHECK, "--resume", "state", "--checkpoint", "other")
        self.check(0, *CHECK, "--resume", "state", "--checkpoint", "state")
        self.write({"a.log": json_lines([change("b", 1), change("a", 30)])})
        self.check(1, *CHECK, "--resume", "state", "--checkpoint", "state")


if __name__ == "__main__":
    unittest.main()
