"""A baseline that names ignored lines by their first two words finds a new message, and no difference in equal runs."""

import json
import unittest

from evidence_fixture import LOCK, EvidenceTest, mapping

RULES = """Mapping ==
  \\/ Matches(event.text, "INFO took") /\\ Acquire(event.who)
  \\/ Matches(event.text, "INFO gave") /\\ Release(event.who)
"""
LOG = """10:00:01 INFO took who=ann
10:00:02 INFO receipt sent to=c7
10:00:03 ERROR request failed id=4
Traceback (most recent call last):
  File "shop.py", line 3, in send
    mail()
TimeoutError: no answer
10:00:04 INFO gave who=ann
"""
OLDER_KINDS = ['text like "* INFO receipt ..."', 'text like "* ERROR request ..."',
               'text = "Traceback (most recent call last):"', 'text like "File \\"shop.py\\", ..."',
               'text = "    mail()"', 'text = "TimeoutError: no answer"']


class OlderBaseline(EvidenceTest):
    def test_its_kinds_are_matched_with_the_templates(self):
        self.write(LOCK, mapping(RULES, extends="Lock, Kelpie"), {f"runs/{i}.log": LOG for i in range(10)})
        runs = [f"runs/{i}.log" for i in range(10)]
        options = ("--map", "M.tla", "--ignore", "time", "--show-ignored")
        self.run_verb(0, "diff", "--base", *runs, *options, "--save-baseline", "b.jsonl")
        header, *lines = map(json.loads, (self.folder / "b.jsonl").read_text().splitlines())
        del header["templates"], header["digests"], header["ids"]
        [ignored] = [line for line in lines if line[0] == "ignored lines"]
        [receipts] = [outcome for outcome in ignored[1:] if "receipt" in outcome[0]]
        ignored[1:] = [one for one in ignored[1:] if one[0] == "(none)"]
        ignored += [[kind, *receipts[1:]] for kind in OLDER_KINDS]
        self.write({"b.jsonl": "".join(json.dumps(line) + "\n" for line in [header, *lines])})
        compare = ("diff", "--baseline", "b.jsonl", "--head", *runs, *options, "--strict")
        self.assertIn("first two words", self.run_verb(0, *compare))
        self.write({run: LOG.replace("receipt sent", "disk full") for run in runs})
        self.assertIn("disk full", self.run_verb(1, *compare))


if __name__ == "__main__":
    unittest.main()
