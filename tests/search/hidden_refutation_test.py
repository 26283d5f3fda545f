"""With any number of hidden steps, a trace violates if paths that they never write, or only raise, rule it out."""

import unittest
from typing import Any

from evidence_fixture import EvidenceTest, mapping, run_verb

# Nothing limits the notes in the mail, so the hidden steps cannot be listed.
REIGN = {
    "Reign.tla": r"""---- MODULE Reign ----
EXTENDS Naturals
Node == {"a", "b"}
VARIABLES epoch, role, crowned, mail, sent
Init == epoch = [n \in Node |-> 1] /\ role = [n \in Node |-> "idle"] /\ crowned = {} /\ mail = <<>> /\ sent = 0
Run(n) == /\ epoch' = [epoch EXCEPT ![n] = @ + 1] /\ role' = [role EXCEPT ![n] = "running"]
          /\ UNCHANGED <<crowned, mail, sent>>
Win(n) == /\ role[n] = "running" /\ role' = [role EXCEPT ![n] = "king"]
          /\ crowned' = crowned \cup {[who |-> n, epoch |-> epoch[n], after |-> sent]}
          /\ UNCHANGED <<epoch, mail, sent>>
Post(n, to) == /\ mail' = [i \in 1..(sent + 1) |-> IF i > sent THEN [to |-> to, epoch |-> epoch[n]] ELSE mail[i]]
               /\ sent' = sent + 1 /\ UNCHANGED <<epoch, role, crowned>>
Notes == {mail[i] : i \in 1..sent}
Adopt(m) == /\ epoch' = [epoch EXCEPT ![m.to] = m.epoch] /\ role' = [role EXCEPT ![m.to] = "idle"]
            /\ UNCHANGED <<crowned, mail, sent>>
Learn(m) == m.epoch > epoch[m.to] /\ Adopt(m)
Forget(m) == m.epoch < epoch[m.to] /\ Adopt(m)
Next == \/ \E n \in Node : Run(n) \/ Win(n) \/ \E to \in Node : Post(n, to)
        \/ \E m \in Notes : Learn(m) \/ Forget(m)
====
""",
    "Reign.cfg": "INIT Init\nNEXT Next\n",
}
RULES = r"""Mapping ==
  \/ event.op = "run" /\ Run(event.who) /\ epoch'[event.who] = event.epoch
  \/ event.op = "win" /\ Win(event.who) /\ epoch[event.who] = event.epoch
  \/ event.op = "at" /\ epoch[event.who] = event.epoch
  \/ event.op = "sees" /\ \E c \in crowned : c.who = event.who /\ c.epoch = event.epoch
  \/ event.op = "yield" /\ \E m \in Notes : m.to = event.who /\ m.epoch = event.epoch /\ Learn(m)
  \/ event.op = "seize" /\ (Run(event.who) \cdot Win(event.who)) /\ epoch'[event.who] = event.epoch
"""
HIDDEN = "Hidden == [Post |-> Nat, Learn |-> Nat]\n"
START = ["run a 2", "run a 3", "win a 3", "at b 3"]


def log_of(lines: list[str], stamp: str = "") -> str:
    return "".join(stamp + "op={} who={} epoch={}\n".format(*line.split()) for line in lines)


