"""A check with `Id <- ThisEntity` has the verdict of the whole log, or is refused."""

import random
import unittest

from evidence_fixture import json_lines
from entities.slicing_fixture import SlicingLawTest

import seeds

SPEC = r"""---- MODULE S ----
EXTENDS Integers, FiniteSets, TLC
CONSTANT Id
VARIABLES x, s, now
vars == <<x, s, now>>
Init == {init}
Inc(k) == ({guard}) /\ ({inc}) /\ UNCHANGED <<s, now>>
Add(k) == {add} /\ UNCHANGED x /\ {keep}
Drop(k) == k \in s /\ s' = s \ {{k}} /\ UNCHANGED <<x, now>>
Tick(d) == {tick}
Move(a, b) == {move}
Next == \/ {next}
        \/ \E k \in Id : Inc(k) \/ Add(k) \/ Drop(k) \/ \E other \in Id : Move(k, other)
        \/ \E d \in 0..2 : Tick(d)
Inv == {inv}
Prop == {prop}
====
"""
MAPPING = r"""---- MODULE {name} ----
EXTENDS S, Kelpie
VARIABLE event
LogFields == <<>>
{declarations}
Mapping ==
  \/ event.op = "inc" /\ {inc_rule}
  \/ event.op = "add" /\ Add(event.id)
  \/ event.op = "drop" /\ Drop(event.id)
  \/ event.op = "see" /\ {see}
  \/ event.op = "tick" /\ {tick_rule}
  \/ event.op = "move" /\ {move_rule}
====
"""
ZERO = r"x = [k \in Id |-> 0]"

# The first form of each part is the default.
ACCEPTED = {
    "init": [ZERO + r" /\ s = {} /\ now = 0", r"x \in [Id -> 0..1] /\ s = {} /\ now = 0",
             ZERO + r" /\ s \in SUBSET Id /\ now = 1", r"now = 1 /\ x = [k \in Id |-> now] /\ s = Id"],
    "guard": ["TRUE", "x[k] < 2 + now", r"(k \in s => x[k] # 1)", r"LET v == x[k] IN v < 3 \/ k \notin s"],
    "inc": ["x' = [x EXCEPT ![k] = @ + 1]", r"\E d \in 1..2 : x' = [x EXCEPT ![k] = x[k] + d]",
            r"x' = [j \in Id |-> IF j = k THEN x[j] + 1 ELSE x[j]]",
            r"x' = IF k \in s THEN x ELSE [x EXCEPT ![k] = @ + now]"],
    "add": [r"s' = s \cup {k}", r"k \notin s /\ s' = {k} \cup s", r"(s' = s \cup {k} \/ UNCHANGED s)"],
    "keep": ["now' = now"],
    "tick": [r"now' = now + d /\ UNCHANGED <<x, s>>", r"now' = now + d /\ x' = [k \in Id |-> x[k] \div 2] /\ s' = s",
             r"now' = now + d /\ s' = {k \in s : x[k] > now} /\ x' = x",
             r"(\A k \in s : x[k] < 3) /\ now' = now + d /\ UNCHANGED <<x, s>>",
             r"now' = now /\ s' \in SUBSET s /\ x' = x"],
    "next": ["FALSE"],
    "inv": ["TRUE", r"x \in [Id -> 0..3] /\ s \subseteq Id", r"\A k \in s : x[k] < 3", r"~\E k \in Id : x[k] > now + 2",
            r"s \cap {k \in Id : x[k] = 2} = {}", r"{k \in Id : x[k] > 2} \subseteq s",
            r"now > 2 => \A k \in Id : x[k] # 1"],
    "prop": ["[](now >= 0)", r"\A k \in Id : [][x'[k] >= x[k]]_vars", r"\A k \in Id : [][x'[k] = x[k] + 1]_(x[k])",
             r"[][s \subseteq s']_s"],
    "inc_rule": ["Inc(event.id)", r"Inc(event.id) /\ x'[event.id] > event.n", r"\E k \in ThisOne : Inc(k)"],
    "see": ["x[event.id] >= event.n", r"(event.n = 2 => event.id \in s)", "now + x[event.id] >= event.n"],
    "tick_rule": ["Tick(event.n)"],
    "move": [r"x' = [x EXCEPT ![a] = @ - 1, ![b] = @ + 1] /\ UNCHANGED <<s, now>>",
             r"a # b /\ x[b] < 2 /\ x' = [x EXCEPT ![a] = 0, ![b] = x[b] + now] /\ UNCHANGED <<s, now>>",
             r"a \notin s /\ s' = s \cup {b} /\ x' = [x EXCEPT ![a] = @ + 1] /\ now' = now",
             r"IF now > 0 THEN Inc(b) ELSE x' = [x EXCEPT ![a] = 1, ![b] = 2] /\ UNCHANGED <<s, now>>"],
    "move_rule": ["Move(event.id, event.to)", r"Move(event.id, event.to) /\ x'[event.to] > event.n"],
    "keys": ['CASE event.op = "tick" -> AllEntities [] event.op = "move" -> {event.id, event.to} '
             "[] OTHER -> {event.id}"],
}

