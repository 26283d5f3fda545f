"""examples/original-specs/check on simulated and real runs. $KELPIE_ORIGINAL_SPECS is the folder of the originals."""
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from example_fixture import BIN, SOURCE, main

ORIGINALS = os.environ.get("KELPIE_ORIGINAL_SPECS")
COMMAND = f"""#!/bin/sh
if [ "$1" = trace ]; then exec '{BIN}/kelpie-trace' "$@"; fi
exec '{BIN}/kelpie-checker' "$@"
"""


@unittest.skipUnless(ORIGINALS, "KELPIE_ORIGINAL_SPECS does not name the folder of the original specifications")
class OriginalSpecsTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.command = self.folder / "kelpie"
        self.command.write_text(COMMAND)
        self.command.chmod(0o755)

    def simulate(self, options):
        run = self.folder / "run"
        subprocess.run([BIN / "kelpie-simulate", "--force", "--out", run, *options.split()], check=True,
                       capture_output=True)
        return run

    def check(self, run, exit_code, originals=ORIGINALS):
        done = subprocess.run([SOURCE / "examples/original-specs/check", run, originals], text=True,
                              capture_output=True, env={**os.environ, "KELPIE": str(self.command)})
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def assert_all_conform(self, run, node_count):
        titles = re.findall(r"^(\S+): conforms; [1-9]\d* steps checked, \d+ invented", self.check(run, 0), re.M)
        logs = [f"KelpieWAL@n{number + 1}" for number in range(node_count)]
        self.assertEqual(titles, ["KelpieLease", "KelpieClusterMembership", *logs])

    def test_simulated_nodes_conform(self):
        for count in (2, 3, 5):
            with self.subTest(nodes=count):
                self.assert_all_conform(self.simulate(f"--system node --ttl-ms 1000 --nodes {count}"), count)

    def test_real_nodes_conform(self):
        run = self.folder / "torture"
        # With this seed all nodes have one TTL, as in the original.
        subprocess.run([BIN / "kelpie-node", "torture", "--minutes", "0", "--faults", "restart,kill_primary,drain",
                        "--seed", "4", "--wait-ms", "120000", "--out", run], check=True, capture_output=True)
        self.assert_all_conform(run / "trace", 3)

    def test_each_original_rejects_a_planted_bug(self):
        for bug, spec in (("blind_takeover", "KelpieLease"), ("elected_by_silence", "KelpieClusterMembership"),
                          ("check_then_append", "KelpieWAL")):
            with self.subTest(bug=bug):
                self.assertIn(f"{spec} violated", self.check(self.simulate(f"--bug {bug}"), 1))

    def test_bad_input_is_refused(self):
        self.assertIn("no events of leases", self.check(self.simulate("--system store"), 3))
        self.assertIn("must hold the original", self.check(self.simulate("--system lease"), 3, self.folder))
        self.assertIn("absent", self.check(self.folder / "absent", 3))


if __name__ == "__main__":
    main()
