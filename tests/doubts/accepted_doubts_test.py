"""--accept-doubt lets --strict pass with the doubts of one code, in every verb, and each report marks them."""

import json
import re
import sys
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping

STEPS = json_lines({"node": "n", "action": action, "args": {"w": "ann"}} for action in ("Acquire", "Release"))
CUT = STEPS + '{"node": "n", "act'
MARK = "[cut-off] (accepted)"
ADAPTER = """import json, sys
print(json.dumps({"format": "kelpie.drive/1.9", "probes": [],
                  "inputs": {"Acquire": ["w"], "Release": ["w"]}, "colour": "red"}), flush=True)
for line in sys.stdin:
    print("{}", flush=True)
"""


class AcceptedDoubts(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(LOCK, {"t.jsonl": CUT, "whole.jsonl": STEPS})

    def test_every_verb_names_the_option_and_takes_it(self):
        self.check(0, "t.jsonl", "--spec", "Lock.tla", "--witness", "w.json")
        self.write({f"{side}/{i}.jsonl": CUT for side in ("base", "head") for i in range(5)})
        base = " ".join(f"base/{i}.jsonl" for i in range(5))
        for command in ("check t.jsonl --spec Lock.tla", "recheck w.json", "lines t.jsonl", "diff t.jsonl base/0.jsonl",
                        "diff t.jsonl whole.jsonl --spec Lock.tla",
                        f"diff --base {base} --head {base.replace('base', 'head')} --spec Lock.tla",
                        f"diff --base {base} --save-baseline b.jsonl --spec Lock.tla", "trace cat t.jsonl",
                        "trace stats t.jsonl", "trace verify t.jsonl", "trace convert t.jsonl -",
                        "trace merge t.jsonl -o -"):
            with self.subTest(command):
                words = [*command.split(), "--strict", "--accept-doubt"]
                failed = self.run_verb(2, *words, "salvaged")
                self.assertIn("--accept-doubt cut-off\n", failed)
                self.assertNotIn(MARK, failed)
                self.assertIn(MARK, self.run_verb(0, *words, "salvaged,cut-off"))
                self.assertIn("the nearest is `cut-off`", self.run_verb(3, *words, "cutoff"))
                if words[0] != "lines" and words[1] not in ("cat", "convert", "merge"):
                    output = self.run_verb(0, *words, "cut-off", "--json")
                    self.assertRegex(output, r'"fails_strict": ?false,\s*"accepted": ?true')

    def test_drive(self):
        self.write({"adapter.py": ADAPTER})
        words, command = ["--spec", "Lock.tla", "--runs", "3", "--strict"], ["--", sys.executable, "adapter.py"]
        [codes] = re.findall(r"--accept-doubt (\S+)", self.run_verb(2, "drive", *words, *command))
        output = self.run_verb(0, "drive", *words, "--accept-doubt", codes, *command)
        self.assertIn("[unknown-fields] (accepted)", output)

    def test_every_report_marks_the_doubt(self):
        reports = ["--sarif", "r.sarif", "--markdown", "r.md", "--junit", "r.xml", "--html", "r.html"]
        self.check(0, "t.jsonl", "--spec", "Lock.tla", "--strict", "--accept-doubt", "cut-off", "--save-json", "r.json",
                   *reports)
        for is_merged in (False, True):
            for name in reports[1::2]:
                self.assertIn(MARK, (self.folder / name).read_text().replace("\\", ""), (name, is_merged))
                (self.folder / name).unlink()
            self.assertIn(MARK, self.run_verb(0, "report", "r.json", *reports))
        self.assertEqual(json.loads((self.folder / "r.json").read_text())["checks"][0]["vacuity"]["unread_fields"], [])

    def test_other_doubts_gaps_and_violations_still_fail(self):
        accept = ["--spec", "Lock.tla", "--strict", "--accept-doubt", "cut-off"]
        self.write({"run/t.jsonl": CUT, "run/notes.pdf": "%PDF", "gap.jsonl": CUT.split("\n", 2)[0] + '\n{"no',
                    "wrong.jsonl": CUT.replace("Release", "Acquire")})
        output = self.check(2, "run", *accept)
        self.assertIn("--accept-doubt cut-off,unread-file\n", output)
        self.assertNotIn("to resolve cut-off", output)
        self.assertNotIn("to let --strict pass", self.check(2, "gap.jsonl", *accept))
        self.check(1, "wrong.jsonl", *accept)

    def test_the_project_file(self):
        self.write({f"{side}/{i}.jsonl": CUT for side in ("base", "head") for i in range(5)})

        def project(default, own=""):
            self.write({"kelpie.toml": f'[defaults]\naccept-doubt = {default}\nstrict = true\nspec = "Lock.tla"\n'
                                       f'[[check]]\nname = "c"\ntraces = "t.jsonl"\n{own}'
                                       f'[[diff]]\nname = "d"\nbase = "base/*"\nhead = "head/*"\n{own}'})

        for verb in ("check", "diff"):
            project('["salvaged", "cut-off"]')
            self.assertIn("accepted: cut-off" if verb == "check" else MARK, self.run_verb(0, verb))
            project('"cut-off"', "accept-doubt = []\n")
            self.run_verb(2, verb)
            self.run_verb(0, verb, "--accept-doubt", "cut-off")
            project('"cut-of"')
            self.assertRegex(self.run_verb(3, verb), r"kelpie.toml:\d+: .*the nearest is `cut-off`")

    def test_an_accepted_unused_rule_is_no_gap_in_coverage(self):
        lines = json_lines({"op": op, "who": "ann"} for op in ("acquire", "release"))
        self.write(mapping(LOCK_RULES + '  \\/ event.op = "drop" /\\ Release(event.who)\n'), {"log": lines})
        words = ["log", "--map", "M.tla", "--strict", "--require-coverage"]
        self.check(2, *words)
        self.check(0, *words, "--accept-doubt", "unused-rule")


if __name__ == "__main__":
    unittest.main()
