"""With `clock_error` the Spark job has the verdict of one check, or refuses a step that it would have to sort."""

import collections
import json
import random
import unittest
from typing import Any

from evidence_fixture import json_lines, run_verb
from seeds import are_fixed, for_each_seed
from entities.spark.spark_fixture import ACCOUNTS, account_lines
from entities.spark.spark_stages import MAP, StagesTest

BY_STAMPS = "[clock_error |-> 2]"
BY_TIME = "[time |-> event.ts, clock_error |-> 2]"
NODES_BY_STAMPS = "[node |-> event.host, clock_error |-> 2]"
NODES_BY_TIME = "[node |-> event.host, time |-> event.ts, clock_error |-> 2]"
CAUSAL_NODES = '[node |-> event.host, time |-> event.ts, clock_error |-> 2, order |-> "causal"]'
FIELDS = (BY_STAMPS, BY_TIME, NODES_BY_STAMPS, NODES_BY_TIME, CAUSAL_NODES)
OPEN, CLOSE = {"op": "open", "id": "x"}, {"op": "close", "id": "x"}


def at(second: float, line: dict[str, Any], host: str = "a") -> dict[str, Any]:
    return {**line, "host": host, "ts": f"2024-01-01T00:{int(second) // 60:02}:{second % 60:06.3f}Z"}


def others(first: int, count: int) -> list[dict[str, Any]]:
    return [at(second, {"op": "open", "id": f"o{second}"}) for second in range(first, first + count)]


def failing_keys(output: str) -> list[str]:
    return sorted(one["entity"] for one in json.loads(output)["checks"][0]["entities"]["failures"])


