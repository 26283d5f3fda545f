"""Slicing takes any collection whose parts each have one owner, and has the verdict of the whole log."""

import itertools
import random
import unittest

from evidence_fixture import json_lines
from entities.slicing_fixture import SlicingLawTest

import seeds

# Each id has at most one number in `p`. Put stores it, Bump changes it, Take removes it, and Purge removes a batch.
SPEC = r"""---- MODULE S ----
EXTENDS Integers, FiniteSets, Sequences, TLC, Functions, Bags
CONSTANT Id
VARIABLES p, c
vars == <<p, c>>
N == {{0, 1}}
Row == [id : Id, n : Nat]
Has(k) == {has}
Of(k) == {of}
Init == ({init}) /\ c = {start}
Put(k, n) == ~Has(k) /\ ({guard}) /\ ({put}) /\ {count}
Bump(k) == Has(k) /\ ({bump}) /\ UNCHANGED c
Take(k) == Has(k) /\ ({take}) /\ UNCHANGED c
Purge(S) == ({batch_guard}) /\ ({purge}) /\ UNCHANGED c
Next == \/ \E k \in Id : Bump(k) \/ Take(k) \/ \E n \in N : Put(k, n)
        \/ \E S \in {batches} : Purge(S)
Inv == ({types}) /\ ({inv}) /\ {counted}
Prop == \A k \in Id : [][Has(k) \/ UNCHANGED Has(k) \/ Has(k)']_vars
====
"""
MAPPING = r"""---- MODULE {name} ----
EXTENDS S, Kelpie
VARIABLE event
LogFields == <<>>
Batch == {batch}
{declarations}
Mapping ==
  \/ event.op = "put" /\ Put(event.id, event.n)
  \/ event.op = "bump" /\ Bump(event.id)
  \/ event.op = "take" /\ Take(event.id)
  \/ event.op = "purge" /\ Purge(Batch)
  \/ event.op = "see" /\ {see}
====
"""

