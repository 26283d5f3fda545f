"""What a pass says that it compared with the log."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

TANK = {
    "Tank.tla": r"""---- MODULE Tank ----
EXTENDS Naturals, Sequences
VARIABLES level, fills, mark
vars == <<level, fills, mark>>
Init == level = 0 /\ fills = 0 /\ mark = [k \in {"a", "b"} |-> 0]
Fill(n) == level' = level + n /\ fills' = fills + 1 /\ UNCHANGED mark
Drain == level > 5 /\ level' = 0 /\ UNCHANGED <<fills, mark>>
Gauge(v) == v = level /\ UNCHANGED vars
Shows(r) == "level" \in DOMAIN r => level' = r.level
Next == Drain \/ \E n \in 1..3 : Fill(n)
====
""",
    "Tank.cfg": "INIT Init\nNEXT Next\n",
}
PLAIN = {"op": "fill", "marks": {}, "list": []}
SHOWN = {"op": "fill", "level": 3, "marks": {"b": 0}, "list": [3]}


class ComparedTest(EvidenceTest):
    def basis(self, rule, log, **options):
        self.write(TANK, mapping("Mapping == " + rule, extends="Tank", **options), {"log": json_lines(log)})
        basis = self.check_json(0, "log", "--map", "M.tla")["basis"]
        return basis["variables"], basis["arguments"]

    def test_a_comparison_counts_from_the_first_line_that_reaches_it(self):
        for formula, variable in (
                (r""""level" \in DOMAIN event => level' = event.level""", "level"),
                (r""""level" \notin DOMAIN event \/ level' = event.level""", "level"),
                (r"""level' = IF "level" \in DOMAIN event THEN event.level ELSE level'""", "level"),
                (r"""level' >= CASE "level" \in DOMAIN event -> event.level [] OTHER -> 0""", "level"),
                (r"""Shows(event)""", "level"),
                (r"""LET Has(f) == f \in DOMAIN event IN \A f \in {"level"} : Has(f) => level' = event[f]""", "level"),
                (r"""\A i \in DOMAIN event.list : level' = event.list[i]""", "level"),
                (r"""\A k \in DOMAIN mark : k \in DOMAIN event.marks => level' > event.marks[k]""", "level"),
                (r"""\A k \in {"a", "b"} : k \in DOMAIN event.marks => mark'[k] = event.marks[k]""", "mark"),
                (r"""fills = 2 => level' = event.level""", "level")):
            with self.subTest(formula):
                rule = rf'event.op = "fill" /\ Fill(1) /\ ({formula})'
                self.assertNotIn(variable, self.basis(rule, [PLAIN, PLAIN])[0])
                self.assertIn(variable, self.basis(rule, [PLAIN, PLAIN, SHOWN])[0])

    def test_a_branch_that_never_holds_compares_nothing(self):
        for rule in (r"(Drain /\ level' = event.level) \/ Fill(1)",
                     r"Fill(1) /\ IF level > 7 THEN fills' = event.level ELSE TRUE",
                     r"IF level = 0 THEN Fill(1) ELSE Fill(event.level)"):
            with self.subTest(rule):
                self.assertEqual(self.basis(rf'event.op = "fill" /\ ({rule})', [SHOWN]), ([], {}))

    def test_an_argument_counts_if_the_line_has_it(self):
        rule = r'event.op = "fill" /\ Fill(IF "level" \in DOMAIN event THEN event.level ELSE 1)'
        self.assertEqual(self.basis(rule, [PLAIN]), ([], {}))
        self.assertEqual(self.basis(rule, [PLAIN, SHOWN]), ([], {"Fill": ["n"]}))

    def test_a_result_that_never_came_is_not_compared(self):
        rule = r"""(event.op = "fill" /\ Fill(event.n) /\ level' = event.level) \/ (event.op = "one" /\ Fill(1))"""
        log = [{"op": "one", "phase": "call", "p": 1}, {"phase": "return", "p": 1},
               {"op": "fill", "phase": "call", "p": 1}]
        fields = "[node |-> event.p, kind |-> event.phase]"
        self.assertEqual(self.basis(rule, log, log_fields=fields), ([], {}))
        self.assertEqual(self.basis(rule, log + [{"phase": "return", "p": 1, "n": 1, "level": 2}], log_fields=fields),
                         (["level"], {"Fill": ["n"]}))

    def test_under_enabled_only_guards_count(self):
        for rule, variables in (("ENABLED Gauge(event.level)", ["level"]), ("~ENABLED Gauge(event.n)", ["level"]),
                                ("ENABLED Fill(event.n)", []), ("event.full = ENABLED Drain", ["level"]),
                                (r"event.level \in {v \in 0..3 : ENABLED Gauge(v)}", ["level"])):
            with self.subTest(rule):
                self.assertEqual(self.basis(rule, [{"level": 0, "n": 1, "full": False}])[0], variables)

    def test_a_composition(self):
        self.assertEqual(self.basis(r"(Fill(1) \cdot Fill(2)) /\ Shows(event) /\ event.op = " + '"fill"', [SHOWN])[0],
                         ["level"])


if __name__ == "__main__":
    unittest.main()
