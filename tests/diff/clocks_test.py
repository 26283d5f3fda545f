"""`diff` of two runs that declare which of their values are readings of a real clock."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SPEC = r"""---- MODULE Timed ----
EXTENDS Integers
VARIABLES now, leases, total
Init == now = 0 /\ leases = {} /\ total = 1
Tick(t) == t > now /\ now' = t /\ UNCHANGED <<leases, total>>
Grant(n) == leases' = leases \cup {[n |-> n, until |-> now + 10]} /\ UNCHANGED <<now, total>>
Drop(lease) == lease \in leases /\ leases' = leases \ {lease} /\ UNCHANGED <<now, total>>
Add(n) == total' = total + n /\ UNCHANGED <<now, leases>>
Double == total' = 2 * total /\ UNCHANGED <<now, leases>>
Next == \/ \E t \in Nat : Tick(t)
        \/ \E n \in 1..9 : Grant(n) \/ Add(n)
        \/ \E lease \in leases : Drop(lease)
        \/ Double
====
"""


def events_of(steps):
    """A number is a tick to that time; the other steps are written as `Grant 1`."""
    now, leases = 0, {}
    for step in steps:
        if isinstance(step, int):
            now = step
            yield {"action": "Tick", "args": {"t": now}, "updates": {"now": now}}
            continue
        action, _, number = step.partition(" ")
        if action == "Grant":
            leases[number] = {"n": int(number), "until": now + 10}
            yield {"action": action, "args": {"n": int(number)},
                   "updates": [{"path": ["leases"], "op": "add", "value": leases[number]}]}
        elif action == "Drop":
            yield {"action": action, "args": {"lease": leases.pop(number)}}
        else:
            yield {"action": action, "args": {"n": int(number)} if number else {}}


class ClocksTest(unittest.TestCase):
    def diff(self, left, right, clocks=("t", "now", "until")):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "Timed.tla").write_text(SPEC)
            Path(folder, "Timed.cfg").write_text("INIT Init\nNEXT Next\n")
            for name, steps in ("left.jsonl", left), ("right.jsonl", right):
                first = {"kind": "init", "updates": {"total": 1, "__clocks": {"#set": list(clocks)}}}
                Path(folder, name).write_text("".join(json.dumps(one) + "\n" for one in [first, *events_of(steps)]))
            done = subprocess.run([Path(os.environ["KELPIE_BIN"], "kelpie-checker"), "diff", "--spec", "Timed.tla",
                                   "left.jsonl", "right.jsonl"], cwd=folder, text=True, capture_output=True)
        self.assertNotIn("rejects", done.stdout)
        return done.returncode, done.stdout + done.stderr

    def test_readings_and_the_number_of_ticks_do_not_count(self):
        runs = [100, "Grant 1", 101, 105, "Grant 2", "Drop 1"], [7000, 7001, "Grant 1", "Grant 2", 7009, "Drop 1", 7010]
        code, text = self.diff(*runs)
        self.assertEqual(code, 0, text)
        self.assertRegex(text, "clocks .*: now, t, until")
        self.assertEqual(self.diff(*runs, clocks=())[0], 1)
        self.assertEqual(self.diff(*runs, clocks=("t", "now"))[0], 1)

    def test_another_value_beside_a_reading_counts(self):
        code, text = self.diff([100, "Grant 1", "Grant 2", 101, "Drop 1"], [900, "Grant 1", "Grant 2", 905, "Drop 2"])
        self.assertEqual(code, 1, text)
        self.assertIn("left   Drop(lease = [n |-> 1])", text)

    def test_steps_move_past_ticks_only_if_they_commute(self):
        # The sums commute only in their states, which the checker must still have after the first move.
        code, text = self.diff([100, "Grant 1", 103, "Double", 104, "Drop 1", "Add 1", 105, "Add 2"],
                               [900, "Double", 901, "Grant 1", "Drop 1", 907, "Add 2", 908, "Add 1"])
        self.assertEqual(code, 0, text)
        code, text = self.diff([100, "Add 1", 101, "Double"], [900, "Double", 901, "Add 1"])
        self.assertEqual(code, 1, text)
        self.assertNotIn("Tick", text)


if __name__ == "__main__":
    unittest.main()
