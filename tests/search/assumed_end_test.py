"""With --assume-end, pending work is a violation unless another order, a hidden step or an open call can do it."""

import json
import re
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

LAUNDRY = {
    "Laundry.tla": r"""---- MODULE Laundry ----
VARIABLE bag
Bag == {1, 2, 3}
Init == bag = [b \in Bag |-> "home"]
HandIn(b) == bag[b] = "home" /\ bag' = [bag EXCEPT ![b] = "dirty"]
Wash(b) == bag[b] = "dirty" /\ bag' = [bag EXCEPT ![b] = "clean"]
WashAll == bag' = [b \in Bag |-> IF bag[b] = "dirty" THEN "clean" ELSE bag[b]]
Next == WashAll \/ \E b \in Bag : HandIn(b) \/ Wash(b)
AllWashed == \A b \in Bag : bag[b] = "dirty" ~> bag[b] = "clean"
====
""",
    "Laundry.cfg": "INIT Init\nNEXT Next\nPROPERTY AllWashed\n",
}
RULES = r"""Mapping == \/ event.op = "in" /\ HandIn(event.bag)
           \/ event.op = "wash" /\ Wash(event.bag)
"""
SPEC = ("t.jsonl", "--spec", "Laundry.tla")
MAPPED = ("t.log", "--map", "M.tla")
HINT = "give --assume-end if the run is over"

# A worker that is killed between End and Ack leaves its job unsettled, unless another worker runs it again.
QUEUE = {
    "Queue.tla": r"""---- MODULE Queue ----
EXTENDS Naturals
Job == 1..60
Worker == {"w1", "w2", "w3"}
VARIABLES stage, owner, pc
Init == stage = [j \in Job |-> "new"] /\ owner = [j \in Job |-> "none"] /\ pc = [w \in Worker |-> "down"]
Go(w, from, to) == pc[w] = from /\ pc' = [pc EXCEPT ![w] = to]
Move(j, from, to, w) == stage[j] = from /\ stage' = [stage EXCEPT ![j] = to] /\ owner' = [owner EXCEPT ![j] = w]
Accept(j) == Move(j, "new", "queued", "none") /\ UNCHANGED pc
Grab(w, j) == Go(w, "idle", "got") /\ Move(j, "queued", "out", w)
Begin(w, j) == owner[j] = w /\ Go(w, "got", "run") /\ UNCHANGED <<stage, owner>>
End(w, j) == owner[j] = w /\ Go(w, "run", "worked") /\ UNCHANGED <<stage, owner>>
Ack(w, j) == owner[j] = w /\ Go(w, "worked", "idle") /\ Move(j, "out", "done", "none")
Crash(w) == /\ pc[w] # "down" /\ pc' = [pc EXCEPT ![w] = "down"]
            /\ owner' = [j \in Job |-> IF owner[j] = w THEN "none" ELSE owner[j]] /\ UNCHANGED stage
Start(w) == Go(w, "down", "idle") /\ UNCHANGED <<stage, owner>>
Requeue(j) == owner[j] = "none" /\ Move(j, "out", "queued", "none") /\ UNCHANGED pc
Ping(w) == pc[w] # "down" /\ UNCHANGED <<stage, owner, pc>>
Next == \/ \E j \in Job : Accept(j) \/ Requeue(j)
        \/ \E w \in Worker : \/ Crash(w) \/ Start(w) \/ Ping(w)
                             \/ \E j \in Job : Grab(w, j) \/ Begin(w, j) \/ End(w, j) \/ Ack(w, j)
Settled == \A j \in Job : stage[j] = "queued" ~> stage[j] = "done"
====
""",
    "Queue.cfg": "INIT Init\nNEXT Next\nPROPERTY Settled\n",
    **mapping(r"""Mapping == \/ event.op = "accept" /\ Accept(event.job)
           \/ event.op = "start" /\ Start(event.by)
           \/ event.op = "ping" /\ Ping(event.by)
           \/ event.op = "begin" /\ Begin(event.by, event.job)
           \/ event.op = "end" /\ End(event.by, event.job)
Hidden == [Grab |-> Nat, Ack |-> Nat, Crash |-> 1, Requeue |-> Nat]""", extends="Queue"),
}


def queue_log(job_count, killed_after, repeated=(), lost=(), ping_count=0):
    """Three workers take turns. A job that is `repeated` first runs on a worker that dies before its Ack."""
    lines = [f"start by=w{worker}" for worker in (1, 2, 3)]
    for job in range(1, job_count + 1):
        worker = (job - 1) % 3 + 1
        run = [f"begin by=w{worker} job={job}", f"end by=w{worker} job={job}"]
        restart = [f"start by=w{worker}"]
        lines += [f"accept job={job}"]
        lines += run + restart if job in repeated else []
        lines += run[:1] + restart if job in lost else run
        lines += restart if job in killed_after else []
    return "".join(f"op={line}\n" for line in lines + ["ping by=w1"] * ping_count)


