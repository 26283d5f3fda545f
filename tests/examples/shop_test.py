"""Runs the service of examples/shop, and checks its logs as its README does."""
import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from example_fixture import BIN, SOURCE, main


class ShopTest(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = shutil.copytree(SOURCE / "examples/shop", Path(temporary.name) / "shop")
        self.service = runpy.run_path(str(self.folder / "shop.py"))

    def record(self, *arguments):
        subprocess.run([sys.executable, "shop.py", *arguments], cwd=self.folder, check=True)

    def kelpie(self, exit_code, *arguments):
        done = subprocess.run([BIN / "kelpie-checker", *arguments], cwd=self.folder, text=True, capture_output=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout

    def test_the_specification_has_its_properties(self):
        self.kelpie(0, "explore", "Shop.tla")

    def test_correct_runs_pass(self):
        self.record("head/default")
        self.record("head/smallest", "--orders", "7", "--clients", "1")
        self.record("head/crowded", "--orders", "20", "--clients", "10")
        self.assertIn("3 conform", self.kelpie(0, "check"))
        self.kelpie(0, "check", "head/smallest", "--map", "ShopLog.tla", "--strict")

    def test_each_bug_violates(self):
        for bug in self.service["BUGS"]:
            with self.subTest(bug):
                self.record(bug, "--orders", "7", "--bug", bug)
                self.assertIn("Shop violated", self.kelpie(1, "check", bug, "--map", "ShopLog.tla", "--strict"))

    def test_regressions_conform(self):
        self.record("run", "--orders", "12", *(f"--regression={name}" for name in self.service["REGRESSIONS"]))
        self.assertIn("tracking=None", (self.folder / "run/shipping.log").read_text())
        self.kelpie(0, "check", "run", "--map", "ShopLog.tla", "--strict")


if __name__ == "__main__":
    main()
