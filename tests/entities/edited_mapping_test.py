"""A checkpoint goes on after its mapping has gained a declaration that Kelpie asks for, and after no other edit."""

import shutil
import unittest
from pathlib import Path

from entities.entities_test import CHECK, DONE, KEYS, RULES, EntityTest, mapping, stamped

STORED = Path(__file__).parent / "testdata/released_rotated"
NOISE = 'IgnoredLines == event.op \\in {"ship", "deliver", "close", "refund"}\n'
NOISE_IN_LINES = 'IgnoredLines ==\n  \\/ event.op \\in {"ship", "deliver"}\n  \\/ event.op \\in {"close", "refund"}\n'
PING = 'IgnoredLines == event.op = "ping"\n'


class ReleasedCheckpointTest(EntityTest):
    """The checkpoint has the format kelpie.entity_checkpoint/1.5, and the lines that it covers are gone."""

    def resume(self, exit_code, *edits):
        shutil.copytree(STORED, self.folder, dirs_exist_ok=True)
        text = (STORED / "PaymentLog.tla").read_text()
        for old, new in edits:
            self.assertIn(old, text)
            text = text.replace(old, new)
        self.write({"PaymentLog.tla": text})
        return self.check(exit_code, "payments.jsonl", "--map", "PaymentLog.tla", "--resume", "payments.checkpoint")

    def test_it_goes_on_with_added_declarations(self):
        for edits in ([("\n====", "\n" + NOISE + "====")],
                      [("\n====", "\n\n\\* no steps\n" + NOISE_IN_LINES + "\n====")],
                      [("Mapping ==", NOISE + "\nMapping =="),
                       ("VARIABLE event\n", 'VARIABLE event\nOtherLines == "error"\n')],
                      [("\n====", "\n" + NOISE + "===="), ("<<>>", "[clock_error |-> 0]")]):
            with self.subTest(edits=edits):
                self.assertIn("325 entities, 7 violating", self.resume(1, *edits))

    def test_it_refuses_another_rule_or_time(self):
        for edit in (("event.due = 0", "event.due = 1"), ("<<>>", "[time |-> event.ts, clock_error |-> 0]"),
                     ('EntityDone == stage = "settled"\n', ""), ("UnreadFields ==", "Extra == 1 UnreadFields ==")):
            with self.subTest(edit=edit):
                self.assertIn("mapping has changed", self.resume(3, ("\n====", "\n" + NOISE + "===="), edit))


class NewCheckpointTest(EntityTest):
    def save(self, declarations, log_fields="<<>>"):
        first = stamped((0, "a submit"), (1, "b submit"), (2, "a run 1"))
        self.use(KEYS + DONE + declarations, {"t.log": first}, log_fields)
        self.check(0, "t.log", *CHECK, "--checkpoint", "c")
        self.write({"t.log": stamped((3, "a finish"), (4, "ping"), (5, "b finish"))})

    def test_declarations_may_be_replaced(self):
        self.save('IgnoredLines == event.op = "pong"\n', "[time |-> event.ts, clock_error |-> 1]")
        self.use(PING + "\\* a comment\n" + KEYS + DONE, log_fields="[clock_error |-> 0, time |-> event.ts]")
        failures = self.failures(1, "--resume", "c")
        self.assertEqual([(key, line) for key, line, _ in failures], [("b", 3)])

    def test_the_module_of_the_patterns_may_be_added(self):
        self.use("Entities == {event.job}\n" + DONE, "a submit")
        text = (self.folder / "M.tla").read_text().replace(", Kelpie", "")
        self.write({"M.tla": text})
        self.check(0, "t.log", *CHECK, "--checkpoint", "c")
        pasted = 'INSTANCE Kelpie\nIgnoredLines == Matches(event.op, "^p")\n===='
        self.write({"M.tla": text.replace("====", pasted), "t.log": stamped((1, "ping"), (2, "a submit"))})
        self.assertEqual([(key, line) for key, line, _ in self.failures(1, "--resume", "c")], [("a", 2)])

    def test_a_rule_may_not_change(self):
        self.save("")
        self.write(mapping(PING + KEYS + DONE, rules=RULES.replace("Run(event.n)", "\\E n \\in 1..40 : Run(n)")))
        self.assertIn("mapping has changed", self.check(3, "t.log", *CHECK, "--resume", "c"))


if __name__ == "__main__":
    unittest.main()
