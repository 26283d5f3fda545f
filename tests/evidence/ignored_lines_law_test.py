"""Ignored lines, wherever they stand and whatever their stamps say, change neither the exit code nor a doubt.

Only the guesses about files use all their lines: whether one copies another, and whether they are parts of one log.
"""

import random
import unittest

from drawn_logs import Line, Logs, draw_logs, files_of, outcome_of_check
from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, mapping
from seeds import are_fixed, for_each_seed

RULES = LOCK_RULES + 'IgnoredLines == event.op = "tick"\n'
ONE_KEY = 'Entities == {"key"}\n'
# LogFields, and the options.
ORDERS: tuple[tuple[str | None, tuple[str, ...]], ...] = (
    (None, ()),
    ("<<>>", ()),
    (None, ("--order", "file")),
    ("[clock_error |-> 0]", ()),
    ('[clock_error |-> "0.01"]', ()),
    ("[time |-> event.ts, clock_error |-> 0]", ()),
)


def with_noise(draw: random.Random, logs: Logs) -> Logs:
    noisy = {name: list(lines) for name, lines in logs.items()}
    for _ in range(draw.choice((1, 2, 6))):
        lines = draw.choice(list(noisy.values()))
        offset = draw.choice((0, 0, 1, -1, 2000, -2000, 9000, -9000))
        lines.insert(draw.randint(0, len(lines)), Line(draw.choice(lines).ms + offset, "tick", "nobody"))
    return noisy


class IgnoredLines(EvidenceTest):
    def law(self, seed: int) -> None:
        draw = random.Random(seed)
        log_fields, options = draw.choice(ORDERS)
        logs = draw_logs(draw, draw.randint(1, 3))
        rules = RULES + draw.choice(("", "", ONE_KEY))
        noisy = files_of(f"{seed}/noisy", with_noise(draw, logs))
        self.write(LOCK, mapping(rules, log_fields), files_of(f"{seed}/plain", logs), noisy)
        name = "/api.log" if len(logs) == 1 else ""
        plain = outcome_of_check(self.folder, f"{seed}/plain{name}", options)
        if "copied-lines" in plain.doubts:
            return
        other = outcome_of_check(self.folder, f"{seed}/noisy{name}", options)
        self.assertTrue(other.exit_code == plain.exit_code and other.doubts ^ plain.doubts <= {"parts-as-nodes"},
                        f"{plain}, but {other}\n{log_fields} {options} {rules.endswith(ONE_KEY)}\n" +
                        "".join(f"{file}\n{text}" for file, text in noisy.items()))
        self.seen |= {plain.exit_code, *plain.doubts}

    def test_law_ignored_lines_change_nothing(self) -> None:
        self.seen: set[int | str] = set()
        for_each_seed(self, 250, self.law)
        if are_fixed():
            self.assertLessEqual({0, 1, 2, "equal-times", "time-goes-back", "runs-backwards", "stamp-order"}, self.seen)


if __name__ == "__main__":
    unittest.main()
