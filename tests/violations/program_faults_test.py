"""A fault of the program is a violation, and neither a fault nor a correct run is blamed on the input."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

SEARCHES = ([], ["--depth-first"], ["--guards", "both"], ["--guards", "z3"], ["--coverage"])


def module(name, body):
    return {name + ".tla": f"---- MODULE {name} ----\nEXTENDS Integers, Sequences, TLC\n{body}\n====\n"}


def steps(*events):
    return {"t.jsonl": json_lines(events)}


QUEUES = module("Queues", r"""VARIABLES q, last
Init == q = [c \in {"a", "b"} |-> <<>>] /\ last = 0
Send(c, m) == q' = [q EXCEPT ![c] = Append(@, m)] /\ UNCHANGED last
Recv(c, m) == q[c] # <<>> /\ m = Head(q[c]) /\ q' = [q EXCEPT ![c] = Tail(@)] /\ last' = m
Take(c) == \E m \in 1..3 : Recv(c, m)
Peek(c) == UNCHANGED <<q, last>>
Next == \E c \in {"a", "b"} : Take(c) \/ Peek(c) \/ \E m \in 1..3 : Send(c, m)""")


class GuardsTest(EvidenceTest):
    def write_rule(self, rule):
        rules = f'Mapping ==\n  \\/ event.op = "send" /\\ Send(event.c, event.id)\n  \\/ event.op = "recv" /\\ {rule}'
        self.write(QUEUES, mapping(rules, extends="Queues"))

    def write_log(self, receipts):
        self.write({"app.log": "op=send c=a id=1\nop=send c=b id=2\n" + "op=recv c=a id=1\n" * receipts})

    def test_a_formula_needs_no_value_where_the_guard_is_false(self):
        for rule in (r"Take(event.c) /\ Head(q[event.c]) = event.id",
                     r"Head(q[event.c]) = event.id /\ Take(event.c)",
                     r"Recv(event.c, Head(q[event.c])) /\ last' = event.id",
                     r"Take(event.c) /\ last' = Head(q[event.c]) /\ last' = event.id",
                     r"\E m : m = Head(q[event.c]) /\ Recv(event.c, m) /\ m = event.id",
                     r"\E c \in DOMAIN q : Take(c) /\ Head(q[c]) = event.id",
                     r"\E c \in DOMAIN q : \E m \in {Head(q[c])} : Take(c) /\ m = event.id",
                     r"IF Head(q[event.c]) = event.id THEN Take(event.c) ELSE Recv(event.c, 3)"):
            self.write_rule(rule)
            for options in ([], ["--depth-first"]):
                with self.subTest(rule=rule, options=options):
                    self.write_log(1)
                    self.assertNotIn("branch-error", self.check(0, "app.log", "--map", "M.tla", *options))
                    self.write_log(2)
                    self.assertIn("violated at event 4", self.check(1, "app.log", "--map", "M.tla", *options))

    def test_the_report_shows_the_guard(self):
        self.write_rule(r"Take(event.c) /\ Head(q[event.c]) = event.id")
        self.write_log(2)
        self.assertRegex(self.check(1, "app.log", "--map", "M.tla"), r"> q\[c] # <<>> +FALSE")

    def test_a_formula_needs_a_value_where_the_action_has_a_step(self):
        self.write_log(2)
        for rule in (r"Peek(event.c) /\ Head(q[event.c]) = event.id /\ Head(Tail(q[event.c])) = 1",
                     r"\E m \in {Head(Tail(q[event.c]))} : Take(event.c) /\ m = event.id",
                     r"Head(Tail(q[event.c])) = event.id"):
            with self.subTest(rule=rule):
                self.write_rule(rule)
                self.assertIn("error[evaluation-outside-domain]: Head", self.check(3, "app.log", "--map", "M.tla"))


TANK = module("Tank", r"""(* --algorithm Tank {
 variable n = 0;
 process (W \in 1..2) {
  In: n := n + 1;
  Check: assert n <= 1;
  Out: n := n - 1;
 } } *)""")


def meter(action, more=""):
    return module("Meter", f"VARIABLE x\nInit == x = 0\nAdd(n) == {action}\nNext == \\E n \\in 1..3 : Add(n)\n{more}")


class AssertionsTest(EvidenceTest):
    def test_a_false_assert_of_an_algorithm_is_a_violation(self):
        self.write(TANK, steps({"action": "In", "args": [1]}, {"action": "In", "args": [2]},
                               {"action": "Check", "args": [1]}))
        for options in SEARCHES:
            with self.subTest(options=options):
                report = self.check(1, "t.jsonl", "--spec", "Tank.tla", *options)
                self.assertRegex(report, r"(?s)the assertion is false.*> n <= 1 +FALSE +Tank.tla:7\n +n += 2 +set by")

    def test_another_order_may_keep_the_assertion(self):
        def node(name, *actions):
            return [{"node": str(name), "seq": i + 1, "action": one, "args": [name]} for i, one in enumerate(actions)]
        first, second = node(1, "In", "Check", "Out"), node(2, "In", "Check")
        self.write(TANK, steps(first[0], *second, *first[1:]))
        self.check(0, "t.jsonl", "--spec", "Tank.tla", "--order", "causal")
        self.write(steps(first[0], *second, first[1]))
        self.check(1, "t.jsonl", "--spec", "Tank.tla", "--order", "causal")

    def test_a_false_assert_ends_only_its_branch(self):
        for action in (r'''Assert(n # 1, "one") /\ x' = x + n''',
                       r'''x' = x + n /\ Assert(x' # 1, "one")''',
                       r'''x' = IF n # 1 THEN x + n ELSE Assert(FALSE, "one")''',
                       r'''x' \in {x + 1, x + n} /\ Assert(x' # 1, "one")''',
                       r'''LET Ok(p) == Assert(p, "one") IN Ok(n # 1) /\ x' = x + n''',
                       r'''CASE n > 1 -> x' = x + n [] OTHER -> Assert(FALSE, "one")'''):
            self.write(meter(action))
            for options in SEARCHES:
                with self.subTest(action=action, options=options):
                    self.write(steps({"action": "Add"}, {"kind": "observe", "updates": {"x": 2}}))
                    self.check(0, "t.jsonl", "--spec", "Meter.tla", "--strict", *options)
                    self.write(steps({"action": "Add"}, {"kind": "observe", "updates": {"x": 1}}))
                    self.check(1, "t.jsonl", "--spec", "Meter.tla", *options)
                    self.write(steps({"action": "Add", "args": [1]}))
                    self.assertIn('the assertion is false: "one"',
                                  self.check(1, "t.jsonl", "--spec", "Meter.tla", *options))

    def test_a_branch_that_the_trace_does_not_need_is_a_note(self):
        self.write(meter(r'''Assert(n # 1, "one") /\ x' = x + n'''), steps({"action": "Add"}))
        self.assertIn("spec-breaks-property", self.check(0, "t.jsonl", "--spec", "Meter.tla"))

    def test_a_hidden_step_keeps_its_assertion(self):
        self.write(meter(r'''Assert(n # 1, "one") /\ x' = x + n'''))
        for x, exit_code in ((2, 0), (1, 1)):
            self.write(steps({"kind": "observe", "updates": {"x": x}}))
            self.check(exit_code, "t.jsonl", "--spec", "Meter.tla", "--hidden", "Add")

    def test_another_error_is_no_violation(self):
        self.write(meter(r'''Assert(n # 1, "one") /\ x' = x \div (n - 2)'''), steps({"updates": {"x": 7}}))
        self.check(3, "t.jsonl", "--spec", "Meter.tla")

    def test_a_false_assert_breaks_an_invariant_or_property(self):
        self.write(meter("x' = x + n", '''Low == Assert(x < 3, "high")\nSlow == [][Assert(x' < x + 3, "fast")]_x'''),
                   steps({"action": "Add", "args": [3]}))
        for entry, message in (("INVARIANT Low", "high"), ("PROPERTY Slow", "fast")):
            self.write({"Meter.cfg": "INIT Init NEXT Next " + entry})
            self.assertIn(f'the assertion is false: "{message}"', self.check(1, "t.jsonl", "--spec", "Meter.tla"))


SHOP = module("Shop", r"""VARIABLES stock, open
Init == stock = 0 /\ open = FALSE
Supply(n) == stock' = stock + n /\ UNCHANGED open
Turn == open' = ~open /\ UNCHANGED stock
Next == Turn \/ \E n \in 1..9 : Supply(n)""")


class TextsTest(EvidenceTest):
    def test_a_joined_string_is_read_as_written(self):
        for condition, label in ((r'event.label = "\"" \o event.shop \o "\""', '"north"'),
                                 (r'SubSeq(event.label, 2, 6) = "north"', '"north"'),
                                 (r'event.label = "<<" \o event.shop \o ">>"', "<<north>>")):
            with self.subTest(condition=condition):
                self.write(SHOP, mapping(f"Mapping == {condition} /\\ Turn", extends="Shop"),
                           steps({"shop": "north", "label": label}))
                self.assertIn("checked 1 event", self.check(0, "t.jsonl", "--map", "M.tla"))

    def test_a_captured_group_is_the_value_that_it_meets(self):
        for formula, good, bad in ((r"Supply(7) /\ stock' = c[1]", "7", "8"),
                                   (r"Supply(7) /\ stock' = c[1]", "007", "x"),
                                   (r"Supply(c[1]) /\ stock' = 7", "7", "6"),
                                   (r"Supply(7) /\ stock' = stock + c[1]", "7", "8"),
                                   (r"Supply(7) /\ c[1] \in 1..stock'", "7", "8"),
                                   (r"Supply(7) /\ c[1] = ToString(stock')", "7", "8"),
                                   (r"Turn /\ open' = c[1]", "True", "false")):
            rule = f'Mapping == LET c == Captures(event.text, "now (\\\\w+)") IN c # <<>> /\\ {formula}'
            self.write(SHOP, mapping(rule, extends="Shop, Kelpie"))
            for word, exit_code in ((good, 0), (bad, 3 if bad == "x" else 1)):  # no integer is bad input
                with self.subTest(formula=formula, word=word):
                    self.write({"app.log": f"it is now {word}\n"})
                    self.check(exit_code, "app.log", "--map", "M.tla")


class SolverTest(EvidenceTest):
    def test_a_function_holds_a_boolean_and_an_equal_number(self):
        for flag, number in (("TRUE", 1), ("FALSE", 0)):
            self.write(module("Mixed", rf"""VARIABLES x, y
                Init == x = 0 /\ y = <<{flag}, {number}>>
                Allowed == \A i \in 1..2 : LET v == y[i] IN IF i = 1 THEN v = {flag} ELSE v + x < {number} + 2
                Next == Allowed /\ x' = x + 1 /\ UNCHANGED y"""))
            for count, exit_code in ((2, 0), (3, 1)):
                self.write(steps(*({"updates": {"x": x + 1}} for x in range(count))))
                self.check(exit_code, "t.jsonl", "--spec", "Mixed.tla", "--guards", "z3")

    def test_a_disjunct_of_the_start_omits_a_variable(self):
        self.write(steps({"updates": {"x": 0, "y": -5}}), module("Late", r"""VARIABLES x, y
            Init == x = 0 /\ y = 0
            Next == x' = x + 1 /\ UNCHANGED y
            Partial == (x \in Nat /\ y \in Nat) \/ x = -1
            Signed == Partial /\ y \in Int
            Positive == Partial /\ y \in Nat"""))
        for start, exit_code in (("Partial", 2), ("Signed", 0), ("Positive", 1)):
            self.check(exit_code, "t.jsonl", "--spec", "Late.tla", "--start", start)


if __name__ == "__main__":
    unittest.main()