TABLE = {
    "init": ["p = <<>>", r"p = [k \in {} |-> 0]"], "has": [r"k \in DOMAIN p", r"\E j \in DOMAIN p : j = k"],
    "of": ["p[k]"],
    "put": ["p' = p @@ (k :> n)", "p' = (k :> n) @@ p",
            r"p' = [j \in DOMAIN p \cup {k} |-> IF j = k THEN n ELSE p[j]]"],
    "bump": ["p' = [p EXCEPT ![k] = @ + 1]", "p' = (k :> p[k] + 1) @@ p"],
    "take": [r"p' = [j \in DOMAIN p \ {k} |-> p[j]]", r"p' = Restrict(p, DOMAIN p \ {k})",
             r"p' = [j \in {i \in DOMAIN p : i # k} |-> p[j]]"],
    "purge": [r"p' = [j \in DOMAIN p \ S |-> p[j]]", r"p' = [j \in DOMAIN p |-> IF j \in S THEN 0 ELSE p[j]]"],
    "types": [r"DOMAIN p \subseteq Id", r"p \in [DOMAIN p -> 0..3]", r"\A k \in DOMAIN p : p[k] \in Nat",
              r"\E D \in SUBSET Id : p \in [D -> 0..3]", r"p \in UNION {[D -> 0..3] : D \in SUBSET Id}",
              r"Range(p) \subseteq 0..3", r"{p[k] : k \in DOMAIN p} \subseteq 0..3"],
}
ROWS = {
    "init": ["p = {}"], "has": [r"\E r \in p : r.id = k", r"k \in {r.id : r \in p}", r"{r \in p : r.id = k} # {}",
                                r"Cardinality({r \in p : k = r.id}) = 1", r"~\A r \in p : r.id # k"],
    "of": [r"(CHOOSE r \in p : r.id = k).n"], "put": [r"p' = p \cup {[id |-> k, n |-> n]}"],
    "bump": [r"p' = {IF r.id = k THEN [r EXCEPT !.n = @ + 1] ELSE r : r \in p}",
             r"\E r \in p : r.id = k /\ p' = (p \ {r}) \cup {[r EXCEPT !.n = r.n + 1]}"],
    "take": [r"p' = {r \in p : r.id # k}", r"p' = p \ {r \in p : r.n >= 0 /\ r.id = k}",
             r"p' = p \ [id : {k}, n : 0..9]"],
    "purge": [r"p' = {r \in p : r.id \notin S}", r"p' = p \ {[id |-> j, n |-> 0] : j \in S}"],
    "types": [r"\A r \in p : r \in Row", r"p \subseteq [id : Id, n : 0..3]",
              r"\A r, q \in p : r.id = q.id => r = q", r"\A r, q \in p : r # q => r.id # q.id"],
}
PAIRS = {
    "init": ["p = {}"], "has": [r"\E n \in 0..9 : <<n, k>> \in p", r"\E <<n, j>> \in p : j = k"],
    "of": [r"CHOOSE n \in 0..9 : <<n, k>> \in p"], "put": [r"p' = p \cup {<<n, k>>}"],
    "bump": [r"p' = (p \ {<<Of(k), k>>}) \cup {<<Of(k) + 1, k>>}"],
    "take": [r"p' = p \ ((0..9) \X {k})", r"p' = {m \in p : m[2] # k}"], "purge": [r"p' = p \ ((0..9) \X S)"],
    "types": [r"p \subseteq (0..3) \X Id"],
}
KEYED_ROWS = {
    "init": [r'p = [k \in Id |-> [id |-> k, n |-> -1]]'], "has": ["p[k].n >= 0"], "of": ["p[k].n", "p[p[k].id].n"],
    "put": ["p' = [p EXCEPT ![k] = [id |-> k, n |-> n]]"], "bump": ["p' = [p EXCEPT ![k].n = @ + 1]"],
    "take": ["p' = [p EXCEPT ![k].n = -1]"],
    "purge": [r"p' = [j \in Id |-> IF j \notin S THEN p[j] ELSE [p[j] EXCEPT !.n = -1]]"],
    "types": [r"p \in [Id -> [id : Id, n : Int]]", r"\A r \in Range(p) : p[r.id] = r"],
}
RECORD = {
    "init": [r"p = [n |-> [k \in Id |-> 0], live |-> {}, cap |-> 2]"], "has": [r"k \in p.live"], "of": ["p.n[k]"],
    "put": [r"p' = [p EXCEPT !.n[k] = n, !.live = @ \cup {k}]",
            r"p' = [n |-> [p.n EXCEPT ![k] = n], live |-> p.live \cup {k}, cap |-> p.cap]"],
    "bump": [r"p.n[k] < p.cap /\ p' = [p EXCEPT !.n = [@ EXCEPT ![k] = @ + 1]]"],
    "take": [r"p' = [p EXCEPT !.live = p.live \ {k}]"], "purge": [r"p' = [p EXCEPT !.live = @ \ S]"],
    "types": [r"p \in [n : [Id -> Nat], live : SUBSET Id, cap : Nat]"],
}
SECOND_INDEX = {
    "init": [r"p = [w \in N |-> [k \in Id |-> 0]]"], "has": [r"\E w \in N : p[w][k] > 0"], "of": ["p[0][k] + p[1][k]"],
    "put": ["p' = [p EXCEPT ![n][k] = 1]", "p' = [p EXCEPT ![n] = [p[n] EXCEPT ![k] = 1]]"],
    "bump": [r"\E w \in N : p' = [p EXCEPT ![w][k] = @ + 1]"],
    "take": [r"p' = [w \in N |-> [p[w] EXCEPT ![k] = 0]]"],
    "purge": [r"p' = [w \in N |-> [j \in Id |-> IF j \in S THEN 0 ELSE p[w][j]]]"],
    "types": [r"p \in [N -> [Id -> 0..2]]"],
}
TUPLE_INDEX = {
    "init": [r"p = [w \in N, k \in Id |-> 0]"], "has": [r"p[0, k] + p[1, k] > 0"], "of": ["p[1, k]"],
    "put": ["p' = [p EXCEPT ![n, k] = 1]"], "bump": ["p' = [p EXCEPT ![1, k] = @ + 1]"],
    "take": ["p' = [p EXCEPT ![0, k] = 0, ![1, k] = 0]"],
    "purge": [r"p' = [i \in DOMAIN p |-> IF i[2] \in S THEN 0 ELSE p[i]]"], "types": [r"p \in [N \X Id -> 0..2]"],
}
BY_WORKER = {
    "init": [r"p = [w \in N |-> {}]"], "has": [r"k \in UNION {p[w] : w \in N}", r"k \in p[0] \cup p[1]"],
    "of": [r"Cardinality({w \in N : k \in p[w]})"], "put": [r"p' = [p EXCEPT ![n] = @ \cup {k}]"],
    "bump": [r"p' = [w \in N |-> p[w] \cup {k}]"], "take": [r"\E w \in N : p' = [p EXCEPT ![w] = p[w] \ {k}]"],
    "purge": [r"p' = [w \in N |-> p[w] \ S]"], "types": [r"p \in [N -> SUBSET Id]", r"p[0] \cap p[1] = {}"],
}
BAG = {
    "init": ["p = EmptyBag"], "has": ["BagIn([to |-> k], p)", r"\E m \in BagToSet(p) : m.to = k"],
    "of": ["CopiesIn([to |-> k], p)"], "put": ["p' = p (+) SetToBag({[to |-> k]})"],
    "bump": ["p' = p (+) ([to |-> k] :> 1)"], "take": ["p' = p (-) SetToBag({[to |-> k]})"],
    "purge": ["p' = p (-) SetToBag([to : S])"], "types": ["IsABag(p)", r"BagToSet(p) \subseteq [to : Id]"],
}
FAMILIES = [BAG, TABLE, ROWS, PAIRS, KEYED_ROWS, RECORD, SECOND_INDEX, TUPLE_INDEX, BY_WORKER]
COMMON = {
    "guard": ["TRUE"],
    "batch_guard": ["TRUE", r"\A k \in S : Has(k)", r"S # {} /\ \A k \in Id : k \in S => Has(k)",
                    r"S \subseteq {k \in Id : Has(k)}"],
    "batches": ["SUBSET Id", r"(SUBSET Id) \ {{}}", r"SUBSET {k \in Id : Has(k)}"],
    "batch": [r"{event.ids[i] : i \in DOMAIN event.ids}", "event.ids"],
    "inv": ["TRUE", r"\A k \in Id : Has(k) => Of(k) < 2"],
    "see": ["(Has(event.id) => Of(event.id) >= event.n)", "(event.n = 1 => Has(event.id))"],
    "keys": ['IF event.op = "purge" THEN Batch ELSE {event.id}'],
}
COUNTERS = [{"start": "0", "count": "c' = c", "counted": "TRUE"},
            {"start": "0", "count": "c' = c + 1", "counted": r"c \in Nat"},
            {"start": "5", "count": "c' = c - n", "counted": r"c \in Int"},
            {"start": "<<>>", "count": "c' = Append(c, [id |-> k, n |-> n])", "counted": r"c \in Seq(Row)"},
            {"start": "[ok |-> 0, no |-> 0]", "counted": r"c \in [ok : Nat, no : Nat]",
             "count": "c' = IF n = 0 THEN [c EXCEPT !.no = @ + 1] ELSE [c EXCEPT !.ok = c.ok + 1]"},
            {"start": "0", "count": "c' = n", "counted": r"c \in N"},
            {"start": "{}", "count": r"c' = c \cup {n}", "counted": r"c \subseteq N"},
            {"start": "0", "count": r"c' = c + Cardinality({j \in Id : Has(j)})", "counted": r"c \in Nat"}]

