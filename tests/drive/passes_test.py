"""What a pass leaves unchecked, idle systems, and failures that a replay must find again."""
import json
import re
import unittest

from drive_fixture import COUNTER, COUNTER_INPUTS, DriveTest, shrunk
from time_limits import HANG, on_adapter_clock

WAITERS = r"""
    VARIABLE state
    Init == state = "free"
    Ask == state = "free" /\ state' = "asked"
    Grant == state = "asked" /\ state' = "held"
    Free == state = "held" /\ state' = "free"
    Expire == state = "held" /\ state' = "free"
    Next == Ask \/ Grant \/ Free \/ Expire
    Spec == Init /\ [][Next]_state /\ WF_state(Grant) /\ WF_state(Free)
"""


class PassesTest(DriveTest):
    def test_a_missing_output_is_a_doubt(self):
        for condition in "s.n == 3", "True":
            self.counter(f"if action == 'Read' and {condition}: return")
            self.assertRegex(self.text(2), r" v of Read .*\[missing-output]")

    def test_an_adapter_says_which_guards_are_probed(self):
        lacks_guard = "if action == 'Add': s.n += k; return"
        self.counter(lacks_guard, probes=None)
        pasted = json.loads("{%s}" % re.search(r'(?m)^ +("probes": .*)$', self.text(2))[1])
        self.assertEqual(pasted, {"probes": ["Add", "Reset"]})
        self.counter(**pasted)
        self.assertNotIn("not probed", self.text(0))
        self.counter(lacks_guard, **pasted)
        self.violation()
        self.counter(lacks_guard, probes=[])
        self.drive(0)
        # A replay asks nothing, and does not pass without its probe.
        self.counter(lacks_guard, probes=None)
        self.assertIn("[skipped-input]", self.text(2, "--replay", "out/shrunk.jsonl"))

    def test_only_a_guard_that_can_hold_back_an_input_needs_an_answer(self):
        for guard, code in ("v = n", 0), ("v \\in 1..n", 2):
            self.spec(f"EXTENDS Naturals\nVARIABLE n\nInit == n = 0\nUp == n' = 1\nRead(v) == {guard} /\\ n' = n\n"
                      "Next == Up \\/ \\E v \\in 0..1 : Read(v)")
            self.adapter({"Up": [], "Read": []}, "s.n |= action == 'Up'",
                         "if action == 'Read': return {'args': {'v': s.n}}", probes=None)
            self.drive(code)

    def test_an_input_that_never_takes_effect_is_a_doubt(self):
        for answer in {"outcome": "failed"}, {"steps": []}:
            self.counter(f"if action == 'Reset': return {answer}")
            self.assertRegex(self.text(2), r"(?s)input Reset [^\n]*\[unused-input].*to resolve unused-input: ")
            self.drive(0, "--accept-doubt", "unused-input")
        self.counter("if action == 'Reset' and len(s.history) % 2: return {'outcome': 'failed'}")
        self.drive(0)

    def test_an_input_that_is_never_enabled_is_advice(self):
        self.spec(COUNTER.replace("n > 0", "n > 6"))
        for probes in [], ["Reset"]:
            self.counter("if action == 'Reset': return REFUSED", probes=probes)
            self.assertIn("[unsent-input]", self.text(0))
            self.drive(2, "--strict")

    def test_a_replay_whose_input_fails_has_tested_nothing(self):
        self.counter("if action == 'Reset': return REFUSED")
        self.violation()
        self.counter("if action == 'Reset': return {'outcome': 'failed'}")
        self.assertIn("[unused-input]", self.text(2, "--replay", "out/shrunk.jsonl"))
        self.counter()
        self.text(0, "--replay", "out/shrunk.jsonl")

    def test_guards_without_probes_are_named(self):
        self.counter(probes=["Add: n + k"])
        text = self.text(0, "--strict")
        self.assertRegex(text, r"Reset .*: n > 0 \[unlisted-probe]")
        self.assertEqual(text.count("not probed"), 1)

    def test_a_single_guard_is_probed(self):
        self.spec(COUNTER.replace("n + k <= 6", "k # 2 /\\ n + k <= 6"))
        self.counter(probes=["Add: n + k"])
        self.assertGreater(self.drive(0)["inputs"]["Add"]["probes"], 0)
        self.counter(probes=["Add: k # 2"])
        self.assertEqual(shrunk(self.violation()), ["Add 2"])

    def test_a_bad_exit_is_a_violation(self):
        self.counter()
        self.command = ["sh", "-c", '"$@"; echo cannot close >&2; exit 7', "sh", *self.command]
        text = self.text(1, "--out", "out")
        self.assertIn("ended with exit code 7", text)
        self.assertIn("| cannot close", text)
        self.text(1, "--replay", "out/run.jsonl")

    def test_the_depth_is_not_blamed_on_the_system(self):
        self.counter()
        pairs = self.drive(0, "--depth", 1)["pairs"]
        self.assertEqual((pairs["unreached"], pairs["beyond_depth"]), ({}, 15))

    def test_an_idle_system_has_taken_its_fair_steps(self):
        self.spec(WAITERS)
        self.write("Spec.cfg", "SPECIFICATION Spec")
        grant = "if action == 'Ask' and %s: return {'steps': [{'action': 'Ask'}, {'action': 'Grant'}], 'idle': True}"
        for last in {"idle": True}, {"kind": "end"}:
            observe = f"if action == 'observe': return {last}"
            self.adapter({"Ask": [], "Free": []}, grant % "True", observe)
            self.drive(0)
            self.adapter({"Ask": [], "Free": []}, grant % "'Free' not in s.history", observe)
            result = self.violation()
            self.assertEqual(shrunk(result), ["Ask", "Free", "Ask"])
            self.assert_wording(result["explanations"][0]["remark"], "Grant")
            self.drive(0, "--hidden", "Grant")
        self.adapter({"Ask": [], "Free": []})
        self.drive(0)

    def test_keep_going_reports_each_reason_once(self):
        self.counter("""
            if action == "Read" and s.n == 1:
                return REFUSED
            if action == "Read" and s.n == 6:
                return {"args": {"v": 0}}
        """)
        result = self.drive(1, "--keep-going", "--runs", 100, "--out", "out")
        self.assertEqual((result["runs"], sorted(one["check"] for one in result["checks"])), (100, [3, 8]))
        self.assertGreater(result["failure"]["alike"], 0)
        self.assertEqual(len(result["further_failures"]), 1)
        self.text(1, "--replay", "out/shrunk-2.jsonl")

    @on_adapter_clock
    def test_a_hang_is_shrunk(self):
        self.counter(f"if action == 'Reset' and s.n == 3: os.system({HANG!r})")
        # --max-shrink also sets the time for shrinking, of which a hang takes any amount.
        result = self.drive(2, "--timeout", 2, "--depth", 8, "--max-shrink", 10**8)
        self.assertTrue(result["failure"]["confirmed"])
        self.assertEqual(shrunk(result)[-1], "Reset")
        self.assertEqual({text.split()[0] for text in shrunk(result)[:-1]}, {"Add"})
        self.assertLess(result["failure"]["shrunk_inputs"], result["failure"]["inputs"])

    def test_a_function_over_strings_is_exported_as_a_map(self):
        self.spec('VARIABLE f\nInit == f = [n \\in {"n1"} |-> [up |-> TRUE]]\nGo == UNCHANGED f\nNext == Go')
        self.kelpie(0, "drive", "--spec", "Spec.tla", "--export", "runs", "--runs", 1)
        states = json.loads((self.root / "runs/run-1.itf.json").read_text())["states"]
        self.assertEqual(states[0]["f"], {"#map": [["n1", {"up": True}]]})


