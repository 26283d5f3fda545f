"""Entities and traces that begin in states which are too many to list."""

import json
import random
import re
import unittest
from collections.abc import Callable

from evidence_fixture import EvidenceTest, json_lines, mapping, run_verb
from seeds import cpu_seconds, for_each_seed

EARLY = "EntityStart == LineNumber < 9999 /\\ "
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
BY_ORDER = 'Entities == {event.id}\nEntityStart == LineNumber < 9999 /\\ TypeOK\nEntityDone == stage = "closed"\n'

REGISTER = r"""---- MODULE Register ----
EXTENDS Naturals
VARIABLES value, count
Init == value = 0 /\ count = 0
Put(v) == value' = v /\ UNCHANGED count
Get(v) == value = v /\ UNCHANGED <<value, count>>
Add(v) == count' = count + v /\ UNCHANGED value
Below(v) == count < v /\ UNCHANGED <<value, count>>
Square == count' = count * count /\ UNCHANGED value
Next == Square \/ \E v \in Nat : Put(v) \/ Get(v) \/ Add(v) \/ Below(v)
====
"""
REGISTER_RULES = r"""Entities == {event.id}
EntityStart == LineNumber < 9999 /\ value \in Nat /\ count \in COUNTS
Mapping == \/ event.op = "put" /\ Put(event.v)
           \/ event.op = "get" /\ Get(event.v)
           \/ event.op = "add" /\ \E v : Add(v)
           \/ event.op = "below" /\ Below(event.v)
           \/ event.op = "square" /\ Square
"""

CARD = r"""---- MODULE Card ----
EXTENDS Naturals
VARIABLES credit, limit, lit
Init == credit = 0 /\ limit = 0 /\ lit = FALSE
Become(c) == credit' = c /\ UNCHANGED <<limit, lit>>
Ride(n) == n <= credit /\ Become(credit - n)
TopUp(n) == Become(credit + n)
Drain(n) == Become(IF n < credit THEN credit - n ELSE 0)
Over(n) == limit < n /\ Become(credit)
Under(n) == limit >= n /\ Become(credit)
Low(n) == credit <= limit + n /\ Become(credit)
Other(n) == credit # n /\ Become(credit)
Either(n) == (lit \/ credit > n) /\ Become(credit)
Dark == ~lit /\ Become(credit)
Toggle == lit' = ~lit /\ UNCHANGED <<credit, limit>>
Fee == credit > 0 /\ Become(credit - 1)
Even(n) == (credit + n) % 2 = 0 /\ Become(credit)
Halve == Become(credit \div 2)
Product(n) == credit * limit >= n /\ Become(credit)
Next == \/ Dark \/ Toggle \/ Fee \/ Halve
        \/ \E n \in Nat : \/ Ride(n) \/ TopUp(n) \/ Drain(n) \/ Over(n) \/ Under(n) \/ Low(n) \/ Other(n)
                          \/ Either(n) \/ Even(n) \/ Product(n)
Darkens == lit ~> ~lit
====
"""
CARD_RULES = "Mapping ==\n" + "".join(
    [f'  \\/ event.op = "{op}" /\\ {op}(event.n)\n'
     for op in "Ride TopUp Drain Over Under Low Other Either Even Product".split()] +
    [f'  \\/ event.op = "{op}" /\\ {op}\n' for op in ("Dark", "Toggle", "Halve")])
ANY_CARD = r"credit \in Nat /\ limit \in Nat /\ lit \in BOOLEAN"

