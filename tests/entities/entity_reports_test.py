"""The reports of a log that is checked entity by entity, its accepted causes, and its shards."""

import json
import random
import re
import subprocess
import unittest
import xml.etree.ElementTree as xml

from evidence_fixture import BIN, EvidenceTest, json_lines, mapping, run_verb
from seeds import assert_decided, for_each_seed

JOB = {
    "Job.tla": r"""---- MODULE Job ----
EXTENDS Naturals
VARIABLES stage, size
Init == stage = "none" /\ size = 0
Open(n) == stage = "none" /\ stage' = "open" /\ size' = n
Grow(n) == stage = "open" /\ size' = size + n /\ UNCHANGED stage
Close == stage = "open" /\ stage' = "closed" /\ UNCHANGED size
Next == Close \/ \E n \in 0..20 : Open(n) \/ Grow(n)
Small == size < 10
Filled == stage = "closed" => size >= 0
Ends == (stage = "open") ~> (stage = "closed")
====
""",
    "Job.cfg": "INIT Init NEXT Next INVARIANTS Small Filled\n",
    "Live.cfg": "INIT Init NEXT Next INVARIANTS Small Filled PROPERTY Ends\n",
}
RULES = r"""Mapping ==
  \/ event.op = "open" /\ Open(event.n)
  \/ event.op = "grow" /\ Grow(event.n)
  \/ event.op = "close" /\ Close
"""
ENTITIES = 'Entities == {event.job}\nEntityDone == stage = "closed"\n'
START = 'EntityStart == LineNumber < 9999 /\\ stage = "open" /\\ size \\in 0..3\n'
MAP = ["--map", "M.tla"]
TOO_LARGE = "Grow: the invariant Small does not hold"
NOT_OPEN = 'Close: stage = "open" is false, with stage = "none"'


def line(job, op, n=None):
    return {"job": job, "op": op, **({} if n is None else {"n": n})}


GOOD = [line("a", "open", 1), line("b", "open", 2), line("a", "grow", 3), line("a", "close")]
FAULTY = [*GOOD, line("b", "grow", 1), line("b", "grow", 9), line("c", "close"), line("d", "open", 5),
          line("d", "grow", 5), line("e", "open", 1)]


def without_times(value):
    if isinstance(value, dict):
        return {key: without_times(one) for key, one in value.items() if key not in ("seconds", "ms")}
    return [without_times(one) for one in value] if isinstance(value, list) else value


