"""`diff` reports a step that became more frequent, and not what follows from it by arithmetic."""

import random
import unittest

from evidence_fixture import json_lines, mapping
from diff.till_fixture import MAP, TillTest

DESK = {
    "Desk.tla": r"""---- MODULE Desk ----
CONSTANT Guests
VARIABLE inside
Init == inside = {}
Enter(g) == g \notin inside /\ inside' = inside \cup {g}
Ask(g, floor) == g \in inside /\ UNCHANGED inside
Leave(g) == g \in inside /\ inside' = inside \ {g}
Next == \E g \in Guests : Enter(g) \/ (\E floor \in {2, 3} : Ask(g, floor)) \/ Leave(g)
====
""",
    "M.cfg": "CONSTANT Guests <- Logged\nINIT Init\nNEXT Next\n",
}
RULES = r"""Logged == UNION {LET line == LogLines[i] IN
                  IF "guest" \in DOMAIN line /\ line.op = "enter" THEN {line.guest} ELSE {} : i \in DOMAIN LogLines}
Mapping == \/ event.op = "enter" /\ Enter(event.guest)
           \/ event.op = "ask" /\ Ask(event.guest, event.floor)
           \/ event.op = "leave" /\ Leave(event.guest)
"""


def visits(seed, guest_count, ask_count):
    numbers = random.Random(seed)
    lines = []
    for _ in range(guest_count):
        guest = f"g{numbers.getrandbits(32):08x}"
        asks = [{"op": "ask", "guest": guest, "floor": 2 if numbers.random() < 0.8 else 3} for _ in range(ask_count)]
        lines += [{"op": "enter", "guest": guest}, *asks, {"op": "leave", "guest": guest}]
    return lines


class SideEffectsTest(TillTest):
    def record(self, base, head):
        self.write(DESK, mapping(RULES, extends="Desk, Kelpie"))
        for side, counts in (("base", base), ("head", head)):
            self.write({f"{side}/{run}/t.log": json_lines(visits(f"{side} {run}", *counts)) for run in range(10)})

    def actions(self):
        return [one for one in self.findings(*MAP) if " action: " in one]

    def test_an_action_that_occurs_as_often_as_before_is_no_finding(self):
        self.record((12, 1), (12, 3))
        self.assertEqual(self.actions(), ["higher action: Ask"])
        self.assert_wording(self.diff(1, *MAP), "note:", "Enter, Leave")

    def test_an_action_that_occurs_less_often_is_a_finding(self):
        self.record((20, 1), (12, 3))
        self.assertCountEqual(self.actions(), ["higher action: Ask", "lower action: Enter", "lower action: Leave"])

    def test_the_conditions_that_compute_a_constant_are_not_compared(self):
        self.record((12, 1), (12, 3))
        self.assertNotIn(" in Logged", "\n".join(self.findings(*MAP)))

    def test_more_lines_do_not_make_a_field_of_few_values_a_collapsed_id(self):
        self.record((4, 1), (4, 5))
        findings = self.findings(*MAP)
        self.assertIn("higher action: Ask", findings)
        self.assertNotIn("mostly one value", "\n".join(findings))


if __name__ == "__main__":
    unittest.main()
