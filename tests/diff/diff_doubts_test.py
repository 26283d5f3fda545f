"""With no flags, a doubt removes the verdict of each kind of comparison, and the printed remedy restores it."""

import json
import random
import re
import unittest
from datetime import datetime, timedelta

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping

SETS = ("diff", "--base", "base", "--head", "head")
LOG = "op=acquire who=ann\nop=release who=ann\n"
LOSSY = LOG.replace("\n", "\nimuxsock lost 3 messages\n", 1)
MAPPING = mapping(LOCK_RULES + 'IgnoredLines == "op" \\notin DOMAIN event\n')


class DoubtsTest(EvidenceTest):
    def batch(self, name, slowness):
        for run in range(10):
            numbers = random.Random(f"{name} {run}")
            now, lines = datetime(2031, 3, 1 + len(name), 9, run), []
            for _ in range(20):
                parcel = f"p{numbers.getrandbits(32):08x}"
                for step, ms in ("weighed", 8), ("labelled", 21), ("sorted", 13), ("loaded", 34), ("sent", 11):
                    now += timedelta(milliseconds=slowness * ms * numbers.uniform(0.95, 1.05))
                    lines.append(f"{now.isoformat(timespec='microseconds')}Z INFO {step} parcel={parcel}\n")
            self.write({f"{name}/{run}/a.log": "".join(lines)})

    def assert_in_doubt(self, code, *words):
        """Every output says so, and the option that the text names is returned."""
        text = self.run_verb(2, *words, "--html", "page.html", "--save-json", "result.json")
        result = json.loads((self.folder / "result.json").read_text())
        [cure] = {one["hint"] for one in result["warnings"] if one["code"] == code and one["class"] == "doubt"}
        self.assertEqual(result["result"], "inconclusive")
        self.assertRegex(text.splitlines()[0], "inconclusive|not known")
        self.assertIn(f"to resolve {code}: {cure}", text)
        self.assertIn(cure.split(";")[0], (self.folder / "page.html").read_text())
        self.assertIn(cure.split(";")[0], self.run_verb(2, "report", "result.json"))
        return re.search(r"--accept-doubt \S+$", text, re.MULTILINE)[0].split()

    def test_a_head_that_is_slower_everywhere(self):
        self.batch("base", 1)
        self.batch("head", 1)
        self.run_verb(0, *SETS)
        self.batch("head", 3)
        self.run_verb(0, *SETS, *self.assert_in_doubt("slower-machine", *SETS))
        self.run_verb(1, *SETS, "--same-machine")
        self.run_verb(0, *SETS, "--ignore", "time")
        for slowness, exit_code in (3, 0), (1, 2):
            self.batch("again", slowness)
            self.run_verb(exit_code, *SETS, "--noise", "again")

    def test_lost_lines_may_hide_or_make_a_difference(self):
        self.write(LOCK, MAPPING, {"whole.log": LOG, "lossy.log": LOSSY, "longer.log": LOG * 2})
        for other, exit_code in ("whole.log", 0), ("longer.log", 1):
            words = ("diff", other, "lossy.log", "--map", "M.tla")
            self.run_verb(exit_code, *words, *self.assert_in_doubt("lost-lines", *words))

    def test_revisions_weigh_the_doubts_of_their_checks(self):
        self.write(LOCK, MAPPING, {"lossy.log": LOSSY})
        words = ("diff", "--base-spec", "Lock.tla", "--head-spec", "Lock.tla", "--map", "M.tla", "lossy.log")
        self.assertIn("no verdict changes", self.run_verb(0, *words, *self.assert_in_doubt("lost-lines", *words)))

    def test_a_base_in_doubt_is_not_saved(self):
        self.write({f"base/{run}/a.log": LOSSY for run in range(5)})
        words = ("diff", "--base", "base", "--save-baseline", "kept.jsonl")
        self.assertIn("to resolve lost-lines", self.run_verb(2, *words))
        self.assertFalse((self.folder / "kept.jsonl").exists())
        self.run_verb(0, *words, "--accept-doubt", "lost-lines")
        self.assertTrue((self.folder / "kept.jsonl").exists())

    def test_only_times_that_no_execution_repeats_show_a_copy(self):
        steps = [{"op": op, "who": "ann"} for op in ("acquire", "release")]
        for times, log_fields, exit_code in (
                (None, "<<>>", 0),
                ((10, 25), "[time |-> event.at]", 0),
                (("2031-03-01T09:00:00Z",) * 2, "<<>>", 0),
                (("2031-03-01T09:00:00.417Z", "2031-03-01T09:00:00.692Z"), "<<>>", 2),
                ((1930122000417, 1930122000692), "[time |-> event.at]", 2)):
            with self.subTest(times):
                log = json_lines([{"at": at, **step} for at, step in zip(times, steps)] if times else steps)
                self.write(LOCK, mapping(log_fields=log_fields),
                           {f"{side}/{run}/a.jsonl": log for side in ("base", "head") for run in range(5)})
                for words in SETS, ("diff", "base/0", "head/0"):
                    self.assertEqual("[same-runs]" in self.run_verb(exit_code, *words, "--map", "M.tla"), exit_code > 0)

    def test_two_runs_need_a_rule_or_a_declaration_for_each_line(self):
        self.write(LOCK, mapping(), {"a.log": LOG + "op=ping\n", "b.log": LOG + "op=steal who=bob\n"})
        refusal = self.run_verb(3, "diff", "a.log", "b.log", "--map", "M.tla")
        for text in "ping", "steal", "IgnoredLines ==":
            self.assertIn(text, refusal)
        self.write({f"{side}/{run}/a.log": LOG + more for run in range(6)
                    for side, more in (("base", ""), ("head", "op=steal who=bob\n"))})
        self.assertRegex(self.run_verb(1, *SETS, "--map", "M.tla", "--show-ignored"), "gained .*steal")

    def test_the_verbs_that_only_read(self):
        event = {"action": "Acquire", "args": {"w": "ann"}}
        self.write({"run/n.jsonl": json_lines([event]), "other/n.jsonl": json_lines([event]),
                    "run/more/n.jsonl": json_lines([event]), "lossy.log": LOSSY})
        for command in ("trace cat run", "trace stats run", "trace verify run", "trace merge run -o -",
                        "trace convert run copy", "diff run other", "lines lossy.log"):
            with self.subTest(command):
                text = self.run_verb(2, *command.split())
                [code] = re.findall(r"(?m)^to resolve (\S+): ", text)
                self.assertIn(f"--accept-doubt {code}\n", text)
                self.assertIn("(accepted)", self.run_verb(0, *command.split(), "--accept-doubt", code))


if __name__ == "__main__":
    unittest.main()
