"""A report explains the branch that a line is about, and a false guard protects the rest of a mapping's rule."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

AUCTION = r"""---- MODULE A ----
EXTENDS Naturals
VARIABLES bids, best
Init == bids = [kind : {"bid"}, amount : 1..COUNT] \cup {[kind |-> "ask", amount |-> 0], [kind |-> "quit"]} /\ best = 0
Take == BODY
Next == Take \/ UNCHANGED <<bids, best>>
===="""
BINDING = r"""\E b \in bids : b.kind = "bid" /\ b.amount > best /\ best' = 10 * b.amount /\ bids' = bids"""
RULES = (r"Take /\ best' = LINE.best", r"Take /\ LINE.best = best'", r"Take /\ (LINE.best >= 0 => best' = LINE.best)")
SESSIONS = r"""---- MODULE S ----
EXTENDS Naturals
VARIABLES open, view
Init == open = {} /\ view = [t \in 1..3 |-> 0]
Begin(t) == open' = open \cup {t} /\ view' = [view EXCEPT ![t] = [v |-> t]]
Read(t) == t \in open /\ UNCHANGED <<open, view>>
Peek(t) == UNCHANGED <<open, view>>
Next == \E t \in 1..3 : Begin(t) \/ Read(t) \/ Peek(t)
===="""


class LoggedBranchTest(EvidenceTest):
    def reports(self, body, values, count=60, options=()):
        """Those of explore and of check, for each way to compare the state with the line."""
        for rule in RULES:
            self.write({"A.tla": AUCTION.replace("BODY", body).replace("COUNT", str(count)),
                        "A.cfg": "INIT Init NEXT Next", "T.cfg": "INIT TraceInit NEXT TraceNext",
                        "run.jsonl": json_lines({"best": one} for one in values), "T.tla": rf"""---- MODULE T ----
                EXTENDS A, Json, Sequences
                VARIABLE l
                Log == ndJsonDeserialize("run.jsonl")
                TraceInit == Init /\ l = 1
                TraceNext == l <= Len(Log) /\ l' = l + 1 /\ {rule.replace("LINE", "Log[l]")}
                ===="""}, mapping("Mapping == " + rule.replace("LINE", "event"), extends="A"))
            yield self.run_verb(1, "explore", "T.tla", *options)
            yield self.check(1, "run.jsonl", "--map", "M.tla", "--repairs", "0", *options)

    def test_the_binding_that_would_give_the_logged_values_is_explained(self):
        for first in (50, 600):  # after the second, no bid is enabled
            for text in self.reports(BINDING, (first, 440)):
                self.assertRegex(text, r"> b.amount > best .*\n(.*\n)? +b.amount += 44\n")

    def test_a_wrong_effect_shows_the_message_of_the_nearest_step_and_its_line(self):
        for effect, colors in (("color' = m.color /\\ last' = m.id", "i"), ("last' = m.id /\\ color' = m.color", "i"),
                               ("color' = m.color /\\ last' = m.id", "1"),
                               ("LET c == m.color IN color' = c + 0 * m.id /\\ last' = m.id", "i")):
            self.write_mail("m.id > last /\\ " + effect, colors, {"id": 7, "color": 7 if colors == "1" else 70})
            with self.subTest(effect=effect, colors=colors):
                text = self.check(1, "run.jsonl", "--map", "M.tla")
                self.assertRegex(text, r"m += \[color \|-> \d, id \|-> 7\]")
                self.assertRegex(text, "msgs: added .*event 7 ")

    def test_a_missing_message_is_not_blamed_on_one_element(self):
        for guard in "m.id = last", "m.id <= last", r"m.color > 0 /\ last >= m.id", r"m.id \in {last}":
            self.write_mail(guard + r" /\ last' = 1 /\ color' = m.color", "i", {"id": 1, "color": 3})
            self.assert_wording(self.check(1, "run.jsonl", "--map", "M.tla"), "other element", "R.tla:6")

    def write_mail(self, body, color, last_line):
        self.write({"R.tla": rf"""---- MODULE R ----
            EXTENDS Naturals
            VARIABLES msgs, last, color
            Init == msgs = {{}} /\ last = 0 /\ color = 0
            Send(i) == msgs' = msgs \cup {{[id |-> i, color |-> {color}]}} /\ UNCHANGED <<last, color>>
            Take == UNCHANGED msgs /\ \E m \in msgs : {body}
            Next == Take \/ \E i \in 1..9 : Send(i)
            ====""", "R.cfg": "INIT Init NEXT Next",
                    "run.jsonl": json_lines([*({"id": i, "color": 0} for i in range(1, 10)), last_line])},
                   mapping("Mapping == IF event.color = 0 THEN Send(event.id) "
                           r"ELSE Take /\ last' = event.id /\ color' = event.color", extends="R"))

    def test_an_element_of_another_kind_is_not_explained(self):
        for text in self.reports(BINDING, (50, 0)):
            self.assertNotIn("> b.kind", text)

    def test_both_the_disabled_disjunct_and_the_enabled_one_are_explained(self):
        for effect in ("best' = 7", r"best' \in {7, 8}", r"\E n \in {3, 4} : best' = n + 3"):
            for text in self.reports(rf"bids' = bids /\ ((best < 9 /\ best' = 1) \/ (best > 5 /\ {effect}))", (1, 7)):
                self.assertIn("> best > 5 ", text)
                self.assertEqual(text.count("\n  > "), 2, text)

    def test_an_accepted_title_of_a_release_names_another_binding(self):
        self.write({"A.tla": AUCTION.replace("BODY", BINDING).replace("COUNT", "60"), "A.cfg": "INIT Init NEXT Next",
                    "run.jsonl": json_lines({"id": 1, "best": one} for one in (50, 440)),
                    "known": "Take: best' = 10 * b.amount is false\n"},
                   mapping("Entities == {event.id}\nMapping == " + RULES[0].replace("LINE", "event"), extends="A"))
        self.assertIn("Take: b.amount > best is false", self.check(1, "run.jsonl", "--map", "M.tla"))
        self.check(0, "run.jsonl", "--map", "M.tla", "--accept", "known")

    def test_the_search_for_the_binding_states_its_limit(self):
        _, text, *_ = self.reports(BINDING, (9000, 8000), 900, ("--max-explain", "8000"))
        self.assertIn("raise it with --max-explain", text)


class GuardedPathTest(EvidenceTest):
    def read(self, code, rule, lines=(("begin", 1), ("read", 2))):
        self.write({"S.tla": SESSIONS, "S.cfg": "INIT Init NEXT Next",
                    "run.jsonl": json_lines({"op": op, "t": t, "v": 1} for op, t in lines)},
                   mapping(rf'Mapping == (event.op = "begin" /\ Begin(event.t)) \/ (event.op = "read" /\ ({rule}))',
                           extends="S"))
        return self.check(code, "run.jsonl", "--map", "M.tla")

    def test_a_path_behind_a_false_guard_is_a_violation(self):
        for guard in ("Read(event.t)", r"event.t \in open /\ Peek(event.t)", r"Peek(event.t) /\ event.t \in open'",
                      r"(Read(event.t) \/ Read(3))", r"\E t \in open : t >= event.t /\ Peek(t)"):
            for view in ("view", "view'"):
                with self.subTest(guard=guard, view=view):
                    text = self.read(1, rf"{guard} /\ {view}[event.t].v = event.v")
                    if guard == "Read(event.t)":
                        self.assertIn(r"> t \in open ", text)

    def test_a_path_that_no_guard_protects_is_bad_input(self):
        for rule in (r"Peek(event.t) /\ view[event.t].v = 1", r"Read(1) /\ view'[1].v.w = 1",
                     r"1 \in open /\ Peek(1) /\ view[event.t].v = 1",
                     r"\E t \in open : Peek(t) /\ view[1].v.w = 1", r"\E t \in open : Read(t) /\ view'[1].v.w = 1",
                     r"\E t \in open : t < event.t /\ Peek(t) /\ view[event.t].v = 1"):
            self.assertIn("impossible-path", self.read(3, rule))

    def test_no_argument_is_ruled_out_whose_field_the_rule_also_compares(self):
        for comparison in ("view[event.t].v = event.v", "view'[event.t].v = event.v", "view[event.t].v <= event.v"):
            rule, begun = r"Read(event.t) /\ " + comparison, (("begin", 1), ("begin", 2))
            self.read(0, rule, (*begun, ("read", 1)))
            self.assertNotIn("another value of t", self.read(1, rule, (*begun, ("read", 2))))


if __name__ == "__main__":
    unittest.main()
