"""A mapping's formula without a value proves no violation, also where only the solver can follow the states."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

CLOCK = r"""---- MODULE Clock ----
EXTENDS Integers
VARIABLES now, n
Init == now = 0 /\ n = 0
Tick(t) == t > now /\ now' = t /\ UNCHANGED n
Count == n' = n + 1 /\ UNCHANGED now
Next == Count \/ \E t \in Nat : Tick(t)
====
"""
AFTER_AN_OPEN_STEP = r"Mapping == IF event.i = 1 THEN Next ELSE Count /\ now > LineTime"
# Each pair has declarations that a line with a stamp satisfies, and a conjunct that makes them reject it.
CASES = (
    ("Mapping == Tick(now + LineTime)", r" /\ now' = now"),
    (r"Mapping == Tick(IF LineTime > now THEN LineTime ELSE now) \cdot Count", r" /\ n' = n"),
    (r"Mapping == Next /\ now' > LineTime", r" /\ n' > n"),
    ("IsLate(t) == t > LineTime\nMapping == Next /\\ IsLate(now')", r" /\ n' > n"),
    (AFTER_AN_OPEN_STEP, r" /\ n > 0"),
    ("Entities == {1}\nEntityStart == LineNumber < 9999 /\\ n = 7 /\\ now \\in Nat /\\ now > LineTime\n"
     "Mapping == Count /\\ n > 6",
     r" /\ now = 0"),
)


class MissingStamp(EvidenceTest):
    def use(self, declarations, lines):
        self.write({"Clock.tla": CLOCK, "Clock.cfg": "INIT Init NEXT Next\n", "t.log": json_lines(lines)},
                   mapping(declarations, "<<>>", "Clock, Kelpie, TLC"))

    def report(self, exit_code, declarations, has_stamps):
        self.use(declarations, [{"i": i, **({"ts": f"2025-03-01T00:00:0{i}Z"} if has_stamps else {})} for i in (1, 2)])
        return self.check(exit_code, "t.log", "--map", "M.tla")

    def test_a_line_without_a_stamp_is_no_violation(self):
        """After an open step, the error shows only in the sample of states that is followed, which proves nothing."""
        for declarations, _ in CASES:
            with self.subTest(declarations):
                self.report(2 if declarations == AFTER_AN_OPEN_STEP else 3, declarations, has_stamps=False)

    def test_the_error_names_the_one_line_of_a_long_log_that_lacks_a_stamp(self):
        lines = [{"i": i, "ts": f"2025-03-01T00:{i // 60:02}:{i % 60:02}Z"} for i in range(1, 1001)]
        del lines[899]["ts"]
        for declarations in "Mapping == Tick(LineTime)", r"Mapping == Tick(LineTime) \cdot Count":
            self.use(declarations, lines)
            self.assertIn("t.log:900", self.check(3, "t.log", "--map", "M.tla"))

    def test_the_error_says_what_the_line_lacks(self):
        for declarations in CASES[0][0], CASES[-1][0].replace(r"now \in Nat /\ now >", "now ="):
            self.assertRegex(self.report(3, declarations, has_stamps=False),
                             r"error\[evaluation-assert]: .*no time stamp.*LineTime")

    def test_a_line_with_a_stamp_gets_its_verdict(self):
        for declarations, conjunct in CASES:
            with self.subTest(declarations):
                self.report(0, declarations, has_stamps=True)
                self.report(1, declarations + conjunct, has_stamps=True)

    def test_an_assertion_of_the_mapping_is_an_error_only_if_no_step_satisfies_it(self):
        rule = r'''Mapping == Next /\ n' = n /\ Assert(now' {} 5000, "out of range")'''
        self.report(0, rule.format(">"), has_stamps=False)
        self.assertIn("out of range", self.report(3, rule.format("< -"), has_stamps=False))


if __name__ == "__main__":
    unittest.main()
