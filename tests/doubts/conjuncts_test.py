"""--strict requires a test of each conjunct of an invariant that has a name."""

import json
import unittest
from pathlib import Path

from evidence_fixture import EvidenceTest, json_lines, mapping

COUNTER = r"""---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Up == n' = n + 1
Jump == n' = 100
Next == Up \/ Jump
TypeOK == n \in Nat
Low == n = 1 => n > 0
High == n = 100 => n > 0
====
"""
RULES = 'Mapping == (event.op = "up" /\\ Up) \\/ (event.op = "jump" /\\ Jump)\n'
KEYED = "Entities == {event.id}\n"
CHECK = "t.log", "--map", "M.tla"


def log(*ops, name="t.log"):
    return {name: json_lines({"op": op, "id": "k"} for op in ops)}


class Conjuncts(EvidenceTest):
    def prepare(self, definitions, declarations="", model="INVARIANT Inv", rules=RULES):
        self.write({"Counter.tla": COUNTER, "S.cfg": "INIT Init NEXT Next " + model,
                    "S.tla": f"---- MODULE S ----\nEXTENDS Counter\nC == INSTANCE Counter\n{definitions}\n====\n"},
                   mapping(declarations + rules, extends="S"))

    def vacuous(self, exit_code, *options):
        return self.check_json(exit_code, *CHECK, *options)["vacuity"]["trivial_invariants"]

    def test_each_way_to_write_a_conjunction(self):
        for definitions, model, expected in (
                (r"Inv == TypeOK /\ Low /\ High", "INVARIANT Inv", ["Low"]),
                ("Safe == Low /\\ High\nInv == /\\ TypeOK\n       /\\ Safe", "INVARIANT Inv", ["Low"]),
                (r"Inv == LET k == 0 IN n >= k /\ Low", "INVARIANT Inv", ["Low"]),
                (r"Inv == C!TypeOK /\ C!Low", "INVARIANT Inv", ["C!Low"]),
                (r"Inv == [](TypeOK /\ Low)", "PROPERTY Inv", ["Low"]),
                (r"Inv == TypeOK /\ Low", "INVARIANTS Inv Low", ["Low"]),
                ("Inv == Low", "INVARIANT Inv", ["Inv"])):
            for declarations in "", KEYED:
                with self.subTest(definitions=definitions, declarations=declarations):
                    self.prepare(definitions, declarations, model)
                    self.write(log("jump", "up"))
                    self.assertEqual(self.vacuous(2, "--strict"), expected)
                    self.write(log("up", "jump"))
                    self.assertEqual(self.vacuous(0, "--strict"), [])

    def test_two_runs_may_share_the_conjuncts(self):
        self.prepare(r"Inv == Low /\ High")
        self.write(log("up"), log("jump", name="high.log"), log("jump", "up", name="same.log"))
        self.check(0, *CHECK, "high.log", "--require-coverage")
        self.check(2, "same.log", "high.log", "--map", "M.tla", "--require-coverage")

    def test_a_conjunct_of_an_unlogged_action_is_exempt(self):
        self.prepare('Inv == n < 200 /\\ High',
                     'Unlogged == {"Jump"}\n', rules='Mapping == event.op = "up" /\\ Up\n')
        self.write({"Counter.tla": COUNTER.replace("n + 1", "1")}, log("up"))
        self.assertEqual(self.check_json(0, *CHECK, "--strict")["vacuity"]["unlogged"], ["Jump", "High"])

    def test_a_conjunct_that_a_constant_switches_off_is_exempt(self):
        self.write(log("jump", "up"))
        for formula in "On => n # 1", r"On /\ n = 1 => n > 0", r"\A k \in {j \in {1} : On} : n = k => n > 0":
            for declarations in "", KEYED:
                definitions = f"CONSTANT On\nOptional == {formula}\nInv == TypeOK /\\ Optional"
                self.prepare(definitions, declarations, "INVARIANT Inv CONSTANT On = FALSE")
                self.assertEqual(self.vacuous(0, "--strict"), [])
        self.prepare(definitions, "", "INVARIANT Inv CONSTANT On = TRUE")
        self.assertEqual(self.vacuous(2, "--strict"), ["Optional"])

    def test_a_violated_conjunct_is_not_vacuous(self):
        for declarations in "", KEYED:
            self.prepare("Never == n = 100 => FALSE\nInv == TypeOK /\\ Never", declarations)
            self.write(log("up", "jump"))
            self.assertEqual(self.vacuous(1), [])

    def test_an_implication_of_false_needs_no_violation_to_count_as_tested(self):
        self.write(log("up", "jump"))
        for formula, expected in ("n = 50 => FALSE", []), ("n = 50 => (n = 60 => FALSE)", ["Inv"]):
            self.prepare("Inv == " + formula)
            self.assertEqual(self.vacuous(2 if expected else 0, "--strict"), expected)

    def test_the_search_for_premises_has_a_limit(self):
        doubled = "P0(k) == n # k\n" + "".join(f"P{i + 1}(k) == P{i}(k) /\\ P{i}(k)\n" for i in range(13))
        self.write(log("up", "jump"))
        for declarations in "", KEYED:
            for name, codes in ("P3", []), ("P13", ["advice-cap"]):
                self.prepare(f"{doubled}Inv == {name}(7)", declarations)
                doubts = self.check_json(2 if codes else 0, *CHECK, "--strict")["doubts"]
                self.assertEqual([doubt["code"] for doubt in doubts], codes)

    def test_a_checkpoint_without_conjuncts_raises_no_false_alarm(self):
        self.prepare(r"Inv == TypeOK /\ Low")
        self.write(log("up", "jump", *["up"] * 30))
        self.check(0, *CHECK, "--checkpoint", "state", "--checkpoint-every", "0")
        state = json.loads((self.folder / "state").read_text())
        self.assertEqual(len(state["specs"][0]["known"]["antecedents"]), 3)
        state["specs"][0]["known"]["antecedents"] = [True]
        self.write({"state": json.dumps(state)})
        self.assertEqual(self.vacuous(0, "--strict", "--resume", "state"), [])

    def test_neither_does_a_stored_checkpoint_by_entity(self):
        self.prepare(r"Inv == TypeOK /\ Low", KEYED)
        self.write(log("up", "jump", "up"))
        stored = Path(__file__).with_name("conjuncts.checkpoint")  # after the first two lines
        self.assertEqual(self.vacuous(0, "--strict", "--resume", str(stored)), [])

    def test_a_premise_beyond_the_cap_is_a_doubt(self):
        names = [f"I{i}" for i in range(256)]
        definitions = "".join(f"{name} == n >= 0\n" for name in names)
        self.write(log("jump", "up"))
        for declarations in "", KEYED:
            for last, codes in ("TypeOK", []), ("Low", ["advice-cap"]):
                self.prepare(definitions, declarations, f"INVARIANTS {' '.join(names)} {last}")
                doubts = self.check_json(2 if codes else 0, *CHECK, "--strict")["doubts"]
                self.assertEqual([doubt["code"] for doubt in doubts], codes)


if __name__ == "__main__":
    unittest.main()
