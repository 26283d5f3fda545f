"""`diff` lists a slow step before the waits that it causes."""

import random
import unittest

from evidence_fixture import json_lines
from diff.till_fixture import TillTest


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


def reviews(seed, review_us, clock):
    """Drafts arrive in fours, and an editor reviews them in turn. A clerk files and bills each review."""
    numbers = random.Random(seed)
    events = []
    free_us = 0
    for draft in range(40):
        submitted_us = draft // 4 * 40_000 + draft % 4 * 100 + numbers.randrange(50)
        free_us = max(submitted_us, free_us) + review_us + numbers.randrange(100)
        events += [(submitted_us, "writer", "Submit", draft), (free_us, "editor", "Review", draft),
                   (free_us + 50, "clerk", "File", draft), (free_us + 80, "clerk", "Bill", draft)]
    return [{"node": node, "action": action, "args": {"draft": f"d{draft}"}, clock: us * 1000}
            for us, node, action, draft in sorted(events)]


class RankingTest(TillTest):
    def test_a_slow_step_comes_before_the_wait_in_its_queue(self):
        for side, first_seed, print_us in (("base", 0, 10_000), ("head", 20, 20_000)):
            self.write({f"{side}/{run}/t.jsonl": json_lines(print_jobs(first_seed + run, print_us))
                        for run in range(20)})
        findings = self.findings("--same-machine")
        self.assertIn("higher time from Queue to Start for the same job: median", findings)
        for first in (findings[0], self.findings()[0]):
            self.assertRegex(first, "^higher time from Start to Finish .*: median")

    def write_reviews(self, clock):
        for side, first_seed, review_us in (("base", 0, 1000), ("head", 20, 8000)):
            self.write({f"{side}/{run}/t.jsonl": json_lines(reviews(first_seed + run, review_us, clock))
                        for run in range(20)})

    def test_a_slow_step_with_its_own_queue_is_named_by_its_subject(self):
        self.write_reviews("hybrid_ns")
        self.assertIn("higher time from Submit to Review for the same draft: median",
                      self.findings("--same-machine")[:2])
        self.assertNotIn("[negative-times]", self.diff(1, "--same-machine"))

    def test_a_slowdown_between_unordered_nodes_is_a_doubt(self):
        self.write_reviews("wall_ns")
        self.assertRegex(self.diff(1, "--same-machine"), r"warning: .* to Submit .* to -.*\[negative-times\]")


if __name__ == "__main__":
    unittest.main()
