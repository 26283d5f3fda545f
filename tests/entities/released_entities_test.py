"""A checkpoint, shards' results and an `--accept` file that the release 37c1078d stored still open."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

CHECKER = Path(os.environ["KELPIE_BIN"]) / "kelpie-checker"
CHECK = ("check", "orders.jsonl", "--spec", "Order.tla", "--map", "OrderLog.tla")


class ReleasedEntitiesTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(Path(__file__).parent / "testdata/released_orders", self.folder, dirs_exist_ok=True)
        # The step of UPGRADING.md.
        mapping = self.folder / "OrderLog.tla"
        mapping.write_text(mapping.read_text().replace("/\\ NoLoss\n", "/\\ NoLoss\n  /\\ LineNumber <= 1000\n"))

    def run_checker(self, exit_code, *arguments):
        done = subprocess.run([CHECKER, *arguments], cwd=self.folder, text=True, capture_output=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout

    def test_a_checkpoint_resumes(self):
        self.run_checker(1, *CHECK, "--resume", "orders.checkpoint", "--write-failures", "failures.jsonl")
        self.assertEqual(len((self.folder / "failures.jsonl").read_text().splitlines()), 3)

    def test_the_accepted_causes_keep_their_titles(self):
        self.run_checker(1, *CHECK)
        self.run_checker(0, *CHECK, "--accept", "accepted.txt")

    def test_the_shards_merge(self):
        self.assertIn("135 entities, 3 violating", self.run_checker(1, "report", "1.json", "2.json"))


if __name__ == "__main__":
    unittest.main()