def step(action, *arguments, **fields):
    return {"action": action, "args": arguments, **fields}


def log(text):
    return json_lines({"op": words.split()[0], "bag": int(words.split()[1])} for words in text.split(","))


class AssumedEndTest(EvidenceTest):
    def use_trace(self, *events):
        self.write(LAUNDRY, {"t.jsonl": json_lines(events)})

    def use_log(self, text, declarations=""):
        self.write(LAUNDRY, mapping(f"{declarations}\n{RULES}", extends="Laundry"), {"t.log": log(text)})

    def test_the_doubt_names_the_option_that_makes_it_a_violation(self):
        self.use_log("in 1, in 2, wash 1")
        self.assertIn(HINT, self.check(2, *MAPPED))
        report = self.check(1, *MAPPED, "--assume-end")
        self.assertRegex(report, r"AllWashed: violated.*\n.* since event 2 \(t.log:2\).* b = 2")
        self.assertIn("replay: kelpie check t.log --map M.tla --assume-end\n", report)
        self.assertNotIn(HINT, report)
        self.check(1, "-", "--map", "M.tla", "--assume-end", input=log("in 1"))

    def test_finished_work_satisfies_the_property(self):
        self.use_log("in 1, wash 1")
        self.assertEqual(self.check_json(0, *MAPPED, "--assume-end")["liveness"][0]["result"], "satisfied")
        self.check(2, *MAPPED, "--assume-end", "--require-end")

    def test_each_trace_of_a_project_has_its_own_end(self):
        self.use_log("in 1, wash 1")
        project = '[[check]]\nname = "runs"\ntraces = "*.log"\nmap = "M.tla"\n'
        self.write({"u.log": log("in 3"), "kelpie.toml": project})
        self.assertIn(HINT, self.check(2))
        self.write({"kelpie.toml": project + "assume-end = true\n"})
        checks = json.loads(self.check(1, "--json"))["checks"]
        self.assertEqual([check["verdict"] for check in checks], ["conforms", "violates"])

    def test_another_order_may_do_the_work(self):
        self.use_trace(step("WashAll", node="a"), step("HandIn", 1, node="b"))
        self.check(0, *SPEC, "--assume-end", "--order", "causal")
        self.assert_wording(self.check(0, *SPEC, "--order", "causal"), "AllWashed: pending")
        self.check(1, *SPEC, "--assume-end", "--assume-order")
        self.use_trace(step("WashAll", node="a"), step("HandIn", 1, node="b"), step("HandIn", 2, node="a"))
        self.check(1, *SPEC, "--assume-end")

    def test_the_order_that_explains_the_events_may_leave_work(self):
        self.use_trace(step("Wash", 1, node="a"), step("HandIn", 1, node="b"), step("HandIn", 2, node="b"))
        self.check(2, *SPEC)
        self.check(1, *SPEC, "--assume-end")

    def test_a_call_without_a_return_may_do_the_work(self):
        for bag, exit_code in (1, 0), (2, 1):
            self.use_trace(step("HandIn", 1), step("Wash", bag, kind="call", operation="w"))
            self.check(exit_code, *SPEC, "--assume-end")

    def test_hidden_steps_after_the_last_line_may_do_the_work(self):
        self.use_log("in 1", "Hidden == [Wash |-> 1]")
        self.assertRegex(self.check(0, *MAPPED, "--assume-end"), r"AllWashed .*\[hidden-at-end]")
        self.use_log("in 1, in 2", 'Hidden == [Wash |-> 1]\nHiddenStep == bag[2] # "home"')
        self.check(1, *MAPPED, "--assume-end")
        self.check(0, *MAPPED, "--assume-end", "--hidden", "Wash:2")
        self.check(0, *MAPPED, "--assume-end", "--hidden", "Wash:any")
        self.check(2, *MAPPED, "--assume-end", "--hidden", "Wash:2", "--max-hidden", "1")

    def test_the_witness_does_the_work_and_recheck_requires_that(self):
        self.use_log("in 1", "Hidden == [Wash |-> 1]")
        self.check(0, *MAPPED, "--assume-end", "--witness", "w.jsonl")
        self.assertIn("holds, 2 steps", self.run_verb(0, "recheck", "w.jsonl"))
        *lines, last = (self.folder / "w.jsonl").read_text().splitlines(keepends=True)
        self.assertEqual(json.loads(last)["action"], "Wash")
        self.write({"w.jsonl": "".join(lines)})
        self.assertIn("violates the property AllWashed", self.run_verb(1, "recheck", "w.jsonl"))
        self.use_log("in 1")
        self.assertIn("no trace conforms", self.check(1, *MAPPED, "--assume-end", "--witness", "none.jsonl"))

    def test_each_entity_with_pending_work_violates(self):
        self.use_log("in 1, in 2, in 3, wash 2", "Entities == {event.bag}")
        self.assertIn(HINT, self.check(2, *MAPPED))
        counts = self.check_json(1, *MAPPED, "--assume-end")["entities"]["counts"]
        self.assertEqual((counts["violating"], counts["pending"]), (2, 0))
        self.check(0, *MAPPED, "--assume-end", "--entity", "2")
        self.use_log("in 1, in 2", "Entities == {event.bag}\nHidden == [Wash |-> 1]")
        self.check(0, *MAPPED, "--assume-end")

    def test_a_line_that_is_cut_off_may_have_done_the_work(self):
        for declarations in "", "Entities == {event.bag}":
            self.use_log("in 1", declarations)
            for lines, exit_code in ("wash 1", 1), ("in 1, wash 1", 0), ("in 1", 2):
                self.write({"t.log": log(lines) + '{"op": "wa'})
                report = self.check(exit_code, *MAPPED, "--assume-end")
            self.assertIn("use --accept-doubt cut-off", report)
            self.check(1, *MAPPED, "--assume-end", "--accept-doubt", "cut-off")

    def test_lost_events_may_have_done_the_work(self):
        self.use_trace(step("HandIn", 1), {"kind": "lost", "lost_count": 1})
        self.check(0, *SPEC, "--assume-end", "--accept-doubt", "lost-events")

    def test_a_minimized_trace_still_violates_the_property(self):
        events = [step("HandIn", 1), step("HandIn", 2), step("Wash", 2), step("HandIn", 3)]
        for name, ends, options in ("assumed", [], ["--assume-end"]), ("logged", [{"kind": "end"}], []):
            self.use_trace(*events, *ends)
            self.assertRegex(self.check(1, *SPEC, *options, "--minimize", name), "minimized: [12] of")
            self.assertIn("AllWashed: violated", self.check(1, name, *SPEC[1:], *options))
        self.use_log("in 1, in 2, in 3, wash 2")
        self.assertIn("minimized: 3 of 4", self.check(1, *MAPPED, "--assume-end", "--minimize", "small"))
        self.assertIn("AllWashed: violated", self.check(1, "small", *MAPPED[1:], "--assume-end"))

    def test_a_checkpoint_does_not_keep_the_end(self):
        self.use_log("in 1", "Entities == {event.bag}")
        self.check(1, *MAPPED, "--assume-end", "--checkpoint", "at")
        self.write({"t.log": log("in 1, wash 1")})
        self.check(0, *MAPPED, "--assume-end", "--resume", "at")

    def test_a_part_of_a_run_has_no_end(self):
        self.use_log("in 1, wash 1", "Hidden == [Wash |-> 1]")
        self.assertIn("after event 1: 1 state\n", self.check(0, *MAPPED, "--assume-end", "--at", "1"))
        self.assertIn("check the finished log", self.check(3, *MAPPED, "--assume-end", "--follow"))
        self.write(LAUNDRY, {"t.jsonl": json_lines([step("HandIn", 1)]) + "{]\n" + json_lines([step("Wash", 1)])})
        self.assertNotIn("violated", self.check(3, *SPEC, "--assume-end"))


