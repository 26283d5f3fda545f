"""The simulated node against KelpieLease, KelpieClusterMembership and KelpieWAL, with Z3 deciding steps."""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

BIN = Path(os.environ["KELPIE_BIN"])
# A planted bug for each specification, and the start of the conjunct that it makes false.
BUGS = {"KelpieLease": ("heartbeat_ownership", "Believes(n, a)"),
        "KelpieClusterMembership": ("elected_by_silence", "Grantable(n)"),
        "KelpieWAL": ("no_index_rebuild", "keyIndex' = Records(WholeRecords)")}


class NamedSpecsTest(unittest.TestCase):
    def check(self, spec, seed, *options):
        """Returns the exit code and the results. With `--guards both`, Z3 and enumeration must agree on each step."""
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([BIN / "kelpie-simulate", "--system", "node", "--seed", str(seed), "--out", "run", *options],
                           cwd=folder, check=True, stdout=subprocess.PIPE)
            done = subprocess.run([BIN / "kelpie-checker", "check", "run", "--spec", spec, "--guards", "both", "--json",
                                   "--repairs", "0"], cwd=folder, text=True, capture_output=True)
        self.assertIn(done.returncode, (0, 1), f"{spec}, seed {seed} {options}\n{done.stdout[:2000]}{done.stderr}")
        result = json.loads(done.stdout)
        return done.returncode, result.get("checks", [result])

    def test_clean_runs_conform(self):
        for spec in BUGS:
            for seed in 1, 2, 3:
                with self.subTest(spec=spec, seed=seed):
                    code, results = self.check(spec, seed)
                    self.assertEqual(code, 0, [result["text"] for result in results])
                    self.assertGreater(sum(result["solver"]["queries"] for result in results), 100)
                    self.assertEqual(sum(result["solver"]["unknown"] for result in results), 0)

    def test_each_specification_rejects_a_planted_bug(self):
        for spec, (bug, conjunct) in BUGS.items():
            with self.subTest(spec=spec):
                runs = (self.check(spec, seed, "--bug", bug) for seed in range(1, 9))
                texts = (result["text"] for code, results in runs if code == 1 for result in results)
                self.assertTrue(any(f"  > {conjunct}" in text for text in texts), f"{bug} was not caught in 8 seeds")

    def test_a_check_without_the_module_of_z3_is_inconclusive(self):
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([BIN / "kelpie-simulate", "--steps", "50", "--out", "run"], cwd=folder, check=True,
                           stdout=subprocess.PIPE)
            spec = Path(__file__).resolve().parents[3] / "tla/specs/KelpieLease.tla"
            done = subprocess.run([shutil.copy(BIN / "kelpie-checker", folder), "check", "run", "--spec", spec,
                                   "--guards", "both"], cwd=folder, text=True, capture_output=True)
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
        self.assertRegex(done.stdout, "solver's module .*loaded")

    def test_the_manual_has_the_number_of_bugs_that_the_demo_plants(self):
        listed = subprocess.run([BIN / "kelpie-simulate", "--list-bugs", "--json"], check=True, capture_output=True)
        page = (Path(__file__).resolve().parents[3] / "docs/reference-system/README.md").read_text()
        self.assertIn(f"each of {len(json.loads(listed.stdout)['bugs'])} planted bugs", page)


if __name__ == "__main__":
    unittest.main()
