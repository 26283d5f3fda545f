"""Entities and traces that begin in states which only the solver can hold."""

import json
import random
import re
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping, run_verb
from seeds import for_each_seed

ORDER = r"""---- MODULE Order ----
EXTENDS Naturals
VARIABLES stage, total, paid
Amount == AMOUNTS
TypeOK == stage \in {"none", "open", "shipped", "closed"} /\ total \in Amount /\ paid \in Amount
Init == stage = "none" /\ total = 0 /\ paid = 0
Create(n) == stage = "none" /\ stage' = "open" /\ total' = n /\ paid' = 0
Pay(n) == stage = "open" /\ paid + n <= total /\ paid' = paid + n /\ UNCHANGED <<stage, total>>
Ship == stage = "open" /\ paid = total /\ stage' = "shipped" /\ UNCHANGED <<total, paid>>
Close == stage = "shipped" /\ stage' = "closed" /\ UNCHANGED <<total, paid>>
Next == Ship \/ Close \/ \E n \in Amount : Create(n) \/ Pay(n)
Closes == (stage = "open") ~> (stage = "closed")
NeverNone == <>(stage = "none")
====
"""
RULES = r"""Mapping ==
  \/ event.op = "create" /\ Create(event.amount)
  \/ event.op = "pay" /\ Pay(event.amount) /\ total - paid' = event.due
  \/ event.op = "rest" /\ Pay(total - paid)
  \/ event.op = "two" /\ Pay(event.amount) /\ paid' = paid + 2
  \/ event.op = "late" /\ paid >= event.amount /\ Pay(1)
  \/ event.op = "some" /\ (\E n : Pay(n)) /\ total - paid' = event.due
  \/ event.op = "due" /\ total - paid = event.due
  \/ event.op = "maybe" /\ Pay(event.amount) /\ ("due" \in DOMAIN event => total - paid' = event.due)
  \/ event.op = "part" /\ Pay(event.amount) /\ 12 \div paid > event.due
  \/ event.op = "ship" /\ Ship
  \/ event.op = "close" /\ Close
"""
BY_ORDER = 'Entities == {event.id}\nEntityStart == TypeOK\nEntityDone == stage = "closed"\n'

REGISTER = r"""---- MODULE Register ----
EXTENDS Naturals
VARIABLES value, count
Init == value = 0 /\ count = 0
Put(v) == value' = v /\ UNCHANGED count
Get(v) == value = v /\ UNCHANGED <<value, count>>
Add(v) == count' = count + v /\ UNCHANGED value
Below(v) == count < v /\ UNCHANGED <<value, count>>
Next == \E v \in Nat : Put(v) \/ Get(v) \/ Add(v) \/ Below(v)
====
"""
REGISTER_RULES = r"""Entities == {event.id}
EntityStart == value \in Nat /\ count \in COUNTS
Mapping == \/ event.op = "put" /\ Put(event.v)
           \/ event.op = "get" /\ Get(event.v)
           \/ event.op = "add" /\ \E v : Add(v)
           \/ event.op = "below" /\ Below(event.v)
"""


def line(op, amount=0, due=0, key="a"):
    return {"id": key, "op": op, "amount": amount, "due": due}