# For each condition of the proof: forms that break it, a log whose verdict slicing would change, and the text that
# the error quotes. A line is OP:ID:N; a move goes to the other one of a and b.
STEP = r"now' = now + d /\ s' = s /\ "
WITNESSES = {
    "a guard reads all ids": ({"guard": r"(\A j \in Id : x[j] = 0)"}, "inc:a inc:b", r"\A j \in Id : x[j] = 0"),
    "a guard asks for some id": ({"guard": r"(\E j \in Id : j \in s)"}, "add:a inc:b", r"\E j \in Id : j \in s"),
    "a guard counts ids": ({"guard": "Cardinality(s) = 0"}, "add:a inc:b", "Cardinality(s)"),
    "a guard compares a whole set": ({"guard": "s = {}"}, "add:a inc:b", "s = {}"),
    "a step changes other entries": ({"inc": r"x' = [j \in Id |-> x[j] + 1]"}, "see:b inc:a see:b:1", "x' = [j"),
    "a step replaces a subset": ({"add": "s' = {k}"}, "add:a add:b drop:a", "s' = {k}"),
    "a step of one id changes a shared variable": (
        {"keep": "now' = now + 1", "inv": "now < 2"}, "add:a add:b", "now' = now + 1"),
    "an id is chosen": ({"guard": r"k = CHOOSE j \in Id : TRUE"}, "inc:a inc:b", r"CHOOSE j \in Id : TRUE"),
    "a shared variable holds an id": (
        {"init": ZERO + r' /\ s = {} /\ now = "none"', "guard": 'now = "none"', "keep": "now' = k",
         "tick": "FALSE", "prop": "[]TRUE"}, "add:a inc:b", "now' = k"),
    "an invariant binds two ids": ({"inv": r"\A i, j \in s : i = j"}, "add:a add:b", "i = j"),
    "an invariant asks for some id": ({"inv": r"\E k \in Id : x[k] = 0"}, "inc:a see:b", r"\E k \in Id : x[k] = 0"),
    "an invariant has two alternatives for all ids": (
        {"inv": r"s = {} \/ \A k \in Id : x[k] = 0"}, "add:a inc:b", r"s = {} \/ \A k"),
    "an invariant has a common value": (
        {"inv": r"\E c \in 0..9 : \A k \in Id : x[k] = c"}, "inc:a see:b", r"\A k \in Id : x[k] = c"),
    "an invariant denies something of all ids": ({"inv": "s # Id"}, "add:a see:b", "s # Id"),
    "a property is false of an id that rests": (
        {"prop": r"\A k \in Id : [][x'[k] > x[k]]_x"}, "inc:a inc:b", "[x'[k] > x[k]]_x"),
    "the subscript of a property lacks a variable": (
        {"prop": r"\A k \in Id : [][x'[k] <= x[k]]_s",
         "tick": r"now' = now /\ s' = {} /\ x' = [k \in Id |-> IF k \in s THEN 0 ELSE 1]"},
        "add:a see:b tick", "[x'[k] <= x[k]]_s"),
    "Init has a common choice": (
        {"init": r"(\E c \in 0..1 : x = [k \in Id |-> c]) /\ s = {} /\ now = 0", "see": "x[event.id] = event.n"},
        "see:a:0 see:b:1", r"x = [k \in Id |-> c]"),
    "a shared variable has two first values": (
        {"init": ZERO + r" /\ s = {} /\ now \in 0..1", "see": "now + x[event.id] = event.n"},
        "see:a:0 see:b:1", r"now \in 0..1"),
    "a step of all has a common value": (
        {"tick": STEP + r"\E c \in 0..1 : x' = [k \in Id |-> c]", "see": "x[event.id] = event.n"},
        "tick see:a:0 see:b:1", r"x' = [k \in Id |-> c]"),
    "a step of all has two alternatives": (
        {"tick": STEP + r"(x' = x \/ x' = [k \in Id |-> 1])", "see": "x[event.id] = event.n"},
        "tick see:a:0 see:b:1", r"x' = x \/ x' = [k"),
    "a step of all has a chosen condition": (
        {"tick": STEP + r"\E c \in BOOLEAN : IF c THEN x' = x ELSE x' = [k \in Id |-> 1]",
         "see": "x[event.id] = event.n"}, "tick see:a:0 see:b:1", "IF c THEN"),
    "a shared variable has two next values": (
        {"tick": r"now' \in 0..1 /\ UNCHANGED <<x, s>>", "see": "now + x[event.id] = event.n"},
        "tick see:a:0 see:b:1", r"now' \in 0..1"),
    "a step of all has two alternatives that a choice selects": (
        {"tick": STEP + r"\E c \in BOOLEAN : (c \/ x' = x) /\ (~c \/ x' = [k \in Id |-> 1])",
         "see": "x[event.id] = event.n"}, "tick see:a:0 see:b:1", r"c \/ x' = x"),
    "two rules take a line of all": (
        {"tick_rule": r"(Tick(0) \/ Tick(1))", "see": "now + x[event.id] = event.n"},
        "tick see:a:0 see:b:1", "several branches"),
    "Next adds to the claimed action": (
        {"next": r"(Pause /\ x' = [k \in Id |-> x[k] + 1])", "inc_rule": "Pause",
         "tick": "FALSE", "init": ZERO + r" /\ s = {} /\ now = 0" + "\nPause == UNCHANGED <<s, now>>"},
        "see:b inc:a see:b:1", "Pause"),
    "a rule leaves the id open": (
        {"inc_rule": r"\E k \in Id : Inc(k)"}, "see:b inc:a see:b:1", r"\E k \in Id : Inc(k)"),
    "a rule names no action": (
        {"inc_rule": "x'[event.id] = 0", "add": "FALSE", "tick": "FALSE", "move": "FALSE"},
        "see:b inc:a", "x'[event.id] = 0"),
    "a rule uses an id that is not the key": ({"inc_rule": 'Inc("b")'}, "see:b inc:a see:b:1", "must be the one key"),
    "a line with a key takes a step of all": (
        {"keys": "{event.id}", "inv": "now < 2"}, "tick:a:1 tick:b:1", "must be AllEntities"),
    "a line with a key observes all": (
        {"see": r"\A k \in Id : x[k] = 0"}, "inc:a see:b", "must be AllEntities"),
}
# Steps of two ids. There is no specification of one id to compare with, so these only have to be refused.
KEEP = r" /\ UNCHANGED <<s, now>>"
BOTH = r"x' = [x EXCEPT ![a] = 1, ![b] = 2]"
REFUSED_MOVES = [
    ({"move": r"x[a] > x[b] /\ " + BOTH + KEEP}, "x[a] > x[b]"),
    ({"move": r"(x[a] = 0 \/ x[b] = 0) /\ " + BOTH + KEEP}, r"x[a] = 0 \/ x[b] = 0"),
    ({"move": "x' = [x EXCEPT ![a] = 0, ![b] = x[a]]" + KEEP}, "![b] = x[a]"),
    ({"move": r"(\E c \in 0..1 : x' = [x EXCEPT ![a] = c, ![b] = c])" + KEEP}, "![a] = c, ![b] = c"),
    ({"move": r"\E c \in 0..1 : x[a] = c /\ x[b] = c /\ UNCHANGED vars"}, "x[a] = c"),
    ({"move": "(" + BOTH + r" \/ x' = x)" + KEEP}, r"\/ x' = x"),
    ({"move": "(IF x[a] = 0 THEN " + BOTH + " ELSE x' = x)" + KEEP}, "IF x[a] = 0"),
    ({"move": r"(\E j \in Id : x[j] = 0) /\ " + BOTH + KEEP}, r"\E j \in Id"),
    ({"move_rule": r"(Move(event.id, event.to) \/ Move(event.to, event.id))"}, "several branches"),
    ({"keys": "{event.id}"}, "must be one of the two keys"),
]


