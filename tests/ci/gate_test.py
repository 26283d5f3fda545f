"""What a gate asks of all traces together, and the files that `kelpie report` writes for a project."""
import json
import os
import xml.etree.ElementTree as ElementTree

from fixture import HOSTILE_TEXTS, SHELF, SOURCE, RepositoryTest, label, main, put, take

PROJECT = '[[check]]\nname = "shelf"\nspec = "specs/Shelf.tla"\ntraces = "part/*"\n'


class GateTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.write_trace("part/1.jsonl", put(2), take(1))
        self.write_trace("part/2.jsonl", put(4), label("a"), {"action": "Clear"})

    def run_shards(self, codes=(0, 0)):
        for index, code in enumerate(codes, 1):
            self.write(f"shards/{index}.json", self.kelpie(code, "check", "--json", f"--shard={index}/2").stdout)

    def test_timestamps_do_not_fail_strict(self):
        events = [put(4), label("a"), {"action": "Clear"}, put(1), take(1)]
        self.write_trace("timed.jsonl", *(dict(one, wall_ns=i, true_ns=i, hybrid_ns=i) for i, one in enumerate(events)))
        self.check(0, "timed.jsonl", "--strict")

    def test_a_simulated_run_has_no_unread_input(self):
        self.run_program(0, os.environ["KELPIE_BIN"] + "/kelpie-simulate", "--steps", "300", "--out", "sim")
        result = json.loads(self.kelpie(0, "check", "sim", "--spec", str(SOURCE / "tla/specs"), "--json").stdout)
        self.assertEqual({field for check in result["checks"] for field in check["vacuity"]["unread_fields"]}, set())

    def test_the_traces_cover_the_actions_together(self):
        both = ["part/1.jsonl", "part/2.jsonl"]
        self.check(2, *both, "--strict")
        self.check(0, *both, "--strict", "--require-coverage")
        run = self.check(2, "part/1.jsonl", "runs/good.jsonl", "--require-coverage", "--junit", "j.xml",
                         "--html", "h.html", "--sarif", "s.sarif", "--markdown", "m.md")
        for text in [run.stdout] + [self.read(name) for name in ("j.xml", "h.html", "s.sarif", "m.md")]:
            self.assertRegex(text, "--require-coverage .*never taken: Clear, Label")
        self.assertNotIn("--require-coverage found", self.check(1, "runs/bad.jsonl", "--require-coverage").stdout)

    def test_strict_still_rejects_unread_input(self):
        self.write("torn.jsonl", json.dumps(put(1)) + '\n{"action": "Pu')
        run = self.check(2, "part/1.jsonl", "part/2.jsonl", "torn.jsonl", "--strict", "--require-coverage")
        self.assertIn("--strict found advice to follow", run.stdout)
        self.assertNotIn("never taken", run.stdout)

    def test_one_trace_must_meet_the_premise_of_an_invariant(self):
        self.write("specs/Shelf.tla", SHELF.replace("NotFull == stock < 5", 'NotFull == note = "b" => stock < 5'))
        run = self.check(2, "part/1.jsonl", "part/2.jsonl", "--require-coverage")
        self.assertIn("only vacuously: NotFull", run.stdout)
        self.check(0, "part/1.jsonl", "part/2.jsonl", self.write_trace("b.jsonl", label("b")), "--require-coverage")

    def test_report_decides_for_all_shards_and_each_check_by_itself(self):
        self.write("kelpie.toml", PROJECT + "strict = true\nrequire-coverage = true\n")
        self.run_shards()
        self.kelpie(0, "report", "shards")
        few = PROJECT.replace("shelf", "few").replace("part/*", "part/1*")
        self.write("kelpie.toml", "[defaults]\nrequire-coverage = true\n" + PROJECT + few)
        self.run_shards()
        merged = self.kelpie(2, "report", "shards").stdout
        self.assertIn("in coverage of 1 trace (few)", merged)
        self.assertEqual(merged, self.kelpie(2, "check", "--save-json", "whole.json").stdout)
        self.assertEqual(merged, self.kelpie(2, "report", "whole.json", "--require-coverage").stdout)
        self.write("kelpie.toml", PROJECT + few)
        self.run_shards()
        self.kelpie(0, "report", "shards")
        self.assertEqual(merged, self.kelpie(2, "report", "shards", "--require-coverage").stdout)

    def test_report_writes_the_files_of_the_project(self):
        self.write_trace("part/1.jsonl", label(HOSTILE_TEXTS[0]), label(HOSTILE_TEXTS[0]))
        names = {"markdown": "m.md", "sarif": "s.sarif", "lcov": "l.info", "junit": "j.xml", "html": "h.html",
                 "save-json": "all.json"}
        self.write("kelpie.toml", PROJECT + '[report]\nhtml-title = "a <night>"\n' +
                   "".join(f'{key} = "out/{name}"\n' for key, name in names.items()))
        self.kelpie(1, "check")
        whole = {name: self.read("out/" + name) for name in ("m.md", "s.sarif", "l.info")}
        self.run_shards(codes=(1, 0))
        (self.root / "out").rename(self.root / "of-last-shard")
        self.kelpie(1, "report", "shards")
        self.assertEqual(sorted(os.listdir(self.root / "out")), sorted(names.values()))
        self.assertEqual({name: self.read("out/" + name) for name in whole}, whole)
        page = ElementTree.fromstring(self.read("out/h.html"))
        self.assertEqual(page.find(".//h1").text, "a <night>")
        self.assertIn("2 checks: 1 violates, 1 conforms", "".join(page.itertext()))
        self.assertIn(HOSTILE_TEXTS[0], page.find(".//pre").text)
        self.assertIsNone(page.find(".//script"))

        (self.root / "out/m.md").unlink()
        self.kelpie(1, "report", "out/all.json", "--markdown", "own.md")
        self.assertEqual([(self.root / name).exists() for name in ("own.md", "out/m.md")], [True, False])

    def test_the_result_of_a_command_line_does_not_replace_the_reports_of_the_project(self):
        self.write("kelpie.toml", PROJECT + '[report]\nmarkdown = "m.md"\n')
        self.check(0, "runs/good.jsonl", "--save-json", "one.json")
        self.kelpie(0, "report", "one.json")
        self.assertFalse((self.root / "m.md").exists())
        self.kelpie(0, "report", "one.json", "--project", "kelpie.toml")
        self.assertIn("1 conforms", self.read("m.md"))
        self.assert_refused(["report", "one.json", "--project", "absent.toml"], "absent.toml")


if __name__ == "__main__":
    main()
