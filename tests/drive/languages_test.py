"""The loops of examples/drive/adapters, with real threads, goroutines and promises."""
import os
import shutil
import subprocess
import sys
import unittest

from drive_fixture import SOURCE, DriveTest, shrunk

ADAPTERS = SOURCE / "examples/drive/adapters"


class LanguagesTest(DriveTest):
    def assert_finds_the_race(self, *command):
        self.write("Spec.tla", (ADAPTERS / "Tickets.tla").read_text().replace("Tickets", "Spec"))
        self.command = command
        result = self.drive(0, "--strict", "--depth", 8, "--timeout", 120)
        self.assertIn(["Await", "Take"], [one["actions"] for one in result["overlaps"]])
        self.command = [*command, "--bug"]
        self.assertGreaterEqual(shrunk(self.drive(1, "--runs", 1000, "--timeout", 120)).count("Take"), 2)

    def test_python(self):
        self.assert_finds_the_race(sys.executable, "-B", ADAPTERS / "tickets.py")

    @unittest.skipUnless(shutil.which("node"), "needs nodejs")
    def test_javascript(self):
        self.assert_finds_the_race("node", ADAPTERS / "tickets.js")

    def test_go(self):
        subprocess.run(["go", "build", "-o", self.root / "tickets", *ADAPTERS.glob("*.go")], check=True)
        self.assert_finds_the_race("./tickets")

    def test_cpp(self):
        self.assert_finds_the_race(os.environ["KELPIE_BIN"] + "/tickets_adapter")


if __name__ == "__main__":
    unittest.main()
