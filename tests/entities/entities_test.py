"""A mapping that defines Entities is checked key by key."""

import itertools
import json
import random
import signal
import subprocess
import time
import unittest
from pathlib import Path

from evidence_fixture import BIN, EvidenceTest, json_lines, run_verb
from seeds import for_each_seed

CHECK = ("--map", "M.tla")
JOB = {
    "Job.tla": """---- MODULE Job ----
EXTENDS Naturals
VARIABLES stage, tries
TypeOK == stage \\in {"new", "queued", "running", "lost", "done"} /\\ tries \\in 0..40
Init == stage = "new" /\\ tries = 0
Go(from, to) == stage = from /\\ stage' = to
Submit == Go("new", "queued") /\\ UNCHANGED tries
Run(n) == Go("queued", "running") /\\ n = tries + 1 /\\ n <= 40 /\\ tries' = n
Lose == Go("running", "lost") /\\ UNCHANGED tries
Retry == Go("lost", "queued") /\\ UNCHANGED tries
Finish == Go("running", "done") /\\ UNCHANGED tries
Drain == stage' = (IF stage = "running" THEN "lost" ELSE stage) /\\ UNCHANGED tries
Next == Submit \\/ Lose \\/ Retry \\/ Finish \\/ Drain \\/ \\E n \\in 1..40 : Run(n)
Ends == stage = "queued" ~> stage = "done"
====
""",
    "Job.cfg": "INIT Init\nNEXT Next\nINVARIANT TypeOK\n",
}
RULES = """Mapping ==
  \\/ event.op = "submit" /\\ Submit
  \\/ event.op = "run" /\\ Run(event.n)
  \\/ event.op = "lose" /\\ Lose
  \\/ event.op = "retry" /\\ Retry
  \\/ event.op = "finish" /\\ Finish
  \\/ event.op = "drain" /\\ Drain
"""
KEYS = 'Entities == IF event.op = "drain" THEN AllEntities ELSE {event.job}\n'
DONE = 'EntityDone == stage = "done"\n'
START = "EntityStart == LineNumber < 9999 /\\ TypeOK\n"
NOISE = 'IgnoredLines == event.op \\in {"noise", "hello", "ready"}\n'
END = '[kind |-> IF event.op = "exit" THEN "end" ELSE "step"]'


def mapping(declarations, log_fields="<<>>", name="M", rules=RULES):
    return {f"{name}.tla": f"---- MODULE {name} ----\nEXTENDS Job, Kelpie\nVARIABLE event\nLogFields == {log_fields}\n"
                           f"{declarations}{rules}====\n"}


def event(words):
    """'a run 1' is the first run of the job a; 'drain' has no job."""
    job, op, n = ([None] * (" " not in words) + words.split() + [None])[:3]
    return {name: value for name, value in (("job", job), ("op", op), ("n", n and int(n))) if value is not None}


def log(text):
    return json_lines(event(words.strip()) for words in text.split(","))


def stamped(*lines):
    """Each line is (milliseconds, words)."""
    return json_lines({"ts": f"2026-03-02T10:{ms // 60000:02}:{ms // 1000 % 60:02}.{ms % 1000:03}Z", **event(words)}
                      for ms, words in lines)


def life(job, losses=0):
    words = [f"{job} submit"]
    for n in range(1, losses + 1):
        words += [f"{job} run {n}", f"{job} lose", f"{job} retry"]
    return words + [f"{job} run {losses + 1}", f"{job} finish"]


def keys_of_one_partition(count):
    """As PartitionOf(HashOfKey(key)) of checker/entities/entity_table.h has it."""
    hashes = {"": 0xcbf29ce484222325}
    for _ in range(4):
        hashes = {key + chr(c): (bits ^ c) * 0x100000001b3 % 2**64
                  for key, bits in hashes.items() for c in b"abcdefghijklmnopqrstuvwxyz01"}
    keys = [key for key, bits in hashes.items() if (bits * 0x9e3779b97f4a7c15 >> 32) % 64 == 0]
    assert len(keys) >= count
    return keys[:count]


class EntityTest(EvidenceTest):
    def use(self, declarations, lines=None, log_fields="<<>>", config=""):
        self.write(JOB, {"Job.cfg": JOB["Job.cfg"] + config}, mapping(declarations, log_fields))
        self.write(lines if isinstance(lines, dict) else {"t.log": log(lines)} if lines else {})

    def read_failures(self):
        text = (self.folder / "failures").read_text()
        return sorted((one["entity"], one["line"], one["cause"]) for one in map(json.loads, text.splitlines()))

    def failures(self, exit_code, *options, trace="t.log", **more):
        """Returns the key, line and cause of each failure. `text` has the report."""
        if "--resume" not in options:
            (self.folder / "failures").unlink(missing_ok=True)
        self.text = self.check(exit_code, trace, *CHECK, "--write-failures", "failures", *options, **more)
        return self.read_failures()


