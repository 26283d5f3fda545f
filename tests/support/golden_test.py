"""assert_wording fails for a missing value and for other words, and only the latter can be rewritten."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SAMPLE = """
import os, unittest, golden
class Sample(golden.GoldenTest):
    def test_one(self):
        self.assert_wording(os.environ["REPORT"], "a.log:3")
unittest.main()
"""


class Wording(unittest.TestCase):
    def passes(self, report, **variables):
        environment = {"PYTHONPATH": str(Path(__file__).resolve().parent), "REPORT": report, **variables}
        done = subprocess.run([sys.executable, "-B", self.sample], env=environment, capture_output=True)
        return done.returncode == os.EX_OK

    def test_words_are_rewritten_on_request_and_values_never(self):
        with tempfile.TemporaryDirectory() as folder:
            self.sample = Path(folder, "sample_test.py")
            self.sample.write_text(SAMPLE)
            self.assertFalse(self.passes("a.log:3 is late"))
            self.assertTrue(self.passes("a.log:3 is late", KELPIE_UPDATE_GOLDEN="1"))
            self.assertTrue(self.passes("another line\n  a.log:3 is late"))
            self.assertFalse(self.passes("a.log:3 is early"))
            self.assertFalse(self.passes("a.log:3 is early", KELPIE_UPDATE_GOLDEN="1", CI="true"))
            self.assertFalse(self.passes("a.log:4 is late", KELPIE_UPDATE_GOLDEN="1"))
            self.assertTrue(self.passes("a.log:3 is late"))


if __name__ == "__main__":
    unittest.main()
