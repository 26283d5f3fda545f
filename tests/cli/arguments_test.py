"""Every argument of `check` is used or refused, wherever it stands."""

import json
import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping, run_verb

GOOD = json_lines({"node": "n", "action": action, "args": {"w": "ann"}} for action in ("Acquire", "Release"))
BAD = json_lines({"node": "n", "action": "Acquire", "args": {"w": who}} for who in ("ann", "bob"))


def renamed(name, folder=""):
    return {folder + file.replace("Lock", name): text.replace("Lock", name) for file, text in LOCK.items()}


class Arguments(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(LOCK, renamed("Other"), renamed("Third", "lib/"),
                   {"good/n.jsonl": GOOD, "bad/n.jsonl": BAD, "good.jsonl": GOOD, "bad.jsonl": BAD})

    def checked(self, *arguments):
        checks = json.loads(run_verb(self.folder, "check", *arguments, "--json").stdout)["checks"]
        return [(check["trace"], check["spec"], check["verdict"]) for check in checks]

    def test_a_trace_after_the_value_of_a_list_option_is_checked(self):
        for options in (["--spec", "Lock.tla"], ["--spec=Lock.tla"], ["--spec", "Lock.tla", "--library", "lib"],
                        ["--spec", "Lock.tla", "--hidden", "Acquire"]):
            for bad in ("bad", "bad.jsonl"):
                with self.subTest(options=options, bad=bad):
                    self.assertEqual(self.checked("good", *options, bad),
                                     [("good", "Lock", "conforms"), (bad, "Lock", "violates")])

    def test_options_may_come_first(self):
        self.write(mapping(), {"a.log": "op=acquire who=ann\n"})
        self.check(0, "--spec", "Lock.tla", "good.jsonl")
        self.check(0, "--map", "M.tla", "a.log")
        self.check(1, "--spec", "Lock.tla", "-", input=BAD)

    def test_an_option_still_takes_several_values(self):
        self.assertEqual(self.checked("--spec", "Lock.tla", "Other.tla", "good"),
                         [("good", "Lock", "conforms"), ("good", "Other", "conforms")])
        self.check(0, "bad", "--spec", "Lock.tla", "--hidden", "Acquire", "Release:2")
        self.assertIn("no event for Third", self.check(0, "good", "--spec", "Lock.tla", "lib"))

    def test_a_run_may_hold_a_copy_of_its_specification(self):
        self.write(renamed("Lock", "bad/"))
        self.check(1, "--spec", "bad/Lock.tla", "bad")

    def test_a_folder_with_traces_and_other_modules_is_refused(self):
        self.write(renamed("Third", "bad/"))
        self.assert_wording(self.check(3, "good", "--spec", "Lock.tla", "bad"), "bad: error")

    def test_a_folder_of_specifications_without_one_is_refused(self):
        text = self.check(3, "good", "--spec", "Lock.tla", "--spec", "bad")
        self.assertIn("a folder of --spec has no specification", text)

    def test_a_mapping_that_no_check_would_use_is_refused(self):
        text = mapping(log_fields=None)["M.tla"]
        self.write({"M.tla": text, "Twin.tla": text.replace("MODULE M", "MODULE Twin"),
                    "Far.tla": text.replace("MODULE M", "MODULE Far").replace("Lock", "Other"),
                    "a.log": "op=acquire who=ann\n"})
        self.check(0, "a.log", "--spec", "Lock.tla", "--map", "M.tla")
        self.check(3, "a.log", "--spec", "Lock.tla", "--map", "M.tla", "Twin.tla")
        self.check(3, "a.log", "--spec", "Lock.tla", "--map", "M.tla", "Far.tla")


if __name__ == "__main__":
    unittest.main()
