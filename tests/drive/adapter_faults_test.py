"""Adapters that cannot start, die, hang or break the protocol; and that none of their processes is left."""
import os
import pty
import signal
import subprocess
import time
import unittest
from pathlib import Path

from drive_fixture import CHECKER, DriveTest, shrunk
from time_limits import HANG, on_adapter_clock

HELLO = '{"format": "kelpie.drive/1", "inputs": {"Read": []}}'


class FaultsTest(DriveTest):
    def script(self, text):
        self.command = ["sh", "-c", text]

    def assert_says(self, code, options, *parts):
        text = self.text(code, *options)
        for part in parts:
            self.assertIn(part, text)

    def time_out(self, *options):
        return self.text(2, "--timeout", 0.3, "--out", "out", *options)

    def test_an_adapter_that_cannot_start(self):
        self.command = ["./missing"]
        self.assert_says(3, [], "adapter-start", "No such file", "./missing")
        self.script("echo no database >&2; exit 4")
        self.assert_says(3, [], "before its first line", "exit code 4", "| no database")

    def test_bad_first_lines(self):
        for line, part in (('{"format": "other"}', "does not name this protocol"), ("{oops", "column 2"),
                           (HELLO.replace("Read", "Reed"), "Reed"), (HELLO.replace("[]", '["w"]'), "one of v"),
                           (HELLO.replace("[]", "3"), "no list"), (HELLO.replace("inputs", "input"), "unknown field"),
                           (HELLO[:-1] + ', "probes": ["Add"]}', "no input")):
            self.script(f"echo starting; echo '{line}'; cat >/dev/null")
            self.assert_says(3, [], "adapter:2:", part, "| starting")

    def test_bad_answers(self):
        for answer, part in (("{'args': 1}", "column 2"), ('{"outcom": "failed"}', "outcom"),
                             ('{"outcome": "maybe"}', "refused, failed or unknown"), ('{"seq": 4}', "no field seq"),
                             ('{"args": {"k": 9}}', "changes the argument k"), ('{"action": "Jump"}', "Jump"),
                             ('{"action": "Reset", "outcome": "failed"}', "no step happened"),
                             ('{"updates": {"m": 1}}', "no variable m"), ("{}\n{}", "answers no request")):
            text = f"last words\n{answer}\n".encode()
            self.counter(f"if action == 'Add': os.write(1, {text!r}); sys.stdin.read(); sys.exit()")
            self.assert_says(3, ["--out", "out"], part, "| last words")
            self.assertEqual(self.events("out/run.jsonl")[-1]["input"]["action"], "Add")

    def test_a_second_answer_is_no_violation_of_the_system(self):
        self.script(f"""echo '{HELLO}'; read init; echo {{}}; read first; echo '{{"args": {{"v": 0}}}}'
                        read second; echo '{{"args": {{"v": 1}}}}'; echo {{}}; cat >/dev/null""")
        self.assert_says(3, [], "answers no request")

    @on_adapter_clock
    def test_a_slow_second_answer_is_no_violation_either(self):
        self.script(f"""echo '{HELLO}'; read init; echo {{}}; read first; echo '{{"args": {{"v": 0}}}}'
                        read second; echo '{{"args": {{"v": 1}}}}'; sleep 0.5; echo {{}}; cat >/dev/null""")
        self.assert_says(3, [], "answers no request")

    def test_other_lines_go_to_the_log(self):
        self.counter("print('[library] chatter'); print('warning', file=sys.stderr)")
        self.drive(0, "--runs", 1, "--out", "out")
        lines = (self.root / "out/adapter.log").read_text().splitlines()
        self.assertEqual(set(lines), {"[library] chatter", "warning"})

    def test_a_line_of_standard_error_stays_whole_in_the_log(self):
        self.script(f"""printf 'first half, ' >&2; echo '{HELLO}'; read init; echo chatter; echo {{}}; read first
                        echo 'second half' >&2""")
        self.drive(1, "--runs", 1, "--out", "out")
        lines = (self.root / "out/adapter.log").read_text().splitlines()
        self.assertEqual(set(lines), {"chatter", "first half, second half"})

    def test_a_death_is_shrunk_and_check_repeats_it(self):
        self.counter("if action == 'Reset' and s.n == 3: sys.exit('the counter broke')")
        result = self.violation("--depth", 8)
        self.assertEqual((shrunk(result), result["check"]), (["Add 3", "Reset"], 8))
        self.assertEqual(result["failure"]["adapter_exit"], "exit code 1")
        self.assert_says(1, ["--replay", "out/shrunk.jsonl"], "ended before it answered", "| the counter broke")

    def test_a_death_is_seen_although_a_child_holds_the_output(self):
        self.script(f"echo '{HELLO}'; sleep 100 & read line; kill -SEGV $$")
        self.assertIn("signal 11", self.violation()["failure"]["adapter_exit"])

    @on_adapter_clock
    def test_a_hang_is_inconclusive_and_the_run_is_kept(self):
        self.script(f"echo '{HELLO}'; read init; echo {{}}; read first; {HANG}")
        text = self.time_out()
        self.assertIn("--timeout", text)
        self.assertIn("flush", text)
        last = self.events("out/run.jsonl")[-1]
        self.assertEqual((last["input"]["action"], last["outcome"]), ("Read", "unknown"))

    @on_adapter_clock
    def test_floods_have_limits(self):
        # No pipe holds the first part, so the checker reads some of it before its time is over.
        self.script(f"echo '{HELLO}'; read init; yes chatter | head -n 200000; {HANG} & yes chatter")
        self.assertIn("| chatter", self.time_out("--max-log", 1000))
        self.assertLess((self.root / "out/adapter.log").stat().st_size, 1100)
        self.script(f"echo '{HELLO}'; yes | tr -d '\\n'")
        self.assert_says(3, ["--max-line", 100000], "longer than 100000 bytes", "--max-line")
        self.script(f"echo '{HELLO}'; yes {{}}")
        self.assert_says(3, [], "answers no request")

    def test_bad_options(self):
        self.counter()
        self.write("mine/notes.txt", "keep")
        for options, part in ((["--out", "mine"], "notes.txt"), (["--timeout", 0], "--timeout"),
                              (["--goal", "m = 1"], "--goal"), (["--goal", "n"], "neither TRUE nor FALSE"),
                              (["--hidden", "Jump"], "Jump"), (["--runs", 0], "no run"),
                              (["--replay", "Spec.cfg"], "Spec.cfg"), (["--junit", "adapter.py"], "adapter.py")):
            self.assert_says(3, options, part)
        self.assertIn("after --", self.kelpie(3, "drive", "python3", "adapter.py"))
        self.assertIn("--spec", self.kelpie(3, "drive", "--", "true"))
        self.assertFalse((self.root / "requests0").exists())