class SparkClock(StagesTest):
    def use(self, fields: str, *pieces: list[dict[str, Any]]) -> str:
        """Writes a file, or a folder of rotated parts, and returns its name."""
        self.write(ACCOUNTS, {"spec/M.tla": ACCOUNTS["spec/M.tla"].replace("<<>>", fields)})
        if len(pieces) == 1:
            self.write({"app.log": json_lines(pieces[0])})
            return "app.log"
        self.write({"logs/app.log.1": json_lines(pieces[0]), "logs/app.log": json_lines(pieces[1])})
        return "logs"

    def assert_like_one_check(self, log: str, **sizes: int) -> int:
        options = *MAP, "--accept-doubt", "late-start"  # the log is whole
        one = run_verb(self.folder, "check", log, *options, "--json")
        exit_code, output = self.finish(self.partition(log, options=options, **sizes), "--json")
        self.assertEqual(exit_code, one.returncode, output)
        self.assertEqual(failing_keys(output), failing_keys(one.stdout))
        self.assertNotIn("--order", output)
        return exit_code

    def test_deleted_parts_may_explain_the_first_line_of_a_key(self) -> None:
        for exit_code, lines in (2, [at(100, CLOSE)]), (1, [at(100, OPEN), at(101, OPEN)]):
            self.write(ACCOUNTS, {"logs/app.log.1": json_lines(others(0, 20)), "logs/app.log": json_lines(lines)})
            found, output = self.finish(self.partition("logs"), "--json")
            self.assertEqual((found, '"late-start"' in output), (exit_code, exit_code == 2), output)

    def test_a_late_step_of_another_key_or_at_a_border_makes_two_steps_concurrent(self) -> None:
        before, after, late = others(0, 90), others(110, 90), at(99.5, {"op": "open", "id": "y"})
        for fields in (BY_STAMPS, BY_TIME):
            for exit_code, first, second in ((1, [at(100, CLOSE)], [at(101, OPEN)]),
                                             (0, [at(100, CLOSE)], [late, at(101, OPEN)]),
                                             (1, [at(100, CLOSE)], [late, at(103, OPEN)]),
                                             (0, [at(101, CLOSE)], [at(100, OPEN)])):
                for pieces in ([before + first + second + after], [before + first, second + after]):
                    with self.subTest(fields=fields, second=second, piece_count=len(pieces)):
                        self.assertEqual(self.assert_like_one_check(self.use(fields, *pieces), part_count=3), exit_code)

    def test_nodes_are_concurrent_as_in_one_check(self) -> None:
        old, new = [*others(0, 90), at(100, CLOSE)], [at(101, OPEN, "b"), *others(110, 90)]
        for fields, exit_code in ((NODES_BY_STAMPS, 0), (CAUSAL_NODES, 0), (NODES_BY_TIME, 0)):
            with self.subTest(fields):
                self.assertEqual(self.assert_like_one_check(self.use(fields, old + new)), exit_code)
                self.assert_like_one_check(self.use(fields, old, new))

    def test_late_lines_within_the_clock_error_withdraw_no_violation(self) -> None:
        late = [at(98.2 + number / 10, {"op": "open", "id": f"b{number}"}, "b") for number in range(8)]
        lines = [*others(0, 90), at(100, OPEN), *late, *others(110, 90), at(300, OPEN)]
        for fields in NODES_BY_STAMPS, CAUSAL_NODES:
            self.assertEqual(self.assert_like_one_check(self.use(fields, lines), part_count=2), 1)

    def test_a_step_that_would_have_to_be_sorted_is_refused(self) -> None:
        old = [*others(0, 90), at(100, CLOSE)]
        for fields, late, message in ((BY_STAMPS, at(97, OPEN), "more than `clock_error` late"),
                                      (BY_TIME, at(97, OPEN), "more than `clock_error` late"),
                                      (NODES_BY_STAMPS, at(97, OPEN, "b"), "more than `clock_error` late"),
                                      (NODES_BY_STAMPS, at(99, OPEN), "before the last one of its node"),
                                      (NODES_BY_TIME, at(99, OPEN), "before the last one of its node")):
            with self.subTest(fields=fields, late=late):
                self.assert_refused("app.log:92: .*" + message, self.use(fields, [*old, late, *others(110, 90)]))
                self.use(fields, old, [late, *others(110, 90)])
                self.assert_refused("logs/app.log:1: .*" + message, "logs/app.log.1", "logs/app.log")

    def test_a_piece_that_precedes_the_first_lines_is_refused(self) -> None:
        self.use(BY_TIME, others(200, 90) + others(0, 90))
        self.assert_refused("app.log:91: .*more than `clock_error` late", piece_bytes=6000)

    def test_a_late_line_that_no_rule_takes_changes_nothing(self) -> None:
        lines = [*others(0, 90), at(100, CLOSE), at(50, {"op": "heartbeat"}), at(101, OPEN)]
        for fields in (BY_STAMPS, BY_TIME):
            self.assertEqual(self.assert_like_one_check(self.use(fields, lines)), 1)

    def test_law_the_job_has_the_verdict_and_the_failing_keys_of_one_check(self) -> None:
        def law(seed: int) -> None:
            draw = random.Random(seed)
            fields = FIELDS[seed % len(FIELDS)]
            steps = account_lines(draw.randint(150, 400), fault_share=draw.choice([0, 0.02]))[0]
            # Each host has its own clock, and writes its lines with its own delay.
            skews, delays = ({host: draw.uniform(0, 0.9) for host in "abc"} for _ in range(2))
            second, written = 0.0, []
            for step in steps:
                second += draw.choice([0.1, 0.3, 0.3, 3])
                host = draw.choice("abc")
                written.append((second + delays[host], at(second + skews[host], step, host)))
            log = self.use(fields, [line for _, line in sorted(written, key=lambda one: one[0])])
            exits[self.assert_like_one_check(log, part_count=draw.randint(2, 4),
                                             piece_bytes=draw.randint(5000, 15000))] += 1

        exits: collections.Counter[int] = collections.Counter()
        for_each_seed(self, 10, law)
        if are_fixed():
            self.assertEqual(set(exits), {0, 1})


if __name__ == "__main__":
    unittest.main()
