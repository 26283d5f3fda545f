"""Limits end the repairs, one step and the expansion of a mapping; a large table or log does not defeat a check."""

import json
import random
import resource
import subprocess
import sys
import unittest

from evidence_fixture import EvidenceTest, json_lines
from time_limits import on_cpu_clock


def module(name, body, extends="Integers, Sequences, FiniteSets, TLC"):
    return {f"{name}.tla": f"---- MODULE {name} ----\nEXTENDS {extends}\n{body}\n====\n"}


TABLE = module("Table", r"""
VARIABLE rows
Init == rows = <<>>
Open(k, n) == k \notin DOMAIN rows /\ rows' = (k :> n) @@ rows
Add(k) == k \in DOMAIN rows /\ rows' = [rows EXCEPT ![k] = @ + 1]
Close(k, n) == k \in DOMAIN rows /\ rows[k] = n /\ rows' = [j \in DOMAIN rows \ {k} |-> rows[j]]
Next == \E k \in STRING : Add(k) \/ \E n \in Nat : Open(k, n) \/ Close(k, n)
Small == \A k \in DOMAIN rows : rows[k] < 100000
""")
COUNT = module("Count", "VARIABLE n\nInit == n = 0\nInc == n' = n + 1\nNext == Inc")


def step(action, *arguments):
    return {"action": action, "args": arguments}


class Bags(EvidenceTest):
    def check_sum(self, exit_code: int, bag: str, copies: int) -> str:
        self.write(module("S", f"""
VARIABLE x
Few == (1 :> {copies})
Many == [k \\in 1..2000 |-> {2 ** 62}]
Init == x = 0
Add == x' = CopiesIn(1, {bag}) /\\ x' = {copies} + {2 ** 62}
Next == Add""", "Integers, Bags, TLC"))
        self.write({"t.jsonl": json_lines([step("Add")])})
        return self.check(exit_code, "t.jsonl", "--spec", "S.tla")

    def test_a_number_of_copies_beyond_64_bits_is_an_error(self) -> None:
        one = "(1 :> Many[1])"
        for bag in (f"Few (+) {one}", "Few (+) Many", "Many (+) Few", "BagUnion({Few, Many})",
                    "BagOfAll(LAMBDA k : 1, Few @@ (2 :> Many[1]))"):
            with self.subTest(bag):
                self.check_sum(0, bag, 2 ** 62 - 1)
                self.assertIn(f"the integer {2 ** 63} does not fit 64 bits", self.check_sum(3, bag, 2 ** 62))


class LimitBeforeTheFirstStep(EvidenceTest):
    @on_cpu_clock(1)
    def test_the_time_limit_does_not_blame_the_mapping(self, seconds: str) -> None:
        """Ignoring all pings would take many minutes."""
        rule = r'(\A i \in 1..300000 : <<i, event.id>> # <<0, "">>) /\ event.op \o "" = "inc" /\ Inc'
        pings = [{"op": "ping", "id": f"p{i}"} for i in range(30_000)]
        declarations = 'LogFields == <<>>\nIgnoredLines == event.op = "ping"'
        self.write(COUNT, module("M", f"VARIABLE event\n{declarations}\nMapping == {rule}", "Count"),
                   {"late.log": json_lines([*pings, {"op": "inc", "id": "a"}]), "none.log": json_lines(pings[:1])})
        self.assertIn("raise it with --seconds", self.check(2, "late.log", "--map", "M.tla", "--seconds", seconds))
        self.assertIn("[unused-mapping]", self.check(3, "none.log", "--map", "M.tla"))


