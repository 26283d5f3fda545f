"""A mapping inherits the declarations of a mapping that it extends, and none from the specification."""

import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping

OUTER = {"Outer.tla": "---- MODULE Outer ----\nEXTENDS Lock, M\n====\n"}
TWO_HOLDERS = [{"op": "acquire", "who": "ann"}, {"op": "acquire", "who": "bob"}]
HIDDEN = "Hidden == [Release |-> 1]\n"


class InheritedDeclarations(EvidenceTest):
    def assert_exit_code(self, exit_code, declarations, log, *options):
        with self.subTest(declarations):
            self.write(LOCK, OUTER, mapping(LOCK_RULES + declarations), {"log": json_lines(log)})
            for module in "M.tla", "Outer.tla":
                self.check(exit_code, "log", "--spec", "Lock.tla", "--map", module, *options)

    def test_hidden_steps(self):
        self.assert_exit_code(1, "", TWO_HOLDERS)
        self.assert_exit_code(0, HIDDEN, TWO_HOLDERS)
        self.assert_exit_code(1, HIDDEN + 'HiddenStep == Release("cy")', TWO_HOLDERS)

    def test_the_first_state(self):
        self.assert_exit_code(0, "", TWO_HOLDERS[:1])
        self.assert_exit_code(1, 'LogInit == holder = "cy"', TWO_HOLDERS[:1])

    def test_entities(self):
        self.assert_exit_code(0, "Entities == {event.who}", TWO_HOLDERS)

    def test_unlogged_actions(self):
        strict = "--strict", "--accept-doubt", "unused-rule"
        self.assert_exit_code(2, "", TWO_HOLDERS[:1], *strict)
        self.assert_exit_code(0, 'Unlogged == {"Release"}', TWO_HOLDERS[:1], *strict)

    def test_a_definition_of_the_specification_declares_nothing(self):
        self.write(LOCK, OUTER, mapping(), {"log": json_lines(TWO_HOLDERS)})
        self.write({"Lock.tla": LOCK["Lock.tla"].replace("====", HIDDEN + "====")})
        self.check(1, "log", "--spec", "Lock.tla", "--map", "Outer.tla")

    def test_a_hidden_that_is_no_record_stays_an_ordinary_definition(self):
        self.write(LOCK, OUTER, mapping(LOCK_RULES + 'Hidden == {"cy"}'), {"log": json_lines(TWO_HOLDERS[:1])})
        self.check(0, "log", "--spec", "Lock.tla", "--map", "Outer.tla")


if __name__ == "__main__":
    unittest.main()
