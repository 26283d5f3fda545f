"""Runs the commands with which docs/reference-system/ci.md plants a slowdown in the node, in a copy of the sources."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
COPIED = ["CMakeLists.txt", "bench", "checker", "cmake", "command", "docs", "examples", "impl", "kelpie", "python",
          "tests", "tla", "trace"]


class NodeSlowdownTest(unittest.TestCase):
    def test_the_gate_fails_on_the_slowdown_of_the_page(self):
        page = (SOURCE / "docs/reference-system/ci.md").read_text()
        plant, gate, _restore = re.search(r"```sh\n(sed .*?)\n```", page, re.DOTALL)[1].split("\n")
        with tempfile.TemporaryDirectory() as folder:
            for name in COPIED:
                (shutil.copytree if (SOURCE / name).is_dir() else shutil.copy)(SOURCE / name, Path(folder, name))
            done = subprocess.run(["bash", "-ec", f"{plant}\n{gate}"], cwd=Path(folder, "examples/node-checks"),
                                  env=os.environ | {"PATH": f"{folder}:{os.environ['PATH']}"}, text=True,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        print(done.stdout)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"Slower .* 3%: call, accept, renewal, recovery\.")
        self.assertIn("CountActive", done.stdout)


if __name__ == "__main__":
    unittest.main()
