"""`explore` finds the same graph on rows of leaves as the plain evaluator does, also when steps break the shapes."""

import json
import random
import unittest
from collections import Counter

from evidence_fixture import EvidenceTest, run_verb
from seeds import are_fixed, for_each_seed

VARIABLES = "ghsw"
HEAD = r"""---- MODULE R ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES g, h, s, w, mode
Cell == [a : 0..2, b : [1..2 -> 0..1]]
Weight[i \in 0..3] == IF i = 0 THEN 0 ELSE h[i] + Weight[i - 1]
Ones == {i \in 1..3 : h[i] = 1}
Init == /\ h \in STARTS /\ s = {} /\ w = <<0, 0>> /\ mode = "pair"
        /\ g \in {<<c, [a |-> 0, b |-> <<0, 0>>]>> : c \in Cell}
"""
# In an action, p is 1 or 2. NUMBER is one of the following, which lie between 0 and 9.
NUMBERS = ("g[p].a", "g[3 - p].b[p]", "g[p].b[1 + (h[p] % 2)]", "h[p]", "h[1 + g[p].a]", "Len(h)", "Len(g[p].b)", "p",
           "Cardinality(s)", "Cardinality(DOMAIN g[p])", "Cardinality(Ones)", "Weight[p]", "h[Len(h)]",
           r"(IF p \in s THEN 1 ELSE 0)", "(LET c == g[p] IN c.a)", "(IF g[1] = g[2] THEN 1 ELSE 2)",
           "[h EXCEPT ![p] = 0][2]", "g[IF h[1] = 0 THEN 1 ELSE 2].a", "g[Len(g)].a")
KEEPING = (
    "g' = [g EXCEPT ![p].a = NUMBER % 3]", "g' = [g EXCEPT ![p].b[1 + (NUMBER % 2)] = 1 - @]",
    "g' = [g EXCEPT ![p] = g[3 - p], ![p].b[1] = NUMBER % 2]", "g' = [g EXCEPT ![p].c = 1, ![1].b[3] = NUMBER % 2]",
    r"g' = [i \in 1..2 |-> IF i = p THEN [g[i] EXCEPT !.a = NUMBER % 3] ELSE g[i]]",
    "h' = [h EXCEPT ![p] = NUMBER % 3]", "h' = [h EXCEPT ![p + 2] = (@ + 1) % 3]", "h' = <<h[2], NUMBER % 3, 0>>",
    r"h' = [i \in 1..3 |-> (h[1 + (i % 3)] + NUMBER) % 3]", r"h' = [i \in DOMAIN h |-> (h[i] + NUMBER) % 3]",
    r"LET k == NUMBER IN h' = [i \in 1..3 |-> (k + h[i]) % 3] /\ s' = {k % 3}",
    r"LET k == NUMBER IN h' = [i \in 1..3 |-> IF i >= p THEN k % 3 ELSE 0]",
    r"h' = [i \in 1..3 |-> Weight[i] % 3]", r"h' = [i \in 1..3 |-> (i + g[p].a) % 3] /\ s' = {h'[2]}",
    r"LET f[i \in 1..3] == h[i] IN f[1] >= 0 /\ h' = [i \in 1..3 |-> (i + f[2]) % 3]",
    r"h' = [i \in 1..3 |-> g[1].b[p]] /\ h'[1] # 1", r"\E k \in 0..h[1] : h' = [i \in 1..3 |-> (k + NUMBER) % 3]",
    r"s' = s \cup {NUMBER % 4}", r"s' = s \ {p}", r"\E m \in s : s' = s \ {m} /\ h' = [h EXCEPT ![p] = m % 3]",
    r"""mode = "pair" /\ w' = [w EXCEPT ![p] = (7 * @ + 81 * g[1].a + 27 * NUMBER + 9 * h[1] + 3 * h[2] + h[3])]""")
BREAKING = (
    r"Len(h) = 3 /\ h' = Append(h, NUMBER % 3)", r"Len(g) = 2 /\ g' = Append(g, g[p])",
    "g' = [g EXCEPT ![p] = [c |-> NUMBER % 2] @@ @]", "g' = [g EXCEPT ![p].b = <<@[1], @[2], 0>>]",
    r"h' = [i \in 1..(3 + (NUMBER % 2)) |-> h[p]]",
    r"""mode' = "set" /\ w' = IF mode = "set" THEN w \cup {p} ELSE {NUMBER}""")
CHECKS = (
    ("INVARIANT", r"g \in [1..2 -> Cell]"), ("INVARIANT", r"h \in [1..3 -> 0..2]"),
    ("INVARIANT", r"\A p \in 1..2 : NUMBER + NUMBER < 6"), ("INVARIANT", r"s \subseteq 0..2"),
    ("CONSTRAINT", r"\A p \in 1..2 : NUMBER + NUMBER < 7"), ("CONSTRAINT", r"g \in [1..2 -> Cell]"),
    ("ACTION_CONSTRAINT", "h'[1] >= h[1] - 1"), ("PROPERTY", r"[][\A p \in 1..2 : g'[p].a <= 1 + NUMBER]_g"),
    ("PROPERTY", r"[][\E p \in 1..2 : NUMBER' >= NUMBER]_<<g, h>>"))