# Specifications with a clock that each line sets. The first form of each part is the default.
CLOCK_SPEC = r"""---- MODULE S ----
EXTENDS Integers
CONSTANT Id
VARIABLES x, at, now
vars == <<x, at, now>>
Init == x = [k \in Id |-> 0] /\ at = [k \in Id |-> 0] /\ now = 0
Set(t) == {set}
Tick(t) == Set(t) /\ {tick}
Open(k, t) == x[k] # 1 /\ x' = [x EXCEPT ![k] = 1] /\ at' = [at EXCEPT ![k] = t]
Issue(k) == Open(k, now) /\ UNCHANGED now
Pay(k) == x[k] < 2 /\ x' = [x EXCEPT ![k] = 0] /\ UNCHANGED <<at, now>>
IssueAt(k, t) == {issue}
PayAt(k, t) == x[k] < 2 /\ x' = [x EXCEPT ![k] = 0] /\ at' = at /\ Set(t)
Next == \/ \E t \in Nat : Tick(t)
        \/ \E k \in Id : Issue(k) \/ Pay(k) {next}
Inv == {inv}
Prop == {prop}
====
"""
CLOCK_MAPPING = r"""---- MODULE {name} ----
EXTENDS S, Kelpie
VARIABLE event
LogFields == <<>>
{declarations}
At == Tick(event.n)
{hidden}
Mapping ==
  \/ event.op = "inc" /\ {issue_rule}
  \/ event.op = "drop" /\ {pay_rule}
  \/ event.op = "see" /\ now + x[event.id] >= {see}
  \/ event.op = "tick" /\ Tick(event.n)
IgnoredLines == event.op = "other"
====
"""
CLOCKS = {
    "set": [r"t >= now /\ now' = t", "now' = t"],
    "tick": ["UNCHANGED <<x, at>>", r"(\A k \in Id : x[k] = 1 => t <= at[k] + 6) /\ UNCHANGED <<x, at>>",
             r"x' = [k \in Id |-> IF x[k] = 1 /\ t > at[k] + 4 THEN 2 ELSE x[k]] /\ at' = at",
             r"at' = [k \in Id |-> IF x[k] = 1 THEN at[k] - 1 ELSE at[k]] /\ x' = x"],
    "issue": [r"Set(t) /\ Open(k, t)", r"Open(k, now) /\ Set(t)"],
    "inv": [r"\A k \in Id : x[k] = 1 => now <= at[k] + 5", "TRUE", r"\A k \in Id : x[k] = 1 => now - at[k] # 3",
            r"\A k \in Id : x[k] = 1 => now \in at[k]..(at[k] + 8)",
            r"\A k \in Id : x[k] = 1 => (now - at[k]) % 7 < 6"],
    "prop": ["[]TRUE", "[][now' >= now]_now", r"\A k \in Id : [][x[k] = 1 /\ now' # now => now' < at[k] + 7]_vars"],
    "see": ["0", "event.n - 2"],
    "hidden": [""],
    "keys": ['IF event.op = "tick" THEN AllEntities ELSE {event.id}'],
}
COMPOSED = {"next": [""], "issue_rule": [r"Tick(event.n) \cdot Issue(event.id)", r"Issue(event.id) \cdot At"],
            "pay_rule": [r"At \cdot Pay(event.id)", "Pay(event.id)"]}
