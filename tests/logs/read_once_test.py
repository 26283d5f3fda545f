"""Later passes over a log replay a spool. That changes no result, and memory stays flat."""

import ctypes
import os
import re
import struct
import subprocess
import sys
import time
import unittest
from collections import Counter
from itertools import zip_longest
from pathlib import Path

from evidence_fixture import BIN, LOCK, mapping
from log_fixture import EPOCH, GOOD, LogTest

TIMED = "[time |-> event.at, clock_error |-> 0]"
WIDE_LOCK = {"Lock.tla": LOCK["Lock.tla"].replace('{"ann", "bob", "cy"}', "Names").replace(
    "VARIABLE holder", 'VARIABLE holder\nNames == {"%s", "%s"}' % ("a" * 400, "b" * 400))}


def turns(count: int, names: tuple[str, str] = ("ann", "bob")) -> dict[str, str]:
    """Two processes take the lock in turns. A release has the time of the next acquire, so the order needs a search."""
    def log(first: int) -> str:
        return "".join(f"INFO at={turn + i} op={op} who={names[first]}\n"
                       for turn in range(first, count, 2) for i, op in enumerate(("acquire", "release")))
    return {"a.log": log(0), "b.log": log(1)}


def in_folder(folder: str, files: dict[str, str]) -> dict[str, str]:
    return {f"{folder}/{name}": text for name, text in files.items()}


class Spool(LogTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(WIDE_LOCK, mapping(log_fields=TIMED))
        self.spool_folder = self.folder / "spool"
        self.spool_folder.mkdir()
        os.utime(self.spool_folder, (0, 0))

    def has_spilled(self) -> bool:
        return bool(self.spool_folder.stat().st_mtime > 0)

    def output(self, exit_code: int, temporary: Path, *arguments: str) -> str:
        out = self.run_verb(exit_code, *arguments, "--map", "M.tla", env={**os.environ, "TMPDIR": str(temporary)})
        return re.sub(r"in [0-9.]+ m?s", "", out)

    def peak_kib(self, folder: str) -> int:
        # A child begins with the peak of its parent, so a small process starts the checker.
        measure = ("import resource, subprocess, sys; subprocess.run(sys.argv[1:], check=True, stdout=-3); "
                   "print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)")
        command = [sys.executable, "-c", measure, str(BIN / "kelpie-checker"), "check", folder, "--map", "M.tla"]
        return int(subprocess.check_output(command, cwd=self.folder, env={**os.environ, "TMPDIR": "spool"}))

    def test_a_spilled_run_prints_what_one_without_a_temporary_file_prints(self) -> None:
        logs = turns(2_000, ("a" * 400, "b" * 400))
        self.write(in_folder("good", logs))
        logs["b.log"] = logs["b.log"].replace("at=1901 op=acquire", "at=1901 op=release")
        self.write(in_folder("bad", logs))
        for exit_code, *arguments in ((0, "check", "good"), (1, "check", "bad"), (0, "lines", "good")):
            with self.subTest(arguments=arguments):
                os.utime(self.spool_folder, (0, 0))
                spilled = self.output(int(exit_code), self.spool_folder, *map(str, arguments))
                self.assertTrue(self.has_spilled())
                again = self.output(int(exit_code), self.folder / "none", *map(str, arguments))
                for line, other in zip_longest(spilled.splitlines(), again.splitlines()):
                    self.assertEqual(line, other)
        self.assertEqual(list(self.spool_folder.iterdir()), [])

    @unittest.skipUnless(sys.platform == "linux", "the unit of ru_maxrss")
    def test_memory_stays_flat(self) -> None:
        for count in (15_000, 45_000):
            self.write(in_folder(str(count), turns(count, ("a" * 400, "b" * 400))))
        growth_kib = self.peak_kib("45000") - self.peak_kib("15000")
        self.assertTrue(self.has_spilled())
        self.assertLess(growth_kib, 12 << 10, "the further lines have 25 MiB")

    def test_a_log_that_gets_one_pass_has_no_spool(self) -> None:
        self.write(mapping(), {"a.log": f"op=acquire who={'a' * 400}\nop=release who={'a' * 400}\n" * 2_000})
        self.output(0, self.spool_folder, "check", "a.log")
        self.assertFalse(self.has_spilled())


class LateTime(LogTest):
    def test_every_verb_sorts_a_time_that_goes_back_late(self) -> None:
        events = [(10 + i, *event) for i, event in enumerate(GOOD * 300)] + [(1, "acquire", "cy"), (2, "release", "cy")]
        self.write(mapping(log_fields=TIMED), {"a.log": "".join("at=%d op=%s who=%s\n" % one for one in events)})
        self.assertIn('holder = "cy"', self.check(0, "a.log", "--map", "M.tla", "--at", "1"))
        self.assertNotIn("backwards", self.run_verb(0, "lines", "a.log", "--map", "M.tla"))
        self.check(0, "a.log", "--map", "M.tla", "--strict", "--witness", "witness.json")
        self.run_verb(0, "recheck", "witness.json")

    def test_a_line_that_goes_back_after_a_violation_in_a_folder_may_explain_it(self) -> None:
        for count in (3, 3_000):
            logs = turns(count)
            first, rest = logs["a.log"].split("\n", 1)
            self.write(mapping(log_fields=TIMED))
            self.expect(0, {**logs, "a.log": rest + first + "\n"})


class ViolatingFolder(LogTest):
    def setUp(self) -> None:
        super().setUp()
        logs = {"a.log": "", "b.log": ""}
        for turn in range(2_000):
            name, who = ("a.log", "ann") if turn % 2 == 0 else ("b.log", "bob")
            for i, op in enumerate(("acquire", "acquire", "release") if turn == 1_800 else ("acquire", "release")):
                stamp = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(EPOCH + 3 * turn + i))
                logs[name] += f"{stamp} INFO op={op} who={who}\n"
        self.write(mapping(log_fields=None), in_folder("logs", logs))

    def test_a_second_acquire_is_refuted_without_a_search_over_all_cuts(self) -> None:
        self.assertIn("a.log:1802", self.check(1, "logs", "--map", "M.tla", "--max-cuts", "100000"))

    @unittest.skipUnless(sys.platform == "linux", "inotify")
    def test_the_number_of_checks_and_listings(self) -> None:
        opened, closed = 0x20, 0x10
        libc = ctypes.CDLL(None)
        with open(libc.inotify_init1(os.O_NONBLOCK), "rb", buffering=0) as watcher:
            # Equal events in a row would count as one.
            for path in (self.folder, self.folder / "logs"):
                libc.inotify_add_watch(watcher.fileno(), bytes(path), opened | closed)
            self.check(1, "logs", "--map", "M.tla")
            events = watcher.read(1 << 20)
        opens: Counter[bytes] = Counter()
        while events:
            _, mask, _, size = struct.unpack_from("iIII", events)
            opens[events[16:16 + size].rstrip(b"\0")] += 1 if mask & opened else 0
            events = events[16 + size:]
        self.assertLessEqual(opens[b"M.tla"], 5, "each check loads the mapping, and so does the survey of the stamps")
        self.assertLessEqual(opens[b"logs"], 7, "all checks share two listings; the command and the repairs have five")


if __name__ == "__main__":
    unittest.main()
