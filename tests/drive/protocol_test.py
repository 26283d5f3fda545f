"""What Kelpie sends, what each answer means, and that `check` agrees on every saved run."""
import json
import unittest

from drive_fixture import COUNTER, COUNTER_INPUTS, DriveTest, shrunk

PINGS = r"""
    EXTENDS Naturals
    VARIABLE open
    Init == open = FALSE
    Ping == ~open /\ open' = TRUE
    Pong == open /\ open' = FALSE
    Next == Ping \/ Pong
    Answered == open ~> ~open
"""


class RequestsTest(DriveTest):
    def test_a_run_is_init_then_enabled_inputs_then_observe(self):
        self.counter()
        result = self.drive(0, "--runs", 5, "--depth", 7, "--strategy", "random")
        requests = self.take_requests()
        self.assertEqual([one.get("kind") for one in requests], (["init"] + [None] * 7 + ["observe"]) * 5)
        self.assertEqual((result["runs"], result["sent"]), (5, 35))
        self.assertEqual(sum(counts["refused"] for counts in result["inputs"].values()), 0)
        self.assertIn({"action": "Read", "args": {}}, requests)

    def test_constants_and_arguments_are_plain_json(self):
        self.spec(r"""
            CONSTANTS Key, Limit, Owner, Op(_)
            VARIABLE x
            Init == x = 0
            Go(k, r) == x' = r
            Next == \E k \in Key : Go(k, [to |-> k, by |-> [one \in Key |-> {1}]])
            Same(a) == a
        """, 'CONSTANTS Key = {a} Limit = 3 Owner = "me" Op <- Same')
        self.adapter({"Go": ["k", "r"]})
        self.drive(0, "--runs", 1, "--depth", 1)
        self.assertEqual(self.take_requests()[:2], [
            {"kind": "init", "constants": {"Key": {"#set": ["a"]}, "Limit": 3, "Owner": "me"}},
            {"action": "Go", "args": {"k": "a", "r": {"to": "a", "by": {"a": {"#set": [1]}}}}}])

    def test_a_seed_gives_the_same_inputs(self):
        self.counter(probes=["Add"])
        for options in ["--strategy", "random"], [], ["--jobs", 2]:
            sent = []
            for seed in 1, 1, 2:
                self.drive(0, "--runs", 10, "--seed", seed, *options)
                sent.append(self.take_requests())
            self.assertEqual(sent[0], sent[1])
            self.assertNotEqual(sent[0], sent[2])

    def test_an_input_may_be_a_bound_variable_from_the_state(self):
        self.spec(r"""
            VARIABLE open
            Init == open = {1, 2, 3}
            Close == \E id \in open : open' = open \ {id}
            Next == Close
        """)
        self.adapter({"Close": ["id"]})
        self.drive(0, "--runs", 1)
        self.assertCountEqual([one["args"]["id"] for one in self.take_requests()[1:-1]], [1, 2, 3])

    def test_a_constraint_bounds_the_choice_and_not_the_verdict(self):
        self.spec(COUNTER + "    Small == n <= 2", "CONSTRAINT Small")
        self.counter("assert action != 'Add' or s.n + k <= 2", probes=["Add"])
        self.drive(0)
        self.counter("if action == 'Read' and s.n == 0: s.n = 3; return {'action': 'Add', 'args': {'k': 3}}")
        self.drive(0)

    def test_only_inputs_that_every_candidate_enables_are_sent(self):
        self.spec(r"""
            VARIABLE side
            Init == side \in {"heads", "tails"}
            Look(v) == v = side /\ UNCHANGED side
            Win == side = "heads" /\ side' \in {"heads", "tails"}
            Next == Win \/ \E v \in {"heads", "tails"} : Look(v)
        """)
        self.adapter({"Look": [], "Win": []}, """
            if action == "Win":
                assert s.history[-2] == "Look" and s.side == "heads"
            if action in ("init", "Win"):
                s.side = random.choice(["heads", "tails"])
            if action == "Look":
                return {"args": {"v": s.side}}
        """)
        self.assertGreater(self.drive(0)["inputs"]["Win"]["taken"], 0)

    def test_an_output_may_range_over_an_infinite_set_and_so_may_an_input(self):
        self.spec(r"""
            EXTENDS Naturals
            VARIABLE clock
            Init == clock = 0
            Tick(by, now) == now > clock + by /\ clock' = now
            Next == \E by \in 1..2, now \in Nat : Tick(by, now)
        """)
        self.adapter({"Tick": ["by"]}, "if action == 'Tick': s.n += 2; return {'args': {'now': s.n}}")
        self.assertEqual(shrunk(self.violation("--depth", 5)), ["Tick 2"])
        self.adapter({"Tick": ["now"]}, "if action == 'Tick': return {'args': {'by': 1}}")
        self.assertEqual(self.drive(0)["drawn"], ["Tick"])
        self.write("Spec.tla", (self.root / "Spec.tla").read_text().replace(": Tick(by, now)", ": Tick(by, 2 * now)"))
        self.assert_wording(self.text(3), "hint:", "Tick")