SET_BY_ACTIONS = {"next": [r"\/ \E t \in Nat : IssueAt(k, t) \/ PayAt(k, t)"],
                  "issue_rule": ["IssueAt(event.id, event.n)"],
                  "pay_rule": ["PayAt(event.id, event.n)", "Pay(event.id)"]}
# Forms in which the line does not give the clock one known value, with a log and the text of the error.
CLOCK_WITNESSES = {
    "the rule computes the time": ({"issue_rule": "IssueAt(event.id, now + 4)"}, "inc:a inc:b inc:c", "does not show"),
    "the rule leaves the time open": (
        {"issue_rule": r"\E t \in {now + 4} : IssueAt(event.id, t)"}, "inc:a inc:b inc:c", "does not show"),
    "only one branch sets the clock": (
        {"issue": r"Open(k, t) /\ IF x[k] = 0 THEN Set(t) ELSE UNCHANGED now"}, "inc:a inc:b:9", "does not show"),
    "two branches set different times": (
        {"issue_rule": r"(IssueAt(event.id, event.n) \/ IssueAt(event.id, event.n + 1))"}, "inc:a inc:b:9",
        "different times"),
    "a line sets two times": (
        {"set": "now' = t", "issue_rule": r"IssueAt(event.id, event.n) \cdot PayAt(event.id, 0) \cdot Issue(event.id)"},
        "inc:a inc:b:9", "twice"),
    "a hidden step sets the clock": (
        {"hidden": "Hidden == [PayAt |-> 1]", "next": r"\/ \E t \in {0, 9} : IssueAt(k, t) \/ PayAt(k, t)",
         "see": "event.n", "inv": r"\A k \in Id : x[k] = 1 => now < 9", "issue_rule": "Issue(event.id)",
         "set": r"t >= now /\ now' = t"}, "see:b:9 inc:a", "hidden"),
}


