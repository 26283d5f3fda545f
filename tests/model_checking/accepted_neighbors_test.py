"""An accepted cause hides no other conjunct, no other element and no temporal property."""

import unittest

from evidence_fixture import EvidenceTest, mapping

BANK = r"""---- MODULE Bank ----
EXTENDS Integers
Who == {"ann", "bob"}
VARIABLES cash, open
vars == <<cash, open>>
Init == cash = [w \in Who |-> 5] /\ open = FALSE
Add(w, n) == cash' = [cash EXCEPT ![w] = @ + n] /\ UNCHANGED open
Pay(w, n) == Add(w, -n)
Fine(w, n) == Add(w, -n)
Earn(w, n) == Add(w, n)
Open == open' = TRUE /\ UNCHANGED cash
Audit == open /\ UNCHANGED vars
Next == Open \/ Audit \/ \E w \in Who, n \in 1..50 : Pay(w, n) \/ Fine(w, n) \/ Earn(w, n)
Sound(w) == cash[w] >= 0 /\ cash[w] <= 20
P == %s
====
"""
RULES = r"""Mapping ==
  \/ event.op = "pay" /\ Pay(event.who, event.n)
  \/ event.op = "fine" /\ Fine(event.who, event.n)
  \/ event.op = "earn" /\ Earn(event.who, event.n)
  \/ event.op = "audit" /\ Audit
"""
CHECK = ("bank.log", "--map", "M.tla")
ACCEPTING = (*CHECK, "--accept", "known.txt")
INVARIANTS = (
    r"\A w \in Who : cash[w] >= 0 /\ cash[w] <= 20",
    r"~open => \A w \in Who : Sound(w)",
    r"\A w \in Who : open \/ (cash[w] >= 0 /\ cash[w] <= 20)",
    r"\A w \in Who : LET c == cash[w] IN c >= 0 /\ c <= 20",
    r"LET Ok(w) == cash[w] >= 0 /\ cash[w] <= 20 IN \A v \in Who : Ok(v)",
    r"\A w \in Who : IF open THEN cash[w] = 5 ELSE Sound(w)",
    r"\A w \in Who : CASE open -> TRUE [] OTHER -> Sound(w)",
    r"\A <<w, top>> \in Who \X {20} : cash[w] >= 0 /\ cash[w] <= top",
    r"~\E w \in Who : cash[w] < 0 \/ cash[w] > 20",
    r"LET Low == \A w \in Who : Sound(w) IN Whole:: Low /\ ~open",
    r'Sound("ann") /\ Sound("bob")',
)


def bank(formula, kind="INVARIANT"):
    return {"Bank.tla": BANK % formula, "Bank.cfg": f"INIT Init NEXT Next {kind} P", **mapping(RULES, extends="Bank")}


def log(*steps):
    return {"bank.log": "".join(" ".join(map("=".join, zip(("op", "who", "n"), one.split()))) + "\n" for one in steps)}


class AcceptedTest(EvidenceTest):
    def titles(self, *steps):
        self.write(log(*steps))
        return [cause["title"] for cause in self.check_json(1, *CHECK, "--keep-going")["divergences"]["causes"]]

    def accept(self, titles):
        self.write({"known.txt": "".join(title + "\n" for title in titles)})

    def test_a_later_fault_has_the_title_that_it_has_alone(self):
        for formula in INVARIANTS:
            self.write(bank(formula))
            known = self.titles("pay ann 6")
            for later in ("earn bob 40", "fine bob 6"):
                with self.subTest(formula=formula, later=later):
                    both = known + self.titles(later)
                    self.assertEqual(self.titles("pay ann 6", "earn bob 1", "pay bob 1", later, "earn ann 1"), both)
                    self.accept(known)
                    self.check(1, *ACCEPTING)
                    self.accept(both)
                    self.check(0, *ACCEPTING)

    def test_a_fault_that_lasts_counts_once(self):
        self.write(bank(INVARIANTS[0]))
        self.accept(self.titles("pay ann 6"))
        self.write(log("pay ann 6", "fine ann 1", "earn bob 1"))
        self.check(0, *ACCEPTING)
        self.write(log("pay ann 6", "pay bob 6", "earn ann 1", "fine ann 1"))
        self.check(1, *ACCEPTING)

    def test_the_same_step_breaks_a_neighbor(self):
        for kind, formula in (("INVARIANT", r"\A w \in Who : cash[w] >= 0 /\ cash[w] # -5"),
                              ("PROPERTY", r"[][\A w \in Who : cash'[w] >= 0 /\ cash'[w] > cash[w] - 9]_vars")):
            with self.subTest(formula=formula):
                self.write(bank(formula, kind))
                self.accept(self.titles("pay ann 6"))
                self.check(0, *ACCEPTING)
                self.write(log("pay ann 10"))
                self.check(1, *ACCEPTING)

    def test_a_neighbor_without_a_value_is_not_decided(self):
        self.write(bank(r"\A w \in Who : cash[w] \in 1..5 /\ <<1, 2, 3, 4, 5>>[cash[w]] > 0"))
        self.accept(self.titles("pay ann 6"))
        self.assertIn("[undecided-property]", self.check(2, *ACCEPTING))

    def test_temporal_properties_are_decided(self):
        self.write(bank(r"\A w \in Who : cash[w] < 0 ~> cash[w] >= 0", "PROPERTY"))
        self.accept(self.titles("audit"))
        self.write(log("pay ann 6", "audit", "earn ann 1"))
        self.check(0, *ACCEPTING)
        self.assertIn("property P: satisfied", self.check(0, *ACCEPTING, "--assume-end"))
        self.write(log("pay ann 6", "audit", "earn bob 1"))
        self.assertIn("[open-obligation]", self.check(2, *ACCEPTING))
        self.assertRegex(self.check(1, *ACCEPTING, "--assume-end"), r"(?s)property P: violated.*since .*bank\.log:1")


if __name__ == "__main__":
    unittest.main()
