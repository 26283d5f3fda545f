"""Histories with many timeouts are decided within few cuts, also if a mapping has one branch for each result."""

import random
import unittest

from evidence_fixture import EvidenceTest, json_lines

QUEUE = r"""VARIABLE q
Init == q = <<>>
Push(j) == q' = Append(q, j)
Pop(j) == q # <<>> /\ j = Head(q) /\ q' = Tail(q)
Empty == q = <<>> /\ UNCHANGED q
Next == Empty \/ \E j \in 1..999 : Push(j) \/ Pop(j)""", r"""
  \/ event.op = "push" /\ Push(event.job) /\ Len(q') = event.n
  \/ event.op = "pop" /\ IF event.job = 0 THEN Empty ELSE Pop(event.job)"""

BANK = r"""VARIABLE bal
Init == bal = [a \in 1..4 |-> 1000]
Transfer(a, b, m) == bal[a] >= m /\ bal' = [bal EXCEPT ![a] = @ - m, ![b] = @ + m]
Refuse(a, m) == bal[a] < m /\ UNCHANGED bal
Next == \E a, b \in 1..4, m \in 1..30 : Transfer(a, b, m) \/ Refuse(a, m)""", r"""
  \/ event.op = "move" /\ IF event.done THEN Transfer(event.src, event.dst, event.m) ELSE Refuse(event.src, event.m)
  \/ event.op = "audit" /\ bal = event.bal"""

SORTED_SET = r"""VARIABLE z
Init == z = <<>>
Add(j, p) == z' = (j :> p) @@ z
Pop(j) == j \in DOMAIN z /\ (\A k \in DOMAIN z : z[j] <= z[k]) /\ z' = [k \in DOMAIN z \ {j} |-> z[k]]
Empty == DOMAIN z = {} /\ UNCHANGED z
Next == Empty \/ \E j \in 1..99 : Pop(j) \/ \E p \in 0..9 : Add(j, p)""", r"""
  \/ event.op = "add" /\ Add(event.job, event.prio)
  \/ event.op = "pop" /\ IF event.job = 0 THEN Empty ELSE Pop(event.job)"""


def operation(op, call, result=None, client=1):
    """Without a result the call times out."""
    return [{"pid": client, "type": "call", "op": op, **call},
            {"pid": client, "type": "unknown" if result is None else "ok", "op": op, **(result or {})}]


def queue_history():
    """Eight clients call at once. In every fourth round three calls time out, and half of them take effect.
    In the end one client drains the queue."""
    draw, queue, lines = random.Random(1), [], []
    for turn in range(40):
        operations = []
        for client in draw.sample(range(8), 8):
            times_out = turn % 4 == 2 and client < 3
            changed = list(queue) if times_out and draw.random() < 0.5 else queue
            if draw.random() < (0.8 if len(queue) < 16 else 0.3):
                changed.append(8 * turn + client + 1)
                op, call, result = "push", {"job": changed[-1]}, {"n": len(changed)}
            else:
                op, call, result = "pop", {}, {"job": changed.pop(0) if changed else 0}
            operations.append(operation(op, call, None if times_out else result, client))
        for phase in (0, 1):
            lines += [one[phase] for one in draw.sample(operations, 8)]
    return lines + [line for job in queue for line in operation("pop", {}, {"job": job})]


class Timeouts(EvidenceTest):
    def decide(self, exit_code, model, lines):
        spec, rules = model
        self.write({
            "S.tla": f"---- MODULE S ----\nEXTENDS Integers, Sequences, TLC\n{spec}\n====\n",
            "S.cfg": "INIT Init NEXT Next\n",
            "M.tla": '---- MODULE M ----\nEXTENDS S\nVARIABLE event\n'
                     'LogFields == [node |-> event.pid, outcome |-> event.type,\n'
                     '              kind |-> IF event.type = "call" THEN "call" ELSE "return"]\n'
                     f"Mapping =={rules}\n====\n",
            "log.jsonl": json_lines(lines)})
        result = self.check_json(exit_code, "log.jsonl", "--map", "M.tla", "--max-cuts", "100000")
        if exit_code == 1:
            self.assertEqual(result["event"]["line"], len(lines))

    def test_a_correct_queue_whose_pushes_return_its_length_conforms(self):
        self.decide(0, QUEUE, queue_history())

    def test_a_job_that_leaves_a_queue_twice_violates(self):
        lines = queue_history()
        job = next(line["job"] for line in lines if line["op"] == "pop" and line.get("job"))
        self.decide(1, QUEUE, lines + operation("pop", {}, {"job": job}))

    def test_an_audit_must_see_the_total(self):
        draw, lines = random.Random(1), []
        for _ in range(30):
            source, target = draw.sample(range(1, 5), 2)
            lines += operation("move", {"src": source, "dst": target, "m": draw.randint(1, 30)})
        lines += operation("move", {"src": 1, "dst": 2, "m": 9}, {"done": True})
        self.decide(0, BANK, lines + operation("audit", {}, {"bal": [991, 1009, 1000, 1000]}))
        self.decide(1, BANK, lines + operation("audit", {}, {"bal": [991, 1000, 1000, 1000]}))

    def test_a_job_leaves_a_sorted_set_as_often_as_it_may_have_been_added(self):
        lines = []
        for job in range(1, 21):
            lines += operation("add", {"job": job, "prio": job % 10}) + operation("pop", {})
        add, pop = {"job": 99, "prio": 0}, operation("pop", {}, {"job": 99})
        lines += operation("add", add, {}) + pop
        self.decide(0, SORTED_SET, lines + operation("add", add) + pop)
        self.decide(1, SORTED_SET, lines + pop)


if __name__ == "__main__":
    unittest.main()
