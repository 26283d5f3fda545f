"""Finished entities take a line about all entities together, and each keeps its own values."""

import json
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

VISIT = r"""---- MODULE Visit ----
EXTENDS Naturals
VARIABLES live, sent, epoch
Init == live = "no" /\ sent = 0 /\ epoch = 0
Leave(n) == live = "no" /\ live' = "left" /\ sent' = n /\ UNCHANGED epoch
Bill(n, e) == sent = n /\ epoch = e /\ UNCHANGED <<live, sent, epoch>>
Reload == epoch' = epoch + 1 /\ UNCHANGED <<live, sent>>
Maybe == epoch' \in {epoch, epoch + 1} /\ UNCHANGED <<live, sent>>
Halve == sent' = sent \div 20 /\ UNCHANGED <<live, epoch>>
Audit == sent # 7 /\ UNCHANGED <<live, sent, epoch>>
Scan == epoch' = epoch + 2 /\ UNCHANGED <<live, sent>>
Next == Reload \/ Maybe \/ Halve \/ Audit \/ (sent # 8 /\ Scan) \/ \E n \in Nat : Leave(n) \/ \E e \in Nat : Bill(n, e)
TypeOK == sent \in Nat /\ epoch \in Nat
Mixed == sent = 9 => epoch < 2
Stepwise == [][sent = 10 => epoch' < 2]_epoch
====
"""
RULES = r"""Entities == IF event.id = 0 THEN AllEntities ELSE {event.id}
EntityDone == live = "left"
Mapping == \/ event.op = "leave" /\ Leave(event.id)
           \/ event.op = "bill" /\ Bill(event.n, event.e)
           \/ event.op = "reload" /\ Reload
           \/ event.op = "guarded" /\ sent # 11 /\ Reload
           \/ event.op = "maybe" /\ Maybe
           \/ event.op = "halve" /\ Halve
           \/ event.op = "audit" /\ Audit
           \/ event.op = "scan" /\ Scan
"""
IDS = range(1, 61)
LEAVES = [{"op": "leave", "id": i} for i in IDS]


def for_all(words):
    return [{"op": word, "id": 0} for word in words.split()]


def bills(epoch, divisor=1):
    """Only the bill of visit 5 is wrong."""
    return [{"op": "bill", "id": i, "n": i // divisor + (i == 5), "e": epoch} for i in IDS]


class Groups(EvidenceTest):
    def failed(self, lines, *options, config="", exit_code=1):
        self.write(mapping(RULES, extends="Visit, Kelpie"), {"Visit.tla": VISIT, "t.log": json_lines(lines)},
                   {"Visit.cfg": f"INIT Init\nNEXT Next\nINVARIANT TypeOK\n{config}\n"})
        self.check(exit_code, "t.log", "--map", "M.tla", "--jobs", "1", "--write-failures", "failures", *options)
        return [json.loads(line)["entity"] for line in (self.folder / "failures").read_text().splitlines()]

    def test_each_entity_gets_its_own_values_back(self):
        self.assertEqual(self.failed(LEAVES + for_all("reload reload") + bills(2)), ["5"])
        self.assertEqual(self.failed(LEAVES[:30] + for_all("reload") + LEAVES[30:] + for_all("maybe") + bills(2)),
                         ["5"])

    def test_groups_that_have_become_equal_go_on_as_one(self):
        self.assertEqual(self.failed(LEAVES + for_all("reload halve reload reload") + bills(3, 20)), ["5"])

    def test_whatever_reads_a_variable_sees_the_value_of_each_entity(self):
        for word, config, key in (("audit", "", "7"), ("scan", "", "8"), ("reload", "INVARIANT Mixed", "9"),
                                  ("reload", "PROPERTY Stepwise", "10"), ("guarded", "", "11")):
            with self.subTest(key):
                self.assertEqual(self.failed(LEAVES + for_all("reload " + word), config=config), [key])

    def test_a_checkpoint_has_the_values_of_each_entity(self):
        first = LEAVES + for_all("reload")
        self.failed(first, "--checkpoint", "c", exit_code=0)
        self.assertEqual(self.failed(first + for_all("reload") + bills(2), "--resume", "c"), ["5"])


if __name__ == "__main__":
    unittest.main()