class Repairs(EvidenceTest):
    def check_table(self, size, *options):
        events = [step("Open", f"k{i}", i) for i in range(size)] + [step("Close", "k7", 3)]
        self.write(TABLE, {"t.jsonl": json_lines(events)})
        return self.check(1, "t.jsonl", "--spec", "Table.tla", *options)

    def repair_texts(self):
        repairs = self.check_json(1, "t.jsonl", "--spec", "Table.tla")["explanations"][0]["repairs"]
        return "\n".join(repair["text"] for repair in repairs)

    def test_an_unknown_key_of_a_large_table_does_not_hide_a_cheap_repair(self):
        report = self.check_table(1000)
        self.assertIn("the argument n were 7 instead of 3", report)
        self.assertIn("the limit max-explain (20000000) stops their search after 5000000 steps", report)

    def test_the_dear_queries_about_a_large_table_of_numbers_count_as_work(self):
        self.write(module("S", r"""
VARIABLE until
Init == until = <<>>
Grant(k, t) == k \notin DOMAIN until /\ until' = [x \in DOMAIN until \cup {k} |-> IF x = k THEN t ELSE until[x]]
Renew(k, t) == k \in DOMAIN until /\ t > until[k] /\ until' = [until EXCEPT ![k] = t]
Revoke(k) == k \in DOMAIN until /\ until' = [x \in DOMAIN until \ {k} |-> until[x]]
Next == \E k \in Nat : Revoke(k) \/ \E t \in Nat : Grant(k, t) \/ Renew(k, t)
"""), {"t.jsonl": json_lines([step("Grant", 7 * i, i) for i in range(1500)] + [step("Renew", 700, 5)])})
        report = self.check(1, "t.jsonl", "--spec", "S.tla")
        self.assertIn("the argument t were 101 instead of 5", report)
        self.assertIn("the limit max-explain", report)
        self.assertNotIn("the solver is asked at most", report)

    def test_a_query_about_a_large_set_of_numbers_counts_as_work(self):
        self.write(module("S", r"""
VARIABLE used
Init == used = {}
Use(n) == n \notin used /\ used' = used \cup {n}
Next == \E n \in Nat : Use(n)
"""))
        # With 800 numbers the queries are cheap, but comparing two sets of them is not.
        for count, is_cut_off in (50, False), (800, True), (20000, True):
            self.write({"t.jsonl": json_lines([step("Use", 7 * i) for i in range(count)] + [step("Use", 70)])})
            report = self.check(1, "t.jsonl", "--spec", "S.tla")
            self.assertEqual("the limit max-explain" in report, is_cut_off, report)
            self.assertIn("earlier steps with n = 70", report)

    def test_a_small_table_gets_all_repairs(self):
        report = self.check_table(10)
        self.assertIn('the argument k were "k3" instead of "k7"', self.repair_texts())
        self.assertNotIn("max-explain", report)

    def test_a_value_that_the_solver_invents_is_not_printed(self):
        self.write(TABLE, {"t.jsonl": json_lines([step("Open", "k", 1)] * 2)})
        report = self.repair_texts()
        self.assertIn('the argument k were a new value instead of "k"', report)
        self.assertNotIn('"?', report)

    def test_other_constants_are_tried_while_the_work_lasts(self):
        # The evaluator counts nothing for a step of Inc, and A is tried before Most.
        spec = "CONSTANTS A, Most\nVARIABLE n\nInit == n = 0\nInc == n < Most /\\ n' = n + 1\nNext == Inc"
        self.write(module("S", spec), {"S.cfg": "INIT Init NEXT Next CONSTANTS A = 1 Most = 1000",
                                       "t.jsonl": json_lines([step("Inc")] * 1001)})
        report = self.check(1, "t.jsonl", "--spec", "S.tla")
        self.assertIn("Most were 1001", report)
        self.assertNotIn("max-explain", report)
        report = self.check(1, "t.jsonl", "--spec", "S.tla", "--max-explain", "120000")
        self.assertNotIn("Most were 1001", report)
        self.assertIn("not all values of the model's constants were tried: the limit max-explain (120000)", report)

    def test_a_constant_is_tried_after_a_search_over_orders(self):
        spec = r"""
            CONSTANTS A, Most
            VARIABLES n, given
            Init == n = 0 /\ given = FALSE
            Inc == n < Most /\ n' = n + 1 /\ UNCHANGED given
            Give == given' = TRUE /\ UNCHANGED n
            Need == given /\ UNCHANGED <<n, given>>
            Next == Inc \/ Give \/ Need
        """
        events = [{"node": "ab"[i % 2], "versions": {"n": i + 1}, **step("Inc")} for i in range(3001)]
        events += [{"node": "a", **step("Need")}, {"node": "b", **step("Give")}]
        self.write(module("S", spec), {"S.cfg": "INIT Init NEXT Next CONSTANTS A = 1 Most = 3000",
                                       "t.jsonl": json_lines(events)})
        report = self.check(1, "t.jsonl", "--spec", "S.tla")
        self.assertRegex(report, r"visited \d{4,} states")
        self.assertIn("Most were 3001 instead of 3000 (--constant Most=3001); tried on this event only\n", report)

    def constant_repairs(self, spec, constants, events, *options):
        self.write(module("S", spec), {"S.cfg": "INIT Init NEXT Next CONSTANTS " + constants,
                                       "t.jsonl": json_lines(events)})
        repairs = self.check_json(1, "t.jsonl", "--spec", "S.tla", *options)["explanations"][0]["repairs"]
        return [(one["text"].split("--constant ")[1], one["tried_only_on_next"], one["refused_then"])
                for one in repairs if one["kind"] == "constant"]

    def test_the_work_for_a_constant_does_not_grow_with_the_trace(self):
        # The work would last for few whole checks, and the useless constants come first.
        useless = [f"A{i}" for i in range(8)]
        spec = f"CONSTANTS {', '.join(useless)}, Most\nVARIABLE n\nInit == n = 0\n" \
               "Inc == n < Most /\\ n' = n + 1\nNext == Inc"
        constants = " ".join(f"{name} = 1" for name in useless) + " Most = 12000"
        self.assertEqual(self.constant_repairs(spec, constants, [step("Inc")] * 12001, "--max-explain", "6000000"),
                         [("Most=12001)", 0, None)])

    def test_a_constant_claims_nothing_about_other_events(self):
        # Step = 2 would reject the first event.
        spec = "CONSTANT Step\nVARIABLE n\nInit == n = 0\nInc == n' = n + Step\nNext == Inc"
        events = [{"action": "Inc", "updates": {"n": n}} for n in (1, 3, 4)]
        self.assertEqual(self.constant_repairs(spec, "Step = 1", events), [("Step=2)", 0, None)])

    def test_the_first_event_is_tried_from_the_initial_states_of_the_other_constant(self):
        spec = "CONSTANT First\nVARIABLE n\nInit == n = First\nInc == n' = n + 1\nNext == Inc"
        for values, expected in ((3,), [("First=2)", 0, None)]), ((2, 4), []):
            events = [{"action": "Inc", "updates": {"n": n}} for n in values]
            self.assertEqual(self.constant_repairs(spec, "First = 1", events), expected)