class ProcessesTest(DriveTest):
    def start(self, answer="pass", **options):
        """The adapter ignores SIGTERM, and has a child in its group and one in a session of its own."""
        self.counter(f"""
            if not os.path.exists("pids"):
                import signal
                signal.signal(signal.SIGTERM, signal.SIG_IGN)
                pids = [subprocess.Popen(["sleep", "100"], start_new_session=own).pid for own in (False, True)]
                open("new", "w").write(" ".join(map(str, [os.getpid(), *pids])))
                os.rename("new", "pids")
            {answer}
        """)
        (self.root / "pids").unlink(missing_ok=True)
        process = subprocess.Popen([CHECKER, *map(str, self.words("--runs", 3))], cwd=self.root, text=True,
                                   env=self.environment, stdout=subprocess.PIPE, start_new_session=True, **options)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        self.wait_until((self.root / "pids").exists)
        return process

    def wait_until(self, condition):
        deadline = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)

    def are_all_gone(self):
        return not any(Path("/proc", pid).exists() for pid in (self.root / "pids").read_text().split())

    def test_after_the_last_run(self):
        self.assertEqual(self.start().wait(60), 0)
        self.assertTrue(self.are_all_gone())

    def test_after_an_interrupt(self):
        process = self.start("time.sleep(100)")
        os.killpg(process.pid, signal.SIGINT)
        self.assertEqual(process.wait(60), 2)
        self.assertIn("interrupted", process.stdout.read())
        self.assertTrue(self.are_all_gone())

    def test_after_a_kill(self):
        os.killpg(self.start("time.sleep(100)").pid, signal.SIGKILL)
        self.wait_until(self.are_all_gone)

    def test_a_terminal_shows_progress(self):
        reader, terminal = pty.openpty()
        process = self.start("time.sleep(0.003)", stderr=terminal)
        self.assertNotIn("\r", process.communicate(timeout=60)[0])
        os.close(terminal)
        self.assertRegex(os.read(reader, 10000).decode(), r"run \d: \d+ inputs?, \d of 3 actions, \d+ of 28 pairs")
        os.close(reader)


if __name__ == "__main__":
    unittest.main()
