"""Patterns without special characters select the same lines with and without the evaluator."""

import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping

RULES = r"""Mapping ==
  \/ Matches(event.m, "1") /\ ~Matches(event.m, "not") /\ Acquire(event.who)
  \/ Matches(event.%s, "%s") /\ Release(event.who)
"""


class LiteralPatterns(EvidenceTest):
    def expect(self, exit_code, messages, field="m", pattern="2"):
        lines = [{"who": "ann", **(one if isinstance(one, dict) else {"m": one})} for one in messages]
        self.write(LOCK, mapping(RULES % (field, pattern), extends="Lock, Kelpie"), {"t.log": json_lines(lines)})
        for options in ([], ["--no-caches"]):
            self.check(exit_code, "t.log", "--map", "M.tla", *options)

    def test_lines_with_the_same_fields_take_their_own_rules(self):
        self.expect(0, ["a 1", "b 2", "c 1", "not 1 but 2"])
        self.expect(1, ["a 1", "b 2", "not 1 but 2"])

    def test_a_number_is_searched_as_its_text(self):
        self.expect(0, [10, 20, "a 1", 20, 31, "b 2"])
        self.expect(1, [10, 20, 10, 31])

    def test_a_regular_expression_is_no_literal(self):
        self.expect(0, ["a 1", "b 2", "a 1", "b 3"], pattern="b .")
        self.expect(1, ["a 1", "b 2", "b 3"], pattern="b .")

    def test_each_pattern_searches_its_own_field(self):
        acquire, release = {"m": "1", "k": "0"}, {"m": "0", "k": "2"}
        self.expect(0, [acquire, release, acquire, {"m": "3", "k": "2"}], field="k")
        self.expect(2, [acquire, release, acquire, {"m": "1", "k": "2"}], field="k")  # both rules take the last line
        self.expect(1, [acquire, release, release], field="k")


if __name__ == "__main__":
    unittest.main()