class SecondCheck(EvidenceTest):
    """Only a second check can tell which event put the head into the queue."""

    def check_queue(self, events):
        self.write(module("S", r"""
            VARIABLE q
            Init == q = <<>>
            Put(v) == q' = Append(q, v)
            Take(v) == q # <<>> /\ q[1] = v /\ q' = Tail(q)
            Next == \E v \in Nat : Put(v) \/ Take(v)
        """), {"t.jsonl": json_lines(events)})
        return self.check(1, "t.jsonl", "--spec", "S.tla", "--repairs", "0")

    ENDING = (step("Put", 5), step("Put", 6), step("Take", 5), step("Take", 7))

    def test_it_follows_a_search_over_orders(self):
        events = [step("Put", 2), step("Take", 2)] * 2000 + list(self.ENDING)
        chain = [{"node": "ab"[i % 2], "versions": {"q": i + 1}, **one} for i, one in enumerate(events)]
        report = self.check_queue([*chain, {"node": "c", "kind": "end"}])
        self.assertIn("several orders were possible", report)
        self.assertIn("Put(v = 6)", report)


class Memory(EvidenceTest):
    """Each input would take many gigabytes. The limit on the address space only protects the machine."""

    HUGE = r"LET s == [j \in 1..500000 |-> j] IN [i \in 1..100000 |-> <<i>> \o s]"

    def check_within(self, exit_code, action, events, *options, more=""):
        def limit():
            resource.setrlimit(resource.RLIMIT_RSS, (300 << 20, 300 << 20))
            resource.setrlimit(resource.RLIMIT_DATA, (4 << 30, 4 << 30))

        self.write(module("S", f"VARIABLE x\nInit == x = <<>>\nPut == {action}\nNext == Put {more}"),
                   {"t.jsonl": json_lines(events)})
        return self.check(exit_code, "t.jsonl", "--spec", "S.tla", *options, preexec_fn=limit)

    def test_one_step_is_stopped(self):
        for action in f"x' = {self.HUGE}", rf"x' = <<1>> \/ x' = {self.HUGE}":
            self.assertIn("the limit memory (300) was reached", self.check_within(2, action, [step("Put")]))

    def test_a_violation_outlasts_its_repairs(self):
        report = self.check_within(1, "x # <<>> /\\ x' = x", [step("Put")], "--max-explain", str(10 ** 15),
                                   more=rf"\/ x' = {self.HUGE}")
        self.assertRegex(report, "repairs .*memory limit .*300 MiB")

    def test_work_that_cannot_be_stopped_ends_the_process(self):
        doubled = "RECURSIVE D(_, _) D(s, n) == IF n = 0 \\/ Len(s) = 0 THEN s ELSE D(s \\o s, n - 1)"
        report = self.check_within(2, f"LET {doubled} IN x' = D(\"ab\", 40)", [step("Put")])
        self.assertIn("out of memory, in work that cannot be stopped", report)
        both = self.check_within(2, f"LET {doubled} IN x' = D(\"ab\", 40)", [step("Put")], "--json")
        result = json.loads(next(line for line in both.splitlines() if line.startswith("{")))
        self.assertEqual((result["format"], result["exit"]), ("kelpie.error/1", 2))
        self.assertIn("out of memory", result["error"]["message"])

    def test_a_small_check_passes(self):
        self.check_within(0, "x' = Append(x, 1)", [step("Put")] * 1000)


