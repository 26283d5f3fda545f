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

LOCK = r"""VARIABLES held, token
Init == held = FALSE /\ token = 0
Acquire(t) == ~held /\ t > token /\ held' = TRUE /\ token' = t
Busy == held /\ UNCHANGED <<held, token>>
Release == held /\ held' = FALSE /\ UNCHANGED token
Peek(t) == token = t /\ UNCHANGED <<held, token>>
Next == Busy \/ Release \/ Peek(token) \/ \E t \in Nat : Acquire(t)""", r"""
  \/ event.op = "acquire" /\ IF event.done THEN Acquire(event.token) ELSE Busy
  \/ event.op = "release" /\ Release
  \/ event.op = "peek" /\ Peek(event.token)"""

REGISTRY = r"""VARIABLE reg
Init == reg = <<>>
Create(k, v, done) == done = (k \notin DOMAIN reg) /\ reg' = IF done THEN (k :> v) @@ reg ELSE reg
Delete(k) == reg' = [j \in DOMAIN reg \ {k} |-> reg[j]]
List == UNCHANGED reg
Next == List \/ \E k \in 1..8 : Delete(k) \/ \E v \in STRING, d \in BOOLEAN : Create(k, v, d)""", r"""
  \/ event.op = "create" /\ Create(event.key, event.value, event.done)
  \/ event.op = "delete" /\ Delete(event.key)
  \/ event.op = "list" /\ List /\ {reg[k] : k \in DOMAIN reg} = {event.values[i] : i \in DOMAIN event.values}"""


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
    def decide(self, exit_code, model, lines, *options):
        spec, rules = model
        self.write({
            "S.tla": f"---- MODULE S ----\nEXTENDS Integers, Sequences, TLC\n{spec}\n====\n",
            "S.cfg": "INIT Init NEXT Next\n",
            "M.tla": '---- MODULE M ----\nEXTENDS S\nVARIABLE event\n'
                     'LogFields == [node |-> event.pid, outcome |-> event.type,\n'
                     '              kind |-> IF event.type = "call" THEN "call" ELSE "return"]\n'
                     f"Mapping =={rules}\n====\n",
            "log.jsonl": json_lines(lines)})
        result = self.check_json(exit_code, "log.jsonl", "--map", "M.tla", *(options or ("--max-cuts", "100000")))
        if exit_code == 1:
            self.assertEqual(result["event"]["line"], len(lines))
        return result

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
        move = operation("move", {"src": 1, "dst": 2, "m": 9}, {"done": True})
        self.decide(0, BANK, lines + move + operation("audit", {}, {"bal": [991, 1009, 1000, 1000]}))
        # The proof lists the subsets of the calls that timed out, so it gets only eight.
        self.decide(1, BANK, lines[:16] + move + operation("audit", {}, {"bal": [991, 1000, 1000, 1000]}))

    def test_a_job_leaves_a_sorted_set_as_often_as_it_may_have_been_added(self):
        lines = []
        for job in range(1, 21):
            lines += operation("add", {"job": job, "prio": job % 10}) + operation("pop", {})
        add, pop = {"job": 99, "prio": 0}, operation("pop", {}, {"job": 99})
        once = operation("add", add, {}) + pop
        self.decide(0, SORTED_SET, lines + once + operation("add", add) + pop)
        self.decide(1, SORTED_SET, lines[:16] + once + pop)

    def test_the_tokens_of_a_timed_out_call_are_not_listed(self):
        lines = []
        for turn in range(1, 4):
            lines += operation("acquire", {}) + operation("acquire", {}, {"done": False}) + operation("release", {}, {})
            lines += operation("acquire", {}, {"done": True, "token": 10 * turn}) + operation("release", {}, {})
        doubts = self.decide(0, LOCK, lines, "--max-cuts", "500")["doubts"]
        self.assertNotIn("incomplete-search", [doubt["code"] for doubt in doubts])

    def test_a_sample_of_the_tokens_refutes_nothing(self):
        bounded = LOCK[0].replace("t > token", "t > token /\\ t < 10"), LOCK[1]
        for token, exit_code in ((1, 0), (5, 0), (9, 0), (10, 1)):
            self.decide(exit_code, bounded, operation("acquire", {}) + operation("peek", {}, {"token": token}))

    def test_an_undecided_search_counts_the_events_that_it_reached_and_asks_for_no_missing_result(self):
        lines = operation("acquire", {}) + operation("acquire", {}) + operation("peek", {}, {"token": -1})
        lines += operation("peek", {}, {"token": 0}) * 10
        result = self.decide(2, LOCK, lines, "--max-cuts", "10", "--max-witnesses", "40")
        self.assertEqual((result["events_reached"], result["events"]), (6, 26))
        self.assertIn("unknown outcome", result["limit"]["cause"])
        self.assertNotIn("new value", result["limit"]["cause"])

    def test_a_list_shows_which_timed_out_calls_have_created_its_values(self):
        lines = []
        for turn in range(5):
            for key in range(1, 9):
                lines += operation("create", {"key": key, "value": f"{key}-{turn}"})
        lines += operation("list", {}, {"values": [f"{key}-{key % 5}" for key in range(1, 9)]})
        self.decide(0, REGISTRY, lines)


if __name__ == "__main__":
    unittest.main()
