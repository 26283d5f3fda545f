"""A long trace is shared among threads by specification, and a slow check names its slowest formula."""

import json
import unittest

from evidence_fixture import EvidenceTest, json_lines, run_verb
from time_limits import limit_cpu, on_cpu_clock

EVENT_COUNT = 6000


def specification(name, put, initial="{}"):
    return {f"{name}.tla": f"---- MODULE {name} ----\nEXTENDS Integers, FiniteSets, Bags, TLC\nVARIABLE x\n"
                           f"Init == x = {initial}\n"
                           f"Put(i, key) == {put}\nNext == \\E i \\in Nat, key \\in STRING : Put(i, key)\n====\n",
            f"{name}.cfg": "INIT Init\nNEXT Next\n"}


def puts(count):
    return json_lines({"action": "Put", "args": [i, f"key{i}"]} for i in range(1, count + 1))


class Threads(EvidenceTest):
    SPECIFICATIONS = {
        "Keys": ("key \\notin x /\\ x' = x \\cup {key}", "{}"),
        "Rows": ("(\\A row \\in x : row.id # i) /\\ x' = x \\cup {[id |-> i, key |-> key]}", "{}"),
        "Count": ("i = x + 1 /\\ x' = i", "0"),
        "Short": ("i # 4321 /\\ x' = x", "0"),
        "Broken": ("x' = 1 \\div (5000 - i)", "0"),
        # Only the solver can take its last step, and a solver cannot move between threads.
        "Open": (f"IF i = {EVENT_COUNT} THEN \\E n \\in Int : n > i /\\ x' = n ELSE x' = x", "0"),
    }

    def verdicts(self, exit_code, *names, trace=None):
        """Requires the same result from one thread and from several."""
        self.write({"t.jsonl": trace or puts(EVENT_COUNT)},
                   *(specification(name, *self.SPECIFICATIONS[name]) for name in names))
        results = []
        for jobs in "1", "2", "4":
            options = [word for name in names for word in ("--spec", f"{name}.tla")]
            done = run_verb(self.folder, "check", "t.jsonl", *options, "--jobs", jobs, "--json")
            self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
            checks = json.loads(done.stdout)["checks"]
            results.append([{field: value for field, value in check.items()
                             if field not in ("seconds", "slow_formula", "replay", "solver")} for check in checks])
            self.assertEqual(results[-1], results[0])
        return [check["verdict"] for check in results[0]]

    def test_a_pass(self):
        self.assertEqual(self.verdicts(0, "Keys", "Rows", "Count"), ["conforms"] * 3)

    def test_an_event_keeps_nothing_of_an_earlier_batch(self):
        def events(i):
            put = {"action": "Put", "args": [i, f"key{i}"]}
            return [[put], [{"kind": "mark"}, {"steps": [put]}], [{**put, "args": {"i": i, "key": f"key{i}"}}],
                    [{"group": f"g{i}"}, {**put, "group": f"g{i}"}], [put]][i % 5]
        trace = json_lines(event for i in range(1, EVENT_COUNT + 1) for event in events(i))
        self.assertEqual(self.verdicts(1, "Keys", "Count", "Short", trace=trace), ["conforms", "conforms", "violates"])

    def test_one_specification_rejects_a_late_event(self):
        self.assertEqual(self.verdicts(1, "Keys", "Short", "Rows"), ["conforms", "violates", "conforms"])

    def test_one_specification_cannot_be_evaluated(self):
        self.assertEqual(self.verdicts(3, "Broken", "Rows")[1], "conforms")

    def test_one_specification_needs_the_solver_late(self):
        self.assertEqual(self.verdicts(0, "Rows", "Open", "Count"), ["conforms"] * 3)


class Receives(EvidenceTest):
    SPECIFICATION = r"""---- MODULE S ----
EXTENDS Integers
VARIABLES jobs, done
Init == jobs = [id : 1..200] /\ done = {}
Either(A, B) == A \/ B
Finish(m) == done' = done \cup {m.id} /\ UNCHANGED jobs
Work(m) == Either(m.id % 2 = 0 /\ m.id \notin done /\ Finish(m), m.id % 2 = 1 /\ m.id \notin done /\ Finish(m))
Redo(m) == m.id \in done /\ done' = done \ {m.id} /\ UNCHANGED jobs
Next == \E m \in jobs : m.id > 0 /\ (Work(m) \/ Redo(m))
===="""

    def test_a_claim_finds_its_message_among_the_disjuncts_as_without_caches(self):
        def step(action, op, i):
            return {"action": action, "updates": [{"path": ["done"], "op": op, "value": i}]}
        events = [step("Work", "add", i) for i in range(1, 190)]
        events += [one for i in range(1, 30) for one in (step("Redo", "remove", i), step("Work", "add", i))]
        for code, last in (0, step("Work", "add", 195)), (1, step("Redo", "add", 195)), (1, step("Work", "remove", 7)):
            self.write({"S.tla": self.SPECIFICATION, "S.cfg": "INIT Init NEXT Next",
                        "t.jsonl": json_lines([*events, last])})
            cached, plain = (self.check(code, "t.jsonl", "--spec", "S.tla", *more).splitlines()[0]
                             for more in ([], ["--no-caches"]))
            self.assertEqual(cached, plain)


