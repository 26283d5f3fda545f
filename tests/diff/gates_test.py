"""The gates for runs and regressions, and a law for each: no presentation of a crash or of a regression passes."""

import gzip
import json
import random
import unittest
from datetime import datetime, timedelta

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping, run_verb
from seeds import for_each_seed

ENDING = '[kind |-> IF event.op = "exit" THEN "end" ELSE "step"]'
WITH_NODES = 'IF event.op = "exit" THEN [kind |-> "end"] ELSE [node |-> event.who]'
RELEASED = {"Lock.tla": LOCK["Lock.tla"].replace("====", 'EndsFree == <>[](holder = "nobody")\n===='),
            "Lock.cfg": LOCK["Lock.cfg"] + "PROPERTY EndsFree\n"}
FORMS = ("json", "pairs", "text", "csv", "gzip", "epoch")
PROJECT = """[defaults]
map = "M.tla"
[[check]]
name = "front"
traces = "front*.log"
[[check]]
name = "back"
traces = "back.log"
[report]
markdown = "summary.md"
"""


def lines(*steps):
    return "".join(f"op={op} who={who}\n" for op, who in map(str.split, steps))


def present(records, form):
    """The bytes of a log with these (milliseconds, op, who). It may pass midnight."""
    rows = [(datetime(2030, 1, 1, 23, 59, 59, 900000) + timedelta(milliseconds=ms), op, who) for ms, op, who in records]
    if form in ("json", "gzip"):
        text = json_lines({"time": at.isoformat(timespec="microseconds") + "Z", "op": op, "who": who}
                          for at, op, who in rows)
        return gzip.compress(text.encode()) if form == "gzip" else text.encode()
    row = {"pairs": "ts={0:%Y-%m-%dT%H:%M:%S.%f}Z op={1} who={2}\r\n", "text": "{0:%H:%M:%S.%f} INFO op={1} who={2}\n",
           "csv": "{0:%Y-%m-%d %H:%M:%S.%f},{1},{2}\n", "epoch": '{{"ts": {3:.6f}, "op": "{1}", "who": "{2}"}}\n'}[form]
    header = "timestamp,op,who\n" * (form == "csv")
    return (header + "".join(row.format(*one, one[0].timestamp()) for one in rows)).encode()


