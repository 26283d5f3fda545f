"""The specification that is named is the one that is checked: instances, switches and replaced specifications."""

import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines

DOOR = {"Door.tla": """---- MODULE Door ----
VARIABLE open
Remote == FALSE
ASSUME Remote \\in BOOLEAN
Checked == TRUE
Shut == Checked => ~open
Init == open = FALSE
Push == ~Remote /\\ open' = ~open
Buzz == Remote /\\ open' = ~open
Next == Push \\/ Buzz
====
"""}


def trace(specs, events, **constants):
    return {"t.jsonl": json_lines([{"header": {"format": "kelpie.trace/1", "specs": specs, "constants": constants}},
                                   *events])}


def locks(*steps):
    return trace(["Lock@a", "Lock@b"], [{"spec": "Lock@" + lock, "action": action, "args": [who]}
                                        for lock, action, who in steps])


class NamedSpecsTest(EvidenceTest):
    def test_each_instance_is_a_behavior_of_its_own(self):
        good = [("a", "Acquire", "ann"), ("b", "Acquire", "bob"), ("a", "Release", "ann"), ("b", "Release", "bob")]
        self.write(LOCK, locks(*good))
        for options in ([], ["--spec", "Lock.tla"], ["--spec", "."]):
            self.assertEqual(self.check(0, "t.jsonl", "--strict", *options).count("conforms to Lock\n"), 2)
        self.check(0, "t.jsonl", "--witness", "w.jsonl")
        self.run_verb(0, "recheck", "w.jsonl")
        self.write(locks(*good * 5000, ("b", "Release", "bob")))
        self.assertIn("t.jsonl@b: Lock violated", self.check(1, "t.jsonl", "--spec", "Lock.tla"))
        self.assertEqual(self.check_json(0, "t.jsonl", "--spec", "Lock.tla@a")["instance"], "a")
        self.assertIn("kelpie init", self.check(3, "t.jsonl", "--spec", "Lock.tla@c"))

    def test_an_instance_that_the_header_lacks_is_not_ignored(self):
        self.write(LOCK, locks(("a", "Acquire", "ann"), ("b", "Acquire", "ann"), ("c", "Release", "ann")))
        self.assertIn("Lock@c", self.check(3, "t.jsonl"))

    def test_a_header_sets_a_switch(self):
        for action, constants, exit_code in (("Push", {}, 0), ("Buzz", {}, 1), ("Buzz", {"Remote": True}, 0),
                                             ("Push", {"Remote": True}, 1), ("Push", {"Remote": 1}, 3),
                                             ("Push", {"Init": True}, 3)):
            with self.subTest(action=action, constants=constants):
                self.write(DOOR, trace(["Door"], [{"action": action}], **constants))
                self.check(exit_code, "t.jsonl", "--strict")

    def test_the_report_names_a_switch(self):
        self.write(DOOR, trace(["Door"], [{"action": "Buzz"}], Remote=True))
        self.assertRegex(self.check(0, "t.jsonl"), "switches .*header.*: Remote\n")

    def test_a_header_cannot_replace_an_invariant(self):
        self.write(DOOR, {"Door.cfg": "INIT Init NEXT Next INVARIANT Remote"},
                   trace(["Door"], [{"action": "Buzz"}], Remote=True))
        self.assertIn("unknown-constant", self.check(3, "t.jsonl"))

    def test_a_header_sets_no_definition_that_the_specification_does_not_offer(self):
        self.write(DOOR, {"Door.cfg": "INIT Init NEXT Next INVARIANT Shut"}, trace(["Door"], [{"action": "Push"}]))
        self.check(1, "t.jsonl")
        self.write(trace(["Door"], [{"action": "Push"}], Checked=False))
        self.assertIn("unknown-constant", self.check(3, "t.jsonl"))

    def test_a_replaced_specification_is_a_doubt(self):
        self.write(DOOR, {"Old.tla": "---- MODULE Old ----\n====\n",
                          "Door.trace.cfg": "\\* REPLACES Old\nINIT Init NEXT Next"},
                   trace(["Door"], [{"action": "Push"}]))
        self.assertRegex(self.check(2, "t.jsonl", "--spec", "Old.tla"), r"no events of Old.*\[replaced-spec]")
        self.check(0, "t.jsonl", "--spec", "Old.tla", "--accept-doubt", "replaced-spec")
        self.check(0, "t.jsonl", "--spec", "Door.tla", "--strict")


if __name__ == "__main__":
    unittest.main()
