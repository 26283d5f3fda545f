"""Under EntityTick, concurrent logs share one time, also if no clock orders their lines."""

import itertools
import random
import re
import unittest

from entities.entity_deadlines_test import ACCEPT_LATE, BY_STAMP, RULES, failures_of, files, stamp, stamped
from evidence_fixture import EvidenceTest, guess_of, json_lines, mapping, run_verb
from seeds import assert_decided, for_each_seed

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


def restamped(holds, field=""):
    return {name: re.sub(r'"ts": "[^"]*", ', field, text) for name, text in logs_of(holds).items()}


def joined(logs):
    return {"all.log": "".join(logs.values())}


class SharedTime(EvidenceTest):
    def use(self, holds, fields, tick="LineTime", shortest=SHORTEST):
        declarations = BY_STAMP.replace("LineTime", tick) + RULES
        self.write(files(settle=f"Age >= {shortest}"), mapping(declarations, fields, "Hold, Kelpie"), logs_of(holds))

    def assert_failures(self, holds, *options, log="logs"):
        expected = {f"h{number}" for number, hold in enumerate(holds) if not SHORTEST <= hold[2] <= LONGEST}
        result = self.check_json(1 if expected else 0, log, "--map", "M.tla", *options)
        self.assertEqual(set(failures_of(result)), expected)
        self.assertNotIn("behind-clock", [doubt["code"] for doubt in result["doubts"]])

    def merge_shards(self, exit_code, log):
        for shard in "12":
            run_verb(self.folder, "check", log, "--map", "M.tla", "--shard", f"{shard}/2", "--save-json", shard)
        self.run_verb(exit_code, "report", "1", "2")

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
            self.write(joined(logs_of(holds)))
            self.assert_failures(holds, log="all.log")

    def test_the_end_of_a_log_and_a_line_without_a_stamp_keep_their_places(self):
        fields = '[order |-> "causal", node |-> event.host, kind |-> IF event.op = "end" THEN "end" ELSE "step"]'
        for duration, end_time in itertools.product((SHORTEST, LONGEST + 1), ({}, {"ts": stamp(999)})):
            holds = ("a", 0, 20), ("b", 1, duration), ("b", 900, 20)
            self.use(holds, fields)
            banner = json_lines([{"host": "b", "op": "ping", "id": "x"}])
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
        long = [("ab"[n % 2], 5 * n, SHORTEST) for n in range(20_000)]
        for texts, log, fields, tick, remedy in (
                (late, "logs", FILE_ORDER, "LineTime", "[clock_error |-> 0]"),
                (late, "logs", "[seq |-> LineNumber]", "LineTime", "[clock_error |-> 0]"),
                (restamped(holds), "logs", "<<>>", "event.t", "[time |-> event.t, clock_error |-> 0]"),
                (joined(logs_of(long)), "all.log", BY_HOST, "LineTime", "[node |-> event.host, clock_error |-> 0]")):
            with self.subTest(log=log, fields=fields):
                self.use(holds, fields, tick)
                self.write(texts)
                self.assertRegex(self.check(2, log, "--map", "M.tla"), "(?s)possibly violating.*behind-clock")
                self.check(1, log, "--map", "M.tla", *ACCEPT_LATE)
                self.merge_shards(2, log)
                self.use(holds, remedy, tick)
                self.write(texts)
                self.check(0, log, "--map", "M.tla")

    def test_a_missed_deadline_does_not_pass_if_one_log_runs_ahead_of_another(self):
        """The merge finds no stamp, or stamps that the tick does not read, or the other node is beyond its window."""
        short = ("a", 0, 20), ("b", 1, LONGEST + 1), ("a", 900, 20)
        long = [("ab"[n % 2], 5 * n, LONGEST + 1 if n == 1 else SHORTEST) for n in range(20_000)]
        by_tick = "[time |-> event.t, clock_error |-> 0]"
        for texts, log, fields, remedy in (
                (restamped(short), "logs", "<<>>", by_tick),
                (restamped(short), "logs", FILE_ORDER, by_tick),
                (restamped(long), "logs", "[seq |-> LineNumber]", by_tick),
                (restamped(short, f'"ts": "{stamp(0)}", '), "logs", FILE_ORDER, by_tick),
                (joined(logs_of(long)), "all.log", BY_HOST, "[node |-> event.host, clock_error |-> 0]")):
            with self.subTest(log=log, fields=fields):
                self.use(short, fields, "event.t", shortest=0)
                self.write(texts)
                self.assertRegex(self.check(2, log, "--map", "M.tla"),
                                 "(?s)to resolve behind-clock: .*clock_error.*`time`")
                self.check(2, log, "--map", "M.tla", "--checkpoint", "c")
                self.check(2, log, "--map", "M.tla", "--resume", "c")
                self.check(0, log, "--map", "M.tla", *ACCEPT_LATE, "--accept-doubt", "guessed-nodes")
                self.merge_shards(2, log)
                self.use(short, remedy, "event.t")
                self.write(texts)
                self.assertEqual(set(failures_of(self.check_json(1, log, "--map", "M.tla"))), {"h1"})

    def test_a_joined_file_has_a_verdict_only_if_the_order_of_its_stamps_confirms_it(self):
        """As written, host b runs on the last time of host a, so each of its holds takes no time."""
        for shortest, duration, exit_code in (0, 20, 0), (0, LONGEST + 1, 2), (SHORTEST, 20, 2), (SHORTEST, 1, 1):
            holds = ("a", 0, 20), ("b", 1, duration), ("a", 900, 20)
            log = joined(logs_of(holds))
            with self.subTest(shortest=shortest, duration=duration):
                self.use(holds, "<<>>", shortest=shortest)
                self.write(log)
                doubts = self.check_json(exit_code, "all.log", "--map", "M.tla")["doubts"]
                self.assertIn("behind-clock", map(guess_of, doubts))
                self.check(exit_code, "/dev/stdin", "--map", "M.tla", input=log["all.log"])
                self.merge_shards(exit_code, "all.log")

    def test_a_joined_file_is_inconclusive_if_no_second_check_can_confirm_its_verdict(self):
        """Its order is declared, it has a checkpoint, or the tick reads no stamp. Only the first run is faulty."""
        for shortest, duration, accepted_exit_code in (0, LONGEST + 1, 0), (SHORTEST, 20, 1):
            holds = ("a", 0, 20), ("b", 1, duration), ("a", 900, 20)
            for logs, fields, options in (
                    (logs_of(holds), "[seq |-> LineNumber]", ()),
                    (logs_of(holds), '[order |-> "causal", node |-> "a", seq |-> LineNumber]', ()),
                    (logs_of(holds), "<<>>", ("--checkpoint", "c")),
                    (restamped(holds), "<<>>", ()),
                    (restamped(holds, f'"ts": "{stamp(0)}", '), "<<>>", ())):
                with self.subTest(fields=fields, options=options, logs=logs):
                    self.use(holds, fields, "event.t", shortest)
                    self.write(joined(logs))
                    check = "all.log", "--map", "M.tla", *options
                    self.assertIn("[behind-clock]", self.check(2, *check))
                    self.check(accepted_exit_code, *check, *ACCEPT_LATE)
                    self.use(holds, "[time |-> event.t, clock_error |-> 0]", "event.t", shortest)
                    self.check(1 - accepted_exit_code, *check)

    def test_law_a_joined_file_gets_no_wrong_verdict(self):
        exit_codes = []

        def law(seed):
            draw = random.Random(seed)
            count = 20_000 if seed % 16 == 15 else draw.choice([3, 40])
            shortest = draw.choice([0, SHORTEST])
            wrong = set(draw.sample(range(count), draw.choice([0, 1])))
            holds = [(draw.choice("abc"), draw.randrange(20 * count),
                      LONGEST + 1 if number in wrong else draw.choice([SHORTEST, 20, LONGEST]))
                     for number in range(count)]
            fields = draw.choice(["<<>>", "<<>>", "<<>>", FILE_ORDER, "[seq |-> LineNumber]"])
            options = draw.choice([(), (), ("--jobs", "2"), ("--checkpoint", "c")])
            self.use(holds, fields, shortest=shortest)
            self.write(joined(logs_of(holds)))
            done = run_verb(self.folder, "check", "all.log", "--map", "M.tla", *options)
            allowed = {1 if wrong else 0}
            if shortest or wrong or fields != "<<>>" or "--checkpoint" in options:
                allowed.add(2)
            self.assertIn(done.returncode, allowed, done.stdout)
            exit_codes.append(done.returncode)

        for_each_seed(self, 16, law)
        assert_decided(self, exit_codes, share=0.25)  # most late lines are far beyond the window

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
