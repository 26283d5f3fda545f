"""Under EntityTick, concurrent logs share one time, also if no clock orders their lines."""

import itertools
import random
import re
import unittest

from entities.entity_deadlines_test import BY_STAMP, RULES, failures_of, files, stamp, stamped
from evidence_fixture import EvidenceTest, json_lines, mapping, run_verb
from seeds import for_each_seed

SHORTEST, LONGEST = 9, 300
FILE_ORDER = '[order |-> "file"]'
BY_HOST = '[order |-> "causal", node |-> event.host]'
ORDERS = (FILE_ORDER, "[seq |-> LineNumber]", '[order |-> "file", time |-> event.ts]', BY_HOST,
          "[node |-> event.host, vclock |-> event.clock]")


def logs_of(holds):
    """Each hold has a host, a beginning and a duration. Its key is its index."""
    steps = sorted((second, host, op, f"h{number}") for number, (host, begin, duration) in enumerate(holds)
                   for second, op in ((begin, "begin"), (begin + duration, "settle")))
    logs = {}
    for second, host, op, key in steps:
        log = logs.setdefault(f"logs/{host}.log", [])
        log.append({"ts": stamp(second), "t": second, "host": host, "clock": {host: len(log) + 1}, "op": op, "id": key})
    return {name: json_lines(log) for name, log in logs.items()}