class Seconds(EvidenceTest):
    """Each input would take hours."""

    ENDLESS = r"(\A a, b, c \in 1..100000 : a + b + c > x)"

    def write_spec(self, action, model="", more=""):
        self.write(module("S", f"VARIABLE x\nInit == x = 0\nPut == {action}\nNext == Put\n{more}"),
                   {"S.cfg": f"INIT Init NEXT Next {model}", "t.jsonl": '{"action": "Put"}\n'})

    def assert_stopped(self):
        result = self.check_json(2, "t.jsonl", "--spec", "S.tla", "--seconds", "0.3")
        self.assertEqual(result["limit"]["name"], "seconds")

    def test_a_step_is_stopped(self):
        self.write_spec(rf"{self.ENDLESS} /\ x' = 1")
        self.assert_stopped()

    def test_a_stopped_branch_is_no_pass_and_no_violation(self):
        for first in "x' = 2", "FALSE":
            self.write_spec(rf"{first} \/ ({self.ENDLESS} /\ x' = 1)")
            self.assert_stopped()

    def test_an_invariant_is_stopped_in_the_search_over_orders(self):
        self.write_spec("x' = x + 1", "INVARIANT Slow", f"Slow == x = 2 => {self.ENDLESS}")
        self.write({"t.jsonl": json_lines({"node": node, "action": "Put"} for node in "ab")})
        self.assert_stopped()

    def test_the_quantifiers_of_a_mapping_are_stopped(self):
        rule = r"\E i, j, k \in 1..100000 : Inc /\ i + j + k = event.a"
        self.write(COUNT, module("Map", f"VARIABLE event\nMapping == {rule}", "Count"), {"t.jsonl": '{"a": 1}\n'})
        result = self.check_json(2, "t.jsonl", "--map", "Map.tla", "--seconds", "0.3")
        self.assertEqual(result["limit"]["name"], "seconds")

    def test_a_query_is_stopped(self):
        self.write_spec(r"\E a, b, c \in Int : a * a * a + b * b * b + c * c * c = 33 /\ x' = a")
        result = self.check_json(2, "t.jsonl", "--spec", "S.tla", "--seconds", "0.3", "--solver-resources", "0",
                                 "--solver-timeout", "100000000")
        self.assertEqual(result["limit"]["name"], "seconds")

    @unittest.skipUnless(sys.platform == "linux", "the clock needs LD_PRELOAD")
    @on_cpu_clock(2)
    def test_the_clock_of_these_tests_stands_while_the_checker_waits(self, seconds):
        self.write_spec("x' = 1")
        with subprocess.Popen("sleep 3; cat t.jsonl", shell=True, cwd=self.folder, stdout=subprocess.PIPE) as late:
            self.check(0, "-", "--spec", "S.tla", "--seconds", seconds, stdin=late.stdout)

    @on_cpu_clock(2)
    def test_a_stopped_explanation_leaves_the_violation(self, seconds):
        self.write_spec(rf"x > 0 /\ {self.ENDLESS} /\ x' = 1")
        report = self.check(1, "t.jsonl", "--spec", "S.tla", "--seconds", seconds, "--max-explain", str(10 ** 15))
        self.assertRegex(report, "explanation is incomplete: .*--seconds")


