"""A concurrent run violates its liveness properties if no order of its events satisfies them all."""

import unittest

from evidence_fixture import EvidenceTest, json_lines

DESK = r"""---- MODULE Desk ----
EXTENDS Naturals
CONSTANT Id
VARIABLES open, last
vars == <<open, last>>
Init == open = {} /\ last = 0
Ask(i) == i \notin open /\ open' = open \cup {i} /\ UNCHANGED last
Serve(i) == i \in open /\ open' = open \ {i} /\ UNCHANGED last
Set(v) == last' = v /\ UNCHANGED open
Next == (\E i \in Id : Ask(i) \/ Serve(i)) \/ \E v \in 0..3 : Set(v)
Served == \A i \in Id : i \in open ~> i \notin open
EndsWithOne == <>[](last = 1)
EndsWithTwo == <>[](last = 2)
Overlap == <>({1, 2} \subseteq open)
Busy == <>(last = 3)
Fair == WF_vars(\E i \in Id : Serve(i))
====
"""
MAPPING = r"""---- MODULE DeskMap ----
EXTENDS Desk, Kelpie
VARIABLE event
LogFields == [node |-> LineFile, kind |-> IF event.op = "stop" THEN "end" ELSE "step"]
Mapping == \/ event.op = "ask" /\ Ask(event.id)
           \/ event.op = "serve" /\ \E i \in open : Serve(i)
====
"""
JOBS = r"""---- MODULE Jobs ----
EXTENDS Naturals, FiniteSets
VARIABLES todo, doing, done
Job == 1..41
Init == todo = {} /\ doing = {} /\ done = {}
Submit(j) == todo' = todo \cup {j} /\ UNCHANGED <<doing, done>>
Claim(j) == j \in todo /\ todo' = todo \ {j} /\ doing' = doing \cup {j} /\ UNCHANGED done
Finish(j) == j \in doing /\ doing' = doing \ {j} /\ done' = done \cup {j} /\ UNCHANGED todo
Count(n) == n = Cardinality(todo) /\ UNCHANGED <<todo, doing, done>>
Next == (\E j \in Job : Submit(j) \/ Claim(j) \/ Finish(j)) \/ \E n \in 0..41 : Count(n)
AllDone == \A j \in Job : j \in todo ~> j \in done
Drained == <>[](doing = {})
Fair == \A j \in Job : WF_<<todo, doing, done>>(Finish(j))
====
"""


def step(node, action, value):
    return {"node": node, "action": action, "args": [value]}


def requests(ids, served):
    """The server's events come first in the canonical order, which is therefore rejected."""
    return [step("server", "Serve", i) for i in served] + [step(f"web{i % 3}", "Ask", i) for i in ids]


