"""A step advances only the liveness obligations that it can affect. With --no-caches it advances all."""

import json
import random
import unittest

from evidence_fixture import EvidenceTest, json_lines, run_verb
from seeds import are_fixed, cpu_seconds, for_each_seed

SPEC = r"""---- MODULE Jobs ----
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANT Id
VARIABLES state, open, db, table, pairs, queue, other, level, odd
vars == <<state, open, db, table, pairs, queue, other, level, odd>>
Init == /\ state = [s \in Id |-> 0] /\ open = {} /\ table = <<>> /\ pairs = {} /\ queue = <<>>
        /\ db = [jobs |-> [s \in Id |-> [phase |-> 0]], done |-> {}]
        /\ other = [s \in Id |-> s] /\ level = 0 /\ odd = {}
Toggled(set, e) == IF e \in set THEN set \ {e} ELSE set \cup {e}
Put(s, v) == state' = [state EXCEPT ![s] = v] /\ UNCHANGED <<open, db, table, pairs, queue, other, level, odd>>
Open(s, v) == /\ open' = Toggled(open, s) /\ pairs' = Toggled(pairs, <<s, v>>)
              /\ UNCHANGED <<state, db, table, queue, other, level, odd>>
Store(s, v) == /\ db' = [db EXCEPT !.jobs[s].phase = v, !.done = IF v = 2 THEN @ \cup {s} ELSE @]
               /\ UNCHANGED <<state, open, table, pairs, queue, other, level, odd>>
Enter(s, v) == /\ table' = IF v = 2 THEN [k \in DOMAIN table \ {s} |-> table[k]] ELSE (s :> v) @@ table
               /\ UNCHANGED <<state, open, db, pairs, queue, other, level, odd>>
Push(s, v) == /\ queue' = IF v = 0 /\ queue # <<>> THEN Tail(queue) ELSE Append(queue, s)
              /\ UNCHANGED <<state, open, db, table, pairs, other, level, odd>>
Point(s, v) == /\ other' = [other EXCEPT ![s] = v + 1] /\ level' = v
               /\ UNCHANGED <<state, open, db, table, pairs, queue, odd>>
Spoil(s, v) == /\ odd' = (IF v = 0 THEN {"text"} ELSE IF v = 1 THEN {s} ELSE 7)
               /\ UNCHANGED <<state, open, db, table, pairs, queue, other, level>>
Any2(s, v) == \E w \in {v, 1} : Put(s, w)
Finish(s) == state[s] = 1 /\ Put(s, 2)
Next == \E s \in Id, v \in 0..2 : \/ Put(s, v) \/ Open(s, v) \/ Store(s, v) \/ Enter(s, v) \/ Push(s, v)
                                  \/ Point(s, v) \/ Spoil(s, v) \/ Any2(s, v)
Busy == {s \in Id : state[s] = 1}
RECURSIVE Reaches(_, _)
Reaches(s, n) == state[s] = 1 \/ (n > 0 /\ Reaches(other[s], n - 1))
PROPERTIES
====
"""
PREDICATES = [
    "state[s] = 1", "state[s] = 2", "state[s] # 1", r"s \in open", r"s \notin open", "db.jobs[s].phase = 1",
    "db.jobs[s].phase # 1", r"s \in db.done", r"s \in DOMAIN table", r"s \in DOMAIN table /\ table[s] = 1",
    r"<<s, 1>> \in pairs", "Len(queue) >= s", r"s \in DOMAIN queue /\ queue[s] > 4", "state[other[s]] = 1",
    r"state[s] = 1 /\ level = 2", "level = 1", r"s \in Busy", "Reaches(s, 2)", "ENABLED Finish(s)", r"s \in odd",
    r"\E p \in pairs : p[1] = s", "Cardinality(open) = s", "LET j == db.jobs IN j[s].phase + j[other[s]].phase = 2",
    r"IF state[s] = 0 THEN FALSE ELSE table[s] = 1", r"state[s] = 1 /\ TLCGet(1) + 1 > 0",
]
FORMULAS = [
    "P ~> Q", "P ~> Q", "P ~> Q", "<>Q", "[]<>Q", "<>[]Q", "[](P => []Q)", r"P ~> (Q \/ <>[]~P)", "[](P => <>Q)",
    "WF_vars(Finish(s))", "SF_state(Finish(s))", "[]<><<Finish(s)>>_vars", "<>[][P => Q']_vars",
    r"[](P => <><<Q /\ ~Q'>>_vars)", "<><<~P /\\ P'>>_<<open, db.jobs[s]>>", "<>[][state'[s] >= state[s]]_state",
]
ACTIONS = ["Put"] * 4 + ["Open", "Store", "Enter"] * 2 + ["Push", "Point"]


