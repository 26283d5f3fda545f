"""The two presentation laws, under a mapping that `init` drafted from another run and before the model changed:
no run that violates today's model passes --strict, and no run that conforms to it violates.

A checker that refuses everything obeys both, so a conforming run of all the model's clients must pass.
"""

import json
import random
import tempfile
import unittest
from dataclasses import dataclass

from evidence_fixture import run_verb, write_files
from seeds import assert_decided, for_each_seed

CHANGES = ("none", "invariant", "property", "constant", "guard", "clients")
LAYOUTS = ("one file", "a file each")
FORMS = ('{{"ts": "{0}", "op": "{1}", "who": "{2}"}}\n', "ts={0} op={1} who={2}\n", "{0} INFO op={1} who={2}\n")


@dataclass
class Model:
    """Clients join and leave a group. A member commits if the group has a majority."""
    change: str = "none"

    def clients(self):
        return 5 if self.change == "clients" else 3

    def files(self):
        guard = "Cardinality(group) < 2" if self.change == "guard" else "TRUE"
        config = ("SPECIFICATION Spec\nINVARIANT Fits\n"
                  f"CONSTANT Client = {{{', '.join(f'c{i}' for i in range(self.clients()))}}}\n"
                  f"CONSTANT Size = {2 if self.change == 'constant' else 3}\n")
        config += {"invariant": "INVARIANT Small\n", "property": "PROPERTY StaysSmall\n"}.get(self.change, "")
        return {"Group.cfg": config, "Group.tla": rf"""---- MODULE Group ----
EXTENDS Integers, FiniteSets
CONSTANTS Client, Size
VARIABLE group
Init == group = {{}}
Join(who) == who \notin group /\ {guard} /\ group' = group \cup {{who}}
Leave(who) == who \in group /\ group' = group \ {{who}}
Commit(who) == who \in group /\ 2 * Cardinality(group) > Cardinality(Client) /\ UNCHANGED group
Next == \E who \in Client : Join(who) \/ Leave(who) \/ Commit(who)
Spec == Init /\ [][Next]_group
Fits == Cardinality(group) <= Size
Small == Cardinality(group) <= 2
StaysSmall == [][Cardinality(group') <= 2]_group
====
"""}

    def allows(self, run):
        size_max, size = 3 if self.change in ("none", "clients") else 2, 0
        for op, _ in run:
            size += {"join": 1, "leave": -1, "commit": 0}[op]
            if size > size_max or (op == "commit" and 2 * size <= self.clients()):
                return False
        return True


def make_run(numbers, client_count, sizes):
    """For each size, so many clients join, one commits, and all leave. The clients take turns."""
    names = [f"host-{number:x}z" for number in numbers.sample(range(4096), client_count)]
    run = []
    for size in sizes:
        members = names[:size]
        names = names[size:] + members
        run += [("join", who) for who in members] + [("commit", numbers.choice(members))]
        run += [("leave", who) for who in numbers.sample(members, size)]
    return run


def present(run, folder, layout, form):
    files = {}
    for index, (op, who) in enumerate(run):
        name = f"{folder}/{'app' if layout == 'one file' else who}.log"
        files[name] = files.get(name, "") + form.format(f"2030-01-01T10:00:00.{10 * index:03}Z", op, who)
    return files


class DraftLaws(unittest.TestCase):
    def hold(self, seed):
        numbers = random.Random(seed)
        model = Model(CHANGES[seed % len(CHANGES)])
        layout, form = LAYOUTS[seed // len(CHANGES) % len(LAYOUTS)], numbers.choice(FORMS)
        # Each change forbids one of these, and a lone client never has a majority.
        runs = [make_run(numbers, count, sizes) for count, sizes in
                ((3, [2, 2, 2]), (model.clients(), [3, 3]), (3, [2, 1, 2]), (1, [1, 1]), (2, [2, 2]))]
        runs.append(make_run(numbers, numbers.randint(3, model.clients()), numbers.choices((1, 2, 2, 3, 3), k=3)))
        with tempfile.TemporaryDirectory() as folder:
            write_files(folder, {**Model().files(), **present(make_run(numbers, 3, [2, 3, 2]), "first", layout, form)})
            draft = run_verb(folder, "init", "--spec", "Group.tla", "first")
            self.assertEqual(draft.returncode, 0, draft.stdout + draft.stderr)
            write_files(folder, model.files())
            for index, run in enumerate(runs):
                files = present(run, f"run{index}", layout, form)
                write_files(folder, files)
                done = run_verb(folder, "check", f"run{index}", "--map", "GroupMap.tla", "--strict", "--repairs", "0")
                has_all = len({who for _, who in run}) == model.clients()
                right = (1, 2) if not model.allows(run) else (0,) if has_all else (0, 2)
                self.assertIn(done.returncode, right, f"{model}\n{json.dumps(files)}\n{done.stdout}{done.stderr}")
                self.exit_codes.append(done.returncode)

    def test_law_a_draft_checks_the_model_of_today(self):
        self.exit_codes = []
        for_each_seed(self, len(CHANGES) * len(LAYOUTS), self.hold)
        assert_decided(self, self.exit_codes)


if __name__ == "__main__":
    unittest.main()