class Keys(EntityTest):
    def test_each_key_stops_at_its_first_violation_and_the_others_go_on(self):
        self.use(KEYS, "a submit, b submit, a finish, b run 2, c submit, a finish, c finish, d submit, d run 1")
        stage = 'Finish: stage = from is false, with stage = "queued"'
        self.assertEqual(self.failures(1), [("a", 3, stage), ("b", 4, "Run: n = tries + 1 is false"), ("c", 7, stage)])

    def test_a_definition_that_the_mapping_uses_is_an_ordinary_one(self):
        rules = RULES.replace("/\\ Submit", '/\\ Entities # {} /\\ Submit')
        self.write(JOB, mapping("Entities == {event.job}\nAllEntities == 1\n", rules=rules),
                   {"t.log": log("a submit, b run 1")})
        self.check(0, "t.log", *CHECK)
        self.assertRegex(self.check(3, "t.log", *CHECK, "--entity", "a"), r"error\[entities]: --entity")

    def test_an_example_shows_the_end_of_a_long_line(self):
        lines = json_lines({"context": "é" * 200, "job": "a", "op": op} for op in ("submit", "lose"))
        self.use(KEYS, {"t.log": lines})
        self.assertRegex(self.check(1, "t.log", *CHECK), r"event 1 .*\.\.\..*submit")

    def test_diff_does_not_take_all_keys_for_one(self):
        self.use(KEYS, {"a.log": log("a submit, b submit"), "b.log": log("a submit")})
        done = run_verb(self.folder, "diff", "a.log", "b.log", *CHECK)
        self.assertEqual(done.returncode, 3, done.stdout)
        self.assertIn("error[entities]", done.stdout + done.stderr)

    def test_a_line_with_several_keys_goes_to_each(self):
        self.use("Entities == {event.jobs[i] : i \\in DOMAIN event.jobs}\n", {"t.log": json_lines(
            [{"op": "submit", "jobs": [1, 2]}, {"op": "run", "n": 1, "jobs": [2]}, {"op": "finish", "jobs": [1, 2]}])})
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("1", 3)])

    def test_a_key_may_be_a_tuple(self):
        self.use("Entities == {<<event.team, event.job>>}\n", {"t.log": json_lines(
            {"op": "submit", "team": team, "job": 1} for team in "xyx")})
        self.assertEqual([failure[:2] for failure in self.failures(1)], [('<<"x", 1>>', 3)])
        self.check(0, "t.log", *CHECK, "--entity", '<<"y", 1>>')

    def test_a_line_about_all_reaches_open_and_retired_entities_and_later_ones(self):
        self.use(KEYS + DONE, "a submit, a run 1, b submit, b run 1, b finish, drain, a finish, c submit")
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("a", 7)])
        rules = RULES.replace("/\\ Drain", '/\\ Drain /\\ stage \\in {"running", "lost"}')
        self.write(mapping(KEYS + DONE, rules=rules))
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("a", 7), ("b", 6), ("c", 6)])

    def test_the_variables_of_the_mapping_exist_for_each_key(self):
        rules = 'Mapping == \\/ event.op = "submit" /\\ Submit /\\ last\' = event.n\n' \
                '           \\/ event.op = "run" /\\ Run(1) /\\ event.n > last /\\ last\' = event.n\n'
        for start in ("", "LogInit == last = 0\n", "LogInit == last = event.n\n"):
            self.write(JOB, mapping("VARIABLE last\n" + KEYS + start, rules=rules),
                       {"t.log": log("a submit 5, b submit 1, b run 2, a run 3")})
            self.assertEqual([failure[:2] for failure in self.failures(1)], [("a", 4)])

    def test_bad_keys_are_errors_at_their_lines(self):
        for declaration, line, message in (
                (KEYS, {"op": "submit"}, "job"),
                (KEYS, {"op": "submit", "job": "x" * 1025}, "1025 bytes"),
                ('Entities == {event.job} \\ {"b"}\n', event("b submit"), "Entities is empty"),
                ('Entities == IF event.job = "b" THEN 1 ELSE {event.job}\n', event("b submit"), "no finite set")):
            self.use(declaration, {"t.log": json_lines([event("a submit"), {"op": "noise"}, line])})
            text = self.check(3, "t.log", *CHECK)
            self.assertIn("t.log:3", text)
            self.assertIn(message, text)
        self.use("Entities == {stage}\n")
        self.assertIn("depends on more than `event`", self.check(3, "t.log", *CHECK))

    def test_options_about_one_behavior_are_refused(self):
        self.use(KEYS, "a submit")
        for option in (["--start"], ["--at", "1"], ["--witness", "w"], ["--sensitivity"], ["--entity", "b"]):
            self.check(3, "t.log", *CHECK, *option)

    def test_coverage_and_unused_rules_concern_the_whole_log(self):
        self.use(KEYS + DONE + NOISE, ",".join(life("a", 1) + life("b") + ["noise"]))
        result = self.check_json(2, "t.log", *CHECK, "--strict", "--jobs", "3")
        self.assertEqual(result["coverage"], {"Drain": 0, "Finish": 2, "Lose": 1, "Retry": 1, "Run": 3, "Submit": 2})
        self.assertEqual([doubt["code"] for doubt in result["doubts"]], ["unused-rule"])


