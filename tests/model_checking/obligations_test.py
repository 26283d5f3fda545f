"""A run that has not ended passes exactly if it would pass had it ended there."""

import json
import random
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping, run_verb
from seeds import for_each_seed

SHOP = r"""---- MODULE Shop ----
CONSTANT Id
VARIABLE stage
Init == stage = [i \in Id |-> "idle"]
Order(i) == stage[i] = "idle" /\ stage' = [stage EXCEPT ![i] = "ordered"]
Ship(i) == stage[i] = "ordered" /\ stage' = [stage EXCEPT ![i] = "idle"]
Force(i, s) == stage' = [stage EXCEPT ![i] = s]
Next == \E i \in Id : Order(i) \/ Ship(i) \/ \E s \in {"idle", "ordered"} : Force(i, s)
P == %s
====
"""
SHIPPED = r'\A i \in Id : stage[i] = "ordered" ~> stage[i] = "idle"'
RULES = r"""Mapping ==
  \/ event.op = "order" /\ Order(event.id)
  \/ event.op = "ship" /\ Ship(event.id)
  \/ event.op = "force" /\ Force(event.id, event.to)
"""
CHECK = ("shop.log", "--map", "M.tla")
BY_ENTITY = {"M.cfg": "CONSTANT Id <- ThisEntity"}

# Each formula, and whether it holds of the sets of ordered ids, of which the last stays for ever.
FORMULAS = {
    SHIPPED: lambda run: not run[-1],
    '<>[](stage[1] = "idle")': lambda run: 1 not in run[-1],
    '[]<>(stage[2] = "ordered")': lambda run: 2 in run[-1],
    r'\E i \in Id : <>(stage[i] = "ordered" /\ stage[1] = "idle")': lambda run: any(s and 1 not in s for s in run),
    '<>(stage[1] = "ordered") => <>(stage[2] = "ordered")':
        lambda run: all(1 not in s for s in run) or any(2 in s for s in run),
    "WF_stage(Ship(1))": lambda run: 1 not in run[-1],
    "[]<><<Next>>_stage": lambda run: False,
    "<><<Ship(2)>>_stage": lambda run: any(2 in a and 2 not in b for a, b in zip(run, run[1:])),
}


def shop(formula=SHIPPED, more="", log_fields="<<>>"):
    return {"Shop.tla": SHOP % formula, "Shop.cfg": "INIT Init NEXT Next CONSTANT Id = {1, 2, 3} PROPERTY P",
            **mapping(RULES + more, log_fields, "Shop, Kelpie")}


def log(*steps, name="shop.log"):
    return {name: "".join("op={} id={}\n".format(*step.split(" ", 1)) for step in steps)}


class ObligationsTest(EvidenceTest):
    def assert_open(self, *arguments, **options):
        self.assertRegex(self.check(2, *arguments, **options), r"(?s)\[open-obligation].*--assume-end")
        self.check(0, *arguments, "--accept-doubt", "open-obligation", **options)
        self.check(1, *arguments, "--assume-end", **options)

    def assert_nothing_open(self, *arguments):
        self.assertIn("pending, nothing is open", self.check(0, *arguments))

    def test_the_doubt_agrees_with_the_meaning_of_the_formula(self):
        def law(seed):
            draw = random.Random(seed)
            run, steps = [frozenset()], []
            for one in draw.choices((1, 2), k=draw.randint(1, 5)):
                steps.append(f"{'ship' if one in run[-1] else 'order'} {one}")
                run.append(run[-1] ^ {one})
            for formula, holds in FORMULAS.items():
                self.write(shop(formula), log(*steps))
                result = self.check_json(0 if holds(run) else 2, *CHECK)
                codes = [doubt["code"] for doubt in result["doubts"]]
                self.assertEqual("open-obligation" in codes, not holds(run), (formula, steps))
        for_each_seed(self, 8, law)

    def test_lost_work_in_a_file_and_in_a_pipe(self):
        self.write(shop(), log("order 1", "order 2", "ship 1"))
        self.assert_open(*CHECK)
        self.assert_open("-", "--map", "M.tla", input=(self.folder / "shop.log").read_text())
        self.check(0, *CHECK, "--at", "2")
        self.write(log("order 1", "ship 1"))
        self.assert_nothing_open(*CHECK)

    def test_one_candidate_without_an_open_obligation_is_enough(self):
        self.write(shop(), {"t.jsonl": json_lines([{"action": "Force", "args": {"i": 1}}])})
        self.assert_nothing_open("t.jsonl", "--spec", "Shop.tla")

    def test_another_order_may_meet_the_obligation(self):
        for first, second in (("idle", "ordered"), ("ordered", "idle")):
            self.write(shop(log_fields="[node |-> LineFile]"),
                       log(f"force 1 to={first}", name="run/a.log"), log(f"force 1 to={second}", name="run/b.log"))
            self.assert_nothing_open("run", "--map", "M.tla", "--order", "causal")

    def test_hidden_steps_may_meet_the_obligation(self):
        for more, files in (("", {}), ("Entities == {event.id}\n", BY_ENTITY)):
            with self.subTest(more=more):
                self.write(shop(more=more + "Hidden == [Ship |-> 1]"), log("order 1"), files)
                self.assert_nothing_open(*CHECK)

    def test_by_entity_and_in_merged_shards(self):
        self.write(shop(more="Entities == {event.id}"), BY_ENTITY)
        served = [f"{op} {one}" for one in range(1, 9) for op in ("order", "ship")]
        for lost, exit_code in (([], 0), (["order 9"], 2)):
            self.write(log(*served, *lost))
            (self.assert_open if lost else self.assert_nothing_open)(*CHECK)
            for shard in "12":
                done = run_verb(self.folder, "check", *CHECK, "--shard", shard + "/2", "--json")
                self.write({shard + ".json": done.stdout})
            merged = json.loads(self.run_verb(exit_code, "report", "1.json", "2.json", "--json"))["checks"][0]
            self.assertEqual(merged["doubts"], self.check_json(exit_code, *CHECK)["doubts"])


if __name__ == "__main__":
    unittest.main()