class KilledWhileIdleTest(EvidenceTest):
    """The fewest hidden steps before a restart are a Crash without the Ack, and only the end shows the difference."""

    def check_queue(self, exit_code, text):
        self.write(QUEUE, {"t.log": text})
        # The limits are too small for any search but the directed one.
        return self.check(exit_code, *MAPPED, "--assume-end", "--max-cuts", "4000", "--max-frontier", "30",
                          "--witness", "w.jsonl")

    def assert_settled(self, text):
        self.assertIn("Settled: satisfied", self.check_queue(0, text))
        self.assertIn("holds", self.run_verb(0, "recheck", "w.jsonl"))

    def test_one_kill(self):
        self.assert_settled(queue_log(20, killed_after={1}))

    def test_more_lines_after_the_kill_than_the_first_window_holds(self):
        self.assert_settled(queue_log(60, killed_after={1}, ping_count=8200))

    def test_several_kills(self):
        self.assert_settled(queue_log(40, killed_after={1, 2, 3, 17, 30, 40}))

    def test_only_the_last_run_of_a_job_is_acknowledged(self):
        self.assert_settled(queue_log(20, killed_after={2, 9}, repeated={2, 5}))

    def test_a_lost_job_does_not_pass_and_is_named_first(self):
        report = self.check_queue(2, queue_log(20, killed_after={1, 15}, lost={8}))
        # The Ack of job 20 can come only after the last line, and the report of a failure leaves such steps out.
        self.assertIn(re.findall(r"pending since .* for j = (\d+)", report), (["8"], ["8", "20"]))


if __name__ == "__main__":
    unittest.main()