class OutcomesTest(DriveTest):
    def test_a_wrong_output_is_a_violation(self):
        self.counter("if action == 'Read' and s.n == 5: return {'args': {'v': 4}}")
        result = self.violation()
        self.assertEqual(shrunk(result), ["Add 2", "Add 3", "Read"])
        self.assertEqual(result["check"], 3)

    def test_updates_are_compared(self):
        self.counter("if action == 'Add' and k == 3 and s.n == 0: s.n = 3; return {'updates': {'n': 2}}")
        self.assertEqual(self.violation()["check"], 4)

    def test_refusing_an_enabled_input_is_a_violation(self):
        self.counter("if action == 'Add' and s.n + k == 4 and k == 3: return REFUSED")
        result = self.violation()
        self.assertEqual((shrunk(result), result["check"]), (["Add 1", "Add 3"], 8))
        self.assertIn("the system refused Add", self.kelpie(1, "check", "out/shrunk.jsonl", "--spec", "Spec.tla"))

    def test_only_a_probe_shows_a_missing_guard(self):
        for probes, code in ([], 0), (["Reset"], 0), (["Add"], 1):
            self.counter("if action == 'Add': s.n += k; return", probes=probes)
            self.drive(code)
        self.assertEqual(shrunk(self.violation())[-1][:3], "Add")

    def test_a_probe_has_one_false_guard(self):
        self.spec(r"""
            VARIABLE on
            Init == on = {}
            Switch(i) == i \notin on /\ on' = on \cup {i}
            Ready == 2 \in on /\ UNCHANGED on
            Fire == 1 \in on /\ Ready
            Next == Fire \/ \E i \in {1, 2} : Switch(i)
        """)
        self.adapter({"Switch": ["i"], "Fire": []}, """
            if action == "Switch":
                s.items.append(i)
            if action == "Fire":
                assert s.items
                return {} if len(s.items) == 2 else REFUSED
        """, probes=["Fire"])
        self.assertEqual([goal["reached"] > 0 for goal in self.drive(0)["goals"]], [True, True])

    def test_failed_is_no_step_and_is_listed_under_vacuity(self):
        self.counter("if action == 'Reset': return {'outcome': 'failed'}")
        result = self.drive(2)
        self.assertEqual(result["inputs"]["Reset"]["failed"], result["inputs"]["Reset"]["sent"])
        self.assertEqual(result["vacuity"]["never_taken"], ["Reset"])
        self.drive(2, "--strict", "--accept-doubt", "unused-input")
        self.counter()
        self.drive(0, "--strict")

    def test_runs_without_any_input_are_no_pass(self):
        self.adapter({"Reset": []})
        self.assertIn("error[nothing-observed]", self.text(3))

    def test_unknown_ends_the_run(self):
        self.counter("if action == 'Add': return {'outcome': 'unknown'}")
        self.assertRegex(self.text(2, "--runs", 5, "--depth", 100), r"input Add .*\[unused-input]")
        names = [one.get("action") or one["kind"] for one in self.take_requests()]
        self.assertEqual({after for name, after in zip(names, names[1:]) if name == "Add"}, {"init"})

    def test_an_answer_may_replace_its_request(self):
        self.counter("""
            if action == "Read" and s.n == 0:
                s.n = 3
                return {"steps": [{"action": "Add", "args": {"k": 1}}, {"action": "Add", "args": [2]}]}
            if action == "Reset" and s.n == 1:
                return {"steps": []}
            if action == "Add" and s.n + k > 6:
                s.n = 0
                return {"action": "Reset"}
        """, probes=["Add"])
        self.assertTrue(all(counts["replaced"] > 0 for counts in self.drive(0)["inputs"].values()))

    def test_observe_is_sent_when_no_input_is_enabled(self):
        self.spec(PINGS)
        self.adapter({"Ping": []}, "if s.history[-2:] == ['Ping', 'observe']: return {'action': 'Pong'}")
        self.assertEqual(self.drive(0, "--runs", 1, "--depth", 5)["steps"], {"Ping": 3, "Pong": 3})
        self.adapter({"Ping": []}, "if action == 'observe': return {'steps': [{'action': 'Pong'}] * 2}")
        self.assertEqual(shrunk(self.violation()), [])

    def test_end_decides_liveness(self):
        self.spec(PINGS, "PROPERTY Answered")
        self.adapter({"Ping": []})
        self.drive(0)
        self.adapter({"Ping": []}, "if action == 'observe': return {'kind': 'end', 'action': 'Pong'}")
        self.drive(0)
        self.adapter({"Ping": []}, "if action == 'observe': return {'kind': 'end'}")
        self.assertEqual(shrunk(self.violation()), ["Ping"])

    def test_a_hidden_step_explains_a_refusal(self):
        self.counter("if action == 'Reset' and s.n == 2: s.n = 0; return REFUSED")
        self.drive(1)
        self.drive(0, "--hidden", "Reset")

    def test_the_answer_to_init_may_show_the_state(self):
        self.spec(COUNTER.replace("n = 0\n", "n \\in 0..6\n", 1))
        self.counter("if action == 'init': s.n = random.randrange(7); return {'updates': {'n': s.n}}")
        self.assertEqual(self.drive(0)["frontier_max"], 1)

    def test_a_large_frontier_is_inconclusive(self):
        self.spec("EXTENDS Naturals\nVARIABLE n\nInit == n = 0\nGo == n' \\in {2 * n, 2 * n + 1}\nNext == Go")
        self.adapter({"Go": []})
        self.assertEqual(self.drive(2, "--max-frontier", 20, "--out", "out")["limit"]["name"], "max-frontier")
        self.kelpie(2, "check", "out/run.jsonl", "--spec", "Spec.tla", "--max-frontier", 20)

    def test_a_mapping_reads_the_merged_line(self):
        self.write("Log.tla", r"""
            ---- MODULE Log ----
            EXTENDS Spec
            VARIABLE event
            Mapping == \/ event.action = "Add" /\ Add(event.k)
                       \/ event.action = "Read" /\ Read(event.body.count)
                       \/ event.action = "Reset" /\ Reset
            ====
        """)
        read = "if action == 'Read': return {'body': {'count': min(s.n, %d)}, 'seq': 0.5}"
        self.counter(read % 6, probes=COUNTER_INPUTS)
        self.drive(0, "--map", "Log.tla")
        self.counter(read % 2, probes=COUNTER_INPUTS)
        self.assertEqual(shrunk(self.violation(check=["--map", "Log.tla"])), ["Add 3", "Read"])
        self.counter(read % 6 + "\nif action == 'Reset': return REFUSED")
        self.assertEqual(self.violation(check=["--map", "Log.tla"])["check"], 8)


