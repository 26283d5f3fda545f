"""The step cache sees all that a LET RECURSIVE reads from around it."""

import json
import unittest

from evidence_fixture import EvidenceTest, run_verb

MODULE = r"""---- MODULE M ----
EXTENDS Integers
VARIABLES x, f, s
Init == x = 0 /\ f = [i \in 1..3 |-> 0] /\ s = {1}
Sum(k, more) == LET first == f[1]
                    RECURSIVE To(_)
                    To(n) == IF n = 0 THEN %s ELSE f[2] + To(n - 1)
                IN To(k)
Next == \/ \E i \in 1..3 : f' = [f EXCEPT ![i] = (@ + 1) %% 3] /\ x' = 0 /\ s' = {i, f[i]}
        \/ \E k \in 0..2 : x = 0 /\ x' = Sum(k, f[3]) /\ UNCHANGED <<f, s>>
        \/ \E k \in s : x = 0 /\ x' = 20 + Sum(1, k) /\ UNCHANGED <<f, s>>
Safe == \A k \in 1..2 : Sum(k, x) < 27
====
"""


class LocalRecursion(EvidenceTest):
    def counts(self, *options):
        result = json.loads(run_verb(self.folder, "explore", "M.tla", "--json", "--continue", *options).stdout)
        self.assertGreater(result["states_distinct"], 256)
        return [result[key] for key in ("result", "states_generated", "states_distinct", "actions", "violations")]

    def test_caches_change_no_count(self):
        for base in ("k", "more", "first", "f[k + 1] + more * first", "IF k \\in s THEN first ELSE more"):
            with self.subTest(base=base):
                self.write({"M.tla": MODULE % base, "M.cfg": "INIT Init NEXT Next INVARIANT Safe"})
                self.assertEqual(self.counts(), self.counts("--no-caches"))


if __name__ == "__main__":
    unittest.main()