class SlowFormulas(EvidenceTest):
    PAIRS = "(\\A a, b \\in x : a + b < 2 * i)"

    @on_cpu_clock(6)
    def test_the_report_names_the_formula_and_its_size(self, seconds):
        # The whole trace would take hours, so the limit ends the check on any machine.
        self.write({"t.jsonl": puts(20000)}, specification("S", f"{self.PAIRS} /\\ x' = x \\cup {{i}}"))
        report = self.check(2, "t.jsonl", "--spec", "S.tla", "--seconds", seconds)
        self.assertRegex(report,
                         r"slow: \d+ % .* \(\\A a, b \\in x : a \+ b < 2 \* i\) +S.tla:5\n"
                         r".*evaluated \d+ times.* \d{3,} elements")
        slow = self.check_json(2, "t.jsonl", "--spec", "S.tla", "--seconds", seconds)["slow_formula"]
        self.assertEqual((slow["line"], slow["text"]), (5, self.PAIRS))
        self.assertGreater(slow["share"], 0.5)
        self.assertGreater(slow["elements"], 100)

    @on_cpu_clock(6)
    def test_a_time_limit_after_an_accepted_cause_is_the_headline_and_names_the_formula(self, seconds):
        self.write({"t.jsonl": puts(20000), "known": "Put: i # 2 is false\n"},
                   specification("S", f"i # 2 /\\ {self.PAIRS} /\\ x' = x \\cup {{i}}"))
        result = self.check_json(1, "t.jsonl", "--spec", "S.tla", "--accept", "known", "--seconds", seconds)
        self.assertRegex(result["summary"], "^.* S stopped at .*--seconds.*; all ")
        self.assertEqual(result["text"].splitlines()[0], "t.jsonl: " + result["summary"])
        self.assertEqual(result["slow_formula"]["text"], self.PAIRS)

    @on_cpu_clock(6)
    def test_the_report_names_the_guard_that_is_slow_for_the_solver(self, seconds) -> None:
        self.write({"t.jsonl": puts(20000)}, specification("S", f"{self.PAIRS} /\\ x' = x \\cup {{i}}"))
        report = self.check(2, "t.jsonl", "--spec", "S.tla", "--seconds", seconds, "--guards", "both")
        self.assertRegex(report, r"slow: \d+ % .* \(\\A a, b \\in x : a \+ b < 2 \* i\) +S.tla:5\n.*Z3 .* \d+ times")
        result = self.check_json(2, "t.jsonl", "--spec", "S.tla", "--seconds", seconds, "--guards", "both")
        slow = result["slow_formula"]
        self.assertEqual((slow["in_solver"], slow["elements"]), (True, None))

    @on_cpu_clock(6)
    def test_the_report_names_an_action_without_a_loop(self, seconds) -> None:
        self.write({"t.jsonl": puts(100000)}, specification("S", "ToString(x) # key /\\ x' = x \\cup {key}"))
        report = self.check(2, "t.jsonl", "--spec", "S.tla", "--seconds", seconds)
        self.assertRegex(report, r"slow: \d+ % .* Put +S.tla:5\n.*evaluated \d+ times; ")

    @on_cpu_clock(6)
    def test_the_report_names_a_liveness_property(self, seconds) -> None:
        files = specification("S", "x' = i", "0")
        files["S.tla"] = files["S.tla"].replace("====", "Quick == <>(x < 0)\n"
                                                        "Late == \\A n \\in 1..3000 : (x > n) ~> (x + n < 0)\n====")
        files["S.cfg"] += "PROPERTIES Quick Late\n"
        self.write({"t.jsonl": puts(100000)}, files)
        slow = self.check_json(2, "t.jsonl", "--spec", "S.tla", "--seconds", seconds)["slow_formula"]
        self.assertEqual((slow["line"], slow["text"], slow["elements"], slow["in_solver"]), (8, "Late", None, False))

    @on_cpu_clock(6)
    def test_the_report_names_an_invariant_whose_premise_is_slow_in_the_first_state(self, seconds) -> None:
        files = specification("S", "x' = i", "0")
        files["S.tla"] = files["S.tla"].replace("====", "Inv == \\A a, b \\in 1..200000 : a + b < x => a = b\n====")
        files["S.cfg"] += "INVARIANT Inv\n"
        self.write({"t.jsonl": puts(2)}, files)
        slow = self.check_json(2, "t.jsonl", "--spec", "S.tla", "--seconds", seconds)["slow_formula"]
        self.assertEqual(slow["line"], 7)

    def test_a_growing_bag_is_not_slow(self) -> None:
        # A copy of the bag at each step would take minutes.
        put = "x' = (SetToBag({key}) (+) x (+) SetToBag({key, \"spare\"})) (-) SetToBag({\"spare\"})"
        self.write({"t.jsonl": puts(100000)}, specification("S", put, "EmptyBag"))
        self.check(0, "t.jsonl", "--spec", "S.tla", preexec_fn=limit_cpu(30))

    def test_a_check_of_under_five_seconds_names_nothing(self):
        self.write({"t.jsonl": puts(20000)}, specification("S", f"{self.PAIRS} /\\ x' = x \\cup {{i}}"))
        result = self.check_json(2, "t.jsonl", "--spec", "S.tla", "--seconds", "1")
        self.assertEqual(result["slow_formula"] is not None, result["seconds"] > 5)

    def test_a_small_collection_is_not_named(self):
        self.write({"t.jsonl": puts(100)}, specification("S", f"{self.PAIRS} /\\ x' = x \\cup {{i}}"))
        self.assertIsNone(self.check_json(0, "t.jsonl", "--spec", "S.tla")["slow_formula"])


if __name__ == "__main__":
    unittest.main()
