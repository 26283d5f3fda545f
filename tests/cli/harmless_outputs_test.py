"""Outputs replace only earlier outputs, stay in their repository, outlive no kill, and leak no secret."""

import base64
import json
import os
import re
import signal
import subprocess
import sys
import unittest
import zlib
from pathlib import Path

from evidence_fixture import BIN, LOCK, LOCK_RULES, EvidenceTest, mapping, run_verb

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "python"))
from kelpie.spark_job.job import Job, JobError  # noqa: E402
from kelpie.spark_job.merge import check_outputs  # noqa: E402

GOOD = "op=acquire who=ann\nop=release who=ann\n"
CHECK = ("good.log", "--map", "M.tla")
REPORTS = {"--junit": "r.xml", "--html": "r.html", "--sarif": "r.sarif", "--markdown": "r.md", "--lcov": "r.info",
           "--save-json": "r.json"}
ALL_REPORTS = [word for pair in REPORTS.items() for word in pair]
SECRET = "swordfish"


class OutputsTest(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(LOCK, mapping(), {"good.log": GOOD})

    def files(self):
        return {path: path.is_file() and path.read_bytes() for path in self.folder.rglob("*")}

    def text_of(self, name):
        """With the content of the compressed blocks of a page."""
        text = (self.folder / name).read_text(errors="replace")
        for block in re.findall(r">([A-Za-z0-9+/=]{24,})<", text):
            text += zlib.decompress(base64.b64decode(block), 47).decode()
        return text


class Replacing(OutputsTest):
    COMMANDS = [("check", *CHECK, option) for option in (*REPORTS, "--witness", "--write-order")] + [
        ("explore", "Lock.tla", "--junit"), ("explore", "Lock.tla", "--html"),
        ("explore", "Lock.tla", "--dump-graph", "dot", "--out"),
        ("explore", "Lock.tla", "--dump-graph", "json", "--out"),
        ("diff", "good.log", "copy.log", "--map", "M.tla", "--html"),
        ("diff", "good.log", "copy.log", "--map", "M.tla", "--save-json"),
        ("report", "result.json", "--junit"), ("report", "result.json", "--html"),
        ("trace", "convert", "t.jsonl", "--format", "jsonl"), ("trace", "convert", "t.jsonl", "--format", "itf"),
        ("trace", "merge", "t.jsonl", "--format", "ktrace", "-o")]
    FOREIGN = ("op=acquire who=bob\n", '{"op": "acquire"}\n', "1 2 3\n", '<?xml version="1.0"?>\n<project/>\n',
               '<?xml version="1.0"?>\n<testsuites name="pytest"/>\n', "<!DOCTYPE html>\n<p>mine</p>\n",
               "digraph mine {}\n", "TN:\nSF:main.c\n", '{"$schema": "sarif", "driver": "other"}\n',
               '{"format":"kelpie.node/2"}\n')

    def setUp(self):
        super().setUp()
        self.write({"copy.log": GOOD, "t.jsonl": '{"action": "Acquire", "args": {"w": "ann"}}\n'})
        self.check(0, *CHECK, "--save-json", "result.json")

    def test_an_output_replaces_an_empty_file_and_itself_and_nothing_else(self):
        for number, command in enumerate(self.COMMANDS):
            with self.subTest(command):
                self.write({"out": ""})
                for _ in range(2):
                    self.run_verb(0, *command, "out")
                    self.assertTrue((self.folder / "out").read_bytes())
                for text in (self.FOREIGN[0], self.FOREIGN[1 + number % (len(self.FOREIGN) - 1)]):
                    self.write({"out": text})
                    before = self.files()
                    self.assertRegex(self.run_verb(3, *command, "out"), r"\[cannot-write].*\n +hint: .*remove")
                    self.assertEqual(self.files(), before)

    def test_tlc_replaces_its_dumps_and_no_log(self):
        self.write({"Lock.cfg": LOCK["Lock.cfg"] + "INVARIANT Free\n",
                    "Lock.tla": LOCK["Lock.tla"].replace("====", 'Free == holder = "nobody"\n====')})
        for name, options in (("a.json", ["-dumpTrace", "json"]), ("a.dump", ["-dump"]), ("a.dot", ["-dump", "dot"])):
            for _ in range(2):
                self.run_verb(12, "tlc", *options, name, "Lock")
            self.write({name: GOOD})
            self.assertIn("did not write", self.run_verb(255, "tlc", *options, name, "Lock"))
            self.assertEqual(self.text_of(name), GOOD)


class ProjectFile(OutputsTest):
    ENTRIES = {"check": '[[check]]\nname = "c"\nmap = "M.tla"\ntraces = "good.log"\n',
               "drive": '[[drive]]\nname = "d"\nspec = "Lock.tla"\ncommand = "true"\n'}

    def setUp(self):
        super().setUp()
        self.write({"repo/.git/HEAD": "", "away/keep": ""},
                   *({f"repo/ci/{name}": text for name, text in files.items()}
                     for files in (LOCK, mapping(), {"good.log": GOOD})))
        (self.folder / "repo/ci/link").symlink_to("../../away")
        (self.folder / "repo/ci/dangling").symlink_to("../../away/new")

    def run_project(self, exit_code, verb, key, path):
        self.write({"repo/ci/kelpie.toml": f'{self.ENTRIES[verb]}{key} = "{path}"\n'})
        before = self.files()
        text = self.run_verb(exit_code, verb, "--project", "repo/ci/kelpie.toml")
        if exit_code == 3:
            self.assertRegex(text, r"kelpie.toml:[56]: .*leads out .*repository")
            self.assertEqual(self.files(), before)

    def test_no_path_leads_out(self):
        self.check(0, *CHECK, "--junit", "away/old.xml")
        for path in ("../../away/old.xml", self.folder / "away/keep", "link/new", "dangling", "new/../link/keep",
                     "../../made/../repo/r.xml", "../.git/hooks/pre-commit"):
            with self.subTest(path):
                self.run_project(3, "check", "[report]\njunit", path)

    def test_no_key_leads_out(self):
        for verb, key in [("check", "write-failures"), ("drive", "out"), ("drive", "[report]\nhtml"),
                          *(("check", "[report]\n" + option[2:]) for option in REPORTS)]:
            with self.subTest(key):
                self.run_project(3, verb, key, "link/new")

    def test_the_repository_is_the_limit_or_else_the_folder(self):
        self.run_project(0, "check", "[report]\njunit", "../out/r.xml")
        self.assertIn("good.log", self.text_of("repo/out/r.xml"))
        (self.folder / "repo/.git").rename(self.folder / "repo/git")
        self.run_project(3, "check", "[report]\njunit", "../out/r.xml")
        self.run_project(0, "check", "[report]\njunit", "out/r.xml")


class Kill(OutputsTest):
    def kill_at_its_input(self, *arguments):
        os.mkfifo(self.folder / "pipe")
        with subprocess.Popen([BIN / "kelpie-checker", *arguments], cwd=self.folder) as process:
            with open(self.folder / "pipe", "w"):  # returns once the verb has opened it
                process.send_signal(signal.SIGKILL)
                process.wait()
        (self.folder / "pipe").unlink()
        self.assertEqual([path.name for path in self.folder.glob("r.*")], [])

    def test_check(self):
        self.check(0, *CHECK, *ALL_REPORTS)
        self.kill_at_its_input("check", "pipe", "--map", "M.tla", *ALL_REPORTS)

    def test_the_reports_of_a_project(self):
        self.write({"kelpie.toml": ProjectFile.ENTRIES["check"] + '[report]\njunit = "r.xml"\n'})
        self.check(0)
        self.check(0, "--help")
        self.assertIn("good.log", self.text_of("r.xml"))
        self.write({"kelpie.toml": self.text_of("kelpie.toml").replace("good.log", "pipe")})
        self.kill_at_its_input("check")

    def test_explore(self):
        reports = ("--junit", "r.xml", "--html", "r.html")
        self.run_verb(0, "explore", "Lock.tla", *reports)
        self.write({"Lock.tla": LOCK["Lock.tla"].replace("VARIABLE", 'EXTENDS Json\nASSUME JsonDeserialize("pipe")\n'
                                                                     "VARIABLE")})
        self.kill_at_its_input("explore", "Lock.tla", *reports)

    def test_a_result_that_the_call_reads_stays(self):
        self.check(0, *CHECK, "--save-json", "r.json")
        self.run_verb(3, "report", ".", "--save-json", "r.json")
        self.check(3, *CHECK, "--coverage", "--covered", "r.json", "--save-json", "r.json")
        self.assertIn("good.log", self.text_of("r.json"))


class SparkJob(OutputsTest):
    def test_it_removes_its_earlier_reports_and_replaces_nothing_else(self):
        self.check(0, *CHECK, *ALL_REPORTS)
        job = Job((), 2, (), {}, str(self.folder), (), (), None)
        check_outputs(job, [f"{option}={self.folder / name}" for option, name in REPORTS.items()])
        self.assertEqual(list(self.folder.glob("r.*")), [])
        log = str(self.folder / "good.log")
        for arguments in ((job, ["--junit", log]), (job._replace(failures_file=log), [])):
            self.assertRaisesRegex(JobError, "did not write", check_outputs, *arguments)
        self.assertEqual(self.text_of("good.log"), GOOD)


class Environment(OutputsTest):
    def explore(self, exit_code, init, invariant="TRUE"):
        self.write({"E.tla": f"---- MODULE E ----\nEXTENDS IOUtils, TLC, Integers, Sequences\nVARIABLE x\n"
                             f"Init == {init}\nNext == UNCHANGED x\nHolds == {invariant}\n====\n",
                    "E.cfg": "INIT Init\nNEXT Next\nINVARIANT Holds\n"})
        variables = {"DEPLOY_KEY": SECRET, "SIZE": "3", "A": "a", "B": "b"}
        text = self.run_verb(exit_code, "explore", "E.tla", "--junit", "r.xml", "--html", "r.html", env=variables)
        text += self.run_verb(exit_code, "explore", "E.tla", "--json", env=variables)
        for word in (SECRET, "DEPLOY_KEY"):
            self.assertNotIn(word, text + "".join(self.text_of(path.name) for path in self.folder.glob("r.*")))
        return text

    def test_an_unset_variable_is_named_alone(self):
        for value in ("IOEnv.WIDTH", 'IOEnv["WID" \\o "TH"]', '(IOEnv @@ [N |-> "1"]).WIDTH',
                      '[IOEnv EXCEPT !.A = "c"].WIDTH', "LET Get(e) == e.WIDTH IN Get(IOEnv)"):
            with self.subTest(value):
                self.assertIn("the environment variable WIDTH is not set", self.explore(3, f"x = {value}"))

    def test_no_other_message_has_the_record(self):
        for value in ("IOEnv + 1", "IOEnv[1]", "atoi(IOEnv)", "DOMAIN IOEnv + 1", "<<IOEnv>>[2]"):
            with self.subTest(value):
                self.explore(3, f"x = {value}")
        self.explore(1, 'x = "WIDTH"', "x \\in DOMAIN IOEnv")
        self.explore(1, "x = IOEnv", 'x.SIZE = "4"')

    def test_a_variable_that_is_asked_for_is_shown(self):
        self.assertIn('[SIZE |-> "3"]', self.explore(1, "x = [SIZE |-> IOEnv.SIZE]", 'x.SIZE = "4"'))


class IgnoredLines(OutputsTest):
    RULES = 'Mapping == \\/ Matches(event.text, "took") /\\ Acquire(event.who)\n' \
            '           \\/ Matches(event.text, "left") /\\ Release(event.who)\n'
    DECLARED = 'IgnoredLines == Matches(event.text, "DEBUG")\n'
    NOISE = f"DEBUG connecting with {SECRET}\n"

    def use(self, body, log):
        self.write(mapping(self.RULES + body, extends="Lock, Kelpie"), {"good.log": log})

    def names_with_secret(self, exit_code, *options):
        self.write({"r.txt": self.check(exit_code, *CHECK, *ALL_REPORTS, *options)})
        return {path.name for path in self.folder.glob("r.*") if SECRET in self.text_of(path.name)}

    def test_reports_have_the_place_and_the_count(self):
        for body in (self.DECLARED, 'OtherLines == "ignored"'):
            self.use(body, f"INFO took who=ann\n{self.NOISE}INFO left who=ann\nDEBUG other {SECRET}\n")
            self.assertEqual(self.names_with_secret(0), set())
            self.assertIn("INFO left who=ann", self.text_of("r.html"))
            [kind] = json.loads(self.text_of("r.json"))["checks"][0]["ignored_kinds"]
            self.assertEqual((kind["count"], kind["file"], kind["line"]), (2, "good.log", 2))
            self.assertLessEqual({"r.txt", "r.json", "r.html"}, self.names_with_secret(0, "--show-ignored"))

    def test_the_lines_around_a_violation(self):
        self.use(self.DECLARED, f"INFO took who=ann\n{self.NOISE}INFO took who=bob\n{self.NOISE}")
        self.assertEqual(self.names_with_secret(1), set())

    def test_a_line_that_resembles_a_step(self):
        self.write(mapping(LOCK_RULES + 'OtherLines == "ignored"'), {"good.log": f"{GOOD}op={SECRET} who=ann\n"})
        self.assertEqual(self.names_with_secret(2), set())
        self.assertIn("good.log:3", self.text_of("r.txt"))

    def test_checkpoints(self):
        steps = f"INFO took who=ann job=a\n{self.NOISE}INFO left who=ann job=a\n" * 60
        for body in (self.DECLARED, 'OtherLines == "ignored"\n', self.DECLARED + "Entities == {event.job}"):
            with self.subTest(body):
                self.use(body, steps)
                options = ("--checkpoint-every", "0", "--checkpoint", "state")
                self.check(0, *CHECK, *options)
                self.assertNotIn(SECRET, self.text_of("state"))
                [kind] = self.check_json(0, *CHECK, *options, "--resume", "state")["ignored_kinds"]
                self.assertEqual((kind["count"], kind["line"]), (60, 2))

    def test_baselines_and_findings(self):
        def runs(side, noise):
            self.write({f"{side}/{run}.log": "".join(
                f"10:{run:02}:{i:02}.{len(side)} {line}\n"
                for i, line in enumerate(["INFO took who=ann", *noise, "INFO left who=ann"] * 4)) for run in range(8)})
            return [f"{side}/{run}.log" for run in range(8)]

        self.use(self.DECLARED, "")
        usual = [f"DEBUG header key={SECRET}", f"DEBUG using {SECRET}"]
        base, same = runs("a", usual), runs("bb", usual)
        other = runs("ccc", [f"DEBUG header key=new{SECRET}", usual[1], f"DEBUG lost {SECRET}"])
        diff = ("diff", "--map", "M.tla", "--ignore", "time")
        self.run_verb(0, *diff, "--base", *base, "--save-baseline", "baseline")
        self.assertNotIn(SECRET, self.text_of("baseline"))
        against = (*diff, "--baseline", "baseline", "--head")
        self.run_verb(0, *against, *same)
        self.run_verb(0, *against, *same, "--show-ignored")
        hidden = self.run_verb(1, *against, *other, "--html", "r.html", "--save-json", "r.json")
        self.assertNotIn(SECRET, hidden + self.text_of("r.html") + self.text_of("r.json"))
        self.assertIn("ccc/0.log:4", hidden)
        shown = self.run_verb(1, *against, *other, "--show-ignored")
        self.assertIn(f"DEBUG lost {SECRET}", shown)
        for text in (hidden, shown):
            self.write({"accepted": "\n".join(re.findall(r"(?m)^  (?:gained|lost|more|fewer) .*", text))})
            self.run_verb(0, *against, *other, "--accept", "accepted")
            self.run_verb(0, *against, *other, "--accept", "accepted", "--show-ignored")


class PrintedText(OutputsTest):
    def test_a_log_commands_no_runner_and_reorders_no_text(self):
        marks = "##[warning]a ##vso[task.complete]b ###teamcity[message] \u202e \u2066"
        line = f'op=release who=ann note="{marks}"\n'
        self.write({"::error::a.log": line})
        arguments = ("::error::a.log", "--map", "M.tla")
        text = self.check(1, *arguments, "--junit", "r.xml", "--markdown", "r.md", "--html", "r.html")
        self.assertIn("task.complete", text)
        done = run_verb(self.folder, "check", *arguments, "--json")
        for printed in (text, done.stdout, self.run_verb(0, "lines", "::error::a.log")):
            self.assertNotRegex(printed, r"(?m)##\w*\[|^\s*::|[\u202e\u2066]")
        self.assertIn("##[warning]a", json.dumps(json.loads(done.stdout)))
        for name in ("r.xml", "r.md", "r.html"):
            self.assertNotRegex(self.text_of(name), "[\u202e\u2066]")
        self.assertRegex(self.check(1, *arguments, "--github"), r"(?m)^::error file=")


if __name__ == "__main__":
    unittest.main()
