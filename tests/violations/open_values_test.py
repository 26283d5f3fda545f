"""A rejected event gets its false conjunct, also where Next takes values from an infinite set."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

SEATS = r"""---- MODULE Seats ----
EXTENDS Naturals
VARIABLE owner
Init == owner = [s \in {"a", "b"} |-> ""]
Reserve(s, who) == owner[s] = "" /\ owner' = [owner EXCEPT ![s] = who]
Cancel(s) == owner[s] # "" /\ owner' = [owner EXCEPT ![s] = ""]
Ask(s, n) == owner[s] = "" /\ n > 3 /\ UNCHANGED owner
Either(s, who) == Reserve(s, who) \/ Cancel(s)
Next == NEXT
====
"""
RULES = r"""Mapping ==
  \/ event.op = "reserve" /\ Reserve(event.s, "ann")
  \/ event.op = "cancel" /\ Cancel(event.s)
  \/ event.op = "free" /\ Cancel(event.s) /\ owner' = event.after
  \/ event.op = "ask" /\ \E n : Ask(event.s, n)
"""
PLAIN = r"""\E s \in {"a", "b"}, who \in STRING, n \in Nat : Reserve(s, who) \/ Cancel(s) \/ Ask(s, n)"""


class InfiniteSets(EvidenceTest):
    def report(self, relation, last, exit_code=1):
        self.write({"Seats.tla": SEATS.replace("NEXT", relation), "Seats.cfg": "INIT Init NEXT Next\n",
                    "t.jsonl": json_lines([{"op": "reserve", "s": "a"}, last])}, mapping(RULES, extends="Seats"))
        out = self.check(exit_code, "t.jsonl", "--map", "M.tla")
        self.assertNotIn("no conjunct is shown", out)
        return out

    def test_a_variable_of_another_action(self):
        steps = r"Reserve(s, who) \/ Cancel(s) \/ Ask(s, n)"
        for relation in (PLAIN, rf'\E who \in STRING : \E n \in Nat : \E s \in {{"a", "b"}} : {steps}',
                         rf'\E s \in {{"a", "b"}}, <<who, n>> \in STRING \X Nat : {steps}'):
            with self.subTest(relation):
                out = self.report(relation, {"op": "cancel", "s": "b"})
                self.assertRegex(out, r'> owner\[s\] # "" +FALSE')
                self.assertRegex(out, r'owner\[s\] += ""')
        self.report(PLAIN, {"op": "cancel", "s": "a"}, 0)

    def test_a_wrong_effect(self):
        out = self.report(PLAIN, {"op": "free", "s": "a", "after": {"a": "bob", "b": ""}})
        self.assertRegex(out, r'the event says +"bob"\n +the spec has +""')

    def test_an_argument_outside_its_set(self):
        self.assert_wording(self.report(PLAIN, {"op": "cancel", "s": "c"}), "Cancel", '"c"', "Next")

    def test_the_solver_names_the_conjunct_for_an_open_argument(self):
        self.assertRegex(self.report(PLAIN, {"op": "ask", "s": "a"}), r'core owner\[s\] = "" ')

    def test_the_same_behind_an_operator(self):
        relation = r'\E s \in {"a", "b"}, who \in STRING : Either(s, who) \/ \E n \in Nat : Ask(s, n)'
        self.assertRegex(self.report(relation, {"op": "cancel", "s": "b"}), r'core owner\[s\] # "" ')


if __name__ == "__main__":
    unittest.main()