class ConcurrentLiveness(EvidenceTest):
    def decide(self, exit_code, properties, events, *options, ids=3, has_ended=True):
        ends = [{"node": node, "kind": "end"} for node in sorted({event["node"] for event in events}) if has_ended]
        self.write({"Desk.tla": DESK, "Desk.cfg": f"INIT Init NEXT Next CONSTANT Id = {{1}} PROPERTY {properties}\n",
                    "run.jsonl": json_lines(events + ends)})
        return self.check(exit_code, "run.jsonl", "--spec", "Desk.tla", "--constant", f"Id=1..{ids}",
                          "--order", "causal", *options)

    def test_a_request_that_is_never_served(self):
        self.assertIn("for i = 2", self.decide(1, "Served", requests([1, 2, 3], [1, 3])))
        self.assertIn(": WF_vars(", self.decide(1, "Fair", requests([1, 2, 3], [1, 3])))
        self.decide(0, "Served Fair", requests([1, 2, 3], [1, 2, 3]))
        self.assertIn("[open-obligation]", self.decide(2, "Served", requests([1, 2, 3], [1, 3]), has_ended=False))

    def test_the_last_state_decides_a_run_with_too_many_orders_to_list(self):
        ids = range(1, 301)
        output = self.decide(1, "Served", requests(ids, [i for i in ids if i != 77]), ids=300)
        self.assertIn("for i = 77", output)

    def test_one_path_is_not_called_a_limit_to_raise(self):
        race = [step("a", "Set", 1), {"node": "a", "action": "Set"}]
        self.decide(0, "EndsWithTwo", race)
        self.assert_wording(self.decide(2, "EndsWithTwo", race, "--depth-first"), "inconclusive", "--depth-first")

    def test_another_order_satisfies_the_property(self):
        race = [step("a", "Set", 1), step("b", "Set", 2)]
        self.decide(0, "EndsWithOne", race, "--witness", "w.json")
        self.run_verb(0, "recheck", "w.json")
        self.decide(0, "EndsWithTwo", race)
        self.decide(1, "EndsWithOne", race, "--assume-order")
        output = self.decide(1, "EndsWithOne EndsWithTwo", race)
        self.assertIn("another order may satisfy EndsWithOne, but none satisfies all", output)

    def test_states_before_the_last_one_count(self):
        first, second = ([step(node, "Ask", i), step(node, "Serve", i)] for node, i in (("a", 1), ("b", 2)))
        self.decide(0, "Overlap", first + second)
        self.decide(1, "Overlap", first + [step("b", "Set", 1)])

    def test_an_operation_without_a_return_may_have_happened(self):
        def events(served):
            return [step("a", "Ask", 1), {**step("b", "Serve", served), "kind": "call", "operation": "o"}]

        self.decide(0, "Served", events(1))
        self.decide(1, "Served", events(2))

    def test_an_operation_without_a_return_serves_all_properties_or_none(self):
        late = {**step("a", "Set", 3), "kind": "call", "operation": "o"}
        for exit_code, properties in ((0, "EndsWithOne"), (0, "Busy"), (1, "EndsWithOne Busy")):
            self.decide(exit_code, properties, [step("a", "Set", 1), late])

    def test_dozens_of_timeouts(self):
        def timed_out(action, job):
            return {**step(f"{action}{job}", action, job), "kind": "call", "operation": f"{action}{job}"}

        def check(exit_code, last_steps, counts, *options, properties="AllDone"):
            events = [step("w", "Count", 0)] * counts
            for job in range(1, 41):
                events += [step("w", "Submit", job), step("w", "Claim", job), timed_out("Finish", job)]
            events += last_steps + [step("w", "Count", 0)] * counts
            events += [{"node": node, "kind": "end"} for node in sorted({event["node"] for event in events})]
            self.write({"Jobs.tla": JOBS, "Jobs.cfg": f"INIT Init NEXT Next PROPERTY {properties}\n",
                        "run.jsonl": json_lines(events)})
            return self.check(exit_code, "run.jsonl", "--spec", "Jobs.tla", *options)

        for counts in (0, 1):  # the size of a set makes all jobs one part
            with self.subTest(counts=counts):
                submit = step("w", "Submit", 41)
                check(0, [], counts)
                check(0, [submit, timed_out("Claim", 41), timed_out("Finish", 41)], counts)
                # The last state alone does not show that the job was ever in `todo`.
                self.assertIn("j = 41", check(1, [submit, timed_out("Claim", 41)], counts))
        stuck = [submit, step("w", "Claim", 41)]
        check(0, [], 0, properties="Fair")
        check(1, stuck, 0, properties="Drained AllDone")
        output = check(2, stuck, 0, "--max-cuts", "2000", properties="Drained")
        self.assert_wording(output, "cause:", "Drained")
        self.assert_wording(output, "Drained: violated")

    def test_a_limit_is_no_verdict_and_its_advice_helps(self):
        events = [step(f"n{max(i, 2)}", action, i) for i in range(1, 6) for action in ("Ask", "Serve")]
        self.decide(1, "Busy", events, "--max-cuts", "30", ids=5)  # no event writes what it reads
        output = self.decide(2, "Overlap", events, "--max-cuts", "30", ids=5)
        self.assert_wording(output, "cause:", "Overlap")
        self.assertIn("--max-cuts", output)
        self.assertNotIn("--assume-order", output)
        self.decide(1, "Overlap", events, ids=5)

    def test_logs_whose_mapping_has_branches(self):
        self.write({"Desk.tla": DESK, "DeskMap.tla": MAPPING, "run/web.log": "op=ask id=1\nop=ask id=2\nop=stop\n"})
        for exit_code, name, serves in ((1, "Served", 1), (0, "Served", 2), (0, "Overlap", 2), (1, "Busy", 2)):
            self.write({"Desk.cfg": f"INIT Init NEXT Next CONSTANT Id = {{1, 2}} PROPERTY {name}\n",
                        "run/server.log": "op=serve\n" * serves + "op=stop\n"})
            self.check(exit_code, "run", "--map", "DeskMap.tla")


if __name__ == "__main__":
    unittest.main()