# For each condition of the proof: a family, forms that break it, a log whose verdict slicing would change, and the
# text that the error quotes. A line is OP:ID:N, and `purge` has both ids.
WITNESSES = {
    "a guard counts the rows of all": (TABLE, {"guard": "Cardinality(DOMAIN p) < 1"}, "put:a put:b", "Cardinality("),
    "a guard reads the entries of all": (TABLE, {"guard": r"n \notin Range(p)"}, "put:a put:b", "Range(p)"),
    "a step drops other rows": (TABLE, {"put": "p' = (k :> n)"}, "put:a put:b take:a", "p' = (k :> n)"),
    "a step changes other rows": (
        TABLE, {"take": r"p' = [j \in DOMAIN p \ {k} |-> p[j] + 1]"}, "put:a put:b take:a see:b:1", "p' = [j"),
    "a step moves an entry": (
        TABLE, {"bump": r"p' = [j \in DOMAIN p |-> IF j = k THEN p[j] ELSE p[k]]"}, "put:a:1 put:b bump:a see:b:1",
        "p' = [j"),
    "a guard asks for a row of any id": (ROWS, {"guard": r"~\E r \in p : r.n = n"}, "put:a put:b", r"r \in p"),
    "a guard asks about the other ids": (ROWS, {"guard": r"\A r \in p : r.id = k"}, "put:a put:b", "r.id = k"),
    "a guard has a way around the owner": (
        ROWS, {"guard": r"~\E r \in p : r.id = k \/ r.n = 0"}, "put:a put:b", r"r.id = k \/ r.n = 0"),
    "a filter drops rows of other ids": (
        ROWS, {"take": r"p' = {r \in p : r.id # k /\ r.n > 0}"}, "put:a put:b take:a take:b", "r.id # k"),
    "a row gets another owner": (
        ROWS, {"bump": r"p' = {[r EXCEPT !.id = k] : r \in p}"}, "put:a put:b bump:a take:b", "!.id = k"),
    "an image forgets the owner": (ROWS, {"guard": r"n \notin {r.n : r \in p}"}, "put:a put:b", "{r.n : r"),
    "an image is a superset": (
        ROWS, {"guard": r"{n} \subseteq {0} \cup {r.n + 1 : r \in p}"}, "put:a put:b:1", "{r.n + 1"),
    "a row has no owner": (
        ROWS, {"has": "k = k /\\ [n |-> 0] \\in p", "put": r"p' = p \cup {IF n = 1 THEN [id |-> k, n |-> n] ELSE "
               "[n |-> n]}", "take": "p' = p", "bump": "p' = p", "purge": "p' = p", "of": "0", "types": "TRUE"},
        "put:a put:b", "[n |-> n]"),
    "a row has two owners": (
        ROWS, {"put": r"p' = p \cup [id : Id, n : {n}]"}, "put:a put:b", "[id : Id, n : {n}]"),
    "an invariant relates two rows": (ROWS, {"inv": r"\A r, q \in p : r.n = q.n => r = q"}, "put:a put:b", "r.n = q.n"),
    "an id is compared with a string": (ROWS, {"guard": 'k = "a"'}, "put:b", 'k = "a"'),
    "a step changes a shared field": (
        RECORD, {"take": "p' = [p EXCEPT !.cap = 0]"}, "put:a put:b take:a bump:b", "!.cap = 0"),
    "a shared field has two first values": (
        RECORD, {"init": r"p \in [n : [Id -> {0}], live : {{}}, cap : 0..1]", "see": "p.cap + p.n[event.id] = event.n"},
        "see:a:0 see:b:1", "cap : 0..1"),
    "a step takes the parts of another field": (
        BY_WORKER, {"put": r"p' = [p EXCEPT ![n] = p[1 - n] \cup {k}]"}, "put:a put:b take:a", "p[1 - n]"),
    "a step shrinks the domain": (
        SECOND_INDEX, {"take": r"p' = [w \in {0} |-> p[w]]", "has": r"\E w \in DOMAIN p : p[w][k] > 0",
                       "types": "TRUE"}, "put:a put:b:1 take:a take:b", r"p' = [w \in {0}"),
    "a guard reads the counter": (TABLE, {"count": "c' = c + 1", "guard": "c < 1"}, "put:a put:b", "c' = c + 1"),
    "an invariant reads the counter": (TABLE, {"count": "c' = c + 1", "counted": "c < 2"}, "put:a put:b", "c' = c + 1"),
    "a counter in Nat shrinks": (
        TABLE, {"start": "1", "count": "c' = c - 1", "counted": r"c \in Nat"}, "put:a put:b", "c' = c - 1"),
    "a counter is assigned twice": (TABLE, {"count": r"c' = c + 1 /\ c' = 1"}, "put:a put:b", "c' = c + 1"),
    "a row is computed from the counter": (
        TABLE, {"count": "c' = c + 1", "put": "p' = p @@ (k :> c)"}, "put:a put:b see:b:1", "c' = c + 1"),
    "a rule reads the counter": (
        TABLE, {"count": "c' = c + 1", "see": r"Has(event.id) /\ c = event.n"}, "put:a put:b see:b:1", "`c` reads"),
    "a rule demands that the counter stays": (
        TABLE, {"count": "c' = 1", "see": r"Put(event.id, 0) /\ UNCHANGED c"}, "put:a see:b", "UNCHANGED c` reads"),
    "an update asserts something of the counter": (
        TABLE, {"count": "c' = IF Assert(c < 1, 1) THEN c + 1 ELSE c"}, "put:a put:b", "`Assert(c < 1, 1)` reads"),
    "a counter has a bounded type": (
        TABLE, {"count": "c' = c + 1", "counted": r"c \in 0..1"}, "put:a put:b", r"`c \in 0..1` reads"),
    "the fields of a counter have one type together": (
        TABLE, {"start": "<<0, 0>>", "count": "c' = [c EXCEPT ![n + 1] = 1]",
                "counted": r"c \in {<<0, 0>>, <<0, 1>>, <<1, 0>>}"}, "put:a put:b:1", r"`c \in {<<0, 0>>"),
    "a typed variable is computed from all ids": (
        TABLE, {"count": "c' = Cardinality(DOMAIN p)", "counted": r"c \in {0}"}, "put:a put:b", "(DOMAIN p)"),
    "a batch is counted": (TABLE, {"batch_guard": "Cardinality(S) < 2"}, "purge", "Cardinality(S)"),
    "a batch needs one member": (TABLE, {"batch_guard": r"\E k \in S : Has(k)"}, "put:a purge", r"\E k \in S"),
    "a batch relates its members": (
        TABLE, {"batch_guard": r"\A i, j \in S : Has(i) = Has(j)"}, "put:a purge", "Has(i) = Has(j)"),
    "a batch has two alternatives": (
        TABLE, {"batch_guard": r"(\A k \in S : Has(k)) \/ (\A k \in S : ~Has(k))"}, "put:a purge", r"(\A k \in S"),
    "a batch has a common value": (
        TABLE, {"purge": r"\E n \in N : p' = [j \in DOMAIN p |-> IF j \in S THEN n ELSE p[j]]",
                "see": "p[event.id] = event.n"}, "put:a put:b purge see:a:0 see:b:1", "p' = [j"),
    "a batch changes an id outside it": (
        TABLE, {"purge": r"p' = [j \in S |-> 0]"}, "put:c purge take:c", "p' = [j"),
    "a batch reads an id outside it": (TABLE, {"batch_guard": r"DOMAIN p \subseteq S"}, "put:c purge", "DOMAIN p"),
    "a batch is not the keys of its line": (
        TABLE, {"keys": "{event.id}"}, "put:b purge take:b", "must be the set that Entities gives"),
}


