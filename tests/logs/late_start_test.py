"""A rejection in a rotated log stands only if no lines that are gone could explain it."""

import itertools
import random
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, mapping, run_verb
from seeds import for_each_seed

RUN = ("logs", "--map", "M.tla")
BY_HOLDER = "Entities == {event.who}\n"
DESK = {
    "Desk.tla": """---- MODULE Desk ----
EXTENDS Integers
VARIABLES stock, lent, state
Init == stock = 0 /\\ lent = {} /\\ state = [i \\in 1..2 |-> "in"]
Add(i) == stock' = stock + i /\\ UNCHANGED <<lent, state>>
Take(i) == i <= stock /\\ stock' = stock - i /\\ UNCHANGED <<lent, state>>
Count(i) == stock = i /\\ UNCHANGED <<stock, lent, state>>
Lend(i) == i \\notin lent /\\ lent' = lent \\cup {i} /\\ UNCHANGED <<stock, state>>
Return(i) == i \\in lent /\\ lent' = lent \\ {i} /\\ UNCHANGED <<stock, state>>
Out(i) == state[i] = "in" /\\ state' = [state EXCEPT ![i] = "out"] /\\ UNCHANGED <<stock, lent>>
In(i) == state[i] = "out" /\\ state' = [state EXCEPT ![i] = "in"] /\\ UNCHANGED <<stock, lent>>
Next == \\E i \\in 1..2 : Add(i) \\/ Take(i) \\/ Count(i) \\/ Lend(i) \\/ Return(i) \\/ Out(i) \\/ In(i)
Small == stock <= 5
====
""",
    "Desk.cfg": "INIT Init\nNEXT Next\nINVARIANT Small\n",
}
ACTIONS = ("Add", "Take", "Count", "Lend", "Return", "Out", "In")
DESK_RULES = "Mapping ==\n" + "".join(f'  \\/ event.op = "{name}" /\\ {name}(event.i)\n' for name in ACTIONS)


def accepts(steps, stock, taken):
    """The same specification. `taken` has the ids that are lent, and the negated ids that are out."""
    taken = set(taken)
    for action, i in steps:
        stock += {"Add": i, "Take": -i}.get(action, 0)
        key = i if action in ("Lend", "Return") else -i
        if not 0 <= stock <= 5 or (action == "Count" and stock != i):
            return False
        if action in ACTIONS[3:]:
            if (key in taken) == (action in ("Lend", "Out")):
                return False
            taken ^= {key}
    return True


def desk_lines(steps):
    return "".join(f"op={action} i={i}\n" for action, i in steps)


def lock_lines(text):
    return "".join("op={} who={}\n".format(*step.split()) for step in text.split(", "))