class EntityStartsTest(EvidenceTest):
    def orders(self, lines, amounts="Nat", declarations=BY_ORDER, model=""):
        self.write(mapping(declarations + RULES, extends="Order, Kelpie"), {
            "Order.tla": ORDER.replace("AMOUNTS", amounts),
            "Order.cfg": "INIT Init\nNEXT Next\n" + model,
            "x.log": json_lines(lines)})
        return "x.log", "--map", "M.tla"

    def register(self, lines, counts):
        self.write(mapping(REGISTER_RULES.replace("COUNTS", counts), extends="Register, Kelpie"),
                   {"Register.tla": REGISTER, "Register.cfg": "INIT Init\nNEXT Next\n", "x.log": json_lines(lines)})
        return "x.log", "--map", "M.tla"

    def test_many_finite_starts_with_a_hidden_action(self):
        self.write(mapping("Entities == {event.id}\nEntityStart == n \\in 0..30000\nMapping == Up(event.k)\n",
                           extends="Big"), {
            "Big.tla": "---- MODULE Big ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nWait == UNCHANGED n\n"
                       "Up(k) == k = n + 1 /\\ n' = k\nNext == Wait \\/ \\E k \\in 1..30001 : Up(k)\n====\n",
            "Big.cfg": "INIT Init NEXT Next\n", "x.log": json_lines([{"id": "a", "k": 500}])})
        self.assertIn("1 assumed", self.check(0, "x.log", "--map", "M.tla", "--hidden", "Wait"))

    def test_the_solver_sees_the_formulas_of_a_step(self):
        lines = [line("pay", 35000, 4566), line("pay", 4566, 0), line("ship")]
        self.assertIn("1 assumed", self.check(0, *self.orders(lines)))
        self.check(0, *self.orders(lines, declarations=""), "--start", "TypeOK")

    def test_a_wrong_rest_and_a_second_payment_are_violations(self):
        for second in line("pay", 4000, 567), line("pay", 35000, 4566):
            lines = [line("pay", 35000, 4566), second]
            self.assertIn("1 violating", self.check(1, *self.orders(lines)))
            self.check(1, *self.orders(lines, declarations=""), "--start", "TypeOK")

    def test_a_computed_argument_is_the_one_that_the_step_takes(self):
        self.check(0, *self.orders([line("due", due=700), line("rest"), line("ship")]))
        self.check(1, *self.orders([line("due", due=700), line("rest"), line("due", due=3)]))

    def test_a_formula_determines_an_unlogged_argument(self):
        lines = [line("create", 90000), line("some", due=4566)]
        limit = "--max-witnesses", "10"
        self.check(0, *self.orders([*lines, line("pay", 4566, 0)], declarations=""), *limit)
        self.check(1, *self.orders([*lines, line("some", due=4567)], declarations=""), *limit)

    def test_an_optional_field_may_be_absent(self):
        without = {"id": "a", "op": "maybe", "amount": 500}
        self.check(0, *self.orders([line("maybe", 900, 800), without, line("due", due=300)]))
        self.check(1, *self.orders([line("maybe", 900, 800), without, line("due", due=301)]))

    def test_a_formula_without_a_value_refutes_nothing(self):
        self.check(0, *self.orders([line("part", 900, 5)]))
        self.check(2, *self.orders([line("part", 900, 12)]))  # false, unless paid = 0

    def test_law_verdicts_are_those_of_finite_sets(self):
        def verdicts(lines, amounts):
            failures = self.folder / "f.jsonl"
            failures.unlink(missing_ok=True)
            done = run_verb(self.folder, "check", *self.orders(lines, amounts), "--write-failures", failures)
            self.assertRegex(done.stdout, r"\b25 entities", done.stderr)
            self.assertNotIn("inconclusive", done.stdout)
            return sorted(json.loads(one)["line"] for one in failures.read_text().splitlines())

        def law(seed):
            rng = random.Random(seed)
            ops = ["pay", "pay", "rest", "two", "late", "due", "maybe", "some", "ship"]
            lines = [line(rng.choice(ops), rng.randrange(1, 3), rng.randrange(4), f"k{key}")
                     for key in range(25) for _ in range(rng.randrange(1, 5))]
            expected = verdicts(lines, "0..12")  # no four of these lines need a larger total
            self.assertTrue(0 < len(expected) < 25)
            self.assertEqual(verdicts(lines, "Nat"), expected)

        for_each_seed(self, 2, law)

    def test_results_do_not_depend_on_threads(self):
        lines = [line(op, 100 + i, i % 9 // 8, f"k{i}") for i in range(20) for op in ("pay", "ship")]
        one, three = (re.sub(r" in [\d.]+ m?s", "", self.check(1, *self.orders(lines), "--jobs", n)) for n in "13")
        self.assertEqual(one, three)

    def test_liveness_is_followed_from_the_assumed_start(self):
        lines = [line("pay", 900, 0), line("ship"), line("close")]
        self.assertIn("1 entity, 1 assumed\n", self.check(0, *self.orders(lines, model="PROPERTY Closes")))
        self.assertIn("1 pending", self.check(0, *self.orders(lines[:2], model="PROPERTY Closes")))
        self.check(1, *self.orders([line("pay", 900, 1), line("ship")], model="PROPERTY Closes"))

    def test_a_property_that_the_sample_violates_is_inconclusive(self):
        events = [{"node": "n", "action": "Pay", "args": [900]}, {"node": "n", "kind": "end"}]
        self.orders([], model="PROPERTY Closes")
        self.write({"t.jsonl": json_lines(events)})
        self.assertIn("inconclusive", self.check(2, "t.jsonl", "--spec", "Order.tla", "--start", "TypeOK"))

    def test_hidden_steps_follow_a_first_state_of_the_solver(self):
        hidden = "--hidden", "Ship"
        self.check(0, *self.orders([line("maybe", 900, 0), line("close")]), *hidden)
        self.check(0, *self.orders([line("late", 900), line("close")]), *hidden)
        self.check(1, *self.orders([line("late", 900), line("close")]))
        self.check(2, *self.orders([line("pay", 900, 5), line("close")]), *hidden)
        for limit, exit_code in (10**9, 0), (900, 2):
            rule = f"HiddenStep == Ship /\\ total < {limit}\n"
            log = self.orders([line("late", 900), line("close")], declarations=BY_ORDER + rule)
            self.check(exit_code, *log, *hidden)

    def test_few_last_states_are_listed_before_lines_are_dropped(self):
        lines = [{"id": "r", "op": op, "v": v} for op, v in [("get", 9), ("put", 5)] + [("get", 5)] * 100]
        stale = [{"id": "r", "op": "get", "v": 9}]
        blind = [{"id": "r", "op": "put", "v": 5}] * 100
        for counts, log, exit_code in ("0..9", lines, 0), ("0..9", lines + stale, 1), ("0..9", blind + stale, 1), \
                                      ("0..9", lines[1:] + stale, 1), ("Nat", lines + stale, 2):
            self.check(exit_code, *self.register(log, counts))

    def test_the_solver_refutes_nothing_after_states_were_lost(self):
        steps = [("get", 9)] * 100 + [("add", 0), ("below", 0)]
        lines = [{"id": "r", "op": op, "v": v} for op, v in steps]
        self.check(1, *self.register(lines[-3:], "Nat"), "--max-witnesses", "10")
        self.assertIn("entity-lines", self.check(2, *self.register(lines, "Nat"), "--max-witnesses", "10"))


if __name__ == "__main__":
    unittest.main()