Card = tuple[int, int, bool]
# The steps of Card.tla. None: the step is not enabled.
CARD_STEPS: dict[str, Callable[[int, int, bool, int], Card | None]] = {
    "Ride": lambda c, m, lit, n: (c - n, m, lit) if n <= c else None,
    "TopUp": lambda c, m, lit, n: (c + n, m, lit),
    "Drain": lambda c, m, lit, n: (max(c - n, 0), m, lit),
    "Over": lambda c, m, lit, n: (c, m, lit) if m < n else None,
    "Under": lambda c, m, lit, n: (c, m, lit) if m >= n else None,
    "Low": lambda c, m, lit, n: (c, m, lit) if c <= m + n else None,
    "Other": lambda c, m, lit, n: (c, m, lit) if c != n else None,
    "Either": lambda c, m, lit, n: (c, m, lit) if lit or c > n else None,
    "Dark": lambda c, m, lit, n: None if lit else (c, m, lit),
    "Toggle": lambda c, m, lit, n: (c, m, not lit),
    "Even": lambda c, m, lit, n: (c, m, lit) if (c + n) % 2 == 0 else None,
    "Halve": lambda c, m, lit, n: (c // 2, m, lit),
    "Product": lambda c, m, lit, n: (c, m, lit) if c * m >= n else None,
}

BOX = r"""---- MODULE Box ----
EXTENDS Naturals
VARIABLES stage, kg
Init == stage = "none" /\ kg = 0
Accept(n) == stage = "none" /\ stage' = "depot" /\ kg' = n
Scan == stage = "depot" /\ stage' = "scanned" /\ UNCHANGED kg
Sort == stage = "scanned" /\ stage' = "sorted" /\ UNCHANGED kg
Load(n) == stage = "scanned" /\ n = kg /\ stage' = "van" /\ UNCHANGED kg
Lift(n) == stage = "sorted" /\ n >= kg /\ stage' = "van" /\ UNCHANGED kg
Hand(n) == stage = "scanned" /\ n > 0 /\ n < kg /\ stage' = "done" /\ UNCHANGED kg
Next == Scan \/ Sort \/ \E n \in Nat : Accept(n) \/ Load(n) \/ Lift(n) \/ Hand(n)
====
"""
BOX_RULES = "Entities == {event.id}\nMapping ==\n" + "".join(
    f'  \\/ event.op = "{op}" /\\ {op}(event.n)\n' for op in ("Accept", "Load", "Lift", "Hand"))


def steps_of(steps: list[tuple[str, int]], key: str = "c") -> list[dict[str, object]]:
    return [{"id": key, "op": op, "n": n} for op, n in steps]


def draw_card_steps(rng: random.Random, ops: list[str]) -> list[tuple[str, int]]:
    """The steps of one card, of which a few may not be enabled."""
    card: Card = (rng.randrange(30), rng.randrange(7), rng.random() < 0.5)
    steps: list[tuple[str, int]] = []
    while len(steps) < 50:
        op, n = rng.choice(ops), rng.randrange(4 if rng.random() < 0.7 else 7)
        after = CARD_STEPS[op](*card, n)
        if after or rng.random() < (0.15 if len(steps) > 16 else 0.03):
            steps.append((op, n))
            card = after or card
    return steps


def first_rejected(steps: list[tuple[str, int]], credit_max: int, has_fees: bool) -> int | None:
    cards = {(c, m, lit) for c in range(credit_max + 1) for m in range(7) for lit in (False, True)}
    for i, (op, n) in enumerate(steps):
        if has_fees:
            cards |= {(c - 1, m, lit) for c, m, lit in cards if c > 0}
        cards = {after for card in cards if (after := CARD_STEPS[op](*card, n))}
        if not cards:
            return i
    return None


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

    def cards(self, lines, start=ANY_CARD, model="", spec=CARD):
        declarations = "Entities == {event.id}\n" + (f"EntityStart == LineNumber < 9999 /\\ {start}\n" if start else "")
        self.write(mapping(declarations + CARD_RULES, extends="Card, Kelpie"),
                   {"Card.tla": spec, "Card.cfg": "INIT Init\nNEXT Next\n" + model, "x.log": json_lines(lines)})
        return "x.log", "--map", "M.tla"

    def boxes(self, lines, start=""):
        self.write(mapping(BOX_RULES + start, extends="Box, Kelpie"),
                   {"Box.tla": BOX, "Box.cfg": "INIT Init\nNEXT Next\n", "x.log": json_lines(lines)})
        return "x.log", "--map", "M.tla"

    def failures(self, exit_code, *arguments):
        return self.check_json(exit_code, *arguments)["entities"]["failures"]

    def assert_last_line_decides(self, steps, wrong, *options, **card):
        """The steps conform, and the one after them violates."""
        self.check(0, *self.cards(steps_of(steps), **card), *options)
        failures = self.failures(1, *self.cards(steps_of([*steps, wrong]), **card), *options)
        self.assertEqual([one["line"] for one in failures], [len(steps) + 1])

    def test_a_balance_that_is_never_logged(self):
        for options in (), ("--entity", "c"):
            self.check(0, *self.cards(steps_of([("Ride", 250)] * 2000)), *options)
        steps = [("TopUp", 500)] + [("Ride", 250)] * 100 + [("TopUp", 9), ("Over", 1)]
        self.assert_last_line_decides(steps, ("Low", 8))
        self.assert_last_line_decides([("Ride", 250)] * 400, ("Ride", 1), start=r"credit \in 0..100000")

    def test_entity_start_may_lack_the_state_that_precedes_its_own(self):
        lines = {"close": {"op": "close", "id": "a"}, "ship": {"op": "ship", "id": "a"},
                 "create": {"op": "create", "id": "a", "amount": 0}}
        for amounts in "0..3", "Nat":
            for start, ops, exit_code in (('stage = "shipped"', ["close"], 0),
                                          ('stage \\in {"shipped", "closed"}', ["close"], 0),
                                          ('stage = "open" /\\ total = 0', ["ship", "close"], 0),
                                          ('stage = "open" /\\ total \\in Amount /\\ paid = total', ["ship"], 0),
                                          ('stage = "shipped"', ["close", "close"], 1),
                                          ('stage = "shipped"', ["ship"], 1),
                                          ('stage = "open"', ["create", "close"], 1)):
                with self.subTest(amounts=amounts, start=start, ops=ops):
                    declarations = f"Entities == {{event.id}}\nEntityStart == LineNumber < 9999 /\\ {start}\n"
                    self.check(exit_code, *self.orders([lines[op] for op in ops], amounts, declarations))

    def test_a_threshold_that_is_only_compared(self):
        steps = [step for i in range(100) for step in (("Under", 7 * i), ("Over", 2000 - 9 * i))]
        self.assert_last_line_decides(steps, ("Over", 693))
        self.assert_last_line_decides([("Under", 5)] + [("Over", 900)] * 100 + [("Under", 899)], ("Under", 900))

    def test_two_values_that_are_never_logged(self):
        steps = [("Low", 0), ("Over", 10001)] + [("Ride", 100), ("Toggle", 0)] * 100
        self.assert_last_line_decides(steps, ("Ride", 1))

    def test_an_unlogged_value_with_hidden_steps_or_liveness(self):
        steps = [("Under", 40)] + [("Ride", 3), ("Toggle", 0)] * 40
        self.assert_last_line_decides(steps, ("Over", 40), "--hidden", "Fee")
        self.assert_last_line_decides(steps, ("Over", 40), model="PROPERTY Darkens")
        lit = steps_of([("Dark", 0), *steps, ("Toggle", 0)])
        self.assertIn("1 pending", self.check(2, *self.cards(lit, model="PROPERTY Darkens")))

    def test_an_unlogged_value_of_init(self):
        spec = CARD.replace("limit = 0", r"limit \in Nat")
        self.assert_last_line_decides([("Under", i) for i in range(40)], ("Over", 39), start="", spec=spec)

    def test_unlogged_parts_of_records_sets_and_strings(self):
        self.write(mapping(r"""Entities == {event.id}
EntityStart == LineNumber < 9999 /\ purse \in [{"a", "b"} -> [left : Nat, owner : STRING]] /\ tags \in SUBSET (1..9)
Mapping == \/ event.op = "pay" /\ Pay(event.p, event.n)
           \/ event.op = "by" /\ By(event.p, event.n)
           \/ event.op = "tag" /\ Tag(event.n)""", extends="Purse, Kelpie"), {"Purse.tla": r"""---- MODULE Purse ----
EXTENDS Naturals
VARIABLES purse, tags
Init == purse = [p \in {"a", "b"} |-> [left |-> 0, owner |-> ""]] /\ tags = {}
Pay(p, n) == n <= purse[p].left /\ purse' = [purse EXCEPT ![p].left = @ - n] /\ UNCHANGED tags
By(p, s) == purse[p].owner = s /\ UNCHANGED <<purse, tags>>
Tag(n) == n \in tags /\ tags' = tags \ {n} /\ UNCHANGED purse
Next == \E p \in {"a", "b"} : (\E n \in Nat : Pay(p, n) \/ Tag(n)) \/ \E s \in STRING : By(p, s)
====
""", "Purse.cfg": "INIT Init NEXT Next\n"})
        pays = [("pay", "a", 30), ("pay", "b", 7)] * 20
        steps = [("by", "a", "ann"), ("tag", "a", 2), *pays, ("by", "b", "bob"), ("tag", "a", 3), *pays]
        for last, exit_code in (("by", "b", "bob"), 0), (("by", "b", "ann"), 1), (("tag", "a", 9), 0), \
                               (("tag", "a", 2), 1):
            self.write({"x.log": json_lines({"id": "x", "op": op, "p": p, "n": n} for op, p, n in [*steps, last])})
            self.check(exit_code, "x.log", "--map", "M.tla")

    def test_a_checkpoint_keeps_the_bounds_of_an_unlogged_value(self):
        steps = [("Under", 40)] + [("Ride", 3)] * 40
        for last, exit_code in (("Under", 10**6), 0), (("Over", 40), 1):
            self.check(0, *self.cards(steps_of(steps)), "--checkpoint", "c")
            self.check(exit_code, *self.cards(steps_of([*steps, last])), "--resume", "c")

    def test_the_example_of_a_late_violation_has_the_earlier_lines(self):
        log = self.cards(steps_of([("Under", 40)] + [("Ride", 3)] * 49 + [("Over", 40)]))
        example = self.check_json(1, *log)["entities"]["causes"][0]["example"]
        self.assertEqual([one["line"] for one in example["lines"]], list(range(33, 52)))
        self.assertIn("Over: limit < n is false", self.check(1, *log))

    def test_law_verdicts_of_long_entities_are_those_of_all_starts(self):
        def law(seed):
            rng = random.Random(seed)
            is_finite, has_fees, is_linear = seed % 2 == 1, seed % 3 == 2, seed % 4 < 3
            ops = list(CARD_STEPS)[:10 if is_linear else None]
            logs = [draw_card_steps(rng, ["Ride", "TopUp", *rng.sample(ops, 5)]) for _ in range(10)]
            start = rf"credit \in {'0..30' if is_finite else 'Nat'} /\ limit \in 0..6 /\ lit \in BOOLEAN"
            log = self.cards([one for i, steps in enumerate(logs) for one in steps_of(steps, f"k{i}")], start)
            done = run_verb(self.folder, "check", *log, "--json", *(["--hidden", "Fee"] if has_fees else []))
            found = {one["entity"]: one for one in json.loads(done.stdout)["checks"][0]["entities"]["failures"]}
            for i, steps in enumerate(logs):
                # An infinite start needs no more credit than the steps can take away or ask for.
                needed = 14 + sum(n for op, n in steps if op in ("Ride", "Drain"))
                rejected = first_rejected(steps, 30 if is_finite else needed, has_fees)
                failure = found.get(f"k{i}")
                if failure and failure["verdict"] == "inconclusive" and not is_linear:
                    continue
                self.assertEqual(failure and (failure["verdict"], failure["line"]),
                                 None if rejected is None else ("violates", 50 * i + rejected + 1), steps)

        for_each_seed(self, 6, law)

    def test_a_finite_start_costs_no_more_than_an_infinite_one(self):
        def seconds(weights, steps):
            lines = [one for i in range(100) for one in steps_of(steps, f"k{i}")]
            log = self.boxes(lines, EARLY + f'stage \\in {{"none", "depot", "scanned"}} /\\ kg \\in {weights}')
            before = cpu_seconds()
            self.check(0, *log)
            return cpu_seconds() - before

        for weights, steps in ("0..3000", [("Accept", 12)]), ("0..20000", [("Load", 12)]), \
                              ("0..1000000", [("Hand", 900000)]):
            self.assertLess(seconds(weights, steps), 3 * seconds("Nat", steps) + 0.5)

    def test_a_title_names_no_guard_that_a_hidden_step_makes_true(self):
        for last, title in (("Load", 6), "Load: n = kg is false"), (("Lift", 4), "Lift: n >= kg is false"), \
                           (("Hand", 5), "Hand: n < kg is false"):
            log = self.boxes(steps_of([("Accept", 5), last]))
            failures = self.failures(1, *log, "--hidden", "Scan", "--hidden", "Sort")
            self.assertEqual([one["cause"] for one in failures], [title])
        self.assertIn('Hand: stage = "scanned" is false', self.check(1, *log))

    def test_many_finite_starts_with_a_hidden_action(self):
        self.write(mapping("Entities == {event.id}\n" + EARLY + "n \\in 0..30000\nMapping == Up(event.k)\n",
                           extends="Big, Kelpie"), {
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
        self.assertIn("1 pending", self.check(2, *self.orders(lines[:2], model="PROPERTY Closes")))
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
        self.check(1, *self.orders([line("pay", 900, 5), line("close")]), *hidden)
        for limit, exit_code in (10**9, 0), (900, 2):
            rule = f"HiddenStep == Ship /\\ total < {limit}\n"
            log = self.orders([line("late", 900), line("close")], declarations=BY_ORDER + rule)
            self.check(exit_code, *log, *hidden)

    def test_few_last_states_are_listed_before_lines_are_dropped(self):
        lines = [{"id": "r", "op": op, "v": v} for op, v in [("get", 9), ("put", 5)] + [("get", 5)] * 100]
        stale = [{"id": "r", "op": "get", "v": 9}]
        blind = [{"id": "r", "op": "put", "v": 5}] * 100
        for counts, log, exit_code in ("0..9", lines, 0), ("0..9", lines + stale, 1), ("0..9", blind + stale, 1), \
                                      ("0..9", lines[1:] + stale, 1), ("Nat", lines + stale, 1):
            self.check(exit_code, *self.register(log, counts))

    def test_the_solver_refutes_nothing_after_states_were_lost(self):
        steps = [("get", 9), ("square", 0)] + [("get", 9)] * 100 + [("add", 0), ("below", 0)]
        lines = [{"id": "r", "op": op, "v": v} for op, v in steps]
        self.check(1, *self.register(lines[-3:], "Nat"), "--max-witnesses", "10")
        self.check(1, *self.register(lines[2:], "Nat"), "--max-witnesses", "10")
        self.assertIn("entity-lines", self.check(2, *self.register(lines, "Nat"), "--max-witnesses", "10"))


if __name__ == "__main__":
    unittest.main()
