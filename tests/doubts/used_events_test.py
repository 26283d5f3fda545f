"""Each claim, return and listed node of a trace is used, or a doubt reports it."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

REGISTER = {
    "Reg.tla": """---- MODULE Reg ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Write(v) == x' = v
Read(v) == v = x /\\ UNCHANGED x
Next == \\E v \\in 0..9 : Write(v) \\/ Read(v)
Cleared == x = 9 ~> x = 0
====
""",
    "Reg.cfg": "INIT Init\nNEXT Next\n",
    "Live.cfg": "INIT Init\nNEXT Next\nPROPERTY Cleared\n",
}
RULES = """Mapping == \\/ event.op = "write" /\\ Write(event.v)
           \\/ event.op = "read" /\\ Read(event.v)
"""


def step(action, value, **fields):
    return {"action": action, "args": [value], **fields}


def answer(operation, **fields):
    return {"kind": "return", "operation": operation, **fields}


BEGIN = [step("Write", 1), step("Read", 1)]
CALL = step("Write", 2, kind="call", operation="w")


class UsedEvents(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(REGISTER)

    def codes(self, lines, *options):
        """The doubts of a trace that conforms if they are accepted. The exit code has to agree with them."""
        self.write({"t.jsonl": json_lines(lines)})
        options = options or ("--spec", "Reg.tla")
        accept = ("--accept-doubt", "unchecked-claim,unread-event-field,unpaired-return")
        doubts = self.check_json(0, "t.jsonl", *options, *accept)["doubts"]
        codes = [doubt["code"] for doubt in doubts if doubt["class"] != "note"]
        self.check(2 if codes else 0, "t.jsonl", *options)
        self.check(2 if codes else 0, "t.jsonl", *options, "--strict")
        return codes

    def test_a_claim_that_nothing_checks(self):
        for specs, name, codes in ((["Reg"], "Disk", ["unchecked-claim"]), (["Reg", "Disk"], "Disk", []),
                                   ([], "Disk", []), ([], "reg", ["unchecked-claim"])):
            for before in ([], [CALL]):
                lines = [{"header": {"specs": specs}}, *BEGIN, *before, step("Read", 7, spec=name)]
                self.assertEqual(self.codes(lines), codes, lines)

    def test_a_mapping_gets_each_of_several_claims(self):
        self.write(mapping(RULES.replace("event.op", "event.action") + 'IgnoredLines == event.action = "sync"', None,
                           "Reg"))

        def lines(value, **fields):
            claims = [{"spec": "Disk", "action": "sync"}, {"spec": "Db", "action": "read", "args": {"v": value}}]
            return [{"header": {"specs": ["Db", "Disk"]}}, {"spec": "Db", "action": "write", "args": {"v": 1}},
                    {"claims": claims}, {"claims": claims, **fields}]

        options = ("--map", "M.tla", "--spec", "Reg.tla")
        self.assertEqual(self.codes(lines(1), *options), [])
        self.assertIn("unchecked-claim", self.codes(lines(1, kind="call", operation="r"), *options))
        self.write({"t.jsonl": json_lines(lines(2))})
        self.assertIn("violated at event 2", self.check(1, "t.jsonl", *options))

    def test_values_of_a_return_without_an_effect(self):
        for fields, codes in (({"outcome": "failed", "updates": {"x": 2}}, ["unread-event-field"]),
                              ({"outcome": "failed", "reads": {"x": 5}}, ["unread-event-field"]),
                              ({"outcome": "unknown", "updates": {"x": 5}}, ["unread-event-field"]),
                              ({"outcome": "failed"}, []), ({"updates": {"x": 2}}, [])):
            self.assertEqual(self.codes([*BEGIN, CALL, answer("w", **fields)]), codes, fields)

    def test_a_return_without_a_call_matters_if_a_call_stays_open(self):
        for lines, codes in (([CALL, answer("7")], ["unpaired-return"]), ([answer("w"), CALL], ["unpaired-return"]),
                             ([CALL, answer("7", outcome="failed")], ["unpaired-return"]),
                             ([answer("7"), CALL], []), ([CALL, answer("7"), answer("w", outcome="failed")], []),
                             ([CALL, answer("7", outcome="unknown")], [])):
            self.assertEqual(self.codes([*BEGIN, *lines, step("Read", 1)]), codes, lines)

    def test_a_return_that_log_fields_cannot_read(self):
        fields = '[kind |-> event.ph, operation |-> event.id, outcome |-> CASE event.status = 200 -> "ok"]'
        self.write(mapping(RULES + 'IgnoredLines == event.ph = "return" \\/ event.op = "ping"', fields, "Reg"))

        def operation(number, op, **result):
            return [{"ph": "call", "id": number, "op": op, "v": 1}, {"ph": "return", **result}]

        good = [*operation(1, "write", id=1, status=200), *operation(2, "read", id=2, status=200)]
        for op, result, codes in (("write", {"id": 3, "status": 204}, ["unpaired-return"]),
                                  ("write", {"status": 200}, ["unpaired-return"]),
                                  ("ping", {"id": 3, "status": 204}, [])):
            self.assertEqual(self.codes([*good, *operation(3, op, **result)], "--map", "M.tla"), codes, result)

    def test_a_listed_node_without_events_has_not_ended(self):
        def run(value, end_of_a, events_of_b):
            self.write({f"run/{node}.jsonl": json_lines([{"header": {"node": node, "nodes": ["a", "b"]}}, *events])
                        for node, events in (("a", [*BEGIN, step("Write", value), *end_of_a]), ("b", events_of_b))})
            return ["run", "--spec", "Reg.tla", "--config", "Live.cfg"]

        end = [{"kind": "end"}]
        self.check(0, *run(0, end, end), "--strict", "--require-end")
        self.assert_wording(self.check(2, *run(0, end, []), "--require-end"), "cause:", "node b")
        self.assertIn("[silent-node]", self.check(2, *run(0, end, []), "--strict"))
        self.assertIn("[quiet-node]", self.check(0, *run(0, [], []), "--strict"))
        self.assertIn("Cleared: pending", self.check(2, *run(9, end, [])))
        hint = "[open-obligation]"
        self.assertIn(hint, self.check(2, *run(9, [], [])))
        self.assertNotIn(hint, self.check(0, *run(0, [], []), "--strict"))
        self.check(1, "run/a.jsonl", *run(9, end, [])[1:])


if __name__ == "__main__":
    unittest.main()
