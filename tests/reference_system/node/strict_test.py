"""`--strict` alone asks one run for every action of every specification, and a run of the node can take them all."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

BIN = Path(os.environ["KELPIE_BIN"])


class StrictTest(unittest.TestCase):
    def test_a_long_run_passes(self):
        with tempfile.TemporaryDirectory() as folder:
            for seed in range(4, 24):
                subprocess.run([BIN / "kelpie-simulate", "--system", "node", "--seed", str(seed), "--steps", "60000",
                                "--store-errors", "--format", "ktrace", "--force", "--out", "run"],
                               cwd=folder, check=True, stdout=subprocess.PIPE)
                done = subprocess.run([BIN / "kelpie-checker", "check", "run", "--strict"], cwd=folder, text=True,
                                      capture_output=True)
                self.assertIn(done.returncode, (0, 2), f"seed {seed}\n{done.stdout}{done.stderr}")
                if done.returncode == 0:
                    return
        self.fail(f"no seed passes; the last gave\n{done.stdout}")


if __name__ == "__main__":
    unittest.main()
