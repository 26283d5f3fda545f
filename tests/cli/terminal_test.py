"""What the verbs write to standard error for a person: usage errors, and the progress of long runs."""

import os
import pty
import select
import subprocess
import time
import unittest

from evidence_fixture import BIN, LOCK, EvidenceTest, json_lines
from log_fixture import GOOD, lines


class Terminal(EvidenceTest):
    def test_a_usage_error_names_the_flags_that_the_help_lists(self):
        for verb in ("report", "init", "lines", "recheck", "parse", "pcal", "check", "explore", "drive"):
            flags = "--help or --help-all" if "--help-all" in self.run_verb(0, verb, "--help") else "--help"
            self.assertIn(f"\nRun with {flags} for more information.\n", self.run_verb(3, verb, "--no-such-option"))

    def test_a_trace_waits_for_a_full_pipe_that_does_not_block(self):
        self.write({"t.jsonl": json_lines({"action": "Put", "args": [i]} for i in range(20000))})
        arguments = "trace", "convert", "t.jsonl", "-", "--format", "jsonl"
        reader, writer = os.pipe()
        os.set_blocking(writer, False)
        with subprocess.Popen([BIN / "kelpie-trace", *arguments], cwd=self.folder, stdout=writer) as process:
            while select.select([], [writer], [], 0)[1] and process.poll() is None:
                time.sleep(0.05)
            os.close(writer)
            with open(reader) as pipe:
                count = pipe.read().count('"Put"')
        self.assertEqual((process.returncode, count), (0, 20000))

    def test_init_shows_progress_and_erases_it(self):
        self.write(LOCK)
        reader, terminal = pty.openpty()
        self.addCleanup(os.close, reader)
        self.addCleanup(os.close, terminal)
        # It waits for its log, and so runs until the line has come.
        with subprocess.Popen([BIN / "kelpie-checker", "init", "-", "--spec", "Lock.tla"], cwd=self.folder, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=terminal) as process:
            shown = os.read(reader, 1000) if select.select([reader], [], [], 600)[0] else b""
            out = process.communicate(lines("op=OP who=WHO", GOOD), timeout=600)[0]
        while select.select([reader], [], [], 0.2)[0]:
            shown += os.read(reader, 1000)
        self.assertIn(b"-: searching for a mapping, 0 drafts checked", shown)
        self.assertTrue(shown.endswith(b"\r\x1b[K"), shown)
        self.assertEqual(process.returncode, 0)
        self.assertNotIn("searching", out)

    def test_keep_going_names_a_slow_formula_while_it_runs(self):
        # The first pass ends at the second line, and the second pass would take hours.
        self.write({"S.tla": r"""---- MODULE S ----
            EXTENDS Naturals
            VARIABLE x
            Init == x = 1..200
            Put(i) == i # 302 /\ (\A a, b \in x : a + b < 2 * i) /\ x' = x \cup {i}
            Next == \E i \in Nat : Put(i)
            ====""", "S.cfg": "INIT Init NEXT Next",
                    "t.jsonl": json_lines({"action": "Put", "args": [i]} for i in range(301, 20000))})
        reader, terminal = pty.openpty()
        self.addCleanup(os.close, reader)
        self.addCleanup(os.close, terminal)
        command = [BIN / "kelpie-checker", "check", "t.jsonl", "--spec", "S.tla", "--keep-going", "--seconds", "600"]
        notice, shown = b"slow formula at S.tla:5", b""
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=terminal) as process:
            while notice not in shown and process.poll() is None:
                shown += os.read(reader, 1000) if select.select([reader], [], [], 1)[0] else b""
            process.kill()
        self.assertIn(notice, shown)


if __name__ == "__main__":
    unittest.main()
