"""Hidden steps that were needed and PlusCal's Terminating are no gaps of coverage."""

import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping

CHECK = ("t.jsonl", "--spec", "Lock.tla")


def acquires(count):
    return [{"action": "Acquire", "args": ["ann"]}] * count


def algorithm(last, name="Terminating"):
    return {"Lock.tla": rf"""---- MODULE Lock ----
EXTENDS Naturals
VARIABLES pc, x
vars == <<pc, x>>
Init == pc = [self \in 1..2 |-> "A"] /\ x = 0
A(self) == pc[self] = "A" /\ pc' = [pc EXCEPT ![self] = "Done"] /\ x' = x + 1
{name} == {last}
Next == (\E self \in 1..2 : A(self)) \/ {name}
====
""", "t.jsonl": json_lines([{"action": "A"}] * 2)}


class CoverageGapsTest(EvidenceTest):
    def test_the_hint_for_an_action_with_an_unused_rule_names_remedies_that_work(self):
        take, give = ({"op": op, "who": "ann"} for op in ("acquire", "release"))
        self.write(LOCK, mapping(), {"a.log": json_lines([take]), "b.log": json_lines([take, give])})
        text = " ".join(self.check(2, "a.log", "--map", "M.tla", "--strict").split())
        self.assertIn("--require-coverage", text)
        self.check(0, "a.log", "b.log", "--map", "M.tla", "--strict", "--require-coverage")
        self.assertIn("add a run", self.check(2, "a.log", "--map", "M.tla", "--require-coverage"))
        self.assertRegex(text, r'remove .*rule.* Unlogged == \{"Release"}')
        self.write(mapping('Unlogged == {"Release"}\nMapping == event.op = "acquire" /\\ Acquire(event.who)'))
        self.check(0, "a.log", "--map", "M.tla", "--strict")

    def test_hidden_steps_are_counted(self):
        self.write(LOCK, {"t.jsonl": json_lines(acquires(200))})
        for more in (["--strict"], ["--require-coverage"], ["--list-hidden", "0"], ["--depth-first"], ["--coverage"],
                     ["--checkpoint", "saved", "--checkpoint-every", "0"], ["--resume", "saved"]):
            with self.subTest(more):
                result = self.check_json(0, *CHECK, "--hidden", "Release", *more)
                self.assertEqual(result["coverage"], {"Acquire": 200, "Release": 199})

    def test_hidden_steps_before_observations(self):
        states = [{"kind": "observe", "updates": {"holder": holder}} for holder in ("ann", "nobody")]
        self.write(LOCK, {"t.jsonl": json_lines(states * 100)})
        result = self.check_json(0, *CHECK, "--hidden", "Acquire", "--hidden", "Release", "--strict")
        self.assertEqual(result["coverage"], {"Acquire": 100, "Release": 100})

    def test_a_hidden_action_that_was_not_needed_is_a_gap(self):
        self.write(LOCK, {"t.jsonl": json_lines(acquires(1))})
        result = self.check_json(2, *CHECK, "--hidden", "Release", "--strict")
        self.assertEqual(result["vacuity"]["never_taken"], ["Release"])

    def test_termination_is_known_by_what_it_is(self):
        done = r'(\A self \in 1..2 : pc[self] = "Done") /\ '
        for last, name in ((done + "UNCHANGED vars", "Terminating"), (done + r"x' = x /\ UNCHANGED pc", "Finished"),
                           (r"x = 2 /\ UNCHANGED vars", "Terminating")):
            with self.subTest(last):
                self.write(LOCK, algorithm(last, name))
                self.assertIn("1 of 1 actions seen", self.check(0, *CHECK, "--strict"))
                self.assertNotRegex(self.check(0, *CHECK, "--require-coverage", "--coverage"), name + '|"Done"|x = 2')
        for last, name in ((done + r"x' = 0 /\ UNCHANGED pc", "Terminating"), (r"x = 2 /\ UNCHANGED vars", "Read")):
            self.write(algorithm(last, name))
            self.assertEqual(self.check_json(2, *CHECK, "--strict")["vacuity"]["never_taken"], [name])


if __name__ == "__main__":
    unittest.main()
