"""The peak resident memory of `explore` stays within --max-memory, whatever fills it."""

import os
import subprocess
import sys
import unittest

from evidence_fixture import BIN, EvidenceTest

LIMIT_MIB = 48
IS_MEASURED = sys.platform == "linux" and b"san_init" not in (BIN / "kelpie-checker").read_bytes()


@unittest.skipUnless(IS_MEASURED, "needs Linux, and a build without sanitizers")
class PeakMemory(EvidenceTest):
    def explore(self, exit_code, definitions):
        """Returns the peak in MiB."""
        self.write({"M.cfg": "INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE",
                    "M.tla": f"---- MODULE M ----\nEXTENDS Integers, TLC\nVARIABLE x\n{definitions}\n====\n"})
        command = [BIN / "kelpie-checker", "explore", "M.tla", "--workers", "1", "--max-memory", str(LIMIT_MIB)]
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.PIPE, text=True) as child:
            text = child.stdout.read()
            _, status, usage = os.wait4(child.pid, 0)
        self.assertEqual(os.waitstatus_to_exitcode(status), exit_code, text)
        self.assertEqual("limit reached: --max-memory" in text, exit_code == 2, text)
        return usage.ru_maxrss / 1024

    def test_the_caches_of_the_evaluator_give_way(self):
        self.assertLess(self.explore(0, r"""Init == x = 0
Next == x < 20000 /\ x' = x + 1
Pairs(n) == {<<<<i>>, <<n>>>> : i \in 1..300}
Safe == Pairs(x \div 4) # {}"""), LIMIT_MIB)

    def test_memory_that_no_table_counts_reaches_the_limit(self):
        overshoot_mib = 12  # between two looks, and of a program that is built without optimization
        self.assertLess(self.explore(2, r"""Init == x = 0
Next == x < 100000 /\ x' = x + 1
Safe == TLCSet(x, [i \in 1..60 |-> x + i])"""), LIMIT_MIB + overshoot_mib)


if __name__ == "__main__":
    unittest.main()
