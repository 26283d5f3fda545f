"""Keeps the wording of messages out of the tests' code.

    self.assert_wording(report, "t.log:3", "[late-start]")

Some line of the report must have all these values. The lines that have them are compared with the test's section of
testdata/wording/NAME_test.txt, beside the test. KELPIE_UPDATE_GOLDEN=1 rewrites the section, unless CI is set.
"""

import inspect
import itertools
import os
import re
import unittest
from pathlib import Path


def is_updating():
    return os.environ.get("KELPIE_UPDATE_GOLDEN") == "1" and os.environ.get("CI", "") in ("", "0", "false")


def read_sections(path):
    parts = re.split(r"(?m)^== (\S+)\n", path.read_text() if path.exists() else "")
    return dict(zip(parts[1::2], parts[2::2]))


class GoldenTest(unittest.TestCase):
    _wording = None

    def assert_wording(self, text, *values):
        lines = [line.strip() for line in text.splitlines() if all(value in line for value in values)]
        self.assertTrue(lines, f"no line has {values}:\n{text}")
        if self._wording is None:
            self._wording = []
            self.addCleanup(self._compare_wording)
        self._wording += lines

    def _compare_wording(self):
        source = Path(inspect.getfile(type(self)))
        path = source.parent / "testdata/wording" / f"{source.stem}.txt"
        name = f"{type(self).__name__}.{self._testMethodName}"
        now = "".join(line + "\n" for line, _ in itertools.groupby(self._wording))  # a loop repeats its lines
        sections = read_sections(path)
        if sections.get(name) != now and is_updating():
            sections[name] = now
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text("".join(f"== {one}\n{lines}" for one, lines in sorted(sections.items())))
        self.assertEqual(sections.get(name, ""), now, f"KELPIE_UPDATE_GOLDEN=1 rewrites {path}")
