"""Ordinary specifications over a set of ids, checked id by id as they are."""

import json
import unittest

from evidence_fixture import EvidenceTest, mapping

# Requests and replies are messages that name their call. A server handles any message.
CALLS = r"""---- MODULE S ----
EXTENDS Naturals, FiniteSets
CONSTANT Id
VARIABLES net, phase, sent
Message == [type : {"request"}, call : Id, try : 1..3] \cup [type : {"reply"}, to : Id]
Init == net = {} /\ phase = [c \in Id |-> "idle"] /\ sent = 0
Send(m) == net' = net \cup {m} /\ sent' = sent + 1
Tries(c) == Cardinality({m \in net : m.type = "request" /\ m.call = c})
Request(c) == /\ phase[c] # "done" /\ Send([type |-> "request", call |-> c, try |-> Tries(c) + 1])
              /\ phase' = [phase EXCEPT ![c] = "waiting"]
Handle(m) == m.type = "request" /\ Send([type |-> "reply", to |-> m.call]) /\ UNCHANGED phase
Finish(c) == /\ \E m \in net : m.type = "reply" /\ m.to = c
             /\ phase' = [phase EXCEPT ![c] = "done"] /\ UNCHANGED <<net, sent>>
Next == (\E c \in Id : Request(c) \/ Finish(c)) \/ \E m \in net : Handle(m)
Inv == net \subseteq Message /\ sent \in Nat /\ \A m \in net : m.type = "reply" => phase[m.to] # "idle"
====
"""
CALL_RULES = r"""Mapping == \/ event.op = "request" /\ Request(event.id)
           \/ event.op = "finish" /\ Finish(event.id)
           \/ event.op = "handle" /\ """

QUEUE = r"""---- MODULE S ----
EXTENDS Naturals, TLC
CONSTANTS Id, None
VARIABLES jobs, running, last
Worker == {"w1", "w2"}
Init == jobs = <<>> /\ running = [w \in Worker |-> {}] /\ last = None
Submit(j) == /\ j \notin DOMAIN jobs /\ jobs' = (j :> [id |-> j, state |-> "queued", on |-> None]) @@ jobs
             /\ last' = j /\ UNCHANGED running
Start(j, w) == /\ j \in DOMAIN jobs /\ jobs[j].state = "queued"
               /\ jobs' = [jobs EXCEPT ![j].state = "running", ![j].on = w]
               /\ running' = [running EXCEPT ![w] = @ \cup {j}] /\ UNCHANGED last
End(j) == /\ j \in DOMAIN jobs /\ jobs[j].state = "running" /\ jobs' = [jobs EXCEPT ![j].state = "done"]
          /\ running' = [running EXCEPT ![jobs[j].on] = @ \ {j}] /\ UNCHANGED last
Purge(S) == /\ S # {} /\ \A j \in S : jobs[j].state = "done"
            /\ jobs' = [j \in DOMAIN jobs \ S |-> jobs[j]] /\ UNCHANGED <<running, last>>
Next == \/ \E j \in Id : Submit(j) \/ End(j) \/ \E w \in Worker : Start(j, w)
        \/ \E S \in SUBSET DOMAIN jobs : Purge(S)
Inv == \A w \in Worker : \A j \in running[w] : jobs[j].on = w
====
"""
QUEUE_RULES = r"""Entities == IF event.op = "purge" THEN {event.id, event.also} ELSE {event.id}
Mapping == \/ event.op = "submit" /\ Submit(event.id)
           \/ event.op = "start" /\ Start(event.id, "w1")
           \/ event.op = "end" /\ End(event.id)
           \/ event.op = "purge" /\ Purge({event.id, event.also})
"""


class Ownership(EvidenceTest):
    def write_check(self, spec, rules, words, constants=""):
        lines = [dict(zip(["op", "id", "also"], line.split())) for line in words.split(",")]
        self.write({"S.tla": spec, "M.cfg": "INIT Init NEXT Next INVARIANT Inv CONSTANTS Id <- ThisEntity " + constants,
                    "a.log": "".join(json.dumps(line) + "\n" for line in lines)}, mapping(rules, extends="S, Kelpie"))

    def failures(self):
        text = self.check(1, "a.log", "--map", "M.tla", "--json")
        self.assertNotIn("this entity>", text)
        return [(one["entity"], one["line"]) for one in json.loads(text)["checks"][0]["entities"]["failures"]]

    def test_a_rule_may_write_a_message_out_or_look_it_up(self):
        words = ("request a,request b,handle a,finish a,finish b,handle c,"
                 "request d,request d,request d,request d")
        for handle in ('Handle([type |-> "request", call |-> event.id, try |-> 1])',
                       r'\E m \in net : m.type = "request" /\ m.call = event.id /\ Handle(m)'):
            with self.subTest(handle):
                self.write_check(CALLS, "Entities == {event.id}\n" + CALL_RULES + handle, words)
                self.assertEqual(self.failures(), [("b", 5), ("c", 6), ("d", 10)])

    def test_a_hidden_step_may_take_any_message(self):
        self.write_check(CALLS, "Entities == {event.id}\n" + CALL_RULES + "FALSE", "request a,finish a,request b")
        self.check(1, "a.log", "--map", "M.tla")
        self.check(0, "a.log", "--map", "M.tla", "--hidden", "Handle")

    def test_a_message_from_the_line_must_show_where_its_id_is(self):
        self.write_check(CALLS, "Entities == {event.id}\n" + CALL_RULES + "Handle(event.message)", "request a")
        self.assert_wording(self.check(3, "a.log", "--map", "M.tla"), "[model-conflict]")

    def test_a_job_queue_with_a_batch_step(self):
        done = "submit a,submit b,submit c,start a,start b,start c,end a,end b,"
        self.write_check(QUEUE, QUEUE_RULES, done + "purge a b,submit a,end c", "None = None")
        self.check(0, "a.log", "--map", "M.tla")
        self.write_check(QUEUE, QUEUE_RULES, done + "purge a c,submit a,submit b", "None = None")
        self.assertEqual(self.failures(), [("c", 9), ("b", 11)])

    def test_a_variable_of_the_mapping_may_collect_the_key_of_each_line(self):
        for first, rule in (("{}", r"event.id \notin seen /\ seen' = seen \cup {event.id}"),
                            ("<<>>", r"event.id \notin DOMAIN seen /\ seen' = (event.id :> 1) @@ seen")):
            with self.subTest(rule):
                self.write_check(CALLS.replace("FiniteSets", "FiniteSets, TLC"),
                                 f"VARIABLE seen\nLogInit == seen = {first}\nEntities == {{event.id}}\n"
                                 f"Mapping == Request(event.id) /\\ {rule}", "request a,request b,request a")
                self.assertEqual(self.failures(), [("a", 3)])


if __name__ == "__main__":
    unittest.main()
