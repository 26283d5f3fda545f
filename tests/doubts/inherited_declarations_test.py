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

    def test_an_end_is_no_other_line(self):
        fields = '[kind |-> IF event.op = "stop" THEN "end" ELSE "step"]'
        self.write(LOCK, OUTER, mapping(LOCK_RULES + 'OtherLines == "error"', fields),
                   {"log": json_lines([TWO_HOLDERS[0], {"op": "stop"}])})
        self.check(0, "log", "--map", "Outer.tla", "--require-end")

    def test_entities(self):
        self.assert_exit_code(0, "Entities == {event.who}", TWO_HOLDERS)

    def test_unlogged_actions(self):
        strict = "--strict", "--accept-doubt", "unused-rule"
        self.assert_exit_code(2, "", TWO_HOLDERS[:1], *strict)
        self.assert_exit_code(0, 'Unlogged == {"Release"}', TWO_HOLDERS[:1], *strict)

    def test_the_specification_and_the_model_file_are_inherited(self):
        self.write(LOCK, OUTER, mapping(LOCK_RULES + 'NotAnn == holder # "ann"'), {"log": json_lines(TWO_HOLDERS[:1])},
                   {"Child.tla": "---- MODULE Child ----\nEXTENDS M\n====\n",
                    "Grandchild.tla": "---- MODULE Grandchild ----\nEXTENDS Child\n====\n"})
        for exit_code, files in (0, {}), (1, {"M.cfg": "INVARIANT NotAnn\n"}):
            self.write(files)
            for module in "Outer.tla", "Child.tla", "Grandchild.tla":
                self.check(exit_code, "log", "--map", module)
                self.check(exit_code, "log", "--map", module, "--spec", "Lock.tla")
        self.write({"Child.cfg": LOCK["Lock.cfg"]})
        self.assertIn("M.cfg lists NotAnn", self.check(1, "log", "--map", "Grandchild.tla"))
        self.check(0, "log", "--map", "Grandchild.tla", "--config", "Child.cfg")

    def test_a_module_may_share_some_rules(self):
        self.write(LOCK, mapping('Shared == event.op = "acquire" /\\ Acquire(event.who)'),
                   {"Outer.tla": OUTER["Outer.tla"].replace("====", 'Mapping == Shared \\/ (event.op = "release" /\\ '
                                                            'Release(event.who))\n====')})
        for exit_code, between in (1, []), (0, [{"op": "release", "who": "ann"}]):
            self.write({"log": json_lines([TWO_HOLDERS[0], *between, TWO_HOLDERS[1]])})
            self.check(exit_code, "log", "--map", "Outer.tla", "--spec", "Lock.tla")

    def test_a_definition_of_the_specification_declares_nothing(self):
        self.write(LOCK, OUTER, mapping(), {"log": json_lines(TWO_HOLDERS)})
        self.write({"Lock.tla": LOCK["Lock.tla"].replace("====", HIDDEN + "====")})
        self.check(1, "log", "--spec", "Lock.tla", "--map", "Outer.tla")

    def test_a_hidden_that_is_no_record_stays_an_ordinary_definition(self):
        self.write(LOCK, OUTER, mapping(LOCK_RULES + 'Hidden == {"cy"}'), {"log": json_lines(TWO_HOLDERS[:1])})
        self.check(0, "log", "--spec", "Lock.tla", "--map", "Outer.tla")


if __name__ == "__main__":
    unittest.main()
