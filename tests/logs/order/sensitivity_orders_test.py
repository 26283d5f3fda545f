"""--sensitivity counts a wrong value as rejected only if no order of the events explains it."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

CELL = {
    "Cell.tla": r"""---- MODULE Cell ----
EXTENDS Integers
VARIABLE value
Init == value = 0
Write(v) == value' = v
Read(v) == value = v /\ UNCHANGED value
Next == \E v \in 0..9 : Write(v) \/ Read(v)
====
""",
    "Cell.cfg": "INIT Init\nNEXT Next\n",
}
RULES = r"""Mapping == (event.op = "write" /\ Write(event.v)) \/ (event.op = "read" /\ Read(event.got))"""


class SensitivityOrdersTest(EvidenceTest):
    def count(self, place, *arguments, **options):
        result = self.check_json(0, *arguments, "--sensitivity", **options)
        one, = (one for one in result["sensitivity"] if one["place"] == place)
        self.assertEqual(result["events"], self.check_json(0, *arguments)["events"])
        return one["rejected"], one["undecided"], one["tried"]

    def test_operations_under_a_mapping(self):
        self.write(CELL, mapping(RULES, "[start |-> event.from, end |-> event.to]", "Cell"))
        for values, rejected in (((1, 2, 3), 0), ((7, 2, 8), 1)):
            writes = [{"op": "write", "v": v, "from": i, "to": 10 + i} for i, v in enumerate(values)]
            self.write({"log": json_lines(writes + [{"op": "read", "got": 2, "from": 20, "to": 21}])})
            self.assertEqual(self.count("got", "log", "--map", "M.tla"), (rejected, 0, 1))

    def test_nodes_whose_first_order_conforms(self):
        for values, rejected in (((1, 3, 2), 0), ((7, 8, 2), 1)):
            events = [{"node": f"n{i}", "action": "Write", "args": [v]} for i, v in enumerate(values)]
            self.write(CELL, {"t.jsonl": json_lines(events + [{"node": "r", "action": "Read", "args": [2]}])})
            self.assertEqual(self.count("argument v of Read", "t.jsonl", "--spec", "Cell.tla"), (rejected, 0, 1))


if __name__ == "__main__":
    unittest.main()
