"""A property `Spec => P` is checked as P is, by every verb."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

LIFT = r"""---- MODULE Lift ----
EXTENDS Naturals
VARIABLE floor
Init == floor = 0
Up == floor < 3 /\ floor' = floor + 1
Down == floor > 0 /\ floor' = floor - 1
Next == Up \/ Down
Spec == Init /\ [][Next]_floor
Fair == Spec /\ WF_floor(Next)
Rising == Init /\ [][Up]_floor
%s
====
"""
RUN = {"t.jsonl": json_lines({"action": action} for action in ("Up", "Up", "Down"))}
CHECK = ("t.jsonl", "--spec", "Lift.tla")


def lift(theorem, behavior="SPECIFICATION Spec"):
    return {"Lift.tla": LIFT % theorem, "Lift.cfg": behavior + " PROPERTY T", **RUN}


class TheoremTest(EvidenceTest):
    def test_an_invariant_is_checked_as_one(self):
        for behavior, premise in (("SPECIFICATION Spec", "Spec"), ("SPECIFICATION Fair", "Fair"),
                                  ("SPECIFICATION Fair", "Spec"), ("INIT Init NEXT Next", "Spec")):
            with self.subTest(behavior=behavior, premise=premise):
                self.write(lift(f"THEOREM T == {premise} => [](floor < 2)", behavior))
                self.assertIn("violated at event 2", self.check(1, *CHECK))
                self.assertIn("invariant T is violated", self.run_verb(1, "explore", "Lift.tla"))
                self.assertIn("Invariant T is violated", self.run_verb(12, "tlc", "Lift"))
                self.write(lift(f"THEOREM T == {premise} => [](floor < 4)", behavior))
                self.assertNotIn("pending", self.check(0, *CHECK))
                self.run_verb(0, "explore", "Lift.tla")

    def test_each_kind_of_conclusion(self):
        for conclusion, of_check, of_tlc in (("[][floor' > floor]_floor", 1, 13), ("<>(floor = 3)", 2, 13),
                                             (r"[](floor < 4) /\ [](floor < 2)", 1, 12)):
            with self.subTest(conclusion=conclusion):
                self.write(lift("T == Spec => " + conclusion))
                self.check(of_check, *CHECK)
                self.run_verb(of_tlc, "tlc", "Lift")

    def test_the_false_conjunct_is_named(self):
        self.write(lift(r"T == Spec => [](floor < 4) /\ [](floor < 2)"))
        self.assertRegex(self.check(1, *CHECK), r"\(floor < 2\) +FALSE")

    def test_a_state_predicate_checks_only_the_first_state(self):
        self.write(lift("THEOREM T == Spec => floor < 2"))
        self.assertIn("[initial-property]", self.check(2, *CHECK))
        self.assertIn("[initial-property]", self.run_verb(2, "explore", "Lift.tla"))

    def test_fairness_excuses_no_trace(self):
        self.write(lift("T == Fair => [](floor < 2)"), mapping('Mapping == event.op = "up" /\\ Up', extends="Lift"),
                   {"t.log": "op=up\nop=up\n"})
        self.check(1, *CHECK)
        self.check(1, "t.log", "--map", "M.tla")

    def test_another_premise_stays(self):
        self.write(lift("T == Rising => [][floor' > floor]_floor"))
        self.check(0, *CHECK)
        self.run_verb(0, "explore", "Lift.tla")
        self.write(lift("T == Fair => <>(floor = 1)"))
        self.run_verb(0, "explore", "Lift.tla")


if __name__ == "__main__":
    unittest.main()
