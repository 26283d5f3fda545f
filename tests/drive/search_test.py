"""The strategies, shrinking, replays, the project file, the reports and the export."""
import json
import unittest

from drive_fixture import COUNTER, DriveTest, shrunk

# Of 10 digits, only one leads on; each other one starts again.
SAFE = r"""
    EXTENDS Naturals
    VARIABLE right
    Init == right = 0
    Dial(d) == IF d = right + 1 /\ right < 7 THEN right' = d ELSE right' = 0
    Knock == right # 7 /\ UNCHANGED right
    Open == right = 7 /\ right' = 0
    Next == Knock \/ Open \/ \E d \in 0..9 : Dial(d)
"""
SAFE_INPUTS = {"Dial": ["d"], "Knock": [], "Open": []}

LOCKS = r"""
    EXTENDS TLC
    CONSTANT Client
    VARIABLE held
    Init == held = {}
    Take(c) == c \notin held /\ held' = held \cup {c}
    Give(c) == c \in held /\ held' = held \ {c}
    Next == \E c \in Client : Take(c) \/ Give(c)
    Alike == Permutations(Client)
"""


class StrategiesTest(DriveTest):
    def test_cover_tries_every_pair(self):
        self.spec(SAFE)
        self.adapter(SAFE_INPUTS)
        pairs = self.drive(0, "--strategy", "cover", "--runs", 40)["pairs"]
        self.assertEqual((pairs["states"], pairs["pairs"], pairs["tried"], pairs["complete"]), (8, 88, 88, True))
        self.assertLessEqual(pairs["exhausted_after"], 15)
        self.assertEqual(self.drive(0, "--strategy", "random", "--runs", 40)["inputs"]["Open"]["sent"], 0)

    def test_symmetry_merges_pairs(self):
        self.adapter({"Take": ["c"], "Give": ["c"]})
        for model, count in ("", 64), ("SYMMETRY Alike", 8):
            self.spec(LOCKS, "CONSTANT Client = {a, b, c, d}\n" + model)
            pairs = self.drive(0, "--strategy", "cover")["pairs"]
            self.assertEqual((pairs["pairs"], pairs["tried"]), (count, count))

    def test_cover_reports_what_the_system_never_lets_it_reach(self):
        self.counter("if action == 'Add' and s.n + k == 6: return {'outcome': 'failed'}")
        self.assertEqual(self.drive(0, "--strategy", "cover")["pairs"]["unreached"], {"Read": 1, "Reset": 1})
        self.assertIn("Read where n = 6", self.text(0, "--strategy", "cover"))

    def test_cover_goes_on_in_a_model_that_does_not_fit(self):
        self.spec(COUNTER.replace("n + k <= 6 /\\ n' = n + k", "n' = 3 * n + k"))
        self.adapter({"Add": ["k"]})
        result = self.drive(0, "--max-states", 50)
        self.assertEqual((result["sent"], result["pairs"]["complete"]), (900, False))

    def test_aim_goes_to_a_probe(self):
        self.spec(SAFE)
        self.adapter(SAFE_INPUTS, probes=["Knock"])
        result = self.violation("--strategy", "aim", "--runs", 1)
        self.assertEqual(shrunk(result), [f"Dial {d}" for d in range(1, 8)] + ["Knock"])

    def test_aim_goes_to_a_goal(self):
        self.spec(SAFE)
        self.adapter(SAFE_INPUTS)
        self.assertGreaterEqual(self.drive(0, "--strategy", "aim", "--goal", "right = 6")["goals"][0]["reached"], 30)
        self.assertRegex(self.text(0, "--goal", "right = 8"), r"right = 8 \[missed-goal]")

    def test_aim_goes_to_the_gaps_of_a_coverage_file(self):
        self.spec(SAFE)
        self.adapter(SAFE_INPUTS)
        self.write("t.jsonl", '{"action": "Dial", "args": {"d": 5}}\n{"action": "Knock"}\n')
        self.write("covered.json", self.kelpie(0, "check", "t.jsonl", "--spec", "Spec.tla", "--coverage", "--json"))
        result = self.drive(0, "--strategy", "aim", "--covered", "covered.json", "--runs", 4, "--coverage")
        self.assertEqual([goal["reached"] > 0 for goal in result["goals"]], [True, True])
        self.assertGreater(result["steps"]["Open"], 0)
        self.assertEqual(result["exercised"][0]["traces"], 5)

    def test_jobs_share_the_runs(self):
        self.counter()
        result = self.drive(0, "--jobs", 3, "--runs", 9, "--depth", 4)
        self.assertEqual([len(self.take_requests(job)) for job in range(3)], [18] * 3)
        self.assertEqual(sum(result["steps"].values()), 36)
        self.counter("if action == 'Read' and s.n == 3: return {'args': {'v': 0}}")
        self.assertEqual(shrunk(self.violation("--jobs", 3)), ["Add 3", "Read"])

    def test_seconds_end_the_search(self):
        self.counter()
        self.assertGreater(self.drive(0, "--seconds", 0.3)["runs"], 0)

    def test_seconds_do_not_end_the_first_run(self):
        self.counter("if action == 'init': time.sleep(0.5)")
        self.assertEqual(self.drive(0, "--seconds", 0.3)["runs"], 1)