class TraceFormatTest(DriveTest):
    def check(self, code, *events, options=()):
        self.write("t.jsonl", "".join(json.dumps(event) + "\n" for event in events))
        return self.kelpie(code, "check", "t.jsonl", "--spec", "Spec.tla", *options)

    def test_outcomes_in_a_trace(self):
        add = {"action": "Add", "args": {"k": 3}}
        for outcome, n, code in (("failed", 0, 0), ("failed", 3, 1), ("unknown", 0, 0), ("unknown", 3, 0),
                                 ("unknown", 1, 1), ("ok", 0, 1), ("refused", 0, 1)):
            self.check(code, dict(add, input=add, outcome=outcome), {"action": "Read", "args": {"v": n}})
        self.check(0, add, add, dict(add, input=add, outcome="refused"))
        self.check(3, dict(add, outcome="refused"))
        self.check(3, dict(add, input={}))

    def test_a_refusal_is_not_passed_over_in_a_trace_with_several_orders(self):
        add = {"action": "Add", "args": {"k": 3}}
        self.assertIn("rejected-input", self.check(3, dict(add, node="a", input=add, outcome="refused"),
                                                   {"action": "Read", "node": "b"}))

    def test_older_traces_keep_their_meaning(self):
        events = {"action": "Add", "args": {"k": 3}, "outcome": "failed"}, {"action": "Read", "args": {"v": 3}}
        self.check(2, *events)
        self.check(0, *events, options=("--accept-doubt", "unread-event-field"))
        self.write("Log.tla", r"""
            ---- MODULE Log ----
            EXTENDS Spec
            VARIABLE event
            LogFields == <<>>
            Mapping == event.outcome = "refused" /\ Add(event.input.k)
            ====
        """)
        line = {"input": {"action": "Add", "k": 3}, "outcome": "refused"}
        self.check(0, line, line, options=["--map", "Log.tla"])
        self.check(1, line, line, line, options=["--map", "Log.tla"])


if __name__ == "__main__":
    unittest.main()
