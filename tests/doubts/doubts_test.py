"""A doubt has one code in the text, the JSON result, the reports for CI and the manual."""

import json
import re
import unittest
from pathlib import Path

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping

SOURCE = Path(__file__).resolve().parents[2]
STEPS = [{"node": "n", "action": action, "args": {"w": "ann"}} for action in ("Acquire", "Release")]


class Doubts(EvidenceTest):
    def codes(self, exit_code, *options):
        result = self.check_json(exit_code, "t.jsonl", "--spec", "Lock.tla", *options)
        return [(doubt["code"], doubt["fails_strict"]) for doubt in result["doubts"]]

    def test_the_manual_lists_every_code_under_its_class(self):
        table = (SOURCE / "trace/value/doubt_kinds.def").read_text()
        rows = re.findall(r'^KELPIE_DOUBT\(\w+, "([\w-]+)", (\w+),', table, re.MULTILINE)
        sections = re.split(r"\n## (?:The doubts|Advice|Notes)\n", (SOURCE / "docs/doubts.md").read_text())[1:]
        listed = [(code, effect) for section, effect in zip(sections, ("kDoubt", "kAdvice", "kNote"))
                  for cell in re.findall(r"^\| (`.*?) \|", section, re.MULTILINE)
                  for code in re.findall(r"`([\w-]+)`", cell)]
        self.assertGreater(len(rows), 40)
        self.assertCountEqual(listed, rows)

    def test_every_output_has_the_code_and_the_place(self):
        self.write(LOCK, {"t.jsonl": json_lines(STEPS) + '{"node": "n", "act'})
        reports = ["--sarif", "r.sarif", "--markdown", "r.md", "--junit", "r.xml", "--html", "r.html"]
        text = self.check(2, "t.jsonl", "--spec", "Lock.tla", "--strict", "--source-root", ".", *reports)
        self.assertRegex(text, r"warning: t.jsonl:3: .* \[cut-off\]\n  to resolve cut-off: check the trace when")
        for name in reports[1::2]:
            self.assertIn("cut-off", (self.folder / name).read_text().replace("\\", ""), name)
        results = json.loads((self.folder / "r.sarif").read_text())["runs"][0]["results"]
        [warning] = [result for result in results if result["ruleId"] == "warning"]
        self.assertEqual(warning["locations"][0]["physicalLocation"]["region"]["startLine"], 3)
        result = self.check_json(0, "t.jsonl", "--spec", "Lock.tla")
        [doubt] = result["doubts"]
        self.assertEqual((doubt["code"], doubt["file"], doubt["line"]), ("cut-off", "t.jsonl", 3))
        self.assertEqual(result["vacuity"]["unread_fields"], ["cut-off t.jsonl:3"])

    def test_invented_steps_are_doubts(self):
        for line, code in (({**STEPS[1], "node": "m", "causes": [["n", 1, 1]]}, "missing-cause"),
                           ({"node": "n", "kind": "lost", "lost_count": 1}, "lost-events")):
            self.write(LOCK, {"t.jsonl": json_lines([*STEPS, line])})
            self.assertEqual(self.codes(2), [(code, True)])
            self.assertEqual(self.codes(0, "--accept-doubt", code), [(code, False)])

    def test_a_header_overrides_no_model_file_silently(self):
        spec = LOCK["Lock.tla"].replace("VARIABLE", "CONSTANT Users\nLax == FALSE\nASSUME Lax \\in BOOLEAN\nVARIABLE")
        spec = spec.replace('{"ann", "bob", "cy"}', "Users")
        model = LOCK["Lock.cfg"] + 'CONSTANTS Users = {"bob", "ann"} Lax = FALSE\n'
        self.write({"Lock.tla": spec, "Lock.cfg": model})

        def codes(constants, exit_code, *options):
            header = {"header": {"format": "kelpie.trace/1", "constants": constants}}
            self.write({"t.jsonl": json_lines([header, *STEPS])})
            return self.codes(exit_code, "--strict", *options)

        users = {"Users": {"#set": ["ann"]}}
        overridden = [("overridden-model", True)]
        self.assertEqual(codes({"Users": {"#set": ["ann", "bob"]}, "Lax": False}, 0, "--config", "Lock.cfg"), [])
        self.assertEqual(codes({"Lax": True}, 2), overridden)
        self.assertEqual(codes(users, 0), [("header-constant", False)])
        self.assertEqual(codes(users, 2, "--config", "Lock.cfg"), overridden)
        self.write({"Lock.trace.cfg": model})
        self.assertEqual(codes(users, 2), overridden)
        text = self.check(2, "t.jsonl", "--spec", "Lock.tla")
        self.assertIn('overrides Lock.trace.cfg: Users is {"ann"}, not {', text)
        self.assertEqual(codes(users, 0, "--constant", 'Users={"ann", "cy"}'), [])
        self.write({"Lock.trace.cfg": LOCK["Lock.cfg"]})
        self.assertEqual(codes({**users, "Lax": True}, 0), [])

    def test_a_constant_of_the_header_reaches_what_the_model_replaces_by_it(self):
        for guard, replacements in (("x < Max", "Max <- N Top = 0"), ("x < Max", "Max <- Top Top <- N"),
                                    ("x < Limit", "Limit <- N Max = 0 Top = 0"),
                                    (r"x \in Nat", "Nat <- Few Max = 0 Top = 0")):
            self.write({"A.tla": rf"""---- MODULE A ----
                EXTENDS Naturals
                CONSTANTS N, Few, Max, Top
                VARIABLE x
                Limit == 1
                Init == x = 0
                Inc == {guard} /\ x' = x + 1
                Next == Inc
                ====""", "A.cfg": "INIT Init NEXT Next CONSTANTS N = 1 Few = {0} " + replacements})
            for n, steps, exit_code in (0, 1, 1), (3, 3, 0), (3, 4, 1):
                header = {"format": "kelpie.trace/1", "constants": {"N": n, "Few": {"#set": list(range(n))}}}
                self.write({"t.jsonl": json_lines([{"header": header}] + [{"action": "Inc"}] * steps)})
                with self.subTest(replacements=replacements, n=n, steps=steps):
                    self.check(exit_code, "t.jsonl", "--spec", "A.tla")

    def test_a_cause_before_an_assumed_start_is_a_note(self):
        lines = [{**STEPS[0], "seq": 7, "causes": [["m", 0, 4]]}, {**STEPS[1], "seq": 8}]
        self.write(LOCK, {"t.jsonl": json_lines(lines)})
        self.assertEqual(self.codes(0, "--strict", "--start=Init"), [("cause-before-start", False)])

    def test_a_log_that_runs_backwards_is_not_said_to_violate(self):
        lines = [f"2026-03-01T10:00:0{9 - i}Z op={op} who=ann\n" for i, op in enumerate(["release", "acquire"] * 3)]
        self.write(LOCK, mapping(), {"a.log": "".join(lines)})
        text = self.check(2, "a.log", "--map", "M.tla")
        self.assertIn("[runs-backwards]", text)
        self.assertIn("not proved", text)


if __name__ == "__main__":
    unittest.main()
