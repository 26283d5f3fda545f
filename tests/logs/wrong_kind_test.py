"""A value that its place cannot hold is bad input, and no violation."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

TANK = {
    "Tank.tla": """---- MODULE Tank ----
EXTENDS Integers
CONSTANT Nil
VARIABLES level, open, last, marks
Init == level = 0 /\\ open = FALSE /\\ last = Nil /\\ marks = [low |-> 0]
Fill(n) == level' = level + n /\\ last' = n /\\ UNCHANGED <<open, marks>>
Drain(n) == n <= level /\\ level' = level - n /\\ last' = Nil /\\ UNCHANGED <<open, marks>>
Turn(b) == open' = b /\\ marks' = [low |-> level] /\\ UNCHANGED <<level, last>>
Next == (\\E n \\in Nat : Fill(n) \\/ Drain(n)) \\/ \\E b \\in BOOLEAN : Turn(b)
====
""",
    "Tank.cfg": "INIT Init\nNEXT Next\nCONSTANT Nil = Nil\n",
}
FILL = 'event.op = "fill" /\\ Fill(event.n)'
DRAIN = 'event.op = "drain" /\\ Drain(event.n)'


class WrongKindTest(EvidenceTest):
    def mapped(self, exit_code, rules, second_line, more="", *options):
        self.write(TANK, mapping(f"{more}Mapping == \\/ {FILL}\n           \\/ {rules}", extends="Tank, Kelpie"),
                   {"a.log": f"op=fill n=2000 id=1\n{second_line} id=1\n"})
        return self.check(exit_code, "a.log", "--map", "M.tla", *options)

    def traced(self, exit_code, event):
        self.write(TANK, {"a.jsonl": json_lines([{"action": "Fill", "args": {"n": 9}}, event])})
        return self.check(exit_code, "a.jsonl", "--spec", "Tank.tla")

    def test_each_way_in_which_a_rule_compares_a_field(self):
        for rule in ("level' = event.left", "level - event.n = event.left", "level' + 0 = event.left",
                     "event.left < level", "level' = event.left + 0",
                     'level\' = Captures(event.text, "left=\\"?([^ \\"]+)")[1]'):
            for left, exit_code in ("1250", 0), ('"1,250"', 3), ("1250.", 3), ("n/a", 3), ("2250", 1):
                with self.subTest(rule=rule, left=left):
                    text = self.mapped(exit_code, f"{DRAIN} /\\ {rule}", f"op=drain n=750 left={left}")
                    if exit_code == 3:
                        self.assertIn("a.log:2", text)
                        self.assertIn("an integer", text)

    def test_an_argument_in_each_mode(self):
        keys = "Entities == {event.id}\n"
        for more, options in ("", []), ("", ["--keep-going"]), ("", ["--depth-first"]), (keys, []):
            with self.subTest(more=more, options=options):
                self.assertIn('the string "1,000"', self.mapped(3, DRAIN, 'op=drain n="1,000"', more, *options))
                self.mapped(1, DRAIN, "op=drain n=3000", more, *options)

    def test_a_trace_without_a_mapping(self):
        self.assertIn("without quotes", self.traced(3, {"action": "Drain", "args": {"n": "4"}}))
        for event in ({"action": "Drain", "args": {"n": 4}, "updates": {"level": "5"}},
                      {"action": "Fill", "args": {"n": 4}, "updates": {"last": "4"}},
                      {"action": "Turn", "args": {"b": True}, "updates": {"marks": {"low": "9"}}},
                      {"action": "Turn", "args": {"b": 1}},
                      {"action": "Drain", "args": {"n": True}}):
            with self.subTest(event=event):
                self.assertIn("a.jsonl:2", self.traced(3, event))

    def test_what_the_first_event_reads_under_start(self):
        start = "Any == level \\in 0..9 /\\ open \\in BOOLEAN /\\ last = Nil /\\ marks = [low |-> 0]\n===="
        self.write(TANK, {"Tank.tla": TANK["Tank.tla"].replace("====", start)})
        for level, exit_code, errors in (5, 0, []), (50, 1, []), ("5", 3, ["wrong-kind"]):
            self.write({"a.jsonl": json_lines([{"action": "Drain", "args": {"n": 4}, "reads": {"level": level}}])})
            result = self.check_json(exit_code, "a.jsonl", "--spec", "Tank.tla", "--start", "Any")
            self.assertEqual([one["code"] for one in result["diagnostics"] if one["severity"] == "error"], errors)

    def test_a_wrong_value_of_the_right_kind_is_a_violation(self):
        self.traced(1, {"action": "Drain", "args": {"n": 4}, "updates": {"level": 6}})
        self.traced(1, {"action": "Fill", "args": {"n": 4}, "updates": {"last": "Nil"}})
        self.traced(1, {"action": "Drain", "args": {"n": 4}, "updates": {"last": 4}})

    def test_a_value_that_is_never_compared_may_have_any_kind(self):
        rule = f"{DRAIN} /\\ (IF level' = 0 THEN TRUE ELSE level' = event.left)"
        self.mapped(0, rule, "op=drain n=2000 left=none")


if __name__ == "__main__":
    unittest.main()
