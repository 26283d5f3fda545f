"""A check that is stuck says where, and every way to end it names the same line."""

import json
import math
import os
import re
import select
import shutil
import signal
import subprocess
import unittest

from evidence_fixture import BIN, EvidenceTest, mapping, run_verb
from hidden_fixture import STUCK, bakery, baking_day, sold_twice
from time_limits import on_cpu_clock

CHECK = ("a.log", "--map", "M.tla")
SOLD_TWICE = r"Item(t, s) \in oven is false (Bakery.tla:11)"


def in_two_files(lines):
    """The lines as the logs of a baker and of a counter, with time stamps."""
    logs = {"run/baker.log": "", "run/counter.log": ""}
    for i, line in enumerate(lines):
        logs[f"run/{'baker' if 'load' in line else 'counter'}.log"] += f"2025-03-01T05:00:00.{i:03}Z {line}\n"
    return logs


class Notice(EvidenceTest):
    def interrupt_after_notice(self, *arguments):
        """Returns the first line of standard error that is no line of progress, and what SIGINT then prints."""
        with subprocess.Popen([BIN / "kelpie-checker", *arguments], cwd=self.folder, stdout=subprocess.DEVNULL,
                              stderr=subprocess.PIPE, text=True,
                              preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as process:
            try:
                notice = next((line for line in process.stderr if not line.startswith("still working")), "")
                os.kill(process.pid, signal.SIGINT)
                return notice, process.stderr.read()
            finally:
                process.kill()

    def test_a_check_that_uses_no_processor_time_reports_its_progress(self):
        self.write(bakery(sold_twice(81)))
        with subprocess.Popen([BIN / "kelpie-checker", "check", "-", "--map", "M.tla"], cwd=self.folder, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            self.assertTrue(select.select([process.stderr], [], [], 900)[0])
            self.assertRegex(process.stderr.readline(), "^still working: ")

    def test_each_search_names_the_line_and_the_conjunct(self):
        for name, (files, options, line) in STUCK.items():
            with self.subTest(name):
                for old in self.folder.iterdir():
                    old.unlink()
                self.write(files)
                notice, at_signal = self.interrupt_after_notice("check", *CHECK, *options)
                self.assertRegex(notice, rf"stuck at {re.escape(line)}; .*not proved; --seconds")
                self.assertRegex(at_signal, f"interrupted .*: a.log: stuck at {re.escape(line)}")

    def test_a_limit_gives_the_line_that_an_earlier_search_came_to(self):
        self.write(bakery(sold_twice(81)))
        # The limit is reached by counts, long before the last search has come back to that line.
        result = self.check_json(2, *CHECK, "--max-cuts", "3000", "--max-backtrack", "1")
        self.assertEqual(result["failed_at"], 81)
        self.assertIn(r"> Item(t, s) \in oven", result["text"])

    @on_cpu_clock(3600)
    def test_the_time_limit_gives_the_line_of_the_notice(self, longest):
        self.write(bakery(sold_twice(81)), in_two_files(sold_twice(81)))
        # The limit is half the time of the proof on this machine. The report rounds it up.
        seconds = str(self.check_json(1, *CHECK, "--seconds", longest)["seconds"] / 2)
        for log, place in ("a.log", "a.log:81"), ("run", "counter.log:35"):
            done = run_verb(self.folder, "check", log, "--map", "M.tla", "--seconds", seconds, "--html", "page.html")
            self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
            self.assertIn(f"the limit seconds ({math.ceil(float(seconds))}) was reached at event 81 ({place})",
                          done.stdout)
            self.assertRegex(done.stdout, r"the line +(\S+ )?op=sell tray=\d+\n")
            self.assertIn(r"> Item(t, s) \in oven", done.stdout)

    def test_a_search_over_the_orders_of_logs_names_the_declaration_that_avoids_it(self):
        logs = {f"run/{w}.log": "".join(f"2025-03-01T05:00:00.{i:02}{w}Z n={w}\n" for i in range(40)) for w in range(4)}
        logs["run/0.log"] += "2025-03-01T05:00:01.000Z n=9\n"
        self.write(logs, {"H.cfg": "INIT Init NEXT Next", "H.tla": r"""---- MODULE H ----
            EXTENDS Naturals
            VARIABLE h
            Init == h = 0
            Mix(n) == n + (h % 2) < 9 /\ h' = (31 * h + n) % 1000003
            Next == \E n \in 0..9 : Mix(n)
            ===="""}, mapping("Mapping == Mix(event.n)", extends="H"))
        notice, _ = self.interrupt_after_notice("check", "run", "--map", "M.tla")
        self.assertIn("unless `clock_error` in LogFields", notice)
        self.write(mapping("Mapping == Mix(event.n)", "[clock_error |-> 0]", "H"))
        self.check(1, "run", "--map", "M.tla")

    def test_an_unproved_violation_of_liveness_is_named(self):
        self.write(bakery(baking_day(30)[:-1], "Nat", "Nat", model="PROPERTY AllLeave\n"))
        notice, _ = self.interrupt_after_notice("check", *CHECK, "--assume-end")
        self.assertRegex(notice, r"stuck .* end .* AllLeave .* t = \d+ since event \d+ ")

    def test_a_check_that_advances_prints_nothing(self):
        self.write(bakery(baking_day(800)))
        done = run_verb(self.folder, "check", *CHECK)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertNotIn("stuck", done.stderr)

    def test_one_of_several_traces_is_named(self):
        self.write(bakery(sold_twice(81)), {"good.log": "op=load tray=1\n"})
        notice, _ = self.interrupt_after_notice("check", "good.log", *CHECK, "--jobs", "1")
        self.assertRegex(notice, rf"a.log \(run 2 of 2\): stuck at a.log:81, where {re.escape(SOLD_TWICE)}")

    def test_diff_names_its_run_and_takes_seconds(self):
        files = bakery(sold_twice(81))
        self.write(files, {f"old/{name}": text for name, text in files.items()}, in_two_files(sold_twice(81)),
                   {name.replace("run/", "good/"): text for name, text in in_two_files(baking_day(5)).items()})
        revisions = ("--base-spec", "old/Bakery.tla", "--head-spec", "Bakery.tla", "--map", "M.tla", "a.log")
        notice, _ = self.interrupt_after_notice("diff", *revisions)
        self.assertIn(f"stuck at a.log:81, where {SOLD_TWICE}", notice)
        self.assertIn("--seconds", self.run_verb(2, "diff", *revisions, "--seconds", "0.5"))

        def copies(run):
            return [str(shutil.copytree(self.folder / run, self.folder / f"{run}-{i}")) for i in range(5)]

        for mode in ("good", "run"), ("--base", *copies("good"), "--head", *copies("run")):
            with self.subTest(mode):
                done = run_verb(self.folder, "diff", *mode, "--map", "M.tla", "--seconds", "1", "--json")
                self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
                result = json.loads(done.stdout)
                self.assertEqual((result["result"], result["exit"], result["error"]["code"]),
                                 ("inconclusive", 2, "out-of-time"))
        notice, _ = self.interrupt_after_notice("diff", "good", "run", "--map", "M.tla")
        self.assertIn(" run (run 2 of 2): stuck at counter.log:35", notice)
        self.assertIn("[same-runs]", self.run_verb(2, "diff", "good", "good", "--map", "M.tla", "--seconds", "3600"))
        self.assertIn("a number above 0", self.run_verb(3, "diff", "good", "run", "--map", "M.tla", "--seconds", "0"))


if __name__ == "__main__":
    unittest.main()
