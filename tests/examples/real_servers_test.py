"""The stored runs, planted faults and recorders of examples/real-servers."""
import json
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from example_fixture import BIN, SOURCE, main

EXAMPLE = SOURCE / "examples/real-servers"
MAPPINGS = {"etcd": EXAMPLE / "etcd/EtcdLog.tla", "sentinel": EXAMPLE / "sentinel/SentinelLog.tla"}

sys.path.insert(0, str(EXAMPLE))
from editing import Run  # noqa: E402
from plant import FAULTS  # noqa: E402


class ServersTest(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def kelpie(self, exit_code, *arguments):
        done = subprocess.run([BIN / "kelpie-checker", *arguments], text=True, capture_output=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout

    def plant(self, system, fault):
        """Returns the folder of the edited run, and the line to blame."""
        run, folder = Run(EXAMPLE / system / "run"), self.folder / system / fault.__name__
        line = fault(run)
        run.write(folder)
        return folder, str(line)


class StoredRunsTest(ServersTest):
    def test_the_runs_pass_strictly(self):
        for system, mapping in MAPPINGS.items():
            with self.subTest(system):
                self.kelpie(0, "check", EXAMPLE / system / "run", "--map", mapping, "--strict")

    def test_each_fault_violates_at_its_line(self):
        for system, mapping in MAPPINGS.items():
            self.assertGreater(len(FAULTS[system]), 0)
            for fault in FAULTS[system]:
                with self.subTest(system=system, fault=fault.__name__):
                    folder, line = self.plant(system, fault)
                    report = self.kelpie(1, "check", folder, "--map", mapping, "--repairs", "0")
                    self.assertRegex(report.partition("\n")[0], rf"violated at event \d+ \({re.escape(line)}\)")

    def start_recorder(self, third_member):
        """Runs the recorder on stand-ins for etcd. Returns it, and the ids of the first two members."""
        stand_in = self.folder / "etcd"
        stand_in.write_text(f'#!/bin/sh\necho $$\n[ "$2" != m3 ] || {{ {third_member}; }}\nexec sleep 600\n')
        stand_in.chmod(0o755)
        recorder = subprocess.Popen([sys.executable, "-B", EXAMPLE / "record.py", "etcd", self.folder / "run"],
                                    env={**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}"},
                                    stderr=subprocess.PIPE, text=True)
        self.enterContext(recorder)
        self.addCleanup(recorder.terminate)
        logs = [self.folder / f"run/m{number}.log" for number in (1, 2, 3)]
        while not all(log.exists() and log.read_text() for log in logs):
            self.assertIsNone(recorder.poll())
            time.sleep(0.01)
        return recorder, [int(log.read_text()) for log in logs[:2]]

    def assert_ends(self, recorder, members, message):
        self.assertIn(message, recorder.communicate()[1])
        self.assertEqual(recorder.returncode, 1)
        self.assertEqual([member for member in members if Path(f"/proc/{member}").exists()], [])

    def test_a_member_that_exits_ends_the_recording_and_the_others(self):
        go = self.folder / "go"
        recorder, members = self.start_recorder(f"until [ -e '{go}' ]; do sleep 0.1; done; exit 9")
        go.touch()
        self.assert_ends(recorder, members, "m3 exited with 9")

    def test_a_signal_to_the_recorder_ends_the_members(self):
        recorder, members = self.start_recorder("true")
        recorder.send_signal(signal.SIGTERM)
        self.assert_ends(recorder, members, "interrupted")


@unittest.skipUnless("KELPIE_RAFT_SPEC" in os.environ, "KELPIE_RAFT_SPEC does not name raft.tla")
class RaftSpecTest(ServersTest):
    def test_the_stored_run_passes_strictly(self):
        self.kelpie(0, "check", EXAMPLE / "etcd/run", "--map", EXAMPLE / "etcd/RaftLog.tla",
                    "--spec", os.environ["KELPIE_RAFT_SPEC"], "--strict")


class NewRunsTest(ServersTest):
    """A missing server fails this test. The runs stay in the working folder, because no seed repeats their timing."""
    RUN_COUNT = 5

    def check_new_runs(self, system):
        folder = Path("real-servers", system).resolve()
        shutil.rmtree(folder, ignore_errors=True)
        seeds = random.sample(range(10**6), self.RUN_COUNT)
        for seed in seeds:
            print(f"recording {folder / str(seed)}", flush=True)
            subprocess.run([sys.executable, "-B", EXAMPLE / "record.py", system, folder / str(seed), f"--seed={seed}"],
                           check=True)
        # A new run may lack an action, such as a refused vote. The stored run has them all.
        runs = [EXAMPLE / system / "run", *(folder / str(seed) for seed in seeds)]
        report = self.kelpie(0, "check", *runs, "--map", MAPPINGS[system], "--strict", "--require-coverage", "--json")
        self.assertEqual([check["verdict"] for check in json.loads(report)["checks"]], ["conforms"] * len(runs))

    def test_etcd(self):
        self.check_new_runs("etcd")

    def test_sentinel(self):
        self.check_new_runs("sentinel")


if __name__ == "__main__":
    main()