class EntityTest(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(JOB, mapping(ENTITIES + RULES, extends="Job"), {"a.log": json_lines(FAULTY)})

    def read(self, name):
        return (self.folder / name).read_text()

    def run_shards(self, count, *arguments):
        """Returns the exit codes, and writes 1.json, 2.json and so on."""
        runs = [run_verb(self.folder, "check", *arguments, "--json", "--shard", f"{index + 1}/{count}")
                for index in range(count)]
        self.write({f"{index + 1}.json": done.stdout for index, done in enumerate(runs)})
        return [done.returncode for done in runs]

    def assert_shards_equal_one_run(self, count, *arguments):
        """Returns the exit code of the whole, and those of the shards."""
        whole = run_verb(self.folder, "check", *arguments, "--json")
        exits = self.run_shards(count, *arguments)
        merged = run_verb(self.folder, "report", *[f"{index}.json" for index in range(count, 0, -1)], "--json")
        self.assertEqual(merged.returncode, whole.returncode, merged.stderr + merged.stdout[-2000:])
        results = [without_times(json.loads(done.stdout)) for done in (merged, whole)]
        for of_spec in (one for result in results for one in result["exercised"] or []):
            for counts in of_spec["conditions"] + of_spec["guards"]:  # each shard evaluates the initial state
                counts.update({name: counts[name] > 0 for name in ("evaluated", "true", "false") if name in counts})
        # A shard that refuses its input has no coverage.
        for field in ("checks", "exercised")[:1 if 3 in exits and "--coverage" in arguments else 2]:
            self.assertEqual(results[0][field], results[1][field])
        return whole.returncode, exits


class TextTest(EntityTest):
    def test_the_verdict_and_the_causes_come_first(self):
        text = self.check(1, "a.log", *MAP)
        self.assertEqual(text.splitlines()[:5], [
            "a.log: Job violated: 5 entities, 3 violating, 1 open",
            "",
            "  count  first    last     cause",
            f"      2  a.log:6  a.log:9  {TOO_LARGE}",
            f"      1  a.log:7  a.log:7  {NOT_OPEN}",
        ])
        self.assertIn(f"{TOO_LARGE} (2 entities)\n  entity d\n    event 1 (a.log:8)  ", text)
        self.assertEqual(text.count("checked 10 events"), 1)
        self.assertEqual(text.count("actions seen"), 1)
        self.assertEqual(text.count("define EntityStart"), 1)
        self.assertNotIn("--start", text)

    def test_a_pass_names_what_it_has_not_checked(self):
        self.write({"a.log": json_lines(GOOD)})
        self.check(2, "a.log", *MAP, "--config", "Live.cfg")
        text = self.check(0, "a.log", *MAP, "--config", "Live.cfg", "--accept-doubt", "open-obligation")
        self.assertIn("a.log: conforms to Job: 2 entities, 1 open, 1 pending\n", text)
        self.assertRegex(text, "Ends of entity b, .*a.log:2")
        self.assert_wording(text, "relation")
        self.write({"a.log": json_lines(GOOD[:2])})
        self.assertIn("--strict found", self.check(2, "a.log", *MAP, "--strict"))

    def test_only_a_line_that_could_begin_a_life_suggests_a_reused_id(self):
        self.write({"a.log": json_lines([*GOOD, line("a", "open", 1)]),
                    "b.log": json_lines([*GOOD, line("a", "grow", 1), line("b", "open", 1)])})
        self.assertIn("if ids are reused", self.check(1, "a.log", *MAP))
        self.assertNotIn("hint", self.check(1, "b.log", *MAP))

    def test_the_replay_command_gives_the_ordinary_report_for_any_key(self):
        key = "it's <b>\x1b[31m $(a)\n::error::x"
        self.write({"a.log": json_lines([*GOOD, line(key, "close")])})
        outputs = ["--junit", "j.xml", "--html", "p.html", "--markdown", "m.md"]
        text = self.check(1, "a.log", *MAP, *outputs)
        for output in (text, self.read("j.xml"), self.read("m.md"), self.read("p.html")):
            self.assertNotIn("\x1b", output)
            self.assertNotIn("\n::error", output)
        self.assertNotIn("it's <b>", self.read("p.html"))
        command = re.search(r"replay: kelpie (.* --entity=.*)", text).group(1)
        done = subprocess.run(["sh", "-c", f'"$0" {command}', BIN / "kelpie-checker"], cwd=self.folder,
                              capture_output=True, text=True, timeout=600)
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertRegex(done.stdout,
                         r"^a.log: Job violated at event 1 .*\n\n  entity it's.*\n    event 1 \(a.log:5\) ")
        self.assertNotIn("--start", done.stdout)
        self.assertIn("event 3 (a.log:4)", self.check(0, "a.log", *MAP, "--entity", "a"))

    def test_each_cause_can_be_the_expected_violation(self):
        self.check(0, "a.log", *MAP, "--expect-violation=" + NOT_OPEN)
        self.check(1, "a.log", *MAP, "--expect-violation=Filled")

    def test_minimize_points_to_one_entity(self):
        self.assertIn("--entity KEY", self.check(1, "a.log", *MAP, "--minimize", "small"))


class FormatsTest(EntityTest):
    OUTPUTS = ("--junit", "j.xml", "--sarif", "s.sarif", "--markdown", "m.md", "--html", "p.html", "--github")

    def assert_one_finding_for_each_cause(self, printed):
        summaries = [f"{TOO_LARGE} (2 entities)", f"{NOT_OPEN} (1 entity)"]
        suite = xml.fromstring(self.read("j.xml"))
        self.assertEqual([case.find("failure").get("message") for case in suite.iter("testcase")], summaries)
        results = json.loads(self.read("s.sarif"))["runs"][0]["results"]
        self.assertEqual([(one["ruleId"], one["properties"]["entities"]) for one in results],
                         [("violation/invariant", 2), ("violation/guard", 1)])
        self.assertEqual(len(re.findall("^::error file=Job.tla", printed, re.MULTILINE)), 2)
        for summary in summaries:
            self.assertIn(summary, self.read("m.md"))
        table = xml.fromstring(self.read("p.html")).find(".//table[@class='causes']")
        self.assertEqual([["".join(cell.itertext()) for cell in row] for row in table][1:],
                         [["2", TOO_LARGE, "a.log:6", "a.log:9"], ["1", NOT_OPEN, "a.log:7", "a.log:7"]])

    def test_check_and_report_have_one_finding_for_each_cause(self):
        self.assert_one_finding_for_each_cause(self.check(1, "a.log", *MAP, *self.OUTPUTS))
        self.assertEqual(self.read("p.html").count('class="explorer"'), 2)
        self.run_shards(2, "a.log", *MAP)
        self.assert_one_finding_for_each_cause(self.run_verb(1, "report", "1.json", "2.json", *self.OUTPUTS))

    def test_json_has_the_failures_and_an_ordinary_check_for_each_example(self):
        entities = self.check_json(1, "a.log", *MAP)["entities"]
        self.assertEqual({name: count for name, count in entities["counts"].items() if count},
                         {"all": 5, "violating": 3, "open": 1})
        self.assertEqual([(one["entity"], one["line"]) for one in entities["failures"]], [("b", 6), ("c", 7), ("d", 9)])
        example = entities["causes"][0]["example"]
        self.assertEqual([one["line"] for one in example["lines"]], [8, 9])
        self.assertEqual((example["check"]["failed_at"], example["check"]["explanations"][0]["name"]), (2, "Small"))

    def test_the_page_of_one_entity_has_an_explorer_also_for_a_pipe(self):
        for key, exit_code in (("a", 0), ("b", 1)):
            self.check(exit_code, "-", *MAP, "--entity", key, "--html", "p.html", input=json_lines(FAULTY))
            self.assertEqual(self.read("p.html").count('class="explorer"'), 1)
        self.assertIn("absent", self.check(3, "a.log", *MAP, "--entity", "a", "--html", "p.html", "--eval", "absent"))


class AcceptTest(EntityTest):
    def test_only_the_named_causes_pass(self):
        self.write({"none": "", "one": f"# known\n\n  {TOO_LARGE}\r\n", "all": f"{TOO_LARGE}\n{NOT_OPEN}\nOld: x\n"})
        self.assertIn("3 violating", self.check(1, "a.log", *MAP, "--accept", "none"))
        text = self.check(1, "a.log", *MAP, "--accept", "one")
        self.assertIn("1 violating, 2 accepted", text)
        self.assertIn("--accept one --entity=c", text)
        self.assertRegex(self.check(0, "a.log", *MAP, "--accept", "all"), r"all:3: .*\[unused-acceptance\]")
        self.assertIn("absent", self.check(3, "a.log", *MAP, "--accept", "absent"))
        self.check(3, "a.log", *MAP, "--accept", "one", "--write-failures", "one")
        self.assertIn(TOO_LARGE, self.read("one"))

    def test_an_accepted_cause_does_not_hide_another_state_that_its_guard_rejects(self):
        never_opened = [line("c", "close")]
        self.write({"known": NOT_OPEN, "a.log": json_lines(GOOD + never_opened)})
        self.check(0, "a.log", *MAP, "--accept", "known")
        self.write({"a.log": json_lines(GOOD + never_opened + [line("a", "close")])})
        self.assertIn('with stage = "closed"\n', self.check(1, "a.log", *MAP, "--accept", "known"))

    def test_an_id_in_the_state_does_not_split_a_cause(self):
        self.write(mapping("Entities == {event.job}\nMapping == Own(event.by)\n", extends="Owner"), {
            "Owner.tla": '---- MODULE Owner ----\nVARIABLE owner\nInit == owner = ""\n'
                         'Own(u) == owner = "" /\\ owner\' = u\nNext == \\E u \\in STRING : Own(u)\n====\n',
            "Owner.cfg": "INIT Init NEXT Next\n",
            "a.log": json_lines({"job": job, "by": job + user} for job in "ab" for user in "xy")})
        self.assertIn('Own: owner = "" is false (2 entities)', self.check(1, "a.log", *MAP))

    def test_a_project_accepts_causes_and_writes_its_failures_again(self):
        self.write({"known": TOO_LARGE, "kelpie.toml": '[[check]]\nname = "jobs"\ntraces = "a.log"\nmap = "M.tla"\n'
                    'accept = "known"\nmax-entities = 1000\nwrite-failures = "out/failed.jsonl"\n'})
        for _ in range(2):
            self.assertIn(f": {NOT_OPEN} (1 entity)\n    in a.log (jobs)", self.check(1))
            self.assertEqual([json.loads(one)["accepted"] for one in self.read("out/failed.jsonl").splitlines()],
                             [True, False, True])
        self.write({"other.jsonl": json_lines([{"entity": "a"}])})
        self.check(3, "a.log", *MAP, "--write-failures", "other.jsonl")


class ShardTest(EntityTest):
    maxDiff = None

    def test_only_report_decides_what_needs_the_whole_log(self):
        self.write({"a.log": json_lines(GOOD), "b.log": json_lines(GOOD[:3]), "c.log": json_lines([line("a", "tick")])})
        self.assertEqual(self.assert_shards_equal_one_run(4, "a.log", *MAP, "--strict"), (0, [0] * 4))
        self.assertEqual(self.assert_shards_equal_one_run(4, "b.log", *MAP, "--strict"), (2, [0] * 4))
        self.write(mapping(ENTITIES + RULES + 'IgnoredLines == event.op = "tick"', extends="Job"))
        self.assertEqual(self.assert_shards_equal_one_run(2, "c.log", *MAP), (3, [0] * 2))

    def test_an_error_in_one_shard_is_that_of_the_log(self):
        for lines in (GOOD, FAULTY):
            self.write({"a.log": json_lines([*lines, line("f", "open"), line("g", "open")])})
            self.assertEqual(self.assert_shards_equal_one_run(3, "a.log", *MAP)[0], 3)

    def test_an_inconclusive_entity_keeps_the_merged_log_from_passing(self):
        rules = RULES + '  \\/ event.op = "any" /\\ \\E n \\in 0..5 : Open(n)\n'
        self.write(mapping(ENTITIES + rules, extends="Job"), {"known": "inconclusive: frontier", "a.log": json_lines(
            [*GOOD, line("c", "any"), line("c", "grow", 9), line("c", "grow", 9)])})
        arguments = ["a.log", *MAP, "--max-frontier", "1", "--accept", "known"]
        exit_code, exits = self.assert_shards_equal_one_run(3, *arguments)
        self.assertEqual((exit_code, sorted(exits)), (2, [0, 0, 2]))
        self.assertIn("3 entities, 1 inconclusive", self.check(2, *arguments, "--junit", "j.xml"))
        self.assertEqual([case[0].tag for case in xml.fromstring(self.read("j.xml")).iter("testcase")], ["error"])

    def test_lines_of_several_or_all_entities_count_once(self):
        keys = 'Entities == IF event.op = "close" THEN AllEntities ELSE {event.job, "all"}\n'
        self.write(mapping(keys + RULES, extends="Job, Kelpie"), {"a.log": json_lines([*GOOD, line("c", "open", 1)])})
        self.assertEqual(self.assert_shards_equal_one_run(3, "a.log", *MAP)[0], 1)

    def test_a_project_deals_out_its_other_traces(self):
        self.write({"Plain.tla": mapping(RULES, extends="Job")["M.tla"].replace("MODULE M", "MODULE Plain"),
                    **{f"p{number}.log": json_lines(GOOD[:1]) for number in range(4)},
                    "kelpie.toml": "".join(f'[[check]]\nname = "{name}"\ntraces = "{traces}"\nmap = "{module}"\n'
                                           for name, traces, module in (("one", "p0.log", "Plain.tla"),
                                                                        ("jobs", "a.log", "M.tla"),
                                                                        ("more", "p[1-3].log", "Plain.tla")))})
        for count in (5, 2):
            self.assertEqual(self.assert_shards_equal_one_run(count, "--coverage")[0], 1)
        self.assertEqual([one["trace"] for one in json.loads(self.read("2.json"))["checks"]],
                         ["a.log", "p1.log", "p3.log"])

    def test_a_missing_repeated_or_foreign_part_is_an_error(self):
        self.write({"known": ""})
        arguments = ["a.log", *MAP, "--accept", "known"]
        self.run_shards(2, *arguments)
        self.assertIn("shard 2/2 is missing", self.run_verb(3, "report", "1.json"))
        self.write({"old.json": self.read("2.json")})
        self.assertIn("overlap", self.run_verb(3, "report", "1.json", "2.json", "old.json"))
        damaged = json.loads(self.read("2.json"))
        pairs = damaged["checks"][0]["entities"]["shard"]
        pairs.update(own_pairs=pairs["own_pairs"] - 1, foreign_pairs=pairs["foreign_pairs"] + 1)
        self.write({"damaged.json": json.dumps(damaged)})
        self.assertIn("do not cover a.log", self.run_verb(3, "report", "1.json", "damaged.json"))
        self.write({"a.log": json_lines([*FAULTY[:-1], line("e", "open", 2)])})
        self.run_shards(2, *arguments)
        self.assertIn("different logs", self.run_verb(3, "report", "1.json", "old.json"))
        self.write({"a.log": json_lines(FAULTY), "known": NOT_OPEN})
        self.run_shards(2, *arguments)
        self.assertIn("known has another text", self.run_verb(3, "report", "1.json", "old.json"))

    def test_a_log_that_shows_nothing_is_an_error(self):
        rules = RULES + '  \\/ event.op = "see" /\\ (event.n = 2 => size = 0)\n'
        empty = [line(job, "see", 1) for job in "abcdef"]
        self.write(mapping(ENTITIES + rules, extends="Job"),
                   {"a.log": json_lines(empty), "b.log": json_lines([*empty, line("a", "open", 1)])})
        self.assertIn("[nothing-observed]", self.check(3, "a.log", *MAP))
        self.assertEqual(self.assert_shards_equal_one_run(2, "a.log", *MAP), (3, [0, 0]))
        self.assertEqual(self.assert_shards_equal_one_run(2, "b.log", *MAP), (0, [0, 0]))

    def test_a_checkpoint_or_a_replay_does_not_count_as_an_observation(self):
        rules = RULES + '  \\/ event.op = "see" /\\ (event.n = 2 => size = 0)\n'
        empty = [line(job, "see", 1) for job in "ab"]
        self.write(mapping(ENTITIES + rules, extends="Job"), {"a.log": json_lines(empty)})
        self.check(3, "a.log", *MAP, "--checkpoint", "c")
        resume = ("a.log", *MAP, "--resume", "c", "--checkpoint", "c")
        self.assertIn("[nothing-observed]", self.check(3, *resume))
        self.write({"a.log": json_lines([*empty, line("a", "open", 1)])})
        for _ in range(2):
            self.check(0, *resume)
        # Each line of an entity with infinitely many initial states is replayed.
        self.write({"Job.tla": JOB["Job.tla"].replace("size = 0\n", "size \\in Nat\n", 1),
                    "Job.cfg": "INIT Init NEXT Next\n", "b.log": json_lines(empty)})
        self.assertIn("[nothing-observed]", self.check(3, "b.log", *MAP))
        self.check(0, "a.log", *MAP)

    def test_the_warning_of_an_example_stands_beside_it(self):
        rules = RULES + '  \\/ event.op = "any" /\\ \\E n \\in 0..20 : Open(n)\n'
        self.write(mapping(ENTITIES + rules, extends="Job"),
                   {"a.log": json_lines([*GOOD, line("c", "any"), line("c", "open", 1)])})
        beside = r"(?s)entity c\n.*note: event 1 \(a.log:5\): .*\[spec-breaks-property\]\n.*the whole log"
        self.assertRegex(self.check(1, "a.log", *MAP, "--html", "p.html"), beside)
        self.assertIn("[spec-breaks-property]", self.read("p.html"))
        self.run_shards(2, "a.log", *MAP)
        self.assertRegex(self.run_verb(1, "report", "1.json", "2.json"), beside)

    def test_a_violation_before_an_unknown_line_of_another_shard_stands(self):
        rejected, unknown = line("a", "close"), line("b", "shrink", 1)
        for exit_code, lines in (1, [rejected, unknown]), (3, [unknown, rejected]):
            self.write({"a.log": json_lines([line("b", "open", 1), line("c", "open", 1), *lines])})
            whole, shards = self.assert_shards_equal_one_run(2, "a.log", *MAP)
            self.assertEqual(whole, exit_code)
            self.assertIn(3, shards)

    def test_law_merged_shards_equal_one_run(self):
        exit_codes = []

        def check_seed(seed):
            draw = random.Random(seed)
            fault_rate = draw.choice([0, 0, 0.3])
            lives = []
            for number in range(draw.randint(1, 12)):
                job = f"j{number}"
                life = [line(job, "open", 1), *[line(job, "grow", 2)] * draw.randint(0, 2), line(job, "close")]
                if draw.random() < fault_rate:
                    life.insert(draw.randint(0, len(life)), line(job, draw.choice(["open", "grow", "close"]), 9))
                if draw.random() < 0.1:
                    life.append(draw.choice([line(job, "tick"), line(job, "shrink", 1), line(job, "Close")]))
                lives.append(life[:draw.randint(1, 6)])
            lines = []
            while lives := [life for life in lives if life]:
                lines.append(draw.choice(lives).pop(0))
            self.write(mapping(ENTITIES + draw.choice(["", START]) + RULES, extends="Job, Kelpie"),
                       {"a.log": json_lines(lines), "known": f"{TOO_LARGE}\n{NOT_OPEN}\n"})
            options = [["--strict"], ["--accept", "known"], ["--config", "Live.cfg"], ["--coverage"],
                       ["--accept-doubt", "unused-rule"]]
            chosen = [word for option in options if draw.random() < 0.5 for word in option]
            exit_codes.append(self.assert_shards_equal_one_run(draw.randint(2, 4), "a.log", *MAP, *chosen)[0])

        check_seed(202612290000368)  # only the example of one shard has a doubt
        for_each_seed(self, 10, check_seed)
        assert_decided(self, exit_codes)


if __name__ == "__main__":
    unittest.main()
