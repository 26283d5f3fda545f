"""--at never shows the states of an earlier event as those of the event that it was asked for."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

TILL = {
    "Till.tla": r"""---- MODULE Till ----
EXTENDS Naturals
VARIABLE cash
Price == [tea |-> 2, cake |-> 3]
Init == cash = 0
Sell(item) == cash' = cash + Price[item]
Next == \E item \in {"tea", "cake", "soup"} : Sell(item)
Even == cash < 3 ~> cash = 4
====
""",
    "Till.cfg": "INIT Init\nNEXT Next\n",
}
CHECK = ("t.jsonl", "--spec", "Till.tla")


def sell(item):
    return json_lines([{"action": "Sell", "args": {"item": item}}])


class StatesAtTest(EvidenceTest):
    def use(self, second_line):
        self.write(TILL, {"t.jsonl": sell("tea") + second_line + sell("cake") * 3})

    def test_an_error_up_to_the_event_is_reported(self):
        for line in sell("soup"), "{]\n", json_lines([{"action": "Sell", "args": {"price": 1}}]):
            self.use(line)
            error = self.check(3, *CHECK).splitlines()[0]
            for options in ["--at", "2"], ["--at", "5"], ["--at", "5", "--eval", "cash"], ["--at", "5", "--json"]:
                self.assertIn(error, self.check(3, *CHECK, *options))

    def test_an_error_after_the_event_is_not(self):
        self.use(sell("soup"))
        self.assertIn("after event 1: 1 state\n  /\\ cash = 2", self.check(0, *CHECK, "--at", "1"))

    def test_an_error_of_the_mapping_is_reported(self):
        self.write(TILL, mapping('Mapping == event.n > 0 /\\ Sell("tea")', extends="Till"),
                   {"t.log": json_lines({"n": n} for n in (1, "two", 3))})
        self.assertIn("t.log:2", self.check(3, "t.log", "--map", "M.tla", "--at", "3"))

    def test_a_rejected_event_is_named(self):
        self.use(sell("pie"))
        self.assertIn("before event 2, which is refused", self.check(0, *CHECK, "--at", "5"))

    def test_a_violated_liveness_property_rejects_no_event(self):
        self.write(TILL, {"Till.cfg": "INIT Init NEXT Next PROPERTY Even\n",
                          "t.jsonl": sell("tea") + '{"kind":"end"}\n'})
        self.check(1, *CHECK)
        self.assertIn("after event 2: 1 state\n", self.check(0, *CHECK, "--at", "2"))


if __name__ == "__main__":
    unittest.main()