class ReplaysTest(DriveTest):
    COUNT_RUNS = "if action == 'init': globals()['runs'] = globals().get('runs', 0) + 1\n"

    def test_a_flaky_run_is_replayed_as_often_as_its_rate_needs(self):
        self.counter(self.COUNT_RUNS + "if action == 'Read' and runs % 20 == 0: return REFUSED")
        self.violation()
        self.assertEqual(self.drive(1, "--replay", "out/shrunk.jsonl")["replays"][0]["repeats"], 20)

    def test_the_rate_is_read_from_the_header_or_else_from_the_name_of_an_older_run(self):
        self.counter(self.COUNT_RUNS + "if action == 'Read' and runs % 20 == 0: return REFUSED")
        self.violation()
        first, *events = self.events("out/shrunk.jsonl")
        renamed = {**first["header"], "run": "kelpie.drive/1 renamed"}
        older = {key: value for key, value in first["header"].items() if not key.endswith("_count")}
        for header in renamed, older:
            self.write("edited.jsonl", "".join(json.dumps(line) + "\n" for line in [{"header": header}, *events]))
            self.assertEqual(self.drive(1, "--replay", "edited.jsonl")["replays"][0]["repeats"], 20)

    def test_a_shrunk_run_is_confirmed_in_a_new_process(self):
        self.counter(self.COUNT_RUNS + "if action == 'Read' and runs > 20: return REFUSED")
        self.assert_wording(self.text(1), "`init`")
        self.adapter(COUNTER_INPUTS, "if action == 'Read': return REFUSED")
        self.assertTrue(self.drive(1)["failure"]["confirmed"])

    def test_integer_ids_are_translated(self):
        self.spec(r"""
            EXTENDS Naturals
            VARIABLE rows
            Init == rows = {}
            Insert(id) == id \notin rows /\ rows' = rows \cup {id}
            Remove(row) == rows' = rows \ {row}
            Next == (\E id \in Nat : Insert(id)) \/ \E id \in rows : Remove(id)
        """)
        self.adapter({"Insert": [], "Remove": ["row"]}, """
            if action == "Insert":
                s.items.append(random.getrandbits(50))
                return {"args": {"id": s.items[-1]}}
            if action == "Remove" and s.items.index(row) == 2:
                return REFUSED
        """)
        result = self.violation()
        self.assertEqual((len(shrunk(result)), result["failure"]["replays"]), (4, 10))
        self.assertEqual(self.drive(1, "--replay", "out/shrunk.jsonl")["replays"][0]["skipped"], [])

    def test_fresh_values_shrink(self):
        self.spec("EXTENDS Naturals\nVARIABLE n\nInit == n = 1\nPush(v) == n' = n + 1\nFlip == n' = n + 1\n"
                  "Next == Push(n) \\/ Flip")
        self.adapter({"Push": ["v"], "Flip": []},
                     "if s.history[-4:] == ['Push', 'Flip', 'Flip', 'Push']: return REFUSED")
        self.assertEqual(shrunk(self.violation("--strategy", "random")), ["Push 1", "Flip", "Flip", "Push 4"])


if __name__ == "__main__":
    unittest.main()
