"""`diff` finds each change of a line, and no other, in each notation, with and without a mapping."""

import unittest

from diff import till_fixture
from diff.till_fixture import TillTest

MAP = (*till_fixture.MAP, "--show-ignored")


class NotationsTest(TillTest):
    def test_each_change_comes_first_in_each_notation_with_and_without_a_mapping(self):
        causes = {"errors": "higher line: .*gateway is down", "message": "gained .*ledger is down",
                  "lost message": "lost .*mailed", "amount": "higher fee in .*: median",
                  "size": "higher value2 in .*mailed", "lost id": "gained customer in .*: (None|null)",
                  "one id": "gained customer in .*mostly one value", "word": "lost card in .*: amex",
                  "slow": "higher took_ms in", "tail": "higher took_ms in .*95th", "packed": "lost packed in .*: [23]"}
        for form, options in (("text", MAP), ("text", ()), ("json", MAP), ("logfmt", ())):
            self.batch("base", "", form)
            self.run_verb(0, "diff", "--base", "base", "--save-baseline", "b.jsonl", *options)
            for change, cause in causes.items():
                with self.subTest(form=form, options=options, change=change):
                    self.batch("head", change, form)
                    self.assertRegex([*self.findings(*options, base=("--baseline", "b.jsonl")), ""][0], cause)

    def test_the_machine_the_build_and_the_day_are_no_findings(self):
        for form in ("text", "json"):
            self.batch("base", "", form)
            for options in (MAP, ()):
                self.batch("head", "", form)
                found = self.diff(0, *options, *["--strict"] * (not options))
                self.assertRegex(found, r"compared: (bill, )?build, caller, customer, (id|o), pid \[guessed-ids\]")
                self.assertRegex(found, r"ids.*: zone in .* \(z\d+, then z\d+\)")
                self.batch("head", "machine", form)
                self.assertRegex(self.diff(0, *options, "--ignore", "time"), "note: .*heartbeat`.*--same-machine")
                self.assertIn("heartbeat", self.diff(1, *options, "--ignore", "time", "--same-machine"))
        self.assertIn("customer in the line of Pay", self.result(*MAP)["id_fields"])


if __name__ == "__main__":
    unittest.main()