class SharedTime(EvidenceTest):
    def use(self, holds, fields, tick="LineTime", shortest=SHORTEST):
        declarations = BY_STAMP.replace("LineTime", tick) + RULES
        self.write(files(settle=f"Age >= {shortest}"), mapping(declarations, fields, "Hold, Kelpie"), logs_of(holds))

    def assert_failures(self, holds, *options, log="logs"):
        expected = {f"h{number}" for number, hold in enumerate(holds) if not SHORTEST <= hold[2] <= LONGEST}
        result = self.check_json(1 if expected else 0, log, "--map", "M.tla", *options)
        self.assertEqual(set(failures_of(result)), expected)
        self.assertNotIn("behind-clock", [doubt["code"] for doubt in result["doubts"]])

    def test_a_log_does_not_run_on_the_last_time_of_another(self):
        cases = [(fields, "LineTime", ()) for fields in ORDERS]
        cases += [("<<>>", "LineTime", ("--order", "file")), (FILE_ORDER, "LineTime", ("--checkpoint", "c")),
                  (FILE_ORDER, "event.t", ()), ("[seq |-> LineNumber, time |-> event.t]", "event.t", ())]
        for fields, tick, options in cases:
            for duration in SHORTEST - 1, SHORTEST, LONGEST, LONGEST + 1:
                with self.subTest(fields=fields, tick=tick, options=options, duration=duration):
                    holds = ("a", 0, 20), ("b", 1, duration), ("a", 900, 20)
                    self.use(holds, fields, tick)
                    self.assert_failures(holds, *options)

    def test_the_nodes_of_one_file_share_the_time_too(self):
        for duration in SHORTEST, LONGEST + 1:
            holds = ("a", 0, 20), ("b", 1, duration), ("a", 900, 20)
            self.use(holds, BY_HOST)
            self.write({"all.log": "".join(logs_of(holds).values())})
            self.assert_failures(holds, log="all.log")

    def test_the_end_of_a_log_and_a_line_without_a_stamp_keep_their_places(self):
        fields = '[order |-> "causal", node |-> event.host, kind |-> IF event.op = "end" THEN "end" ELSE "step"]'
        for duration, end_time in itertools.product((SHORTEST, LONGEST + 1), ({}, {"ts": stamp(999)})):
            holds = ("a", 0, 20), ("b", 1, duration), ("b", 900, 20)
            self.use(holds, fields)
            banner = json_lines([{"host": "b", "op": "banner", "id": "x"}])
            end = json_lines([{**end_time, "host": "a", "op": "end", "id": "x"}])
            self.write({"all.log": banner + "".join(logs_of(holds).values()) + end})
            self.assert_failures(holds, log="all.log")

    def test_logs_that_have_grown_are_resumed_at_the_shared_time(self):
        first = ("a", 0, 20), ("b", 1, 20)
        for duration in SHORTEST, LONGEST + 1:
            self.use(first, FILE_ORDER)
            self.assert_failures(first, "--checkpoint", "c")
            grown = *first, ("a", 900, 20), ("b", 30, duration)
            self.use(grown, FILE_ORDER)
            self.assert_failures(grown, "--resume", "c")

    def test_a_violation_is_inconclusive_if_a_line_is_still_behind_the_time(self):
        """Each run is correct. The remedy of the doubt shows that."""
        holds = ("a", 0, SHORTEST), ("b", 1, SHORTEST), ("a", 900, 20)
        logs = logs_of(holds)
        late = {**logs, "logs/b.log": stamped((4, "ping", "x")) + logs["logs/b.log"]}
        unstamped = {name: re.sub(r'"ts": "[^"]*", ', "", text) for name, text in logs.items()}
        joined = {"all.log": "".join(logs_of([("ab"[n % 2], 5 * n, SHORTEST) for n in range(20_000)]).values())}
        for texts, log, fields, tick, remedy in (
                (late, "logs", FILE_ORDER, "LineTime", "[clock_error |-> 0]"),
                (late, "logs", "[seq |-> LineNumber]", "LineTime", "[clock_error |-> 0]"),
                (unstamped, "logs", "<<>>", "event.t", "[time |-> event.t, clock_error |-> 0]"),
                (joined, "all.log", BY_HOST, "LineTime", "[node |-> event.host, clock_error |-> 0]")):
            with self.subTest(log=log, fields=fields):
                self.use(holds, fields, tick)
                self.write(texts)
                self.assertRegex(self.check(2, log, "--map", "M.tla"), "(?s)possibly violating.*behind-clock")
                self.check(1, log, "--map", "M.tla", "--accept-doubt", "behind-clock")
                for shard in "12":
                    run_verb(self.folder, "check", log, "--map", "M.tla", "--shard", f"{shard}/2", "--save-json", shard)
                self.run_verb(2, "report", "1", "2")
                self.use(holds, remedy, tick)
                self.write(texts)
                self.check(0, log, "--map", "M.tla")

    def test_a_missed_deadline_does_not_pass_if_one_log_runs_ahead_of_another(self):
        """The merge finds no stamp, or stamps that the tick does not read, or the other node is beyond its window."""
        short = ("a", 0, 20), ("b", 1, LONGEST + 1), ("a", 900, 20)
        long = [("ab"[n % 2], 5 * n, LONGEST + 1 if n == 1 else SHORTEST) for n in range(20_000)]

        def restamped(holds, field):
            return {name: re.sub(r'"ts": "[^"]*", ', field, text) for name, text in logs_of(holds).items()}

        by_tick = "[time |-> event.t, clock_error |-> 0]"
        for texts, log, fields, remedy in (
                (restamped(short, ""), "logs", "<<>>", by_tick),
                (restamped(short, ""), "logs", FILE_ORDER, by_tick),
                (restamped(long, ""), "logs", "[seq |-> LineNumber]", by_tick),
                (restamped(short, f'"ts": "{stamp(0)}", '), "logs", FILE_ORDER, by_tick),
                ({"all.log": "".join(logs_of(long).values())}, "all.log", BY_HOST,
                 "[node |-> event.host, clock_error |-> 0]")):
            with self.subTest(log=log, fields=fields):
                self.use(short, fields, "event.t", shortest=0)
                self.write(texts)
                self.assertRegex(self.check(2, log, "--map", "M.tla"),
                                 "`clock_error`.*`time`.*\n.*a late line was checked")
                self.check(2, log, "--map", "M.tla", "--checkpoint", "c")
                self.check(2, log, "--map", "M.tla", "--resume", "c")
                self.check(0, log, "--map", "M.tla", "--accept-doubt", "behind-clock")
                for shard in "12":
                    run_verb(self.folder, "check", log, "--map", "M.tla", "--shard", f"{shard}/2", "--save-json", shard)
                self.run_verb(2, "report", "1", "2")
                self.use(short, remedy, "event.t")
                self.write(texts)
                self.assertEqual(set(failures_of(self.check_json(1, log, "--map", "M.tla"))), {"h1"})

    def test_a_late_line_of_the_only_node_leaves_a_pass_with_its_doubt(self):
        self.use((), '[order |-> "causal", node |-> "a"]')
        self.write({"t.log": stamped((2, "begin", "x"), (1, "begin", "y"), (30, "settle", "x"), (31, "settle", "y"))})
        self.assertIn("behind-clock", self.check(0, "t.log", "--map", "M.tla"))

    def test_law_exactly_the_holds_that_are_too_short_or_too_long_fail(self):
        def law(seed):
            draw = random.Random(seed)
            count = 20_000 if seed % 8 == 7 else draw.choice([3, 40])  # a long log exceeds the window of the merge
            wrong = set(draw.sample(range(count), draw.choice([0, 3])))
            holds = [("abc"[number] if number < 3 else draw.choice("aaab"), draw.randrange(20 * count),
                      draw.choice([SHORTEST - 1, LONGEST + 1] if number in wrong else [SHORTEST, 20, LONGEST]))
                     for number in range(count)]
            self.use(holds, draw.choice(ORDERS))
            self.assert_failures(holds, "--jobs", draw.choice("12"))

        for_each_seed(self, 8, law)


if __name__ == "__main__":
    unittest.main()