def parse_log(text):
    lines = [(word + "::").split(":") for word in text.split()]
    return [{"op": op, "id": key or "a", "ids": ["a", "b"], "n": int(n or 0)} for op, key, n, *_ in lines]


def slice_of(log, key, forms):
    def is_own(line):
        return key in line["ids"] if line["op"] == "purge" and "keys" not in forms else key == line["id"]

    return [{**line, "id": key, "ids": [key]} for line in log if is_own(line)]


def random_log(draw, keys):
    """Mostly steps that a table would allow, so that the logs get far."""
    lines, held = [], set()
    for _ in range(draw.randint(3, 12)):
        key = draw.choice(keys)
        is_held = (key in held) != (draw.random() < 0.05)
        op = draw.choice(["bump", "take", "take", "see", "purge"] if is_held else ["put"])
        ids = sorted({key} | {one for one in keys if draw.random() < (0.6 if one in held else 0.05)})
        lines.append({"op": op, "id": key, "ids": ids, "n": draw.choice([0, 0, 1])})
        held = held | {key} if op == "put" else held - {key} if op == "take" else held - set(ids) if op == "purge" \
            else held
    return lines + [{"op": "see", "id": key, "n": 0} for key in keys]


def first_forms(family):
    return {part: choices[0] for part, choices in (COMMON | family).items()} | COUNTERS[0]


