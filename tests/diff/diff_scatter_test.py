"""`diff` needs more evidence for a measure that scatters widely from run to run."""

import unittest

from evidence_fixture import json_lines
from diff.till_fixture import TillTest


def one_wait(level):
    return [{"action": action, "args": {"job": "j"}, "wall_ns": ms * 1_000_000}
            for action, ms in (("Refuse", 0), ("Cancel", level))]


def one_share(level):
    return [{"action": "Put", "args": {"shelf": "top" if i < level else "low"}} for i in range(500)]


class ScatterTest(TillTest):
    def record(self, events_of, least, shift, count=20):
        """The levels of the base are 2 apart, and those of the head are greater by `shift`."""
        for side, first in (("base", least), ("head", least + shift)):
            self.write({f"{side}/{run}/t.jsonl": json_lines(events_of(first + 2 * run)) for run in range(count)})

    def check_kind(self, events_of, measure):
        self.record(events_of, 1, 13, count=5)  # the sides are apart, and five runs give no smaller p-value
        self.assertIn(f"higher {measure}", self.findings())

        self.record(events_of, 81, 13)  # the same ranks as below, with little scatter
        found = [one for one in self.result()["findings"] if f"{one['measure']}: {one['outcome']}" == measure]
        self.assertTrue(0.001 < found[0]["p"] <= 0.01, found)

        self.record(events_of, 1, 13)
        self.assertRegex(self.diff(0, "--strict"), r"note: 2 changes may be chance")
        self.assertIn(f"higher {measure}", self.findings("--false-alarm-rate", "0.1"))

        self.record(events_of, 1, 25)  # the sides still overlap
        self.assertIn(f"higher {measure}", self.findings())

    def test_the_latency_of_a_step_that_a_run_takes_once(self):
        self.check_kind(one_wait, "time from Refuse to Cancel for the same job: median")

    def test_the_share_of_a_rare_value(self):
        self.check_kind(one_share, 'shelf in Put: "top"')


if __name__ == "__main__":
    unittest.main()
