"""examples/node-checks/check.sh stops at a run that a specification rejects, and names the broken promise."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

BIN = Path(os.environ["KELPIE_BIN"])
SCRIPT = Path(__file__).resolve().parents[3] / "examples/node-checks/check.sh"
COMMAND = f"""#!/bin/sh
if [ "$1" = simulate ]; then shift; exec '{BIN}/kelpie-simulate' "$@" $PLANTED; fi
case "$*" in *"--guards both"*) [ -z "$DISAGREES" ] || exit 70 ;; esac
exec '{BIN}/kelpie-checker' "$@"
"""


class OneCommandTest(unittest.TestCase):
    def run_script(self, planted, *options, disagrees=""):
        with tempfile.TemporaryDirectory() as folder:
            command = Path(folder, "kelpie")
            command.write_text(COMMAND)
            command.chmod(0o755)
            environment = {**os.environ, "PATH": f"{folder}:{os.environ['PATH']}", "PLANTED": planted,
                           "DISAGREES": disagrees}
            return subprocess.run([SCRIPT, "--rounds", "0", "--first-seed", "1", *options], cwd=folder, text=True,
                                  capture_output=True, env=environment)

    def test_a_lost_update_ends_it(self):
        done = self.run_script("--bug lost_update")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("What the clients saw: Two calls got the same count", done.stdout)
        self.assertNotIn("conforms to", done.stdout)
        self.assertRegex(done.stderr, "a specification rejects .*; replay: kelpie simulate --system node --seed")

    def test_keep_going_prints_the_command_of_each_failure(self):
        done = self.run_script("--bug deadline_from_reply --steps 300", "--keep-going", "--seeds", "3")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        for seed in 1, 2, 3:
            self.assertIn(f"replay: kelpie simulate --system node --seed {seed} ", done.stderr)
        self.assertIn("3 of 3 runs did not pass", done.stderr)

    def test_a_disagreement_with_z3_ends_it(self):
        self.assertEqual(self.run_script("", "--seeds", "1").returncode, 0)
        done = self.run_script("", "--seeds", "1", disagrees="yes")
        self.assertEqual(done.returncode, 4, done.stdout + done.stderr)
        self.assertRegex(done.stderr, "with Z3 failed with exit code 70; replay: .* --guards both --spec KelpieLease")

    def test_a_simulator_that_fails_is_no_violation(self):
        self.assertEqual(self.run_script("--bug none_such").returncode, 4)

    def test_a_wrong_option_is_bad_input(self):
        self.assertEqual(self.run_script("", "--seeds", "many").returncode, 3)


if __name__ == "__main__":
    unittest.main()
