"""What `lines` and the coverage say about the rules of a mapping with `Id <- ThisEntity`."""

import json
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

JOBS = {"Jobs.tla": r"""---- MODULE Jobs ----
EXTENDS Integers
CONSTANT Id
VARIABLES runs, now
Init == runs = [j \in Id |-> 0] /\ now = 0
Tick(t) == t >= now /\ now' = t /\ UNCHANGED runs
Run(j) == runs' = [runs EXCEPT ![j] = @ + 1] /\ UNCHANGED now
Swap(a, b) == runs' = [runs EXCEPT ![a] = 0, ![b] = 1] /\ UNCHANGED now
Boot == runs' = [j \in Id |-> 0] /\ UNCHANGED now
Next == Boot \/ (\E t \in Nat : Tick(t)) \/ \E j \in Id : Run(j) \/ \E k \in Id : Swap(j, k)
====
""", "M.cfg": "INIT Init NEXT Next CONSTANT Id <- ThisEntity\n"}
KEYS = 'Entities == CASE event.op = "boot" -> AllEntities [] event.op = "swap" -> {event.id, event.to} ' \
       "[] OTHER -> {event.id}\n"
PLAIN = r"""Mapping == \/ event.op = "boot" /\ Boot
           \/ event.op = "run" /\ Run(event.id)
           \/ event.op = "swap" /\ Swap(event.id, event.to)
           \/ event.op = "odd" /\ Run(event.to)"""
TIMED = r"""At(A) == Tick(event.t) \cdot A
Unlogged == {"Swap"}
Mapping == \/ event.op = "run" /\ At(Run(event.id))
           \/ event.op = "boot" /\ At(Boot)"""


class SlicedRulesTest(EvidenceTest):
    def write_log(self, rules, *lines):
        self.write(JOBS, mapping(KEYS + rules, extends="Jobs, Kelpie"), {"a.log": json_lines(lines)})

    def listed_rules(self):
        output = self.run_verb(0, "lines", "a.log", "--map", "M.tla", "--json")
        return [json.loads(line)["rules"] for line in output.splitlines()]

    def test_lines_asks_the_rules_about_the_key_of_each_line(self):
        self.write_log(PLAIN + '\nIgnoredLines == event.op = "ping"',
                       {"op": "run", "id": "a"}, {"op": "boot"}, {"op": "run", "id": 7},
                       {"op": "swap", "id": "a", "to": "b"}, {"op": "ping"})
        self.assertEqual(self.listed_rules(), [
            'Run(j = "<this entity>") for the entity a', "Boot", 'Run(j = "<this entity>") for the entity 7',
            'Swap(a = "<this entity>", b = "<the other entity>") for the entity a', "ignored"])

    def test_lines_reports_an_id_that_is_not_the_key(self):
        self.write_log(PLAIN, {"op": "odd", "id": "a", "to": "b"})
        self.assert_wording(self.listed_rules()[0], "error: ", "Entities")

    def test_each_step_of_a_line_about_all_ids_counts_for_the_coverage(self):
        boot, run = {"op": "boot", "t": 1}, {"op": "run", "id": "a", "t": 1}
        for lines in (boot, run), (run, boot), (boot, boot, run):
            with self.subTest(lines):
                self.write_log(TIMED, *lines)
                self.check(0, "a.log", "--map", "M.tla", "--strict")
        self.write_log(TIMED, run)
        self.assertIn("never taken: Boot", self.check(2, "a.log", "--map", "M.tla", "--strict"))

    def test_a_line_with_a_key_cannot_pass_a_formula_about_all_ids(self):
        for rule in ("At(Boot)", r"At(Run(event.id)) \cdot At(Boot)", r"If(\A j \in Id : runs[j] = 0)",
                     r"If(TRUE /\ runs = [j \in Id |-> 0])", r"If(~\E j \in Id : runs[j] > 0)"):
            with self.subTest(rule):
                self.write_log(f'If(P) == P /\\ Run(event.id)\n{TIMED}\n           \\/ event.op = "odd" /\\ {rule}',
                               {"op": "odd", "id": "a", "t": 1})
                self.assertRegex(self.check(3, "a.log", "--map", "M.tla"), "must be AllEntities|id by id")

    def test_each_step_of_a_line_counts_if_its_entity_began_before_the_log(self):
        spec = JOBS["Jobs.tla"].replace("Run(j) == ", r"Run(j) == runs[j] > 0 /\ ")
        for counts in "0..3", "Nat":
            with self.subTest(counts):
                start = f"EntityStart == LineNumber < 9999 /\\ runs \\in [Id -> {counts}] /\\ now = event.t\n"
                self.write_log(start + TIMED, {"op": "run", "id": "a", "t": 1})
                self.write({"Jobs.tla": spec})
                self.assertEqual(self.check_json(0, "a.log", "--map", "M.tla")["coverage"]["Run"], 1)

    def test_a_constant_that_lists_ids_gets_its_remedy(self):
        self.write_log(PLAIN, {"op": "run", "id": "a"})
        spec = JOBS["Jobs.tla"].replace("CONSTANT Id", "CONSTANTS Id, Paused")
        self.write({"Jobs.tla": spec.replace("Run(j) == ", r"Run(j) == j \notin Paused /\ "),
                    "M.cfg": JOBS["M.cfg"] + 'CONSTANT Paused = {"b"}\n'})
        self.assert_wording(self.check(3, "a.log", "--map", "M.tla"), "[model-conflict]")

    def test_a_pass_says_that_each_entity_has_an_order_of_its_own(self):
        """The job a needs the boot before its second run, and b needs it after its stop, which follows that run."""
        def log(*steps):
            return "".join(f"ts=2026-03-02T10:10:0{second}Z op={op} id={job}\n" for second, op, job in steps)

        stop = r"Stop(j) == runs[j] = 1 /\ runs' = [runs EXCEPT ![j] = 0] /\ UNCHANGED now"
        spec = JOBS["Jobs.tla"].replace("Run(j) == ", stop + "\nRun(j) == runs[j] = 0 /\\ ")
        rules = r"""Mapping == \/ event.op = "boot" /\ Boot
           \/ event.op = "run" /\ Run(event.id)
           \/ event.op = "stop" /\ Stop(event.id)"""
        self.write(JOBS, {"Jobs.tla": spec.replace(": Run(j)", r": Stop(j) \/ Run(j)"),
                          "logs/a.log": log((1, "run", "a"), (1, "run", "b"), (2, "run", "a"), (2, "stop", "b")),
                          "logs/b.log": log((2, "boot", "none")),
                          "Whole.cfg": 'INIT Init NEXT Next CONSTANT Id = {"a", "b"}\n'})
        for fields in "[clock_error |-> 0]", "[time |-> event.ts, clock_error |-> 0]":
            with self.subTest(fields):
                self.write(mapping(rules, fields, "Jobs, Kelpie"))
                self.check(1, "logs", "--map", "M.tla", "--config", "Whole.cfg")
                self.write(mapping(KEYS + rules, fields, "Jobs, Kelpie"))
                self.assert_wording(self.check(0, "logs", "--map", "M.tla"), "relation", "order")


if __name__ == "__main__":
    unittest.main()
