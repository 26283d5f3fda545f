"""The text of a violation leaves out the repairs that say nothing about the run."""

import unittest

from evidence_fixture import EvidenceTest, json_lines

SPEC = r"""---- MODULE S ----
EXTENDS Naturals
VARIABLES count, pings
Init == count = 0 /\ pings = 0
Add(n) == n = count + 1 /\ count' = n /\ UNCHANGED pings
Ping == pings' = pings + 1 /\ UNCHANGED count
Next == Ping \/ \E n \in 1..9 : Add(n)
====
"""
MAPPING = r"""---- MODULE M ----
EXTENDS S, Kelpie
VARIABLE event
LogFields == [clock_error |-> 0]
Mapping == \/ Matches(event.text, "one") /\ Add(1)
           \/ Matches(event.text, "two") /\ Add(2)
           \/ Matches(event.text, "ping") /\ Ping
====
"""


class RepairLinesTest(EvidenceTest):
    def report(self, numbers, *options):
        self.write({"S.tla": SPEC, "S.cfg": "INIT Init\nNEXT Next\n",
                    "t.jsonl": json_lines({"action": "Add", "args": {"n": n}} for n in numbers)})
        return self.check(1, "t.jsonl", "--spec", "S.tla", *options)

    def test_another_action_yields_to_a_repair_that_explains_later_events(self):
        text = self.report([1, 7, 3, 4])
        self.assert_wording(text, "accepted if", " n ", "2", "7")
        self.assertNotIn("it were Ping", text)
        self.assertIn("more; --json lists all", text)
        self.assertIn("it were Ping", self.report([1, 7, 3, 4], "--json"))

    def test_it_also_yields_if_it_explains_some_of_them(self):
        self.write({"S.tla": SPEC, "S.cfg": "INIT Init\nNEXT Next\n", "t.jsonl": json_lines(
            [{"action": "Add", "args": {"n": 7}}, {"action": "Ping"}, {"action": "Add", "args": {"n": 2}}])})
        self.assertNotIn("it were Ping", self.check(1, "t.jsonl", "--spec", "S.tla"))
        self.assertIn("it were Ping", self.check(1, "t.jsonl", "--spec", "S.tla", "--json"))

    def test_it_is_shown_if_no_repair_explains_more(self):
        self.assert_wording(self.report([1, 7]), "accepted if", "Ping")

    def test_a_step_that_another_process_logs_much_later_is_not_only_called_unreported(self):
        def line(second, action):
            return f"2026-01-01 09:00:{second:02},000 {action}\n"

        self.write({"S.tla": SPEC, "S.cfg": "INIT Init\nNEXT Next\n", "M.tla": MAPPING,
                    "run/a.log": line(1, "two") + "".join(line(2 + i, "ping") for i in range(12)),
                    "run/b.log": line(30, "one")})
        text = self.check(1, "run", "--map", "M.tla")
        self.assert_wording(text, "accepted if", "Add(n = 1)")
        self.assert_wording(text, "hint:", "unreported")
        self.write({"run/a.log": line(31, "ping") + line(32, "two"), "run/b.log": line(30, "ping")})
        text = self.check(1, "run", "--map", "M.tla")
        self.assert_wording(text, "accepted if", "Add(n = 1)")
        self.assertNotIn("hint: search", text)


class WorkLimitTest(EvidenceTest):
    def test_the_search_for_a_record_may_reach_its_limit_anywhere(self):
        self.write({"S.cfg": "INIT Init NEXT Next INVARIANT AllGood", "S.tla": r"""---- MODULE S ----
            EXTENDS Naturals
            VARIABLE items
            Init == items = {}
            Add(x) == items' = items \cup {x}
            Next == \E x \in [id : Nat, price : Nat, size : Nat, ok : BOOLEAN] : Add(x)
            AllGood == {x \in items : ~x.ok} = {}
            ===="""})
        for count, limit in (60, 500_000), (100, 2_000_000), (200, 5_000_000), (300, 20_000_000):
            items = ({"id": i, "price": i % 7, "size": 1, "ok": i < count} for i in range(1, count + 1))
            self.write({"t.jsonl": json_lines({"action": "Add", "args": {"x": item}} for item in items)})
            with self.subTest(count):
                self.assertRegex(self.check(1, "t.jsonl", "--spec", "S.tla", "--max-explain", str(limit)),
                                 r"repairs .*--max-explain \[incomplete-report]")


class BoundArgumentTest(EvidenceTest):
    def test_the_set_of_an_action_lacks_the_logged_element(self):
        for binder in (r"j \in jobs[1]", r"n \in 1..2, j \in jobs[1]", r"i, j \in jobs[1]"):
            self.write({"S.tla": rf"""---- MODULE S ----
                EXTENDS Naturals
                VARIABLE jobs
                Init == jobs = <<{{}}>>
                Put == \E j \in 1..5 : jobs' = <<jobs[1] \cup {{j}}>>
                Run == /\ jobs # <<>>
                       /\ \E {binder} : jobs' = <<jobs[1] \ {{j}}>>
                Next == Put \/ Run \/ UNCHANGED jobs
                ====""", "t.jsonl": json_lines({"action": action, "args": {"j": job}}
                                               for action, job in (("Put", 1), ("Run", 1), ("Put", 2), ("Run", 1)))})
            text = self.check(1, "t.jsonl", "--spec", "S.tla")
            self.assertIn("1 is not in jobs[1]: removed by event 2", text)
            text = self.check(1, "t.jsonl", "--spec", "S.tla", "--json")
            self.assert_wording(text, "Put", "logged arguments")
            self.assertNotIn("it were Next", text)


if __name__ == "__main__":
    unittest.main()
