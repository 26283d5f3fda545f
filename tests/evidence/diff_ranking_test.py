"""`diff` lists a slow step before the waits that it causes."""

import random
import unittest

from evidence_fixture import json_lines
from till_fixture import TillTest


def print_jobs(seed, print_us):
    """Jobs arrive every 10 ms, and one printer takes them from a queue in turn."""
    numbers = random.Random(seed)
    events = []
    free_us = 0
    for job in range(40):
        queued_us = job * 10_000 + numbers.randrange(1000)
        start_us = max(queued_us + 200, free_us + 100)
        free_us = start_us + print_us + numbers.randrange(1000)
        events += [(queued_us, "Queue", job), (start_us, "Start", job), (free_us, "Finish", job)]
    return [{"action": action, "args": {"job": f"j{job}"}, "wall_ns": us * 1000} for us, action, job in sorted(events)]


class RankingTest(TillTest):
    def test_a_slow_step_comes_before_the_wait_in_its_queue(self):
        for side, first_seed, print_us in (("base", 0, 10_000), ("head", 20, 20_000)):
            self.write({f"{side}/{run}/t.jsonl": json_lines(print_jobs(first_seed + run, print_us))
                        for run in range(20)})
        findings = self.findings("--same-machine")
        self.assertIn("higher time from Queue to Start for the same job: median", findings)
        for first in (findings[0], self.findings()[0]):
            self.assertRegex(first, "^higher time from Start to Finish .*: median")


if __name__ == "__main__":
    unittest.main()