def parse_log(text):
    lines = [(word + "::").split(":") for word in text.split()]
    return [{"op": op, "id": key, "to": "a" if key == "b" else "b", "n": int(n or 0)} for op, key, n, *_ in lines]


def random_log(draw, keys):
    operations = ["inc", "inc", "inc", "add", "add", "drop", "see", "tick", "move", "move"]
    lines = [{"op": draw.choice(operations), "id": draw.choice(keys), "to": draw.choice(keys),
              "n": draw.choice([0, 0, 0, 1, 2])}
             for _ in range(draw.randint(2, 9))]
    # Every key has a line, so that both checks have the same ids.
    return lines + [{"op": "see", "id": key, "n": 0} for key in keys]


class SlicingLaws(SlicingLawTest):
    def write_model(self, forms):
        self.write_checks(SPEC, MAPPING, {part: choices[0] for part, choices in ACCEPTED.items()} | forms)

    def test_each_condition_has_a_log_that_slicing_would_get_wrong(self):
        for condition, (forms, text, quoted) in WITNESSES.items():
            with self.subTest(condition):
                self.write_model(forms)
                log = parse_log(text)
                slices = [[line for line in log if line["id"] in (key, "")] for key in "ab"]
                self.assert_refusal_is_needed(log, slices, quoted)

    def test_a_step_that_relates_its_two_ids_is_refused(self):
        for forms, quoted in REFUSED_MOVES:
            with self.subTest(quoted):
                self.write_model(forms)
                self.write({"0.log": json_lines(parse_log("move:a"))})
                self.assertIn(quoted, self.check(3, "0.log", "--map", "Sliced.tla"))

    def test_law_sliced_and_whole_checks_agree(self):
        verdicts = []

        def law(seed):
            draw = random.Random(seed)
            forms = {part: draw.choice(choices) for part, choices in ACCEPTED.items()}
            is_offending = draw.random() < 0.25
            if is_offending:
                forms |= draw.choice([*WITNESSES.values(), *REFUSED_MOVES])[0]
            self.write_model(forms)
            logs = [random_log(draw, ["a", "b", "c"]) for _ in range(3)]
            verdicts.extend(self.compare(logs, forms, is_offending))

        law(202612300000102)  # no line of one log shows anything
        seeds.for_each_seed(self, 12, law)
        seeds.assert_decided(self, verdicts)


