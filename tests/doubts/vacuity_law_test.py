"""The tested invariants and the counts of actions are those of one behavior that explains the whole log."""

import itertools
import random
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

import seeds

STATES = range(10)
ACTIONS = "A", "B", "C"
# For each kind of line, the sequences of actions that it allows.
LINES = {"a": ["A"], "ab": ["A", "B"], "bc": ["B", "C"], "dot": ["AB"], "mixed": ["BC", "A"], "ping": ["P"],
         "show": ["P"]}
RULES = r"""Mapping == \/ event.op = "a" /\ A
           \/ event.op = "ab" /\ (A \/ B)
           \/ event.op = "bc" /\ (B \/ C)
           \/ event.op = "dot" /\ A \cdot B
           \/ event.op = "mixed" /\ ((B \cdot C) \/ A)
           \/ event.op = "ping" /\ P
           \/ event.op = "show" /\ P /\ m' = event.m
"""
PINGS_FIRST = 10  # a shorter log has no checkpoint
KEYED = "Entities == {event.id}\n"
PARKED = KEYED + "EntityDone == TRUE\n"


def draw_steps(rng):
    """By action and state, the successors."""
    steps = {action: {m: rng.sample(STATES, rng.choice((0, 1, 1, 2))) for m in STATES} for action in (*ACTIONS, "H")}
    return steps | {"P": {m: [m] for m in STATES}}


def spec_files(steps, starts, is_conjunction):
    def pairs(action):
        return ", ".join(f"<<{m}, {to}>>" for m in STATES for to in steps[action][m])

    text = "".join(f"{action} == \\E p \\in {{{pairs(action)}}} : m = p[1] /\\ m' = p[2]\n" for action in steps)
    text += "".join(f"I{m} == m = {m} => m >= 0\n" for m in STATES)
    names = [f"I{m}" for m in STATES]
    text += "Rest == " + " /\\ ".join(names[2:]) + "\nAll == m >= 0 /\\ I0 /\\ I1 /\\ Rest\n"
    return {"S.tla": f"---- MODULE S ----\nEXTENDS Naturals\nVARIABLE m\nInit == m \\in {set(starts)}\n{text}"
                     "Next == A \\/ B \\/ C \\/ H \\/ P\n====\n",
            "S.cfg": "INIT Init NEXT Next INVARIANTS " + ("All" if is_conjunction else " ".join(names))}


def extend(behaviors, actions, steps):
    """A behavior is its last state, the set of its states and the count of each action."""
    for action in actions:
        behaviors = {(to, seen | {to}, tuple(n + (action == name) for name, n in zip(ACTIONS, counts)))
                     for m, seen, counts in behaviors for to in steps[action][m]}
    return behaviors


def begin(starts):
    return {(m, frozenset({m}), (0, 0, 0)) for m in starts}


def explain(lines, steps, starts, has_hidden):
    behaviors = begin(starts)
    for line in lines:
        if has_hidden:
            behaviors |= extend(behaviors, "H", steps)
        behaviors = {one for actions in LINES[line["op"]] for one in extend(behaviors, actions, steps)
                     if one[0] == line.get("m", one[0])}
    return behaviors


def draw_lines(rng, key, steps, starts, has_hidden):
    """Long stretches of pings keep the state open while a check by entity drops its lines."""
    lines, m = [{"op": "ping", "id": key}] * PINGS_FIRST, rng.choice(starts)
    for _ in range(rng.randint(1, 7)):
        op = rng.choice(list(LINES))
        before = rng.choice([m, *steps["H"][m]]) if has_hidden else m
        ends = sorted({one[0] for actions in LINES[op] for one in extend(begin([before]), actions, steps)})
        if ends:
            m = rng.choice(ends)
            line = {"op": op, "id": key} | ({"m": m} if op == "show" else {})
            lines += [line] * (rng.choice((1, 20, 70)) if op == "ping" else 1)
    return [*lines, {"op": "show", "id": key, "m": m}]


