"""Runs `kelpie drive` in a folder of examples/drive, and checks its JSON report."""
import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
BIN = Path(os.environ["KELPIE_BIN"]).resolve()


class ExampleTest(unittest.TestCase):
    folder = ""
    launcher = ()  # starts a server, and then the rest of the command

    def drive(self, spec, options, adapter=(sys.executable, "-B", "adapter.py")):
        command = [*self.launcher, BIN / "kelpie-checker", "drive", "--json", "--timeout", "120", "--spec", spec,
                   *options.split(), "--", *adapter]
        done = subprocess.run(command, cwd=SOURCE / "examples/drive" / self.folder, text=True, capture_output=True)
        self.assertIn(done.returncode, (0, 1), done.stdout + done.stderr)
        return json.loads(done.stdout)

    def assert_conforms(self, report):
        """Returns how often each action was taken."""
        result = report["drives"][0]
        self.assertEqual(report["verdict"], "conforms", result["failure"])
        self.assertEqual([action for action, counts in result["inputs"].items()
                          if not counts["taken"] and not result["steps"].get(action)], [], "never taken")
        return result["steps"]

    def assert_violates(self, report, conjunct, inputs_max):
        """Returns the events of the shrunk run."""
        failure = report["drives"][0]["failure"]
        self.assertEqual(report["verdict"], "violates")
        self.assertIsNone(failure["adapter_exit"], report["drives"][0]["log"])
        false = [one["text"] for explanation in report["checks"][0]["explanations"]
                 for one in explanation["conjuncts"] if one["value"] is False]
        self.assertTrue(any(conjunct in text for text in false), false)
        self.assertLessEqual(failure["shrunk_inputs"], inputs_max)
        self.assertEqual(failure["reproduced"], failure["replays"])
        return failure["events"]


def main():
    result = unittest.main(exit=False, verbosity=2).result
    if result.testsRun == 0 or not result.wasSuccessful():
        sys.exit(1)
    for reason in sorted({reason for _, reason in result.skipped}):
        print(f"skipped: {reason}")
    sys.exit(77 if len(result.skipped) == result.testsRun else 0)