class NestedRepeats(EvidenceTest):
    def check_repeats(self, exit_code, bounds):
        formula = "Inc"
        for one in bounds:
            formula = f"Repeat({formula}, {one})"
        self.write(COUNT, module("Map", f"VARIABLE event\nMapping == {formula} /\\ n' = event.total", "Count, Kelpie"),
                   {"t.jsonl": '{"a": 2, "total": 4}\n'})
        return self.check(exit_code, "t.jsonl", "--map", "Map.tla")

    def test_two_levels_conform(self):
        self.check_repeats(0, ["event.a, event.a"] * 2)

    def test_more_are_refused(self):
        self.assert_wording(self.check_repeats(3, ["event.a, event.a"] * 3), "expanded")
        self.assertIn("nested Repeats", self.check_repeats(3, ["0, 13"] * 3 + ["0, 20"]))

    def test_arguments_that_double_are_refused(self):
        chain = "".join(f"F{i + 1}(x) == F{i}(x + x)\n" for i in range(40))
        self.write(COUNT, module("Map", f"VARIABLE event\nF0(x) == n' = x\n{chain}Mapping == F40(event.a)", "Count"),
                   {"t.jsonl": '{"a": 1}\n'})
        self.assert_wording(self.check(3, "t.jsonl", "--map", "Map.tla"), "each argument")


class Tables(EvidenceTest):
    def test_removing_keys_gives_the_function_that_the_constructor_defines(self):
        # With another body a constructor evaluates each entry.
        self.write(module("S", r"""
            VARIABLES fast, slow
            Init == fast = [k \in 0..600 |-> k] /\ slow = fast
            Put(k) == fast' = (k :> k) @@ fast /\ slow' = (k :> k) @@ slow
            Drop(S) == /\ fast' = [k \in DOMAIN fast \ S |-> fast[k]]
                       /\ slow' = [k \in DOMAIN slow \ S |-> slow[k] + 0]
            Next == (\E k \in Nat : Put(k)) \/ \E k \in Nat, n \in 0..2 : Drop(k..k + n)
            Alike == fast = slow /\ Cardinality({fast, slow}) = 1 /\ \A k \in DOMAIN slow : fast[k] = k
        """), {"S.cfg": "INIT Init NEXT Next INVARIANT Alike"})
        chance = random.Random(1)
        starts = [0, *range(598, 500, -3), *range(1, 100, 3), *(chance.randrange(600) for _ in range(400))]
        events = []
        for i, k in enumerate(starts):
            events.append({"action": "Drop", "args": {"k": k, "n": i % 3 if i > 70 or i == 0 else 2}})
            if i > 70 and i % 2:
                events.append(step("Put", chance.randrange(700)))
        self.write({"t.jsonl": json_lines(events)})
        self.check(0, "t.jsonl", "--spec", "S.tla")

    def test_a_removal_costs_no_work_for_the_other_keys(self):
        # The repair walks eight removals, and has fewer steps than the table has keys.
        events = [step("Open", f"k{i}", i) for i in range(3000)] + [step("Open", "k5", 1)]
        events += [step("Close", f"k{i}", i) for i in range(8)]
        self.write(TABLE, {"t.jsonl": json_lines(events), "Table.cfg": "INIT Init NEXT Next"})
        report = self.check(1, "t.jsonl", "--spec", "Table.tla", "--max-explain", "10000")
        self.assertIn("it had not happened", report)


class Start(EvidenceTest):
    def test_the_solver_gets_ids_from_the_log(self):
        self.write(module("Doors", r"""
            CONSTANT Id
            VARIABLE door
            TypeOK == door \in [Id -> {"new", "open", "shut"}]
            Init == door = [d \in Id |-> "new"]
            Open(d) == door[d] = "new" /\ door' = [door EXCEPT ![d] = "open"]
            Shut(d) == door[d] = "open" /\ door' = [door EXCEPT ![d] = "shut"]
            Next == \E d \in Id : Open(d) \/ Shut(d)
        """), module("Map", r"""
            VARIABLE event
            LogFields == <<>>
            Seen == {LogLines[i].id : i \in DOMAIN LogLines}
            Mapping == (event.op = "open" /\ Open(event.id)) \/ (event.op = "shut" /\ Shut(event.id))
        """, "Doors, Kelpie"), {"Map.cfg": "INIT Init NEXT Next CONSTANT Id <- Seen"})
        log = "".join(f"op=open id=d{i + 3}\nop=shut id=d{i}\n" for i in range(14))
        self.write({"good.log": log, "bad.log": log + "op=shut id=d5\n"})
        self.check(0, "good.log", "--map", "Map.tla", "--start", "TypeOK")
        self.check(1, "bad.log", "--map", "Map.tla", "--start", "TypeOK", "--repairs", "0")


if __name__ == "__main__":
    unittest.main()