class ShrinkingTest(DriveTest):
    def test_an_input_that_only_the_system_needs_is_kept(self):
        self.counter("if action == 'Read' and s.history.count('Reset') == 2: return {'args': {'v': 9}}")
        self.assertEqual(shrunk(self.violation()), ["Add 1", "Reset", "Add 1", "Reset", "Read"])

    def test_the_reason_stays_the_same(self):
        self.counter("""
            if action == "Read" and "Reset" in s.history:
                return REFUSED
            if s.history == ["init", "Add", "Read"] and os.path.exists("failed"):
                return {"args": {"v": 9}}
            if action == "Reset":
                open("failed", "w").close()
        """)
        result = self.drive(1, "--depth", 100, "--strategy", "random")
        self.assertEqual((shrunk(result), result["check"]), (["Add 1", "Reset", "Read"], 8))

    def test_a_flaky_failure_is_shrunk_and_counted(self):
        self.counter("""
            if action == "init":
                globals()["runs"] = globals().get("runs", 0) + 1
            if action == "Read" and s.n == 3 and runs % 3 == 0:
                return {"args": {"v": 0}}
        """)
        result = self.violation()
        self.assertEqual(shrunk(result), ["Add 3", "Read"])
        self.assertIn((result["failure"]["reproduced"], result["failure"]["replays"]), [(13, 40), (14, 40)])
        self.assertIn("the failure is flaky", self.text(1))

    def test_a_failure_that_never_repeats_is_still_a_violation(self):
        self.counter("if action == 'Read' and not os.path.exists('once'): open('once', 'w').close(); return REFUSED")
        self.assertEqual(self.violation()["failure"]["reproduced"], 0)

    def test_ids_are_replaced_by_their_new_values(self):
        self.spec(r"""
            EXTENDS Naturals, FiniteSets
            VARIABLE open
            Init == open = {}
            Create(id) == Cardinality(open) < 3 /\ id \notin open /\ open' = open \cup {id}
            Delete(id) == open' = open \ {id}
            Next == (\E id \in STRING : Create(id)) \/ \E id \in open : Delete(id)
        """)
        self.adapter({"Create": [], "Delete": ["id"]}, """
            if action == "Create":
                s.items.append(os.urandom(4).hex())
                return {"args": {"id": s.items[-1]}}
            if action == "Delete" and s.items.index(id) == 1:
                return REFUSED
        """)
        result = self.violation("--depth", 6)
        self.assertEqual([text.split()[0] for text in shrunk(result)], ["Create", "Create", "Delete"])
        self.assertEqual(result["failure"]["reproduced"], 10)


class ReplayTest(DriveTest):
    BUG = "if action == 'Read' and s.n == 5: return {'args': {'v': 4}}"

    def setUp(self):
        super().setUp()
        self.counter(self.BUG)
        self.drive(1, "--out", "saved")

    def test_a_repaired_system_passes_and_skipped_inputs_are_listed(self):
        self.counter()
        self.assertEqual(self.drive(0, "--replay", "saved/shrunk.jsonl", "saved/run.jsonl")["runs"], 0)
        self.spec(COUNTER.replace("<= 6", "<= 4"))
        result = self.drive(2, "--replay", "saved/shrunk.jsonl")
        self.assertEqual(result["replays"][0]["skipped"], ["line 4: Add(k = 3)"])
        self.assertIn("skipped the input", self.text(0, "--replay", "saved/shrunk.jsonl", "--accept-doubt",
                                                     "skipped-input"))

    def test_the_project_file_names_a_command_and_its_replays(self):
        self.write("kelpie.toml", f"""
            [defaults]
            spec = "Spec.tla"
            [[check]]
            name = "saved"
            traces = "saved/shrunk.jsonl"
            [[drive]]
            name = "counter"
            command = {json.dumps(self.command)}
            replay = "saved/*.jsonl"
            runs = 7
            [report]
            junit = "reports/junit.xml"
        """)
        self.take_requests()
        self.kelpie(1, "check")
        self.assertFalse((self.root / "requests0").exists(), "check starts no command")
        self.assertIn("kelpie drive --only counter --replay saved/shrunk.jsonl", self.kelpie(1, "drive"))
        self.counter()
        result = json.loads(self.kelpie(0, "drive", "--json"))["drives"][0]
        self.assertEqual((result["name"], len(result["replays"]), result["runs"]), ("counter", 2, 7))
        self.assertIn('tests="3"', (self.root / "reports/junit.xml").read_text())
        self.assertRegex(self.kelpie(3, "drive", "--only", "saved"), "kelpie.toml: error: .*`saved`")
        self.write("kelpie.toml", '[[drive]]\nname = "a"\ncommand = "true"\nstrategy = "best"\n')
        self.assertIn("kelpie.toml:4", self.kelpie(3, "drive"))

    def test_reports_are_those_of_check(self):
        self.counter("if action == 'Reset': return REFUSED")
        self.text(1, "--html", "r.html", "--sarif", "r.sarif", "--markdown", "r.md", "--lcov", "r.info")
        for name, part in (("r.html", "did not accept an input"), ("r.sarif", '"ruleId":"violation/input"'),
                           ("r.md", "refused Reset")):
            text = (self.root / name).read_text()
            self.assertIn(part, text.replace('": "', '":"'))
            self.assertNotIn(str(self.root / "tmp"), text)


class ExportTest(DriveTest):
    def test_runs_are_itf_with_whole_states(self):
        self.kelpie(0, "drive", "--spec", "Spec.tla", "--export", "runs", "--runs", 3, "--depth", 10)
        for number in 1, 2, 3:
            states = json.loads((self.root / f"runs/run-{number}.itf.json").read_text())["states"]
            self.assertEqual((len(states), states[0]["action_taken"]), (11, "init"))
            for before, after in zip(states, states[1:]):
                n, picks = int(before["n"]["#bigint"]), after["nondet_picks"]
                added = int(picks["k"]["#bigint"]) if after["action_taken"] == "Add" else 0
                self.assertEqual(int(after["n"]["#bigint"]), 0 if after["action_taken"] == "Reset" else n + added)
            self.kelpie(0, "check", f"runs/run-{number}.itf.json", "--spec", "Spec.tla")


if __name__ == "__main__":
    unittest.main()