class Law(EvidenceTest):
    def assert_of_one_behavior(self, result, behaviors_by_key):
        untested = result["vacuity"]["trivial_invariants"] + result["vacuity"]["unlogged"]
        tested = {m for m in STATES if f"I{m}" not in untested}
        counts = tuple(result["coverage"][action] for action in ACTIONS)
        seen_by_key = ({seen for _, seen, _ in behaviors} for behaviors in behaviors_by_key)
        counts_by_key = ({counts for _, _, counts in behaviors} for behaviors in behaviors_by_key)
        self.assertIn(tested, [set().union(*seen) for seen in itertools.product(*seen_by_key)])
        self.assertIn(counts, {tuple(map(sum, zip(*one))) for one in itertools.product(*counts_by_key)})

    def check_in_two_parts(self, lines, cut):
        self.write({"t.log": json_lines(lines[:cut])})
        self.check(0, "t.log", "--map", "M.tla", "--checkpoint", "state", "--checkpoint-every", "0")
        self.write({"t.log": json_lines(lines)})
        return self.check_json(0, "t.log", "--map", "M.tla", "--resume", "state")

    def law(self, seed):
        rng = random.Random(seed)
        steps, starts, has_hidden = draw_steps(rng), rng.sample(STATES, rng.randint(1, 2)), rng.random() < 0.3
        logs = [draw_lines(rng, key, steps, starts, has_hidden) for key in "xy"]
        behaviors = [explain(lines, steps, starts, has_hidden) for lines in logs]
        turns = rng.sample([0] * len(logs[0]) + [1] * len(logs[1]), len(logs[0]) + len(logs[1]))
        readers = [iter(lines) for lines in logs]
        both = [next(readers[turn]) for turn in turns]
        rules = RULES + ("Hidden == [H |-> 1]\n" if has_hidden else "")
        self.write(spec_files(steps, starts, is_conjunction=seed % 2 == 1))
        for declarations in "", KEYED, PARKED:
            lines, expected = (both, behaviors) if declarations else (logs[0], behaviors[:1])
            self.write(mapping(declarations + rules, extends="S"), {"t.log": json_lines(lines)})
            self.assert_of_one_behavior(self.check_json(0, "t.log", "--map", "M.tla"), expected)
            self.assert_of_one_behavior(self.check_in_two_parts(lines, rng.randint(PINGS_FIRST, len(lines))), expected)
            # The behavior of a violating log ends before the rejected line.
            self.write({"t.log": json_lines([*lines, {"op": "show", "id": "x", "m": len(STATES)}])})
            self.assert_of_one_behavior(self.check_json(1, "t.log", "--map", "M.tla"), expected)

    def test_drawn_logs(self):
        seeds.for_each_seed(self, 40, self.law)


SLOTS = r"""---- MODULE Slots ----
EXTENDS Naturals
VARIABLES used, size
Init == used = 0 /\ size \in SIZES
Take == used' = used + 1 /\ UNCHANGED size
Give == used > 0 /\ used' = used - 1 /\ UNCHANGED size
Reset == used = 0 /\ UNCHANGED <<used, size>>
Next == Take \/ Give \/ Reset
Inv == PREMISE => size >= 0
====
"""
SLOT_RULES = r"""Mapping == \/ event.op = "take" /\ Take
           \/ event.op = "give" /\ Give
           \/ event.op = "reset" /\ Reset
           \/ event.op = "size" /\ Reset /\ size' = event.n
"""


class Refuted(EvidenceTest):
    """A later line refutes states that the check has followed."""

    def expect(self, premises, logs, sizes="{1}", more="", exit_code=0):
        """`premises` says of each whether it is tested. Each word of a log is `op@second`."""
        for name, words in logs.items():
            steps = (word.split("@") for word in words.split())
            self.write({f"run/{name}.log": json_lines({"ts": 1740787200 + float(second), "op": op, "id": "k", "n": 7}
                                                      for op, second in steps)})
        for premise, is_tested in premises.items():
            with self.subTest(premise=premise, more=more, sizes=sizes):
                self.write(mapping(more + SLOT_RULES, "[time |-> event.ts, clock_error |-> 1]", "Slots, Kelpie"),
                           {"Slots.tla": SLOTS.replace("SIZES", sizes).replace("PREMISE", f"({premise})"),
                            "Slots.cfg": "INIT Init NEXT Next INVARIANT Inv"})
                vacuity = self.check_json(exit_code, "run", "--map", "M.tla")["vacuity"]
                self.assertEqual(vacuity["trivial_invariants"], [] if is_tested else ["Inv"])

    def test_an_order(self):
        for more in "", KEYED, PARKED:
            self.expect({"used = 2": False, "used = 1": True},
                        {"a": "take@0 give@5.2 reset@5.3", "b": "take@5.1"}, more=more)

    def test_an_initial_state(self):
        for more, sizes in itertools.product(("", KEYED), ("0..9", "0..1000000", "Nat")):
            self.expect({"used = 1 /\\ size # 7": False, "used = 1 /\\ size = 7": True},
                        {"a": "take@0 give@5", "b": "size@10"}, sizes, more)

    def test_a_state_of_entity_start(self):
        for sizes in "{1, 7}", "Nat":
            self.expect({"used = 0 /\\ size # 7": False, "used = 1 /\\ size = 7": True},
                        {"a": "give@0", "b": "size@0.1"},
                        more=f"{KEYED}EntityStart == LineNumber < 9999 /\\ used = 1 /\\ size \\in {sizes}\n")

    def test_init_in_favor_of_entity_start(self):
        self.expect({"size = 1": False, "used = 1 /\\ size = 7": True}, {"a": "take@0 give@5", "b": "size@10"},
                    more=KEYED + "EntityStart == LineNumber < 9999 /\\ used = 0 /\\ size = 7\n")

    def test_the_states_before_a_violation_count(self):
        for more in "", KEYED:
            self.expect({"used = 2": False, "used = 1": True}, {"a": "take@0 give@5", "b": "give@10"}, more=more,
                        exit_code=1)


if __name__ == "__main__":
    unittest.main()