class LateStartTest(EvidenceTest):
    def lock(self, exit_code, parts, *options, more=""):
        self.write(LOCK, mapping(LOCK_RULES + more), {f"logs/{name}": lock_lines(text) for name, text in parts.items()})
        return self.check(exit_code, *RUN, *options)

    def desk(self, steps):
        self.write(DESK, mapping(DESK_RULES, extends="Desk"),
                   {"logs/a.log.1": desk_lines(steps[:1]), "logs/a.log": desk_lines(steps[1:])})
        return run_verb(self.folder, "check", *RUN).returncode

    def test_both_remedies_give_a_verdict(self):
        parts = {"a.log.1": "release ann, acquire bob", "a.log": "release bob"}
        self.assertRegex(self.lock(2, parts), r"a\.log\.1: rotation may have deleted.*\[late-start\]")
        self.lock(1, parts, "--accept-doubt", "late-start")
        self.lock(2, parts, more="Entities == {1}\nEntityDone == FALSE\n")
        self.write({"Lock.tla": LOCK["Lock.tla"].replace("====", 'Any == holder \\in {"nobody", "ann", "bob"}\n====')},
                   mapping())
        self.check(0, *RUN, "--start", "Any")

    def test_a_rejection_of_settled_values_stands(self):
        for more in "", "Entities == {1}\nEntityDone == FALSE\n":
            self.assertNotIn("late-start", self.lock(1, {"a.log.1": "acquire ann", "a.log": "acquire bob"}, more=more))
        for steps in ([("Lend", 1), ("Add", 1), ("Lend", 1)], [("Out", 2), ("Out", 1), ("In", 2), ("In", 2)],
                      [("Add", 2), ("Count", 2), ("Take", 1), ("Take", 2)],
                      [("Add", 2), ("Count", 2), ("Add", 2), ("Add", 2)]):
            self.assertEqual(self.desk(steps), 1, steps)

    def test_a_checkpoint_by_entity_knows_where_its_check_began(self):
        resume = "--checkpoint", "c", "--resume", "c"
        for options in resume[:2], resume:
            self.setUp()
            self.lock(2, {"a.log.1": "release ann", "a.log": "acquire bob"}, *options, more=BY_HOLDER)
        for older, last, exit_code in ((True, "release cy", 2), (True, "acquire ann", 1), (False, "release cy", 1)):
            with self.subTest(older=older, last=last):
                self.setUp()
                self.lock(0, {"a.log": "acquire ann"} | ({"a.log.1": "acquire bob"} if older else {}), *resume,
                          more=BY_HOLDER)
                parts = {"a.log.1": "acquire ann", "a.log": last}
                self.assertEqual("[late-start]" in self.lock(exit_code, parts, *resume, more=BY_HOLDER), exit_code == 2)
                self.check(1, *RUN, *resume, "--accept-doubt", "late-start")
                self.check(exit_code, "logs/a.log", *RUN[1:], *resume)

    def test_the_newest_part_alone_proves_no_more_than_the_folder(self):
        for more in "", BY_HOLDER:
            for last, exit_code in ("release bob", 2), ("acquire bob, acquire bob", 1):
                self.lock(2, {"a.log.1": "release cy", "a.log": "acquire ann"}, more=more)
                self.write({"logs/a.log": lock_lines(last)})
                result = self.check_json(exit_code, "logs/a.log", *RUN[1:])
                self.assertEqual("late-start" in [one["code"] for one in result["doubts"]], exit_code == 2)

    def test_a_missing_day_affects_only_a_rejection_that_may_depend_on_it(self):
        first = {"a-2026-02-28.log": "acquire ann"}
        self.lock(0, {**first, "a-2026-03-02.log": "release ann"})
        self.assertRegex(self.lock(2, {**first, "a-2026-03-02.log": "acquire bob"}),
                         r"a-2026-03-02.log: .* day .*\[late-start]")
        self.lock(1, {**first, "a-2026-03-02.log": "release ann, release ann"})
        self.lock(1, {"a-2026-03-01.log": "release ann, acquire cy", "a-2026-03-02.log": "acquire bob"})

    def test_a_missing_number_is_a_doubt_also_for_a_pass(self):
        parts = {"a-2026-03-01.1.log": "acquire ann", "a-2026-03-01.3.log": "release ann"}
        self.assertIn("no part 2 after this one [missing-part]", self.lock(2, parts))
        self.lock(0, {"a-2026-03-01.2.log": "release ann, acquire ann"})

    def test_no_first_state_explains_a_violation(self):
        starts = [(stock, set(taken)) for stock in range(6) for size in range(5)
                  for taken in itertools.combinations((1, 2, -1, -2), size)]

        def law(seed):
            rng = random.Random(seed)
            steps = []
            while len(steps) < 2 or accepts(steps, 0, ()):
                step = (rng.choice(ACTIONS), rng.randint(1, 2))
                if accepts([*steps, step], 0, ()) or rng.random() < 0.15:
                    steps.append(step)
            is_explained = any(accepts(steps, *start) for start in starts)
            self.assertIn(self.desk(steps), (2,) if is_explained else (1, 2), steps)

        for_each_seed(self, 60, law)


if __name__ == "__main__":
    unittest.main()
