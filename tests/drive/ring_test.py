"""The adapters of examples/drive/ring, and saved runs, which every later release has to read."""
import json
import os
import shutil
import subprocess
import sys
import unittest

from drive_fixture import RING, SOURCE, DriveTest, shrunk


class RingTest(DriveTest):
    def setUp(self):
        super().setUp()
        self.write("Spec.tla", (RING / "Ring.tla").read_text().replace("Ring", "Spec"))
        shutil.copy(RING / "Ring.cfg", self.root / "Spec.cfg")

    def assert_finds(self, source, command, actions):
        self.assertLess(len((RING / source).read_text().splitlines()), 50)
        self.command = command
        pairs = self.drive(0, "--runs", 100, "--strict")["pairs"]
        self.assertEqual(pairs["tried"], pairs["pairs"])
        self.command = [*command, "--bug"]
        self.assertEqual([text.split()[0] for text in shrunk(self.violation())], actions)

    def test_python(self):
        self.assert_finds("adapter.py", [sys.executable, RING / "adapter.py"], ["Put", "Get", "Clear", "Put", "Get"])

    def test_go(self):
        subprocess.run(["go", "build", "-o", self.root / "ring", RING / "adapter.go"], check=True)
        self.assert_finds("adapter.go", ["./ring"], ["Put", "Put", "Clear", "Get"])

    def test_cpp(self):
        self.assert_finds("adapter.cpp", [os.environ["KELPIE_BIN"] + "/ring_adapter"], ["Put"] * 4)

    def failed_check(self, run):
        result = json.loads(self.kelpie(1, "check", run, "--spec", RING / "Ring.tla", "--json"))
        return result["checks"][0]["explanations"][0]["check"]

    def test_saved_runs_stay_readable(self):
        self.command = [sys.executable, RING / "adapter.py"]
        for name, check in ("wrong-answer", 3), ("refused", 8), ("died", 8):
            saved = SOURCE / f"tests/drive/saved/{name}.jsonl"
            self.assertEqual(self.failed_check(saved), check)
            self.assertNotIn("skipped", self.text(0, "--replay", saved))
            subprocess.run([os.environ["KELPIE_BIN"] + "/kelpie-trace", "trace", "convert", saved,
                            self.root / "run.ktrace"], check=True, capture_output=True)
            self.assertEqual(self.failed_check("run.ktrace"), check)
        self.command.append("--bug")
        self.text(1, "--replay", SOURCE / "tests/drive/saved/wrong-answer.jsonl")


if __name__ == "__main__":
    unittest.main()