class HiddenRefutationTest(EvidenceTest):
    def reign(self, exit_code: int, lines: list[str], hidden: str = HIDDEN) -> Any:
        self.write(REIGN, mapping(RULES + hidden, extends="Reign"), {"a.log": log_of(lines)})
        return self.check_json(exit_code, "a.log", "--map", "M.tla", "--max-cuts", "20000")

    def test_a_correct_run_conforms(self) -> None:
        self.reign(0, [*START, "sees a 3", "seize b 4", "yield a 4", "sees b 4", "run a 5"])

    def test_a_path_that_hidden_steps_only_raise(self) -> None:
        self.assertEqual(self.reign(1, [*START, "at b 2"])["failed_at"], 5)
        self.assertEqual(self.reign(1, [*START, "seize b 3"])["failed_at"], 5)

    def test_a_set_that_hidden_steps_never_write(self) -> None:
        self.assertEqual(self.reign(1, [*START, "sees b 3"])["failed_at"], 5)

    def test_a_path_in_which_hidden_steps_store_one_value(self) -> None:
        self.assertEqual(self.reign(1, [*START, "win b 3"])["failed_at"], 5)

    def test_an_event_narrows_an_unknown_message(self) -> None:
        self.assertEqual(self.reign(1, ["run b 2", "run a 2", "run a 3", "yield b 3", "win b 3"])["failed_at"], 5)

    def test_a_line_of_several_steps_is_not_refuted_with_the_fields_of_the_first(self) -> None:
        self.write({"Sum.cfg": "INIT Init NEXT Next", "Sum.tla": r"""---- MODULE Sum ----
EXTENDS Naturals
VARIABLES n, t
Init == n = 0 /\ t = 0
Add(k) == n' = n + k /\ UNCHANGED t
Tick == t' = t + 1 /\ UNCHANGED n
Next == Tick \/ \E k \in 1..9 : Add(k)
====
"""})
        rules = r"""Mapping == \/ event.action = "add" /\ \E k \in 1..3 : Add(k) /\ n' + 0 = event.args.sum
           \/ event.action = "at" /\ t = event.args.t
Hidden == [Tick |-> Nat]
"""
        log = ('{"spec":"Detail","steps":[{"action":"add","args":{"sum":2}},{"action":"add","args":{"sum":5}}]}\n'
               '{"spec":"Detail","action":"at","args":{"t":500}}\n')
        self.write(mapping(rules, log_fields=None, extends="Sum, Kelpie"), {"a.jsonl": log})
        self.check(0, "a.jsonl", "--map", "M.tla")
        self.check(2, "a.jsonl", "--map", "M.tla", "--max-cuts", "200")

    def test_a_variable_of_the_mapping(self) -> None:
        rules = r"""VARIABLE backers
LogInit == backers = {}
Mapping ==
  \/ event.op = "back" /\ backers' = backers \cup {event.who} /\ UNCHANGED <<epoch, role, crowned, mail, sent>>
  \/ event.op = "run" /\ Run(event.who) /\ backers' = {event.who}
  \/ event.op = "rerun" /\ (Run(event.who) \cdot Run(event.who)) /\ backers' \in {{}, {event.who}}
  \/ event.op = "win" /\ Win(event.who) /\ backers = Node
  \/ event.op = "sent" /\ sent = event.epoch
"""
        for is_correct, lines in ((True, ["run a 2", "back b 2", "win a 2"]), (False, ["run a 2", "win a 2"]),
                                  (False, ["back b 1", "run a 2", "win a 2"]),
                                  (True, ["rerun a 3", "back b 3", "win a 3"]),
                                  (False, ["back b 1", "rerun a 3", "win a 3"])):
            with self.subTest(lines=lines):
                self.write(REIGN, mapping(rules + HIDDEN, extends="Reign"),
                           {"a.log": log_of(lines), "longer.log": log_of([*lines, "sent a 3000"])})
                result = self.check_json(0 if is_correct else 1, "a.log", "--map", "M.tla")
                self.assertEqual(result["failed_at"], None if is_correct else len(lines))
                # The search gives up at the added line, so the proof is tried on the correct runs too.
                self.check(2 if is_correct else 1, "longer.log", "--map", "M.tla", "--max-cuts", "4000")

    def test_the_proof_comes_before_most_of_the_search(self) -> None:
        self.write(REIGN, mapping(RULES + HIDDEN, extends="Reign"), {"a.log": log_of([*START, "at b 2"])})
        self.assertLess(self.check_json(1, "a.log", "--map", "M.tla", "--max-cuts", "100000")["cuts"], 10_000)

    def test_a_hidden_step_may_lower_the_path(self) -> None:
        hidden = "Hidden == [Post |-> Nat, Learn |-> Nat, Forget |-> Nat]\n"
        self.reign(0, ["run a 2", "at a 1"], hidden)
        # This run is correct, too. It needs a note from an earlier gap, which the search need not find.
        self.write({"a.log": log_of([*START, "at b 2"])})
        done = run_verb(self.folder, "check", "a.log", "--map", "M.tla", "--max-cuts", "20000")
        self.assertIn(done.returncode, (0, 2), done.stdout + done.stderr)

    def test_what_is_not_proved_is_inconclusive(self) -> None:
        self.assertEqual(self.reign(2, [*START, "at b 9"])["failed_at"], 5)

    def test_the_report_says_which_event_was_refuted(self) -> None:
        self.reign(1, [*START, "at b 9", "at a 3", "at b 3"])
        text = self.check(1, "a.log", "--map", "M.tla", "--max-cuts", "20000")
        self.assert_wording(text, "note:", "hidden steps", "a.log:7")
        self.assertRegex(text.splitlines()[0], "violated at event 5 .* only the first suspect")

    def test_another_order_is_not_refuted(self) -> None:
        self.write(REIGN, mapping(RULES + HIDDEN, "[clock_error |-> 0]", "Reign"))
        for second, exit_code in ((2, 0), (1, 1)):
            self.write({"run/a.log": log_of(["sees a 3"], f"2026-03-01T10:00:0{second}Z "),
                        "run/z.log": log_of(START, "2026-03-01T10:00:02Z ")})
            self.check(exit_code, "run", "--map", "M.tla", "--max-cuts", "20000", "--accept-doubt", "equal-times")


if __name__ == "__main__":
    unittest.main()