def random_property(rng):
    formula = rng.choice(FORMULAS)
    formula = "".join(f"({rng.choice(PREDICATES)})" if c in "PQ" else c for c in formula)
    return rf"\A s \in Id : {formula}" if rng.random() < 0.8 else rf"[](\A s \in Id : {formula})"


def random_run(rng):
    actions = ACTIONS + rng.choice([[], [], ["Any2"], ["Spoil"]])
    ids = rng.sample(range(1, 11), rng.choice([2, 4, 10]))
    events = [{"node": "n", "action": rng.choice(actions), "args": [rng.choice(ids), rng.randrange(3)]}
              for _ in range(rng.randrange(5, 70))]
    return events + [{"node": "n", "kind": "end"}] * rng.randrange(2)


class ManyObligations(EvidenceTest):
    def write_model(self, properties):
        names = [f"Live{i}" for i in range(len(properties))]
        definitions = "\n".join(f"{name} == {text}" for name, text in zip(names, properties))
        self.write({"Jobs.tla": SPEC.replace("PROPERTIES", definitions),
                    "Jobs.cfg": f"INIT Init NEXT Next CONSTANT Id = {{1}} PROPERTY {' '.join(names)}\n"})

    def results(self, runs, *options):
        done = run_verb(self.folder, "check", *runs, "--spec", "Jobs.tla", "--constant", "Id=1..10", "--json", *options)
        self.assertLess(done.returncode, 3, done.stdout + done.stderr)
        return [(check["verdict"], check["liveness"]) for check in json.loads(done.stdout)["checks"]]

    def test_law_the_results_are_those_of_advancing_all(self):
        seen = set()

        def law(seed):
            rng = random.Random(seed)
            properties = [random_property(rng) for _ in range(rng.choice([1, 2, 4]))]
            self.write_model(properties)
            runs = {f"run{i}.jsonl": json_lines(random_run(rng)) for i in range(3)}
            self.write(runs)
            results = self.results(runs)
            self.assertEqual(results, self.results(runs, "--no-caches"), properties)
            seen.update(one["result"] for _, liveness in results for one in liveness)

        for_each_seed(self, 30, law)
        if are_fixed():
            self.assertEqual(seen, {"satisfied", "pending", "violated", "undecided"})

    def test_an_obligation_that_sleeps_still_meets_its_errors(self):
        steps = [("Put", 1, 1), ("Put", 1, 2), ("Put", 2, 0), ("Spoil", 1, 0), ("Spoil", 1, 1), ("Put", 2, 0)]
        self.write({"run.jsonl": json_lines({"node": "n", "action": a, "args": args} for a, *args in steps)})
        for formula in [r"s \in odd ~> level = s", r"[]<><<Finish(s)>>_vars"]:
            self.write_model([rf"\A s \in Id : {formula}"])
            [(_, [one])] = self.results(["run.jsonl"])
            self.assertEqual(one["result"], "undecided", formula)

    def test_thousands_of_ids(self):
        count = 1_500
        changes = [("Put", 1), ("Open", 1), ("Store", 1), ("Enter", 1), ("Put", 2), ("Open", 1), ("Store", 2),
                   ("Enter", 2)]
        events = [{"node": "n", "action": a, "args": [s, v]} for s in range(1, count + 1) for a, v in changes]
        self.write({"run.jsonl": json_lines(events[:-4])})
        self.write_model([
            r"\A s \in Id : state[s] = 1 ~> state[s] = 2", r"[](\A s \in Id : s \in open => <>(s \notin open))",
            r"\A s \in Id : db.jobs[s].phase = 1 ~> s \in db.done", r"\A s \in Id : []<>(s \notin DOMAIN table)",
            r"\A s \in Id : [](state[s] = 1 => <><<Finish(s)>>_vars)"])
        before = cpu_seconds()
        result = self.check_json(2, "run.jsonl", "--spec", "Jobs.tla", "--constant", f"Id=1..{count}")
        self.assertEqual({doubt["code"] for doubt in result["doubts"]}, {"open-obligation"})
        self.assertLess(cpu_seconds() - before, 10, "advancing all obligations at each step takes minutes")
        first_event = len(events) - 7
        self.assertEqual([[owed["since"] for owed in one["owed"]] for one in result["liveness"]],
                         [[first_event + i] for i in (0, 1, 2, 3, 3)])  # an action is owed of the next step


if __name__ == "__main__":
    unittest.main()
