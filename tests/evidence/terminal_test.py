"""What the verbs write to standard error for a person: usage errors, and the progress of `init`."""

import os
import pty
import select
import subprocess
import unittest

from evidence_fixture import BIN, LOCK, EvidenceTest
from log_fixture import GOOD, lines


class Terminal(EvidenceTest):
    def test_a_usage_error_names_the_flags_that_the_help_lists(self):
        for verb in ("report", "init", "lines", "recheck", "parse", "pcal", "check", "explore", "drive"):
            flags = "--help or --help-all" if "--help-all" in self.run_verb(0, verb, "--help") else "--help"
            self.assertIn(f"\nRun with {flags} for more information.\n", self.run_verb(3, verb, "--no-such-option"))

    def test_init_shows_progress_and_erases_it(self):
        self.write(LOCK)
        reader, terminal = pty.openpty()
        self.addCleanup(os.close, reader)
        self.addCleanup(os.close, terminal)
        # It waits for its log, and so runs until the line has come.
        with subprocess.Popen([BIN / "kelpie-checker", "init", "-", "--spec", "Lock.tla"], cwd=self.folder, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=terminal) as process:
            shown = os.read(reader, 1000) if select.select([reader], [], [], 60)[0] else b""
            out = process.communicate(lines("op=OP who=WHO", GOOD), timeout=60)[0]
        while select.select([reader], [], [], 0.2)[0]:
            shown += os.read(reader, 1000)
        self.assertIn(b"-: searching for a mapping, 0 drafts checked", shown)
        self.assertTrue(shown.endswith(b"\r\x1b[K"), shown)
        self.assertEqual(process.returncode, 0)
        self.assertNotIn("searching", out)


if __name__ == "__main__":
    unittest.main()