class ClockLaws(SlicingLawTest):
    def test_a_time_that_the_line_does_not_show_is_refused(self):
        for condition, (forms, text, quoted) in CLOCK_WITNESSES.items():
            with self.subTest(condition):
                defaults = {part: choices[0] for part, choices in (CLOCKS | SET_BY_ACTIONS).items()}
                self.write_checks(CLOCK_SPEC, CLOCK_MAPPING, defaults | forms)
                log = parse_log(text)
                slices = [[line for line in log if line["id"] == key] for key in sorted({line["id"] for line in log})]
                self.assert_refusal_is_needed(log, slices, quoted)

    def test_lines_with_and_without_a_key_may_share_the_text_of_their_tick(self):
        defaults = {part: choices[0] for part, choices in (CLOCKS | COMPOSED).items()}
        text = CLOCK_MAPPING.replace('"tick" /\\ Tick(event.n)', '"tick" /\\ {tick_rule}')
        logs = [parse_log(f"see:a see:b {lines}") for lines in (
            "inc:a:1 tick::3 drop:a:4", "inc:a:1 tick::7", "inc:a:1 inc:b:7", "inc:a:1 drop:b:7", "tick::4 inc:a:3",
            "inc:a:1 drop:b:3 tick::2")]
        for rules in ({"issue_rule": r"At \cdot Issue(event.id)", "tick_rule": "At"},
                      {"issue_rule": "Then(Issue(event.id))", "pay_rule": "Pay(event.id)",
                       "tick_rule": "Then(Tick(event.n))"},
                      {"issue_rule": r"At \cdot Issue(event.id)", "pay_rule": "At", "tick_rule": "At"}):
            with self.subTest(rules):
                forms = defaults | {"hidden": r"Then(A) == Tick(event.n) \cdot A"} | rules
                self.write_checks(CLOCK_SPEC, text, forms)
                self.assertEqual({"conforms", "violates"}, set(self.compare(logs, forms)))

    def test_law_a_clock_that_each_line_sets_has_the_verdict_and_line_of_the_whole_log(self):
        verdicts = []

        def draw_log(draw):
            lines, time, due = parse_log("see:a see:b see:c"), 0, set()
            for _ in range(draw.randint(3, 16)):
                time = max(time + draw.choice([0, 0, 1, 1, 1, 2, 3] * 3 + [-2]), 0)
                key = draw.choice("abc")
                op = draw.choice(["see", "tick", "other", *(["drop"] * 8 if key in due else ["inc"] * 4)])
                due ^= {key} if op in ("inc", "drop") else set()
                lines.append({"op": op, "id": "" if op == "tick" else key, "n": time})
            return lines

        def law(seed):
            draw = random.Random(seed)
            parts = CLOCKS | draw.choice([COMPOSED, SET_BY_ACTIONS])
            forms = {part: draw.choice(choices) for part, choices in parts.items()}
            self.write_checks(CLOCK_SPEC, CLOCK_MAPPING, forms)
            verdicts.extend(self.compare([draw_log(draw) for _ in range(4)], forms))

        seeds.for_each_seed(self, 12, law)
        seeds.assert_decided(self, verdicts, share=1)


if __name__ == "__main__":
    unittest.main()
