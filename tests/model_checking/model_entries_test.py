"""Each entry of a model file, assumption, temporal conjunct and constant of a header is used or reported."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping


def pool(more=""):
    return {"Pool.tla": r"""---- MODULE Pool ----
EXTENDS Integers, FiniteSets
CONSTANTS Size, Client
VARIABLE out
Spare == 0
Init == out = {}
Take(c) == c \notin out /\ out' = out \cup {c}
Give(c) == c \in out /\ out' = out \ {c}
Next == \E c \in Client : Take(c) \/ Give(c)
Base == Init /\ [][Next]_out
Bounded == Cardinality(out) <= Size + Spare
Grows == [][out \subseteq out']_out
""" + more + "\n====\n"}


def model(more="", size=2, clients='"a", "b", "c"', behavior="Base"):
    return f"SPECIFICATION {behavior}\nCONSTANTS Size = {size} Client = {{{clients}}}\n{more}\n"


RULES = r"""Mapping ==
  \/ event.op = "Take" /\ Take(event.who)
  \/ event.op = "Give" /\ Give(event.who)
"""
GROWING = r"""Growing == Base /\ \A c \in Client : [][c \notin out \/ c \in out']_out"""
GOOD = [("Take", "a"), ("Give", "a"), ("Take", "a"), ("Take", "b")]
BAD = GOOD + [("Take", "c")]


def log(run):
    return {"t.jsonl": json_lines({"op": action, "who": who} for action, who in run)}


def trace(run, *last, **header):
    first = [{"header": {"format": "kelpie.trace/1", **header}}] if header else []
    return {"t.jsonl": json_lines([*first, *({"action": action, "args": [who]} for action, who in run), *last])}


class TwoModelFilesTest(EvidenceTest):
    def check_mapped(self, exit_code, *options):
        return self.check(exit_code, "t.jsonl", "--map", "M.tla", "--strict", *options)

    def test_the_invariants_and_properties_of_both_count(self):
        first, second = "M.cfg", "Pool.cfg"
        for log_fields in ("<<>>", None):
            with self.subTest(log_fields=log_fields):
                self.write(pool(), mapping(RULES, log_fields, "Pool"), log(GOOD),
                           {first: model(), second: model("INVARIANT Bounded", clients='"c", "b", "a"')})
                self.assertNotIn("warning", self.check_mapped(0))
                self.write(log(BAD))
                self.assertRegex(self.check_mapped(1), f"{second} lists Bounded; .*--config {first}")
                self.check_mapped(0, "--config", first)
                self.write({second: model("PROPERTY Grows")})
                self.assertIn("Grows", self.check_mapped(1))

    def test_the_file_of_a_mapping_may_name_a_definition_of_the_mapping(self):
        self.write(pool(), mapping(RULES + 'NoC == "c" \\notin out', None, "Pool"), log(GOOD),
                   {"Pool.cfg": model(), "M.cfg": "INVARIANT NoC"})
        self.check_mapped(0)
        self.write(log(BAD))
        self.assertIn("NoC", self.check_mapped(1))

    def test_an_invariant_cannot_read_a_variable_of_the_mapping(self):
        self.write(pool(), mapping("VARIABLE seen\nLogInit == seen = {}\nSeen == out = seen\n" + RULES, "<<>>", "Pool"),
                   log(GOOD), {"Pool.cfg": model(), "M.cfg": "INVARIANT Seen"})
        self.assertRegex(self.check_mapped(3), r"M\.tla:7:\d+: error\[evaluation-unsupported]: .*'seen'.*Mapping")

    def test_an_inherited_formula_that_cannot_count_is_refused(self):
        self.write(pool(), mapping(RULES, None, "Pool"), log(GOOD), {"Pool.trace.cfg": model()})
        for text, cause in (("INVARIANT Bouned", "does not define `Bouned`"), ("INVARIANT Grows", "cannot be checked"),
                            ("CONSTANT =", "model-syntax")):
            with self.subTest(text=text):
                self.write({"Pool.cfg": "\n" + text})
                self.assertRegex(self.check_mapped(3), r"Pool\.cfg:2:.*" + cause)
                self.check_mapped(0, "--config", "Pool.trace.cfg")

    def test_the_file_of_a_mapping_may_have_other_constants(self):
        for log_fields in ("<<>>", None):
            self.write(pool(), mapping(RULES, log_fields, "Pool"), log(BAD),
                       {"Pool.cfg": model("INVARIANT Bounded"), "M.cfg": model(size=3)})
            self.check_mapped(0)

    def test_a_replacement_that_the_file_of_a_mapping_does_not_inherit_is_listed(self):
        self.write(pool("One == 1"), mapping(RULES, "<<>>", "Pool"), log(GOOD), {"M.cfg": "CONSTANT Size = 3"})
        for entry, name in (("Spare <- One", "Spare"), ("Spare = 1", "Spare"), ("Int <- Client", "Int")):
            with self.subTest(entry=entry):
                self.write({"Pool.cfg": model("CONSTANT " + entry)})
                self.assertIn(f"the replacement of {name} of Pool.cfg", self.check_mapped(0))
        self.write({"Pool.cfg": model("CONSTANT Spare = 1"), "M.cfg": "CONSTANT Spare = 2"})
        self.assertNotIn("replacement", self.check_mapped(0))

    def test_the_file_of_a_mapping_inherits_the_behavior(self):
        self.write(pool(GROWING), mapping(RULES, "<<>>", "Pool"), log(GOOD),
                   {"M.cfg": "CONSTANT Size = 3"})
        for text, exit_code in ((model(), 0), (model(behavior="Growing"), 1),
                                (model().replace("SPECIFICATION Base", "INIT Init NEXT Next"), 0)):
            for options in ((), ("--config", "M.cfg")):
                with self.subTest(text=text, options=options):
                    self.write({"Pool.cfg": text})
                    self.check_mapped(exit_code, *options)
                    self.assertIn("7", self.check_mapped(0, *options, "--at", "1", "--eval", "Size + 4").split())
        self.write({"Pool.cfg": model(behavior="Growing"), "M.cfg": "SPECIFICATION Base"})
        self.check_mapped(0)

    def test_a_draft_follows_a_later_change_of_the_behavior(self):
        self.write(pool(GROWING), log(GOOD), {"Pool.cfg": model(clients="c1, c2")})
        self.run_verb(0, "init", "--spec", "Pool.tla", "t.jsonl", "--out", "M.tla")
        self.check_mapped(0, "--witness", "w.jsonl")
        self.run_verb(0, "recheck", "w.jsonl")
        self.write({"Pool.cfg": model(clients="c1, c2", behavior="Growing")})
        self.check_mapped(1)

    def test_the_model_for_traces_inherits_the_formulas_of_the_main_one(self):
        self.write(pool(), trace(BAD), {"Pool.cfg": model("INVARIANT Bounded", size=9), "Pool.trace.cfg": model()})
        self.assertRegex(self.check(1, "t.jsonl", "--spec", "Pool.tla"),
                         "Pool.cfg lists Bounded; .*--config Pool.trace.cfg")
        self.check(0, "t.jsonl", "--spec", "Pool.tla", "--config", "Pool.trace.cfg")
        self.write(mapping(RULES, None, "Pool"), log(BAD))
        self.check_mapped(1)
        self.write({"M.cfg": 'CONSTANT Client = {"a", "b", "c", "d"}'})
        self.check_mapped(1)
        self.write(log(GOOD))
        self.check_mapped(0)
        self.write({"Pool.cfg": model("PROPERTY Grows")})
        self.assertIn("Grows", self.check_mapped(1))


class EntriesTest(EvidenceTest):
    def check_pool(self, exit_code, *options):
        return self.check(exit_code, "t.jsonl", "--spec", "Pool.tla", "--strict", *options)

    def test_the_assumptions_of_a_mapping_hold(self):
        self.write(pool(), log(GOOD), {"Pool.cfg": model()})
        for assumption, exit_code in (("Size = 2", 0), ("Size = 1", 3), ("Size", 3)):
            self.write(mapping(f"ASSUME {assumption}\n{RULES}", extends="Pool"))
            self.assertEqual("M.tla:5" in self.check(exit_code, "t.jsonl", "--map", "M.tla"), exit_code == 3)
        self.write({"Sizes.tla": "---- MODULE Sizes ----\nEXTENDS Pool\nASSUME Size = 1\n====\n"},
                   mapping(RULES, extends="Pool, Sizes"))
        self.assertIn("Sizes.tla:3", self.check(3, "t.jsonl", "--map", "M.tla", "--spec", "Pool.tla"))

    def test_the_assumptions_of_an_instance_hold_or_are_listed(self):
        listed = "not checked: ASSUME at "
        for assumption, use, exit_code, text in (
                ("N > 1", "I == INSTANCE Limit WITH N <- Size", 0, ""),
                ("N > 2", "I == INSTANCE Limit WITH N <- Size", 3, "Limit.tla:4"),
                ("Large == N > 2", "INSTANCE Limit WITH N <- Size", 3, "Limit.tla:4"),
                ("\\A n \\in Nat : n + N > 0", "INSTANCE Limit WITH N <- Size", 0, listed),
                ("N > 2", "I(n) == INSTANCE Limit WITH N <- n", 0, listed),
                ("N > 2", "F == LET n == 1  I == INSTANCE Limit WITH N <- n IN 0", 0, listed),
                ("N > 2", "I == INSTANCE Limit WITH N <- Cardinality(out)", 0, listed)):
            limit = f"---- MODULE Limit ----\nEXTENDS Naturals\nCONSTANT N\nASSUME {assumption}\n====\n"
            self.write({"Pool.cfg": model(), "Limit.tla": limit})
            for files, option in (({**pool(use), **trace(GOOD)}, ("--spec", "Pool.tla")),
                                  ({**pool(), **log(GOOD), **mapping(f"{use}\n{RULES}", extends="Pool")},
                                   ("--map", "M.tla", "--spec", "Pool.tla"))):
                with self.subTest(assumption=assumption, use=use, option=option):
                    self.write(files)
                    output = self.check(exit_code, "t.jsonl", "--strict", *option)
                    self.assertIn(text, output)
                    self.assertEqual(listed in output, text == listed)

    def test_a_temporal_conjunct_of_the_specification_is_checked(self):
        end = {"kind": "end"}
        self.write({"Pool.cfg": model(behavior="Spec")})
        for conjunct in ("<>[](out = {})", r"\A c \in Client : WF_out(Take(c)) /\ <>[](c \notin out)"):
            with self.subTest(conjunct=conjunct):
                self.write(pool(f"Spec == Base /\\ {conjunct}"), trace(GOOD[:2], end))
                self.assertEqual("not checked: fairness" in self.check_pool(0, "--require-end"), "WF" in conjunct)
                self.write(trace(GOOD, end))
                self.check_pool(1)
                self.write(trace(GOOD))
                self.assertIn("[open-obligation]", self.check_pool(2))
        self.write(pool(r"""Spec == Base /\ \A c \in {"c"} : [][c \notin out']_out"""), trace(BAD))
        self.assertIn("violated at event 5", self.check_pool(1))

    def test_a_misspelt_constant_of_a_header_is_a_doubt(self):
        self.write(pool(), {"Pool.cfg": model()})
        for constants, exit_code in (({"size": 1}, 2), ({"SIZE_": 1}, 2), ({"Clients": ["a"]}, 2), ({"Rate": 1}, 0),
                                     ({"size": 1, "Size": 2}, 0)):
            with self.subTest(constants=constants):
                self.write(trace(GOOD, specs=["Pool", "Other"], constants=constants))
                self.assertEqual("[unknown-constant]" in self.check_pool(exit_code), exit_code == 2)
        self.write(trace(GOOD, specs=["Pool", "Other"], constants={"size": 1}),
                   {"Other.tla": "---- MODULE Other ----\nCONSTANT size\n====\n"})
        self.check_pool(0)

    def test_the_option_constant_suggests_only_constants(self):
        self.write(pool(), trace(GOOD), {"Pool.cfg": model()})
        self.assertIn("did you mean `Size`", self.check_pool(3, "--constant", "Sizes=1"))
        self.assert_wording(self.check_pool(3, "--constant", "Spare=1"), "hint: `Spare`")
        for name in "Spare", "Spares", "Init":
            self.assertNotIn("did you mean", self.check_pool(3, "--constant", name + "=1"))

    def test_a_misspelt_override_of_a_model_file_is_a_doubt(self):
        self.write(pool(), trace(GOOD), {"Pool.cfg": model("CONSTANT spare = 1")})
        self.assertRegex(self.check_pool(2), r"Pool defines Spare.*\[unknown-constant]")
        self.write({"Pool.cfg": model("CONSTANT Rate = 1")})
        self.check_pool(0)


DOOR = r"""---- MODULE Door ----
EXTENDS Naturals
VARIABLES pos, moves
Init == pos = "shut" /\ moves = 0
Open == pos = "shut" /\ pos' = "open"
Shut == pos = "open" /\ pos' = "shut"
Bolt == pos = "shut" /\ pos' = "bolted"
Tick == moves' = moves + 1
Reset == pos' = "shut" /\ moves' = 0
"""


class ActionNamesTest(EvidenceTest):
    def coverage(self, text):
        self.write({"Door.tla": DOOR + text + "\n====\n",
                    "t.jsonl": json_lines([{"action": "Open"}, {"action": "Reset"}])})
        return self.check_json(0, "t.jsonl", "--spec", "Door.tla")["coverage"]

    def test_coverage_names_the_same_actions_however_next_is_factored(self):
        for text in (r"Next == ((Open \/ Shut \/ Bolt) /\ Tick) \/ Reset",
                     r"Normal == (Open \/ Shut \/ Bolt) /\ Tick  Next == Normal \/ Reset",
                     r"Move == Open \/ Shut  Normal == Tick /\ (Move \/ Bolt)  Next == Reset \/ Normal",
                     r"Move == (Open \/ Shut \/ Bolt) /\ pos' # pos  Normal == moves < 9 /\ Move /\ Tick"
                     r"  Next == Normal \/ Reset",
                     r"Normal(n) == (Open \/ Shut \/ Bolt) /\ moves' = n  Next == Reset \/ \E n \in 1..2 : Normal(n)"):
            with self.subTest(text=text):
                self.assertEqual(self.coverage(text), {"Open": 1, "Shut": 0, "Bolt": 0, "Reset": 1})

    def test_a_group_that_several_actions_share_names_no_step(self):
        text = r"Move == Open \/ Shut  Push == Move /\ Tick  Pull == Move /\ moves' = 7  Next == Push \/ Pull \/ Reset"
        self.assertEqual(sorted(self.coverage(text)), ["Pull", "Push", "Reset"])


class TemporalCaseTest(EvidenceTest):
    def test_a_temporal_case_without_other_is_refused(self):
        never = "<>(Cardinality(out) = 9)"
        for form in (f"CASE TRUE -> {never}", f"CASE Size = 2 -> {never} [] Size = 3 -> TRUE",
                     rf"\A c \in Client : CASE TRUE -> {never}"):
            with self.subTest(form=form):
                self.write(pool("P == " + form), {"Pool.cfg": model("PROPERTY P")})
                self.assertIn("CASE with OTHER", self.run_verb(3, "explore", "Pool.tla"))
        self.write(pool(f"P == CASE TRUE -> {never} [] OTHER -> TRUE"))
        self.run_verb(1, "explore", "Pool.tla")


if __name__ == "__main__":
    unittest.main()
