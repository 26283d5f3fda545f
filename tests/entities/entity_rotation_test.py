"""A check by entity that is resumed after a rotation reports no violation for lines that it has not read."""

import gzip
import signal
import subprocess
import unittest

from entities.entities_test import CHECK, DONE, KEYS, EntityTest, stamped
from evidence_fixture import BIN

STATE = ("--checkpoint", "c", "--resume", "c", "--write-failures", "failures")
CLOCK = "[time |-> event.ts, clock_error |-> 0]"

DECLARED = KEYS + DONE + 'IgnoredLines == event.op = "noise"\n'


def fault(second, key):
    """Both logs get a line that fails at once, and a line that lets the time of the folder pass it."""
    return {f"logs/{log}.log": stamped((1000 * second, f"{key}{log} finish"), (1000 * second + 30_000, "noise"))
            for log in "ab"}


class RotationTest(EntityTest):
    def append(self, texts):
        for name, text in texts.items():
            with open(self.folder / name, "a") as file:
                file.write(text)

    def follow_until(self, key, exit_code):
        """Ends the check once it has read the lines of fault(..., key)."""
        with subprocess.Popen([BIN / "kelpie-checker", "check", "logs", *CHECK, "--follow", *STATE], cwd=self.folder,
                              text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
            try:
                while f"entity {key}b: " not in (line := process.stderr.readline()):
                    self.assertNotEqual(line, "")
            finally:
                process.send_signal(signal.SIGTERM)
            output = process.communicate()[0]
        self.assertEqual(process.returncode, exit_code, output)
        return output

    def begin(self):
        for path in *self.folder.glob("logs/*"), *self.folder.glob("c"), *self.folder.glob("failures"):
            path.unlink()
        self.use(DECLARED, {"logs/a.log": stamped((0, "x submit")), "logs/b.log": stamped((1, "y submit"))}, CLOCK)
        self.append(fault(1, "first"))
        self.follow_until("first", 1)

    def rotate(self, log, number=1, compresses=False):
        path = self.folder / "logs" / log
        data = path.read_bytes()
        path.unlink()
        path.touch()
        if compresses:
            path.with_name(f"{log}.{number}.gz").write_bytes(gzip.compress(data))
        else:
            path.with_name(f"{log}.{number}").write_bytes(data)

    def failed_keys(self):
        return [failure[0] for failure in self.read_failures()]


class Rotation(RotationTest):
    def test_following_refuses_to_skip_the_lines_that_a_rotation_has_moved(self):
        run_x, run_y = {"logs/a.log": stamped((60_000, "x run 1"))}, {"logs/b.log": stamped((60_001, "y run 1"))}
        for name, steps in (
                ("one log", [run_x, run_y, ("a.log",)]),
                ("the second log", [run_x, run_y, ("b.log",)]),
                ("both logs", [run_x, run_y, ("a.log",), ("b.log",)]),
                ("compressed", [run_x, run_y, ("a.log", 1, True)]),
                ("twice", [("a.log", 2), run_x, run_y, ("a.log",)])):
            with self.subTest(name):
                self.begin()
                for step in steps:
                    self.append(step) if isinstance(step, dict) else self.rotate(*step)
                self.append({"logs/a.log": stamped((70_000, "x finish")), "logs/b.log": stamped((70_001, "y finish"))})
                checkpoint = (self.folder / "c").read_bytes()
                self.assertRegex(self.check(3, "logs", *CHECK, "--follow", *STATE),
                                 r"(?s)logs/[ab].log.1(.gz)?:[14]: .*cannot-follow.*once without --follow")
                self.assertEqual((self.folder / "c").read_bytes(), checkpoint)
                self.assertEqual(self.failed_keys(), ["firsta", "firstb"])
                self.check(1, "logs", *CHECK, *STATE)
                self.append(fault(100, "last"))
                self.assertNotIn("missing-part", self.follow_until("last", 1))
                self.assertEqual(self.failed_keys(), ["firsta", "firstb", "lasta", "lastb"])

    def test_following_goes_on_if_the_checkpoint_covers_the_moved_lines(self):
        self.begin()
        self.rotate("a.log")
        self.append({"logs/a.log": stamped((60_000, "x run 1"))})
        self.append(fault(100, "last"))
        self.assertNotIn("missing-part", self.follow_until("last", 1))
        self.assertEqual(self.failed_keys(), ["firsta", "firstb", "lasta", "lastb"])

    def test_a_part_that_the_first_run_has_skipped_is_a_doubt_of_each_later_run(self):
        """The whole log conforms."""
        self.use(KEYS + DONE, {"logs/a.log.1": stamped((0, "x submit")), "logs/a.log": stamped((1, "x run 1"))})
        self.check(0, "logs", *CHECK)
        for change in lambda: None, lambda: None, (self.folder / "logs/a.log.1").unlink:
            change()
            self.assertRegex(self.check(2, "logs/a.log", *CHECK, *STATE), r"a.log.1: .*\[missing-part\]")

    def test_a_followed_folder_keeps_that_doubt_too(self):
        self.use(DECLARED, {"logs/a.log.1": stamped((0, "x submit")), "logs/a.log": stamped((1, "x run 1")),
                            "logs/b.log": stamped((2, "y submit"))}, CLOCK)
        for second, key in (1, "first"), (100, "last"):
            self.append(fault(second, key))
            self.assertIn("[missing-part]", self.follow_until(key, 2))


if __name__ == "__main__":
    unittest.main()