def draw_model(seed):
    draw = random.Random(seed)

    def filled(text):
        while "NUMBER" in text:
            text = text.replace("NUMBER", f"({draw.choice(NUMBERS)})", 1)
        return text

    def action(body):
        unchanged = ", ".join(name for name in (*VARIABLES, "mode") if name + "'" not in body)
        guard = draw.choice(("", "", r"NUMBER # 1 /\ ", r"NUMBER > NUMBER /\ "))
        return filled(rf"  \/ \E p \in 1..2 : {guard}({body}) /\ UNCHANGED <<{unchanged}>>") + "\n"

    bodies = draw.sample(KEEPING, 4) + draw.sample(BREAKING, draw.randrange(3))
    draw.shuffle(bodies)
    checks = draw.sample(CHECKS, 3)
    # With all 324 initial states, the columns are chosen before any step.
    head = HEAD.replace("STARTS", "[1..3 -> 0..2]" if seed % 4 else "[1..3 -> 0..1]")
    return {"R.tla": head + "Next ==\n" + "".join(map(action, bodies))
            + "".join(f"C{i} == {filled(formula)}\n" for i, (_, formula) in enumerate(checks)) + "====\n",
            "R.cfg": "INIT Init NEXT Next CHECK_DEADLOCK FALSE\n"
            + "".join(f"{kind} C{i}\n" for i, (kind, _) in enumerate(checks))}


class LeafRows(EvidenceTest):
    def explore(self, *options):
        done = run_verb(self.folder, "explore", "R.tla", "--json", *options)
        self.assertLess(done.returncode, 3, done.stdout + done.stderr)
        result = json.loads(done.stdout)
        self.values = result["values"]["count"]
        self.counts[result["result"]] += 1
        return {key: value for key, value in result.items() if key not in ("memory_bytes", "values", "seconds")}

    def law(self, seed):
        model = draw_model(seed)
        self.write(model)
        options = ("--max-states", "3000", "--dump-graph", "dot", "--out", "graph.dot",
                   *["--continue"] * (seed % 3 > 0))
        expected = self.explore(*options, "--no-caches", "--workers", "1")
        graph, whole_values = (self.folder / "graph.dot").read_text(), self.values
        for workers in "21":
            self.assertEqual(self.explore(*options, "--workers", workers), expected, model["R.tla"])
            self.assertTrue((self.folder / "graph.dot").read_text() == graph, model["R.tla"])
        self.counts["fewer values"] += self.values < whole_values

    def setUp(self):
        super().setUp()
        self.counts = Counter()

    def test_law_the_graph_is_that_of_the_plain_evaluator(self):
        for_each_seed(self, 30, self.law)
        for kind in ("invariant", "limit", "fewer values") if are_fixed() else ():
            self.assertGreater(self.counts[kind], 2, self.counts)

    def test_a_known_violation_is_not_counted_again_after_a_step_that_a_constraint_drops(self):
        self.write({"R.tla": r"""---- MODULE R ----
            EXTENDS Integers, TLC
            CONSTANT Names
            VARIABLES x, who
            Init == x \in 0..3999 /\ who \in Names
            Next == x >= 0 /\ x' = -1 - (x \div 2) /\ UNCHANGED who
            Natural == x >= 0
            FromEven == x % 2 = 0
            FromOdd == x % 2 = 1
            View == x
            Swaps == Permutations(Names)
            ===="""})
        # Two steps lead to each of 2,000 states. The dropped one counts only if it comes first.
        for constraint, count in ("FromEven", 2000), ("FromOdd", 4000):
            for key in "Names = {a}", "Names = {a, b} VIEW View", "Names = {a, b} SYMMETRY Swaps":
                self.write({"R.cfg": "INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANT Natural "
                                     f"ACTION_CONSTRAINT {constraint} CONSTANT {key}"})
                for workers in "124":
                    with self.subTest(constraint=constraint, key=key, workers=workers):
                        violations = self.explore("--continue", "--workers", workers)["violations"]
                        self.assertEqual([one["count"] for one in violations], [count])

    def test_a_long_search_with_wide_columns_and_a_late_break_has_the_count_of_its_product(self):
        self.write({"R.cfg": "INIT Init NEXT Next CHECK_DEADLOCK FALSE", "R.tla": r"""---- MODULE R ----
            EXTENDS Integers, Sequences
            VARIABLE v
            Init == v = [x |-> <<0, 0>>]
            Next == \/ \E i \in 1..2 : v' = [v EXCEPT !.x[i] = (@ + 1) % 300]
                    \/ v.x = <<280, 7>> /\ v' = [v EXCEPT !.x = Append(@, 0)]
            ===="""})
        for workers in "12":
            self.assertEqual(self.explore("--workers", workers)["states_distinct"], 2 * 300 * 300)
            self.explore("--workers", workers, "--max-states", "70000", "--checkpoint", workers)
            self.assertEqual(self.explore("--workers", workers, "--resume", workers)["states_distinct"], 2 * 300 * 300)


if __name__ == "__main__":
    unittest.main()