class Lives(EntityTest):
    def test_an_entity_that_began_before_the_log_is_assumed(self):
        self.use(KEYS + START, "a run 7, a finish, b finish, c submit, d lose, d finish")
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("d", 6)])
        self.assertIn("assumed-entity", self.text)

    def test_an_entity_whose_first_line_nothing_can_precede_is_not_assumed(self):
        for start in (START, START.replace("TypeOK", 'stage \\in {"new", "queued", "running"} /\\ tries \\in Nat')):
            self.use(KEYS + start, "a submit, a run 7, b run 7")
            self.assertEqual([failure[:2] for failure in self.failures(1)], [("a", 2)])

    def test_an_entity_whose_first_lines_fit_init_by_chance_is_assumed_however_late(self):
        for count in (1, 50):
            self.use("Entities == {event.job}\n" + START, ",".join(["a drain"] * count + ["a retry", "a run 9"]))
            self.assertEqual(self.failures(0), [])
            self.assertIn("assumed-entity", self.text)

    def test_entity_start_must_be_limited_to_the_first_lines(self):
        for other in ("TRUE", 'event.op # "submit"', "LineNumber > 0"):
            self.use(KEYS + f"EntityStart == TypeOK /\\ {other}\n", "a finish")
            self.assertIn("/\\ LineNumber <= 1000", self.check(3, "t.log", *CHECK))
        self.use(KEYS + "EntityStart == LineNumber <= 2 /\\ TypeOK\n", "a finish, b finish, c finish")
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("c", 3)])

    def test_a_retired_entity_is_not_taken_for_an_earlier_one(self):
        self.use(KEYS + START + DONE, ",".join(life("a") + ["a finish"]))
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("a", 4)])

    def test_an_id_is_used_again_if_the_specification_allows_it(self):
        self.use(KEYS + DONE, ",".join(life("a") + life("a") + ["a run 1"]))
        again = 'Submit == stage \\in {"new", "done"} /\\ stage\' = "queued" /\\ tries\' = 0\nOld =='
        self.write({"Job.tla": JOB["Job.tla"].replace("Submit ==", again)})
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("a", 7)])

    def test_hidden_steps_are_bounded_for_each_key(self):
        self.use(KEYS + "Hidden == [Lose |-> 1]\n", "a submit, b submit, a run 1, b run 1, a retry, b run 2")
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("b", 6)])
        self.write({"t.log": log("a submit, a run 1, a retry")})
        self.assertRegex(self.check(0, "t.log", *CHECK), r"\b1 hidden step .*entities")

    def test_liveness_is_pending_until_the_run_has_ended(self):
        lines = ",".join(["b submit", "c submit"] + life("a"))
        self.use(KEYS + DONE, lines, END, "PROPERTY Ends\n")
        self.assertEqual(self.failures(2), [])
        self.assertEqual(self.failures(0, "--accept-doubt", "open-obligation"), [])
        self.check(2, "t.log", *CHECK, "--accept-doubt", "open-obligation", "--require-end")
        self.write({"t.log": log(lines + ", exit")})
        cause = "the property Ends does not hold"
        for options in ([], ["--max-entities", "640"]):
            self.assertEqual(self.failures(1, *options), [("b", 1, cause), ("c", 2, cause)])

    def use_lasting_finish(self, lines, declarations=KEYS + DONE):
        """A job that has been lost must not finish, and only a temporal property says so."""
        self.use(declarations, lines, config="PROPERTY StaysUnfinished\n")
        self.write({"Job.tla": JOB["Job.tla"].replace(
            "====", 'StaysUnfinished == [](stage = "lost" => [](stage # "done"))\n====')})

    def test_a_violated_property_names_its_line_however_many_lines_follow(self):
        cause = "the property StaysUnfinished does not hold"
        key, *neighbors = keys_of_one_partition(4)
        later = ["drain"] * 100 + [f"{other} submit" for other in neighbors] + ["drain"] * 100
        lines = life(key, losses=1) + later
        for options in [], ["--max-entities", "640"], ["--jobs", "2"]:
            self.use_lasting_finish(",".join(lines))
            self.assertEqual(self.failures(1, *options), [(key, 6, cause)], options)
            self.assertIn("violated by event 6 (t.log:6)", self.text)
        self.use_lasting_finish({"t.log": stamped(*((i // 4, words) for i, words in enumerate(lines)))})
        self.assertEqual(self.failures(1), [(key, 6, cause)])

    def test_a_violated_property_names_its_line_in_a_long_log(self):
        cause = "the property StaysUnfinished does not hold"
        jobs = [f"j{i}" for i in range(2000)]
        lines = life("a", losses=1) + ["drain"] * 50000 + [words for job in jobs for words in life(job, losses=1)]
        self.use_lasting_finish(",".join(lines))
        expected = [("a", 6, cause)] + [(job, 50012 + 6 * i, cause) for i, job in enumerate(jobs)]
        self.assertEqual(self.failures(1), sorted(expected))

    def test_a_resumed_check_names_the_line_that_violated_a_property_before_its_checkpoint(self):
        key, *neighbors = keys_of_one_partition(3)
        lines = life(key, losses=1) + ["drain"] * 50 + [f"{other} submit" for other in neighbors]
        for name, options in ("live", []), ("parked", ["--max-entities", "640"]):
            for count in 0, 50:
                self.use_lasting_finish(",".join(lines + ["drain"] * count))
                result = self.check_json(1, "t.log", *CHECK, *options, "--checkpoint", name, "--resume", name)
                self.assertEqual([one["line"] for one in result["entities"]["failures"]], [6], name)

    def assert_later_violation_is_named(self, actions, last_action, rest, *options):
        """Two behaviors violate a property at the second and the fourth of six steps. The lines of `rest` follow."""
        spec = """---- MODULE Job ----
EXTENDS Naturals
VARIABLES n, limit
Init == n = 0 /\\ \\E i \\in 1..2 : limit = LIMIT
Step == n' = n + 1 /\\ UNCHANGED limit
""" + actions + """Avoids == [](n > 0 => [](n # limit))
====
"""
        rules = f'Mapping == IF event.op = "step" THEN Step ELSE {last_action}\n'
        for limit, keys in itertools.product(("2 * i", "6 - 2 * i"), ("", KEYS)):
            self.write({"Job.tla": spec.replace("LIMIT", limit), "Job.cfg": "INIT Init NEXT Next PROPERTY Avoids",
                        "t.log": log(",".join(["a step"] * 6 + rest))}, mapping(keys, rules=rules))
            text = self.check(1, "t.log", *CHECK, *options)
            self.assertIn("violated by event 4 (t.log:4)", text, (limit, keys, rest))

    def test_a_property_is_violated_only_when_all_behaviors_have_violated_it(self):
        actions = """Forget == limit' = 0 /\\ UNCHANGED n
Next == Step \\/ Forget
"""
        for rest in [], ["a forget"] * 40:
            self.assert_later_violation_is_named(actions, "Forget", rest)

    def test_a_hidden_step_that_merges_two_behaviors_keeps_the_later_violation(self):
        actions = """Forget == n >= 5 /\\ limit' = 0 /\\ UNCHANGED n
Seal == limit = 0 /\\ UNCHANGED <<n, limit>>
Next == Step \\/ Forget \\/ Seal
"""
        self.assert_later_violation_is_named(actions, "Seal", ["a seal"], "--hidden", "Forget")

    def test_hidden_steps_after_the_merge_keep_the_later_violation(self):
        actions = """Forget == n >= 5 /\\ limit > 0 /\\ limit' = 0 /\\ UNCHANGED n
Lower == limit <= 0 /\\ limit' = limit - 1 /\\ UNCHANGED n
Seal == limit = 0 - 1 /\\ UNCHANGED <<n, limit>>
Next == Step \\/ Forget \\/ Lower \\/ Seal
"""
        self.assert_later_violation_is_named(actions, "Seal", ["a seal"], "--hidden", "Forget", "--hidden", "Lower")

    def test_the_orders_of_an_entity_keep_the_later_violation(self):
        """The line x violates only if it precedes y, which has the same stamp. The line z violates in both orders."""
        spec = """---- MODULE Job ----
VARIABLE seen
Init == seen = {}
Take(s) == seen' = seen \\cup {s}
Next == \\E s \\in {"w", "x", "y", "z", "u"} : Take(s)
Avoids == []("w" \\in seen => [](seen # {"w", "x"} /\\ "z" \\notin seen))
====
"""
        for main, other in ("a", "b"), ("b", "a"):
            self.write({"Job.tla": spec, "Job.cfg": "INIT Init NEXT Next PROPERTY Avoids",
                        f"run/{main}.log": stamped((1, "j w"), (2, "j x"), (3, "j z"), (4, "j u")),
                        f"run/{other}.log": stamped((2, "j y"))},
                       mapping(KEYS, "[clock_error |-> 0]", rules="Mapping == Take(event.op)\n"))
            self.assertIn(f"violated by event 4 ({main}.log:3)", self.check(1, "run", *CHECK))

    def test_a_rejected_line_is_explained_long_after_a_property_was_violated(self):
        self.use_lasting_finish(",".join(life("a", losses=1) + ["drain"] * 100 + ["a lose"]))
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("a", 107)])
        self.assertRegex(self.text, r"event 106 \(t.log:106\).*drain.*\n.*event 107 \(t.log:107\).*lose")

    def test_an_unlogged_argument_from_an_infinite_set_is_solved(self):
        self.use(KEYS, "a submit, a run 30, b submit, b run 0, c submit, c run 7, c lose, c retry, c run 9")
        self.write({"Job.tla": JOB["Job.tla"].replace("/\\ UNCHANGED tries", "/\\ \\E n \\in Nat : tries' = n", 1),
                    "Job.cfg": "INIT Init\nNEXT Next\n"})
        self.assertEqual([failure[:2] for failure in self.failures(1)], [("b", 4), ("c", 9)])

    def test_a_limit_leaves_only_its_key_inconclusive(self):
        rules = RULES + '  \\/ event.op = "any" /\\ Next\n'
        self.write(JOB, mapping(KEYS, rules=rules), {"t.log": log("a submit, a any, a any, a any, a submit, b submit")})
        self.assertEqual(self.failures(2, "--max-frontier", "1"), [("a", 2, "inconclusive: max-frontier")])


class Memory(EntityTest):
    def test_too_many_open_entities_are_an_error(self):
        self.use(KEYS, ",".join(f"j{i} submit" for i in range(2000)))
        self.assertIn("error[max-entities]", self.check(3, "t.log", *CHECK, "--max-entities", "640"))

    def test_a_forgotten_key_that_is_used_again_is_inconclusive(self):
        lives = [words for i in range(2000) for words in life(f"j{i}")]
        for start in ("", START):
            self.use(KEYS + DONE + start, ",".join(lives))
            self.assertEqual(self.failures(0, "--max-entities", "640", "--checkpoint", "c"), [])
            self.assertNotIn("forgotten-entity", self.text)
            self.write({"t.log": log(",".join(lives + ["j0 finish", "j1 submit", "new finish"]))})
            others = [] if start else [("new", 6003, 'Finish: stage = from is false, with stage = "new"')]
            self.assertEqual(len(self.failures(1)), 2 + len(others))
            expected = [("j0", 6001, "inconclusive: max-entities"), ("j1", 6002, "inconclusive: max-entities"), *others]
            for options in ([], ["--resume", "c"]):
                (self.folder / "failures").write_text("")
                self.assertEqual(self.failures(1 if others else 2, "--max-entities", "640", *options), expected)

    def test_beyond_the_hashes_of_forgotten_keys_there_is_a_doubt(self):
        keys = keys_of_one_partition(8300)
        self.use(KEYS + START + 'EntityDone == stage = "queued"\n', ",".join(f"{key} submit" for key in keys))
        self.assertIn("[forgotten-entity]", self.check(2, "t.log", *CHECK, "--max-entities", "640"))
        with open(self.folder / "t.log", "a") as file:
            file.write(log(f"{keys[0]} finish, {keys[5000]} submit"))
        self.assertEqual({failure[0] for failure in self.failures(2, "--max-entities", "640")}, {keys[0], keys[5000]})


class Order(EntityTest):
    def test_stamps_order_the_lines_of_several_processes(self):
        self.use(KEYS + DONE, {"logs/api.log": stamped((0, "a submit"), (5, "b submit"), (20, "c submit")),
                               "logs/worker.log": stamped((3, "a run 1"), (4, "b run 1"), (20, "c run 1"))})
        self.assertEqual([failure[:2] for failure in self.failures(1, trace="logs")], [("b", 2)])
        self.write(mapping(KEYS + DONE, '[clock_error |-> "0.002"]'))
        self.assertEqual(self.failures(0, trace="logs"), [])

    def test_lines_of_one_key_that_nothing_orders_are_refused(self):
        self.use(KEYS, {"logs/api.log": log("a submit"), "logs/worker.log": log("a run 1")})
        self.assertIn("nothing orders this line", self.check(3, "logs", *CHECK))
        self.write({"logs/api.log": log("a run 1"), "logs/worker.log": log("a submit")})
        self.assertIn("nothing orders this line", self.check(3, "logs", *CHECK))
        self.write({"logs/api.log": log("a submit"), "logs/worker.log": log("b submit")})
        self.check(0, "logs", *CHECK, "--order", "causal")

    def test_a_file_that_copies_lines_of_another_withdraws_the_verdict(self):
        self.use(KEYS, {"logs/app.log": stamped((0, "a submit"), (3, "a run 1"), (5, "a lose")),
                        "logs/errors.log": stamped((5, "a lose"))})
        self.assertIn("[copied-lines]", self.check(2, "logs", *CHECK))

    def test_a_copied_line_hides_no_violation(self):
        self.use(KEYS, {"logs/app.log": stamped((0, "a submit"), (3, "a run 1"), (5, "a lose"), (7, "a retry")),
                        "logs/audit.log": stamped((0, "a submit"))})
        twice = 'Submit == stage\' = (IF stage = "new" THEN "done" ELSE "queued") /\\ UNCHANGED tries\nOld =='
        self.write({"Job.tla": JOB["Job.tla"].replace("Submit ==", twice)})
        self.assertIn("violates at logs/app.log:2 [copied-lines]", self.check(2, "logs", *CHECK, "--strict"))

    def test_a_second_check_writes_no_failures_and_its_doubt_holds_for_all_shards(self):
        self.use(KEYS, {"logs/app.log": stamped((0, "a submit"), (3, "a run 1"), (5, "a lose"), (6, "b submit")),
                        "logs/errors.log": stamped((5, "a lose"))})
        self.assertEqual([failure[0] for failure in self.failures(2, trace="logs")], ["a"])
        for shard in (1, 2):
            done = run_verb(self.folder, "check", "logs", *CHECK, "--shard", f"{shard}/2", "--json")
            self.write({f"results/{shard}.json": done.stdout})
        self.assertIn("[copied-lines]", self.run_verb(2, "report", "results"))

    def test_a_late_line_matters_only_within_its_key(self):
        self.use(KEYS, {"t.log": stamped((9000, "a submit"), (0, "b submit"))})
        self.assertNotIn("time-goes-back", self.check(0, "t.log", *CHECK))
        self.write({"t.log": stamped((2, "a run 1"), (1, "a submit"))})
        self.assertRegex(self.check(2, "t.log", *CHECK), r"t.log:2: .*\[time-goes-back]")
        self.check(1, "t.log", *CHECK, "--order", "file")

    def test_a_line_that_comes_long_after_its_entity_has_failed_withdraws_the_verdict(self):
        self.use(KEYS, {"t.log": stamped((2, "a run 1"), (9000, "b submit"), (1, "a submit"))})
        self.assertIn("[time-goes-back]", self.check(2, "t.log", *CHECK))

    def test_such_a_line_may_have_the_stamp_of_the_rejected_one(self):
        for count in (0, 1, 700):
            skipped = [(3 + ms, "a finish") for ms in range(count)]
            for late_ms, exit_code in (1, 2), (2, 2), (3, 1):
                lines = (2, "a run 1"), *skipped, (9000, "b submit"), (late_ms, "a submit")
                self.use(KEYS, {"t.log": stamped(*lines)})
                self.check(exit_code, "t.log", *CHECK)


class LongRuns(EntityTest):
    FIRST = "a submit, b submit, x finish, a run 1, b run 1, b finish"
    SECOND = "a finish, b finish, c submit, c finish"

    def keys(self, exit_code, *options, **more):
        return [failure[0] for failure in self.failures(exit_code, *options, **more)]

    def test_a_check_resumes_in_a_file_that_has_grown_or_was_rotated(self):
        resume = ("--resume", "c", "--checkpoint", "c")
        for files in ({"t.log": log(f"{self.FIRST}, {self.SECOND}")},
                      {"t.log": log(self.SECOND)},
                      {"t.log.1": log(f"{self.FIRST}, a finish, b finish"), "t.log": log("c submit, c finish")}):
            self.use(KEYS + DONE, self.FIRST, config="PROPERTY Ends\n")
            self.assertEqual(self.keys(1, "--checkpoint", "c", "--jobs", "3"), ["x"])
            self.write(files)
            for _ in range(2):
                self.assertEqual(self.keys(1, *resume, "--jobs", "2"), ["b", "c", "x"])

    def test_a_resumed_check_names_the_file_that_has_the_line_now(self):
        self.use(KEYS, "a submit, a finish")
        self.check(1, "t.log", *CHECK, "--checkpoint", "c")
        for count, key, name in ((1, "b", "t.log.1"), (2, "c", r"t.log.1 \(before rotation\)")):
            for number in range(count, 0, -1):
                (self.folder / f"t.log.{number - 1}".removesuffix(".0")).rename(self.folder / f"t.log.{number}")
            self.write({"t.log": log(f"{key} submit, {key} lose")})
            text = self.check(1, "t.log", *CHECK, "--resume", "c", "--checkpoint", "c")
            self.assertRegex(text, rf"1 +{name}:2 +{name}:2 +Finish")
            self.assertRegex(text, r"t\.log:2 +Lose")
            self.assertIn("replay: kelpie check t.log.1 --map M.tla --entity=" + "ab"[count - 1], text)

    def test_a_checkpoint_of_something_else_is_refused(self):
        self.use(KEYS, self.FIRST)
        self.check(1, "t.log", *CHECK, "--checkpoint", "c")
        saved = (self.folder / "c").read_bytes()
        self.write({"damaged": saved[:60] + bytes([saved[60] ^ 1]) + saved[61:], "short": saved[:45],
                    "other.log": log(self.FIRST.replace("x", "y")), "cut.log": log("a submit")})
        for trace, checkpoint, message in (("t.log", "damaged", "damaged"), ("t.log", "short", "damaged"),
                                           ("t.log", "Job.tla", "no checkpoint"), ("other.log", "c", "other lines"),
                                           ("cut.log", "c", "fewer")):
            self.assertIn(message, self.check(3, trace, *CHECK, "--resume", checkpoint))
        self.use(KEYS + DONE)
        self.assertIn("mapping has changed", self.check(3, "t.log", *CHECK, "--resume", "c"))

    def test_a_stored_checkpoint_still_opens(self):
        self.use(KEYS + DONE, self.SECOND, config="PROPERTY Ends\n")
        stored = str(Path(__file__).with_name("entities.checkpoint"))
        self.assertEqual(self.keys(1, "--resume", stored), ["b", "c"])
        self.assertIn("t.log (before rotation):3", self.text)

    def follow(self, *options):
        process = subprocess.Popen([BIN / "kelpie-checker", "check", "t.log", *CHECK, "--follow", "--write-failures",
                                    "failures", "--checkpoint", "c", "--checkpoint-every", "0", *options],
                                   cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def await_failure(self, process, key):
        while f"entity {key}: " not in (line := process.stderr.readline()):
            self.assertNotEqual(line, "")

    def test_a_followed_log_is_rotated_and_its_check_is_killed_and_no_finding_is_lost(self):
        self.use(KEYS + DONE, self.FIRST)
        process = self.follow()
        self.await_failure(process, "x")
        (self.folder / "t.log").rename(self.folder / "t.log.2")
        self.write({"t.log": log("a finish, b finish")})
        self.await_failure(process, "b")
        deadline = time.monotonic() + 120
        while not (self.folder / "c").exists() and time.monotonic() < deadline:
            time.sleep(0.01)
        process.kill()
        process.wait()
        with open(self.folder / "t.log", "a") as file:
            file.write(log("c submit, y finish"))
        (self.folder / "t.log").rename(self.folder / "t.log.1")
        self.write({"t.log": log("c run 1, z finish")})
        process = self.follow("--resume", "c")
        self.await_failure(process, "z")
        process.send_signal(signal.SIGTERM)
        self.assertEqual(process.wait(), 1)
        self.assertEqual([failure[0] for failure in self.read_failures()], ["b", "x", "y", "z"])

    # The first line of c is the fifth of the log, and that of d the sixth.
    EARLY = KEYS + NOISE + "EntityStart == LineNumber <= 5 /\\ TypeOK\n"
    PARTS = (log("noise, a finish, x submit, x finish") + "\n", log("c finish, d finish"))

    def test_rotation_does_not_renew_the_lines_of_entity_start(self):
        older, newer = self.PARTS
        for start in (self.EARLY,
                      KEYS + NOISE + "EntityStart == TypeOK /\\ (LineNumber <= 5 \\/ stage = \"new\")\n"):
            self.use(start, {"t.log": older + newer, "logs/t.log.1": older, "logs/t.log": newer})
            for trace in ("t.log", "logs"):
                self.assertEqual(self.keys(1, trace=trace), ["d", "x"])
                self.check(0, trace, *CHECK, "--entity", "c")
                self.check(1, trace, *CHECK, "--entity", "d")
        for shard in "12":
            result = run_verb(self.folder, "check", "logs", *CHECK, "--shard", f"{shard}/2", "--json")
            self.write({f"{shard}.json": result.stdout})
        self.assertIn("2 violating, 2 assumed", run_verb(self.folder, "report", "1.json", "2.json").stdout)
        self.assertIn("[missing-part]", self.check(2, "logs/t.log", *CHECK))

    def test_an_entity_that_began_in_an_unread_part_is_no_violation(self):
        self.use(self.EARLY, {"logs/t.log.2": log("a submit"), "logs/t.log.1": log("noise, " * 6 + "a run 1"),
                              "logs/t.log": log("noise, " * 6 + "a finish")})
        self.check(0, "logs", *CHECK)
        for part, older in (("t.log", "t.log.1"), ("t.log.1", "t.log.2")):
            self.assertRegex(self.check(2, f"logs/{part}", *CHECK), rf"logs/{older}: .*name their folder")

    def test_each_log_of_a_folder_has_its_own_lines_for_entity_start(self):
        older, newer = self.PARTS
        self.use(self.EARLY, {"l/t.log": older, "l/u.log": log("noise, e finish, noise, f finish")},
                 '[order |-> "file"]')
        self.assertEqual(self.keys(1, "--checkpoint", "c", trace="l"), ["x"])
        self.write({"l/t.log.1": older, "l/t.log": newer, "l/u.log": log("g finish, h finish")})
        self.assertEqual(self.keys(1, "--resume", "c", trace="l"), ["d", "h", "x"])
        self.write({"l/u.log.1": log("noise, e finish, noise, f finish")})
        self.assertEqual(self.keys(1, trace="l"), ["d", "h", "x"])

    def test_the_rules_still_read_the_number_of_a_line_in_its_file(self):
        rules = RULES.replace("/\\ Finish", "/\\ Finish /\\ tries = LineNumber /\\ tries < 3")
        self.write(JOB, mapping(self.EARLY, rules=rules), {"l/t.log.1": log("a submit, b submit"),
                                                           "l/t.log": log("c finish, d finish")})
        self.assertEqual(self.keys(0, trace="l"), [])

    def test_a_resume_does_not_renew_the_lines_of_entity_start(self):
        older, newer = self.PARTS
        self.use(self.EARLY, {"l/t.log": older})
        self.assertEqual(self.keys(1, "--checkpoint", "c", trace="l/t.log"), ["x"])
        for files in ({"l/t.log": older + newer}, {"l/t.log": newer}, {"l/t.log.1": older}):
            self.write(files)
            self.assertEqual(self.keys(1, "--resume", "c", trace="l/t.log"), ["d", "x"])
        self.assertIn("replay: kelpie check l --map M.tla --entity=d", self.text)

    def test_following_does_not_renew_the_lines_of_entity_start(self):
        older, newer = self.PARTS
        for declarations, keys in ((self.EARLY, ["d", "x"]), (KEYS + NOISE, ["a", "c", "d", "x"])):
            (self.folder / "t.log.1").unlink(missing_ok=True)
            self.use(declarations, {"t.log": older})
            process = self.follow()
            self.await_failure(process, "x")
            (self.folder / "t.log").rename(self.folder / "t.log.1")
            self.write({"t.log": newer + log("z submit, z submit")})
            self.await_failure(process, "z")
            process.send_signal(signal.SIGTERM)
            self.assertNotIn("missing-part", process.stdout.read())
            self.assertEqual((process.wait(), [one[0] for one in self.read_failures()]), (1, keys + ["z"]))

    def test_a_resume_counts_each_line_without_a_key_once(self):
        def counts(trace, *options):
            result = self.check_json(0, trace, *CHECK, *options)
            return result["events"], result["ignored"], result["entities"]["counts"]

        for number, (banner, second) in enumerate(((["hello", "ready"],) * 2, (["hello"] * 300, ["ready"] * 300))):
            parts = [banner + ["a submit", "noise"], second + ["b submit", "a run 1"]]
            self.use(KEYS + NOISE, {f"{number}/t.log.1": log(",".join(parts[0])),
                                    f"{number}/t.log": log(",".join(parts[1]))})
            expected = counts(str(number))
            for part, count in ((0, 1), (0, len(banner)), (0, 999), (1, 1), (1, len(banner)), (1, len(banner) + 1)):
                trace = f"{number}-{part}-{count}/t.log"
                self.write({trace: log(",".join(parts[0][:999 if part else count]))})
                (self.folder / "c").unlink(missing_ok=True)
                run_verb(self.folder, "check", trace, *CHECK, "--checkpoint", "c")
                self.write({trace + ".1": log(",".join(parts[0])), trace: log(",".join(parts[1][:count]))})
                if part:
                    counts(trace, "--resume", "c", "--checkpoint", "c")
                self.write({trace: log(",".join(parts[1]))})
                self.assertEqual(counts(trace, "--resume", "c"), expected, trace)
        self.write({trace: log(",".join(banner + ["b submit"]))})
        self.assertIn("other lines or fewer", self.check(3, trace, *CHECK, "--resume", "c"))


class Laws(EntityTest):
    @staticmethod
    def draw_lives(draw):
        lives = {}
        for job in (f"j{i}" for i in range(10)):
            words = life(job, draw.choice([0, 0, 1, 2, 12]))
            at = draw.randrange(len(words))
            fault = draw.randrange(6)
            if fault == 0:
                del words[at]
            elif fault == 1:
                words.insert(at, draw.choice(words))
            lives[job] = words
        return lives

    def ordinary(self, traces):
        """The keys that the ordinary check rejects, each by itself, with the line within its own trace."""
        checks = json.loads(run_verb(self.folder, "check", *traces, "--map", "One.tla", "--json", "--repairs", "0",
                                     "--jobs", "1", "--accept-doubt", "equal-times").stdout)["checks"]
        self.assertLessEqual({check["verdict"] for check in checks}, {"conforms", "violates"})
        return {Path(check["trace"]).stem: check["event"]["line"] for check in checks
                if check["verdict"] == "violates"}

    def test_the_law_that_failures_are_those_of_each_key_by_itself(self):
        def law(seed):
            draw = random.Random(seed)
            lives = self.draw_lives(draw)
            hidden = draw.choice(["", "Hidden == [Lose |-> 1]\n", "Hidden == [Lose |-> 1, Retry |-> 1]\n"])
            lines, own = [], {job: [] for job in lives}
            while lives:
                job = draw.choice(sorted(lives))
                is_drain = draw.random() < 0.01
                lines.append("drain" if is_drain else lives[job].pop(0))
                for key in own if is_drain else [job]:
                    own[key].append(len(lines))
                lives = {key: words for key, words in lives.items() if words}
            self.use(KEYS + hidden + draw.choice(["", DONE]), ",".join(lines))
            self.write(mapping(hidden, name="One"),
                       {f"{job}.log": log(",".join(lines[n - 1] for n in numbers)) for job, numbers in own.items()})
            expected = sorted((job, own[job][n - 1]) for job, n in self.ordinary(f"{job}.log" for job in own).items())
            options = ["--jobs", str(draw.choice([1, 2, 5])), "--repairs", "0"]
            if draw.random() < 0.5:
                self.write({"first.log": log(",".join(lines[:draw.randrange(1, len(lines))]))})
                (self.folder / "failures").unlink(missing_ok=True)
                run_verb(self.folder, "check", "first.log", *CHECK, "--checkpoint", "c", "--write-failures", "failures")
                options += ["--resume", "c"] if (self.folder / "c").exists() else []
            found = self.failures(int(bool(expected)), *options, trace="-", input=log(",".join(lines)))
            self.assertEqual([failure[:2] for failure in found], expected)

        for_each_seed(self, 8, law)

    def test_the_law_that_concurrent_lines_get_the_verdict_of_all_orders(self):
        def law(seed):
            draw = random.Random(seed)
            log_fields = f'[node |-> LineFile, clock_error |-> "0.00{draw.randrange(3)}"]'
            nodes = {"p": [], "q": [], "r": []}
            lives = self.draw_lives(draw)
            for job, words in lives.items():
                ms = draw.randrange(10, 30)
                for one in words:
                    ms += draw.choice([0, 1, 4])
                    nodes[draw.choice("pqr")].append((ms - (draw.random() < 0.1) * draw.randrange(3), job, one))
            files = {}
            for node, lines in nodes.items():
                lines.sort(key=lambda line: line[0])
                files[f"all{seed}/{node}.log"] = stamped(*((ms, one) for ms, _, one in lines))
                for job in {line[1] for line in lines}:
                    files[f"{seed}/{job}/{node}.log"] = stamped(*((ms, one) for ms, key, one in lines if key == job))
            self.use(KEYS + DONE, files, log_fields)
            self.write(mapping("", log_fields, "One"))
            expected = sorted(self.ordinary(f"{seed}/{job}" for job in lives))
            found = self.failures(int(bool(expected)), "--repairs", "0", trace=f"all{seed}")
            self.assertEqual([failure[0] for failure in found], expected)
            self.assertNotIn("inconclusive:", str(found))

        law(202612290000086)  # a long entity, whose kept lines fill up between lines that are concurrent
        for_each_seed(self, 6, law)


if __name__ == "__main__":
    unittest.main()
