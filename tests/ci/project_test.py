"""kelpie.toml: which checks it stands for, and what is said about each mistake in it."""
import json
import re

from fixture import RepositoryTest, main, put, take

CHECK = '[[check]]\nname = "shelf"\nspec = "specs/Shelf.tla"\ntraces = "runs/good.jsonl"\n'


class ProjectTest(RepositoryTest):
    def checks(self, code, *words, **options):
        result = json.loads(self.kelpie(code, "check", "--json", *words, **options).stdout)
        return [(check["name"], check["trace"], check["verdict"]) for check in result["checks"]]

    def traces_of(self, patterns):
        self.write("kelpie.toml", CHECK.replace('"runs/good.jsonl"', json.dumps(patterns)))
        return [trace for _, trace, _ in self.checks(0)]

    def test_each_check_has_its_own_options_and_the_defaults(self):
        self.write_trace("gap.jsonl", take(1))
        self.write("kelpie.toml", """
            [defaults]
            spec = "specs/Shelf.tla"
            strict = true
            [[check]]
            name = "strict"
            traces = "runs/good.jsonl"
            [[check]]
            name = "hidden"
            traces = "gap.jsonl"
            hidden = ["Put:2"]
            strict = false
            jobs = 2
        """)
        self.assertEqual(self.checks(2),
                         [("strict", "runs/good.jsonl", "inconclusive"), ("hidden", "gap.jsonl", "conforms")])
        self.assertEqual(self.checks(0, "--only", "hidden"), [("hidden", "gap.jsonl", "conforms")])
        self.assertEqual(self.checks(1, "--only", "hidden", "--hidden", "Clear"), [("hidden", "gap.jsonl", "violates")])
        self.assert_refused(["check", "--only", "hiden"], "`hiden`", "strict, hidden")

    def test_paths_are_relative_to_the_file_and_the_replay_command_works(self):
        self.write("kelpie.toml", CHECK.replace("good", "bad") + '[report]\nsarif = "out/new/kelpie.sarif"\n')
        for folder, words in [(".", []), ("runs", []), ("..", ["--project", "repository/kelpie.toml"])]:
            output = self.kelpie(1, "check", *words, folder=folder).stdout
            self.assertRegex(output, "\n1 check: 1 violates\n.*specs/Shelf.tla:10: Shelf violated at event 3")
            self.run_program(1, "sh", "-c", re.search("replay: (.*)", output)[1], folder=folder)
            (self.root / "out/new/kelpie.sarif").unlink()
        self.kelpie(1, "check", "--sarif", "other.sarif")
        self.assertEqual([path.name for path in self.root.rglob("*.sarif")], ["other.sarif"])

    def test_a_violation_is_minimized_with_the_options_of_its_check(self):
        self.write("specs/Other.tla",
                   self.read("specs/Shelf.tla").replace("Shelf", "Other").replace("n <= stock", "TRUE"))
        self.write("specs/Other.cfg", "INIT Init\nNEXT Next\n")
        self.write("kelpie.toml",
                   CHECK.replace("shelf", "other").replace("Shelf", "Other") + CHECK.replace("good", "bad"))
        self.assertIn("minimized: 1 of 3 events", self.kelpie(1, "check", "--minimize", "small").stderr)

    def test_patterns(self):
        for name in ["b.jsonl", "B.jsonl", "a.jsonl", ".hidden.jsonl", "x/c.jsonl", "x/y/d.jsonl",
                     ".z/e.jsonl", "[1].log"]:
            self.write_trace("logs/" + name, put(1))
        (self.root / "logs/x/loop").symlink_to("..")
        self.assertEqual(self.traces_of("logs/*.jsonl"), ["logs/B.jsonl", "logs/a.jsonl", "logs/b.jsonl"])
        self.assertEqual(self.traces_of("./logs/**/[c-e].jsonl"), ["logs/x/c.jsonl", "logs/x/y/d.jsonl"])
        self.assertEqual(self.traces_of(["logs/b.jsonl", "logs/[ab].json?"]), ["logs/b.jsonl", "logs/a.jsonl"])
        self.assertEqual(self.traces_of("logs/x/[cy]*/"), ["logs/x/y"])
        self.assertEqual(self.traces_of("logs/\\[1].log"), ["logs/[1].log"])
        self.assertEqual(self.traces_of(f"{self.root}/logs/a.*"), [f"{self.root}/logs/a.jsonl"])

    def test_a_mistake_is_reported_with_its_line(self):
        for text, line, *parts in [
            (CHECK + "stric = true\nabc = 1", 5, "unknown key `stric`", "did you mean `strict`?"),
            (CHECK + "max_frontier = 5", 5, "did you mean `max-frontier`?"),
            (CHECK.replace("traces", "trace"), 4, "did you mean `traces`?"),
            (CHECK.replace("[[check]]", "[[checks]]"), 1, "did you mean `check`?"),
            (CHECK + '[report]\nsarf = "a"', 6, "did you mean `sarif`?"),
            (CHECK + '[defaults]\nqqqqqq = 1', 6, "the keys are spec, config"),
            (CHECK + 'sarif = "a"', 5, "[report]"),
            ("strict = true\n" + CHECK, 1, "[defaults]"),
            (CHECK + "allow-exec = true", 5, "only the command line"),
            (CHECK + 'strict = "yes"', 5, "`strict` must be true or false"),
            (CHECK + "max-set = -1", 5, "`max-set` must be a whole number"),
            (CHECK + 'hidden = [\n"Put",\n3]', 7, "`hidden` must be a string or a list of strings"),
            (CHECK + 'config = ""', 5, "empty string"),
            (CHECK + 'config = "specs\\new.cfg"', 5, "control character"),
            (CHECK + "jobs = 0", 5, "--jobs"),
            (CHECK + 'guards = "fast"', 5, "fast is none of"),
            (CHECK + 'hidden = "Put:0"', 5, "expected ACTION or ACTION:N"),
            (CHECK + "all-specs = true", 1, "excludes"),
            (CHECK + 'map = "Absent.tla"', 5, "Absent.tla does not exist"),
            (CHECK.replace('"runs/good.jsonl"', '["runs/*",\n"logs/*"]'), 5, "no trace matches `logs/*`"),
            (CHECK.replace('"runs/good.jsonl"', "[]"), 1, "has no traces"),
            (CHECK.replace('name = "shelf"\n', ""), 1, "has no name"),
            (CHECK + CHECK, 5, "an earlier check has the name `shelf`"),
            (CHECK.replace("[[check]]", "[check]"), 1, "double brackets"),
            ("", 1, "names no check"),
            ("check = []", 1, "names no check"),
            ("report = 1\n" + CHECK, 1, "must be a table"),
            ("version = 2\nnew = 1\n" + CHECK, 1, "only version 1"),
            (CHECK + "strict = yes", 5, "not TOML"),
            (CHECK + 'spec = "B.tla"', 5, "not TOML"),
        ]:
            with self.subTest(text):
                self.write("kelpie.toml", text)
                self.assert_refused(["check"], f"kelpie.toml:{line}: error: ", *parts)

    def test_a_forgotten_trace_does_not_run_the_project(self):
        self.write("../kelpie.toml", CHECK)
        self.assert_refused(["check"], "no kelpie.toml")
        self.write("kelpie.toml", CHECK)
        self.assert_refused(["check", "--spec", "specs/Shelf.tla"], "TRACE is required")
        self.kelpie(1, "check", "--spec", "specs/Shelf.tla", "runs/bad.jsonl")
        self.assert_refused(["check", "runs/bad.jsonl", "--project", "kelpie.toml"], "excludes TRACE")
        self.assert_refused(["check", "--project", "runs"], "cannot be read")
        self.assert_refused(["check", "--markdown", "kelpie.toml"], "would replace")
        self.assert_refused(["check", "--shard", "2/2"], "nothing checked")

    def test_the_file_may_be_saved_as_windows_saves_it(self):
        for encoding in ["utf-8-sig", "utf-16"]:
            self.write("kelpie.toml", ("version = 1\n" + CHECK).replace("\n", "\r\n").encode(encoding))
            self.assertEqual(self.checks(0), [("shelf", "runs/good.jsonl", "conforms")])

    def test_every_option_of_check_is_a_key_or_is_known_not_to_be(self):
        command_line_only = {
            "help", "json", "github", "source-root", "project", "only", "shard", "allow-exec", "allow-write", "follow",
            "checkpoint", "checkpoint-every", "resume", "at", "eval", "witness", "write-order", "covered", "minimize",
            "minimize-events", "minimize-tries", "base-coverage", "help-all", "entity", "part", "partition",
            "partition-after"}
        keys = set()
        for table in ["defaults", "report"]:
            self.write("kelpie.toml", f"[{table}]\nqqqqqq = 1")
            keys |= set(re.search("the keys are (.*)", self.kelpie(3, "check").stderr)[1].split(", "))
        options = re.findall(r"^  (?:-h,)?--([a-z-]+)", self.kelpie(0, "check", "--help-all").stdout, re.MULTILINE)
        self.assertEqual(set(options), keys | command_line_only)


if __name__ == "__main__":
    main()
