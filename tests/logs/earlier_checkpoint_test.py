"""A checkpoint without the items that later releases have appended resumes as the whole one does."""

import json
import unittest

from evidence_fixture import EvidenceTest

TANK = {"Tank.tla": """---- MODULE Tank ----
EXTENDS Naturals
VARIABLES level, used
Init == level = 0 /\\ used = 0
Fill == level = 0 /\\ level' = 2 /\\ UNCHANGED used
Use == level > 0 /\\ level' = level - 1 /\\ used' = used + 1
Next == Fill \\/ Use
====
"""}
USE = '{"action": "Use"}\n'
EVENT_COUNT = 36  # a checkpoint stays some events behind the check
CHECK = "t.jsonl", "--spec", "Tank.tla", "--hidden", "Fill"


class EarlierCheckpointTest(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write(TANK, {"t.jsonl": USE * EVENT_COUNT})
        self.check(0, *CHECK, "--checkpoint", "whole", "--checkpoint-every", "0")
        checkpoint = json.loads((self.folder / "whole").read_text())
        side = checkpoint["specs"][0]
        known = side["known"]
        self.assertGreater(len(known["hidden"]), 2)
        known["hidden"] = [step[:5] for step in known["hidden"]]
        known["writings"] = [writing[:9] for writing in known["writings"]]
        del side["audit"], known["coverage_by_candidate"], known["warning_codes"]
        del known["compared_variables"], known["compared_arguments"]
        self.write({"earlier": json.dumps(checkpoint)})

    def test_its_hidden_steps_are_counted(self):
        for name in "whole", "earlier":
            with self.subTest(name):
                self.assertEqual(self.check_json(0, *CHECK, "--resume", name)["hidden_steps"], EVENT_COUNT // 2)

    def test_a_later_violation_has_the_same_explanation(self):
        self.write({"t.jsonl": USE * EVENT_COUNT + '{"action": "Use", "updates": {"used": 0}}\n'})
        whole, earlier = (self.check_json(1, *CHECK, "--resume", name) for name in ("whole", "earlier"))
        self.assertEqual(earlier["failed_at"], EVENT_COUNT + 1)
        self.assertEqual(earlier["explanations"], whole["explanations"])

    def test_a_chain_that_names_a_missing_step_is_refused(self):
        checkpoint = json.loads((self.folder / "earlier").read_text())
        checkpoint["specs"][0]["known"]["hidden"][0][3] = EVENT_COUNT
        self.write({"earlier": json.dumps(checkpoint)})
        self.assertIn("checkpoint-unreadable", self.check(3, *CHECK, "--resume", "earlier"))


if __name__ == "__main__":
    unittest.main()