class OwnershipLaws(SlicingLawTest):
    def test_each_form_is_accepted_and_agrees_with_the_whole_check(self):
        log = parse_log("put:a put:b:1 bump:a see:b take:b put:b purge put:a put:c take:c see:c see:b:1 put:a put:a")
        counters = itertools.cycle(COUNTERS)
        for family in FAMILIES:
            choices = COMMON | family
            for turn in range(max(map(len, choices.values()))):
                forms = {part: ones[turn % len(ones)] for part, ones in choices.items()} | next(counters)
                with self.subTest(forms):
                    self.write_checks(SPEC, MAPPING, forms)
                    self.assertEqual(self.compare([log], forms), ["violates"])

    def test_each_condition_has_a_log_that_slicing_would_get_wrong(self):
        for condition, (family, forms, text, quoted) in WITNESSES.items():
            with self.subTest(condition):
                self.write_checks(SPEC, MAPPING, first_forms(family) | forms)
                log = parse_log(text)
                log += [{"op": "see", "id": "b", "n": 0}] * all(line["id"] != "b" for line in log)
                slices = [lines for key in "abc" if (lines := slice_of(log, key, forms))]
                if condition == "an id is compared with a string":
                    log, slices = parse_log("put:a"), [log]  # a slice has a placeholder for its id
                self.assert_refusal_is_needed(log, slices, quoted)

    def test_a_hidden_batch_is_refused(self):
        self.write_checks(SPEC, MAPPING, first_forms(TABLE))
        self.write({"0.log": json_lines(parse_log("put:a"))})
        self.assert_wording(self.check(3, "0.log", "--map", "Sliced.tla", "--hidden", "Purge"),
                            "[model-conflict]", "Purge")

    def test_law_sliced_and_whole_checks_agree(self):
        verdicts = []

        def law(seed):
            draw = random.Random(seed)
            family, wrong = draw.choice(FAMILIES), {}
            if draw.random() < 0.25:
                family, wrong = draw.choice(list(WITNESSES.values()))[:2]
            forms = {part: draw.choice(ones) for part, ones in (COMMON | family).items()} | draw.choice(COUNTERS)
            self.write_checks(SPEC, MAPPING, forms | wrong)
            logs = [random_log(draw, ["a", "b", "c"]) for _ in range(4)]
            verdicts.extend(self.compare(logs, forms | wrong, bool(wrong)))

        seeds.for_each_seed(self, 16, law)
        seeds.assert_decided(self, verdicts)


if __name__ == "__main__":
    unittest.main()