def lock_run(numbers, change=""):
    records, ms = [], 0.0
    for _ in range(numbers.randint(20, 25) // (2 if change == "short" else 1)):
        who = numbers.choice(("ann", "cy") if change == "value" else ("ann", "bob"))
        for op, gap in (("acquire", 5), ("release", {"slow": 10, "fast": 2}.get(change, 5))):
            ms += gap * numbers.uniform(0.9, 1.1)
            records.append((ms, op, who))
        if change == "line":
            records.append((ms, "exception", who))
    return records


class GateTest(EvidenceTest):
    def batch(self, name, change="", form="pairs", seed=0):
        suffix = {"csv": "csv", "gzip": "log.gz"}.get(form, "log")
        files = {f"{name}/{i}.{suffix}": present(lock_run(random.Random(f"{name}{seed} {i}"), change), form)
                 for i in range(12)}
        self.write(files)
        return list(files)

    def diff(self, exit_code, base, head, *options):
        return self.run_verb(exit_code, "diff", "--map", "M.tla", "--base", *base, "--head", *head, *options)


class RunsTest(GateTest):
    def test_an_end_decides_liveness(self):
        for fields in (ENDING, WITH_NODES):
            self.write(RELEASED, mapping(log_fields=fields), {
                "good.log": lines("acquire ann", "release ann", "exit main"),
                "held.log": lines("acquire ann", "exit main"),
                "again.log": lines("acquire ann", "release ann", "exit main", "acquire bob")})
            self.check(0, "good.log", "--map", "M.tla", "--require-end", "--strict")
            self.assertIn("EndsFree", self.check(1, "held.log", "--map", "M.tla"))
            self.assertIn("[open-obligation]", self.check(2, "again.log", "--map", "M.tla"))
            self.assert_wording(self.check(2, "again.log", "--map", "M.tla", "--require-end"),
                                "cause: again.log:4", "again.log:3")

    def test_the_end_of_one_process_is_not_that_of_another(self):
        self.write(LOCK, mapping(log_fields=ENDING.replace("[", "[node |-> event.who, ")),
                   {"t.log": lines(*["acquire ann", "release ann"] * 6000, "acquire bob", "release bob", "exit bob")})
        self.assert_wording(self.check(2, "t.log", "--map", "M.tla", "--require-end"), "cause: ann", "t.log:12000")

    def test_law_no_presentation_of_a_crashed_run_passes(self):
        def law(seed):
            numbers = random.Random(seed)
            form = FORMS[seed % len(FORMS)]
            run = lock_run(numbers)
            run.append((run[-1][0], "exit", "main"))
            name = "t.csv" if form == "csv" else "t.log"
            self.write(RELEASED, mapping(log_fields=numbers.choice((ENDING, WITH_NODES))))
            for records, exit_code in ((run, 0), (run[:numbers.randrange(3, len(run))], 2)):
                self.write({name: present(records, form)})
                self.check(exit_code, name, "--map", "M.tla", "--require-end", "--strict")

        for_each_seed(self, 24, law)

    def test_callers_of_a_shared_helper_are_the_actions(self):
        self.write({"T.tla": """---- MODULE T ----
VARIABLE s
Init == s = 0
Move(a, b) == s = a /\\ s' = b
Start == Move(0, 1)
Stop == Move(1, 0) \\/ Move(2, 0)
Fail == s # 0 /\\ Move(1, 2)
Reset == s' = 0
Admin == Reset
Next == Start \\/ Stop \\/ Fail \\/ Admin
====
""", "t.jsonl": json_lines([{"action": "Start"}, {"updates": {"s": 2}}, {"action": "Move", "args": [2, 0]}])})
        self.assertEqual(self.check_json(0, "t.jsonl", "--spec", "T.tla")["coverage"],
                         {"Start": 1, "Stop": 1, "Fail": 1, "Reset": 0})

    def test_rules_count_over_all_traces(self):
        self.write(LOCK, mapping(), {"a.log": lines("acquire ann", "release ann"), "b.log": lines("acquire bob")})
        options = ("a.log", "b.log", "--map", "M.tla", "--strict", "--require-coverage")
        self.check(0, *options)
        self.write(mapping(LOCK_RULES + '  \\/ event.op = "drop" /\\ Release(event.who)\n'))
        self.assertRegex(self.check(2, *options), "coverage of 2 traces: .*rule M.tla:8")
        for shard in "12":
            self.check(0, *options, "--shard", shard + "/2", "--save-json", shard + ".json")
        self.assertIn("rule M.tla:8", self.run_verb(2, "report", "1.json", "2.json"))

    def test_coverage_is_compared_with_the_base(self):
        self.write(LOCK, mapping(), {"a.log": lines("acquire ann", "release ann"), "b.log": lines("acquire bob")})
        for name in "ab":
            self.check(0, name + ".log", "--map", "M.tla", "--save-json", name + ".json")
        self.check(0, "b.log", "--map", "M.tla", "--base-coverage", "b.json")
        for report in (self.check(2, "b.log", "--map", "M.tla", "--base-coverage", "a.json"),
                       self.run_verb(2, "report", "b.json", "--base-coverage", "a.json")):
            self.assertRegex(report, "--base-coverage .*never taken: Release")
        self.write({"c.json": (self.folder / "a.json").read_text().replace('"Lock"', '"Other"')})
        self.assertIn("none of these checks", self.check(3, "b.log", "--map", "M.tla", "--base-coverage", "c.json"))

    def test_a_violation_can_be_expected(self):
        self.write(LOCK, mapping(), {"bad.log": lines("acquire ann", "acquire bob"), "good.log": lines("acquire ann")})
        for log, option, exit_code, text in (("bad.log", "", 0, "as expected, Lock violated at event 2"),
                                             ("bad.log", "=Acquire", 0, "as expected"),
                                             ("bad.log", "=Release", 1, "with `Release` was expected"),
                                             ("good.log", "", 1, "but the trace conforms"),
                                             ("absent.log", "", 3, "absent.log")):
            with self.subTest(log=log, option=option):
                reports = ["--html", "r.html", "--junit", "r.xml", "--sarif", "r.sarif", "--save-json", "r.json"]
                out = self.check(exit_code, log, "--map", "M.tla", "--expect-violation" + option, *reports)
                self.assertIn(text, out)
                self.assertIn(text, self.run_verb(exit_code, "report", "r.json"))


class ReportTest(GateTest):
    def setUp(self):
        super().setUp()
        self.write(LOCK, mapping(), {"kelpie.toml": PROJECT, "front.log": lines("acquire ann"),
                                     "back.log": lines("acquire bob")})
        for name in ("front", "back"):
            self.check(0, "--only", name, "--save-json", name + ".json")

    def test_every_check_needs_one_result(self):
        self.assertIn("2 checks: 2 conform", self.run_verb(0, "report", "front.json", "back.json"))
        self.assertIn("kelpie.toml:6: error: the check `back` has no result", self.run_verb(3, "report", "front.json"))
        self.assertFalse((self.folder / "summary.md").exists())
        self.run_verb(0, "report", "front.json", "--partial")
        self.assertIn("overlap", self.run_verb(3, "report", "front.json", "back.json", "front.json"))

    def test_a_result_of_other_inputs_is_no_pass(self):
        for name, text, reason in (("front.log", lines("release ann"), "front.log has changed"),
                                   ("Lock.tla", RELEASED["Lock.tla"], "Lock.tla has changed"),
                                   ("kelpie.toml", PROJECT.replace("[defaults]", "[defaults]\nstrict = true"),
                                    "its keys"),
                                   ("kelpie.toml", PROJECT.replace('"back"', '"rear"'), "`rear` has no result")):
            before = (self.folder / name).read_text()
            self.write({name: text})
            self.assertIn(reason, self.run_verb(3 if "no result" in reason else 2, "report", "front.json", "back.json"))
            self.write({name: before})
        (self.folder / "back.log").unlink()
        self.assert_wording(self.run_verb(0, "report", "front.json", "back.json"), "note:", "1 input")
        self.write({"front2.log": lines("release ann")})
        self.assertIn("it lacks front2.log", self.run_verb(2, "report", "front.json", "back.json"))

    def test_what_a_mapping_extends_is_an_input(self):
        inherited = {"Rules.tla": mapping(log_fields=None)["M.tla"].replace("MODULE M", "MODULE Rules"),
                     "Rules.cfg": LOCK["Lock.cfg"], "Words.tla": "---- MODULE Words ----\nOne == 1\n====\n", **LOCK}
        self.write(inherited, {"M.tla": "---- MODULE M ----\nEXTENDS Rules\nW == INSTANCE Words\n====\n"})
        self.check(0, "--save-json", "all.json")
        for name, text in inherited.items():
            self.run_verb(0, "report", "all.json")
            self.write({name: text + "\n\\* edited\n"})
            self.assertIn(name + " has changed", self.run_verb(2, "report", "all.json"))
            self.write({name: text})

    def assert_stale_only_with(self, files, reason):
        for name, text in files.items():
            with self.subTest(name):
                path = self.folder / name
                before = path.read_text() if path.exists() else None
                self.assertNotIn("lacks", self.run_verb(0, "report", "all.json", "--save-json", "merged.json"))
                self.write({name: text + "\n\\* edited\n"})
                for result in "all.json", "merged.json":
                    self.assertIn(f"{name} {reason}", self.run_verb(2, "report", result))
                path.unlink() if before is None else path.write_text(before)

    def test_a_check_and_a_diff_depend_on_each_path_that_was_searched(self):
        words = "---- MODULE Words ----\nOne == 1\n====\n"
        self.batch("base")
        self.write({"Rules.tla": mapping()["M.tla"].replace("MODULE M", "MODULE Rules"), "lib/Words.tla": words,
                    "M.tla": "---- MODULE M ----\nEXTENDS Rules\nW == INSTANCE Words\n====\n"})
        for verb, keys in ("check", 'traces = "front.log"'), ("diff", 'base = "base/*"\nhead = "head/*"'):
            self.batch("head", seed=1)
            self.write({"kelpie.toml": f'[[{verb}]]\nname = "one"\nmap = "M.tla"\nlibrary = "lib"\n{keys}\n'})
            self.run_verb(0, verb, "--save-json", "all.json")
            self.write({f"Other{verb}.tla": words, "lib/Words.cfg": verb, "lib/Lock.tla": verb})
            self.assert_stale_only_with({**LOCK, "lib/Words.tla": words}, "has changed")
            self.assert_stale_only_with(dict.fromkeys(("M.cfg", "Rules.trace.cfg", "Lock.trace.cfg", "Words.tla"), ""),
                                        "is new")

    def test_a_source_that_another_file_has_replaced_makes_a_result_stale(self):
        words = "---- MODULE Words ----\nOne == 1\n====\n"
        self.write({
            "M.tla": mapping()["M.tla"].replace("LogFields", "W == INSTANCE Words\nLogFields"),
            "Words.tla": words, "M.trace.cfg": LOCK["Lock.cfg"], "first/README": "", "second/README": "",
            "kelpie.toml": PROJECT.replace("[defaults]", '[defaults]\nlibrary = ["first", "second"]')})
        (self.folder / "Lock.cfg").rename(self.folder / "Lock.trace.cfg")
        self.check(0, "--save-json", "all.json")
        for old, new in (("Lock.trace.cfg", "Lock.cfg"), ("M.trace.cfg", "M.cfg"), ("Words.tla", "first/Words.tla"),
                         ("Words.tla", "second/Words.tla")):
            with self.subTest(new):
                text = (self.folder / old).read_text()
                self.write({new: text + "\n\\* edited\n"})
                self.assertNotIn("note:", self.run_verb(0, "report", "all.json"))
                (self.folder / old).unlink()
                self.assertIn(f"other inputs: {new} ", self.run_verb(2, "report", "all.json"))
                (self.folder / new).unlink()
                self.assert_wording(self.run_verb(0, "report", "all.json"), "note:", old)
                self.write({old: text})
        (self.folder / "Words.tla").rename(self.folder / "first/Words.tla")
        self.assert_wording(self.run_verb(0, "report", "all.json"), "note:", "Words.tla")

    def test_the_reporting_job_may_lack_a_generated_model_file(self):
        self.write({"Lock.trace.cfg": LOCK["Lock.cfg"] + "\n\\* generated\n"})
        self.check(0, "--save-json", "all.json")
        (self.folder / "Lock.trace.cfg").unlink()
        output = self.run_verb(0, "report", "all.json")
        self.assert_wording(output, "note:", "Lock.trace.cfg")
        self.assertEqual(output.count("note:"), 1)

    def test_a_named_model_file_makes_only_what_it_inherits_an_input(self):
        self.write({"M.cfg": LOCK["Lock.cfg"], "Own.cfg": LOCK["Lock.cfg"]})
        for config, exit_code in ("Own.cfg", 0), ("M.cfg", 2):
            self.write(LOCK, {"kelpie.toml": PROJECT.replace("[defaults]", f'[defaults]\nconfig = "{config}"')})
            self.check(0, "--save-json", "all.json")
            self.write({"Lock.cfg": LOCK["Lock.cfg"] + "\n\\* edited\n"})
            self.run_verb(exit_code, "report", "all.json")

    def test_a_result_of_other_inputs_can_be_accepted(self):
        self.write({"front.log": lines("release ann")})
        results, mark = ["front.json", "back.json"], "front.log has changed [other-sources] (accepted)"
        self.assertIn("--accept-doubt other-sources", self.run_verb(2, "report", *results, "--accept-doubt", "cut-off"))
        output = self.run_verb(0, "report", *results, "--accept-doubt", "cut-off,other-sources", "--sarif", "r.sarif")
        self.assertRegex(output, "^front.log: conforms.*; accepted: other-sources\n")
        for name in "summary.md", "r.sarif":
            self.assertIn(mark, (self.folder / name).read_text().replace("\\", ""))
        for code, exit_code, text in (("other-sources", 0, "accepted: other-sources"),
                                      ("other-source", 3, "kelpie.toml:11: ")):
            self.write({"kelpie.toml": PROJECT + f'accept-doubt = ["{code}"]\n'})
            self.assertIn(text, self.run_verb(exit_code, "report", *results))
        self.check(0, "--only", "back")

    def test_a_saved_verdict_is_not_changed_by_accepting_its_doubt(self):
        self.write({"t.jsonl": json_lines({"action": name, "args": {"w": "ann"}} for name in ("Acquire", "Release"))
                    + '{"act'})
        self.check(2, "t.jsonl", "--spec", "Lock.tla", "--strict", "--save-json", "t.json")
        self.assert_wording(self.run_verb(2, "report", "t.json", "--accept-doubt", "cut-off"),
                            "note:", "--accept-doubt cut-off")

    def test_a_failure_is_one_json_object_and_no_result(self):
        for words, text in ((["absent.json"], "absent.json"), (["front.json"], "`back` has no result"),
                            (["front.json", "--typo"], "--typo")):
            done = run_verb(self.folder, "report", *words, "--json")
            self.assertEqual((done.returncode, json.loads(done.stdout)["exit"]), (3, 3))
            self.assertIn(text, json.loads(done.stdout)["error"]["message"])
        self.write({"failed.json": done.stdout})
        self.assert_wording(self.run_verb(3, "report", "failed.json"), "failed.json: error")

    def test_no_older_report_outlives_a_call_without_a_result(self):
        options = {"--html": "r.html", "--junit": "r.xml", "--sarif": "r.sarif", "--lcov": "r.info",
                   "--save-json": "r.json"}
        words = [word for pair in options.items() for word in pair]
        for mistake, project in ((["--only", "none"], PROJECT), ([], PROJECT.replace("back.log", "none.log")),
                                 ([], PROJECT + "typo = 1\n"), (["--typo"], PROJECT)):
            with self.subTest(mistake=mistake, project=project):
                self.write({"kelpie.toml": PROJECT})
                self.check(0, *words)
                self.write({"kelpie.toml": project})
                self.check(3, *words, *mistake)
                names = [*options.values(), "summary.md"]
                self.assertEqual([name for name in names if (self.folder / name).exists()], [])
        self.write({"notes.md": "mine\n"})
        self.run_verb(3, "report", "front.json", "--markdown", "notes.md", "--save-json", "front.json")
        self.assertTrue((self.folder / "notes.md").exists() and (self.folder / "front.json").exists())

    def test_one_summary_has_checks_diffs_and_benchmarks(self):
        self.batch("base")
        self.batch("head", "line")
        self.write({"kelpie.toml": PROJECT + '[[diff]]\nname = "drift"\nbase = "base/*"\nhead = "head/*"\n'
                                             'min-change = 12.5\n[bench]\nbuild = "touch started"\n',
                    "bench.json": json.dumps({"format": "kelpie.bench_comparison/1", "exit": 0, "summary": "No path",
                                              "text": "No path is slower\n"})})
        results = ["front.json", "back.json", "diff.json", "bench.json"]
        self.assertIn("drift: the head differs", self.run_verb(1, "diff", "--save-json", "diff.json"))
        self.assertIn("the diff `drift` has no result", self.run_verb(3, "report", *results[:2]))
        self.assert_wording(self.run_verb(3, "report", *results[:3]), "kelpie.toml:16: error")
        self.run_verb(1, "report", *results, "--save-json", "all.json", "--sarif", "r.sarif", "--html", "r.html")
        self.assertRegex((self.folder / "summary.md").read_text(),
                         '(?s)4 checks: 1 violates, 3 conform.*gained  ignored lines.*No path is slower')
        self.assertIn("4 checks: 1 violates", self.run_verb(1, "report", "all.json"))
        self.batch("head")
        self.assertIn("has changed", self.run_verb(2, "report", *results))
        self.assertFalse((self.folder / "started").exists())


class RegressionsTest(GateTest):
    def setUp(self):
        super().setUp()
        self.write(LOCK, mapping())

    def test_law_no_presentation_of_a_regression_is_equal(self):
        causes = {"slow": "slower  median time from Acquire to Release",
                  "line": "gained  ignored lines: <error 0",
                  "value": 'gained  w in (Acquire|Release): "cy"', "short": "lower   steps in a run"}

        def law(seed):
            form, change = FORMS[seed % len(FORMS)], list(causes)[seed // len(FORMS) % len(causes)]
            fields = random.Random(seed).choice(("<<>>", "[node |-> event.who]"))
            self.write(mapping(log_fields=fields))
            self.assertRegex(self.diff(1, self.batch("base", "", form, seed), self.batch("head", change, form, seed),
                                       "--top", "1"), causes[change])

        for_each_seed(self, 24, law)

    def test_faster_fails_only_on_request(self):
        base, head = self.batch("base"), self.batch("head", "fast")
        self.assertIn("shorter median time from Acquire to Release", self.diff(0, base, head, "--strict"))
        self.diff(1, base, head, "--fail-faster")

    def held_for(self, side, duration):
        """Runs in which the lock is held for duration(n) whole milliseconds in its nth use."""
        records = [(500 * n + (duration(n) if op == "release" else 0), op, "ann")
                   for n in range(60) for op in ("acquire", "release")]
        self.write({f"{side}/{i}.log": present(records, "text") for i in range(10)})
        return [f"{side}/{i}.log" for i in range(10)]

    def test_one_millisecond_of_a_rounded_clock_counts_only_for_a_short_step(self):
        for before, after, exit_code in ((7, 8, 0), (7, 9, 1), (3, 4, 1)):
            self.diff(exit_code, self.held_for("base", lambda n: before), self.held_for("head", lambda n: after))

    def test_a_change_that_may_be_rounding_fails_strict(self):
        base, head = self.held_for("base", lambda n: 5), self.held_for("head", lambda n: 6)
        found = self.diff(2, base, head, "--strict")
        self.assertIn("changed from 5 ms to 6 ms", found)
        self.assertIn("[rounded-times]", found)

    def pipeline(self, side, duration, threads=4, clock="wall_ns"):
        """Runs of one node, whose threads take jobs through four stages of duration(stage, numbers) milliseconds."""
        for run in range(12):
            numbers, events = random.Random(f"{side} {run}"), []
            for thread in range(threads):
                ms = 0
                for job in range(80 // threads):
                    for stage in "ABCD":
                        ms += duration(stage, numbers)
                        events.append({"action": stage, "args": {"job": f"j{run}.{thread}.{job}"},
                                       clock: int(ms * 10**6)})
            self.write({f"{side}/{run}/log.jsonl": json_lines(sorted(events, key=lambda event: event[clock]))})
        return [f"--{side}", side]

    def test_simulated_time_is_not_rounded(self):
        for clock, exit_code in (("wall_ns", 0), ("true_ns", 1)):
            self.run_verb(exit_code, "diff", *self.pipeline("base", lambda *_: 7, 1, clock),
                          *self.pipeline("head", lambda stage, _: 7 + (stage == "B"), 1, clock))

    def test_load_is_no_finding_but_a_doubt_and_hides_no_slower_step(self):
        def under_load(wait, factor=1.0):
            return lambda stage, numbers: 8 * (factor if stage == "C" else 1) + numbers.expovariate(1 / wait)
        base, head = self.pipeline("base", under_load(2)), self.pipeline("head", under_load(16))
        self.assertIn("[slower-machine]", self.run_verb(2, "diff", *base, *head))
        self.run_verb(0, "diff", "--strict", "--base", "head", "--head", "base")
        self.pipeline("head", under_load(16, 1.3))
        self.assertIn("slower  shortest time from B to C", self.run_verb(1, "diff", *base, *head, "--top", "1"))

    def test_the_next_step_of_a_node_counts_unless_it_interleaves_in_both_sets(self):
        def duration(_, numbers):
            return numbers.uniform(2, 14)
        base, head = self.pipeline("base", duration, 8), self.pipeline("head", duration, 4)
        self.assertIn("interleaves independent work", self.run_verb(0, "diff", *base, *head))
        self.assertIn("on the same node", self.run_verb(1, "diff", *base, *head, "--same-machine"))
        self.assertIn("on the same node", self.run_verb(1, "diff", *base, *self.pipeline("head", duration, 1)))

    def test_a_slow_tail_is_found(self):
        head = self.held_for("head", lambda n: 100 if n % 8 == 0 else 7)
        found = self.diff(1, self.held_for("base", lambda n: 7), head)
        self.assertIn("95th percentile time from Acquire to Release", found)

    def test_a_second_batch_shows_the_noise(self):
        base, head = self.batch("base"), self.batch("head", "slow")
        self.assertIn("--noise", self.diff(0, base, head, "--noise", *self.batch("noisy", "slow")))
        self.diff(1, base, head, "--noise", *self.batch("quiet"))

    def test_one_finding_can_be_accepted(self):
        base, head = self.batch("base"), self.batch("head", "line")
        accepted = '# known\r\n  gained  ignored lines: op = "exception"\r\nlost action Gone\r\n'
        for encoding in ("utf-8-sig", "utf-16"):
            self.write({"ok.txt": accepted.encode(encoding)})
            self.assertIn("ok.txt:3: no finding is", self.diff(0, base, head, "--accept", "ok.txt"))
        self.diff(0, base, head, "--accept", "ok.txt", "--strict")
        self.diff(1, base, self.batch("head", "slow"), "--accept", "ok.txt")
        self.write({"ok.txt": "\neverything\n"})
        self.assertIn("ok.txt:2", self.diff(3, base, head, "--accept", "ok.txt"))

    def test_a_measure_that_the_head_lacks_is_named(self):
        base, head = self.batch("base"), self.batch("head")
        self.write({name: lines(*(f"{op} {who}" for _, op, who in lock_run(random.Random(name)))) for name in head})
        self.assertIn("[missing-measure]", self.diff(2, base, head))
        self.assertIn("no head run has", self.diff(3, base, head, "--latency", "Acquire:Release"))

    def test_large_and_decimal_numbers_are_amounts(self):
        for draw in (lambda level: int(level * 10**9), lambda level: f"{level:.3f}"):
            for side, level in (("base", 1.2), ("head", 7.2)):
                numbers = random.Random(side)
                self.write({f"{side}/{i}.jsonl": json_lines(
                    {"action": "Use", "args": {"size": draw(level + numbers.random() / 10),
                                               "at": int(level * 10**12) + n}}
                    for n in range(30)) for i in range(12)})
            sides = [[f"{side}/{i}.jsonl" for i in range(12)] for side in ("base", "head")]
            found = json.loads(run_verb(self.folder, "diff", "--json", "--base", *sides[0], "--head", *sides[1]).stdout)
            numbers = [one["measure"].partition(",")[0] for one in found["findings"] if one["kind"] == "number"]
            self.assertEqual(numbers, ["size in Use"])

    def test_two_runs_are_read_as_check_reads_them(self):
        self.write({"a.log": lines("acquire ann"), "b.log": lines("acquire ann", "panic ann")})
        self.assertIn("b.log:2: error[other-line]", self.run_verb(3, "diff", "a.log", "b.log", "--map", "M.tla"))
        self.write({"a.log": lines("acquire 19.99"), "b.log": lines("acquire 1999.5")})
        self.run_verb(1, "diff", "a.log", "b.log", "--map", "M.tla")
        self.write(mapping(log_fields='[node |-> "n", kind |-> event.phase, outcome |-> "failed"]'),
                   dict.fromkeys(("a.log", "b.log"), "phase=call op=acquire\nphase=return op=acquire\n"))
        self.run_verb(0, "diff", "a.log", "b.log", "--map", "M.tla")
        self.write({"t.jsonl": json_lines({"kind": kind, "operation": "1", "action": "Acquire", "args": {"w": who}}
                                          for kind, who in (("call", "ann"), ("return", "bob")))})
        for words in (["check"], ["diff", "t.jsonl"]):
            self.assertIn("different values", self.run_verb(3, *words, "t.jsonl", "--spec", "Lock.tla"))


if __name__ == "__main__":
    unittest.main()
