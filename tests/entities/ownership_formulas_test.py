"""Whatever the proof accepts of drawn formulas has the verdict of the whole log."""

import random
import re
import unittest

from entities.slicing_fixture import SlicingLawTest

import seeds

SPEC = r"""---- MODULE S ----
EXTENDS Integers, FiniteSets, TLC
CONSTANT Id
VARIABLES s, t, m, w
N == {{0, 1}}
Get(f, j) == IF j \in DOMAIN f THEN f[j] ELSE 0
Init == s = {{}} /\ t = <<>> /\ m = {{}} /\ w = [i \in N |-> {{}}]
Put(k, n) == s' = s \cup {{k}} /\ t' = (k :> n) @@ t /\ m' = m \cup {{[id |-> k, n |-> n]}}
             /\ w' = [w EXCEPT ![n] = @ \cup {{k}}]
Act({subject}, n) == ({guard}) /\ {change}
Next == \E n \in N : (\E k \in Id : Put(k, n)) \/ \E {subject} \in {subjects} : Act({subject}, n)
Sum(k) == Get(t, k) + Cardinality({{r \in m : r.id = k /\ r.n = 1}}) + Cardinality({{i \in N : k \in w[i]}})
          + Cardinality({{r \in m : r.id = k}}) + IF k \in s THEN 1 ELSE 0
Inv == {inv}
Prop == []TRUE
====
"""
MAPPING = r"""---- MODULE {name} ----
EXTENDS S, Kelpie
VARIABLE event
LogFields == <<>>
{declarations}
Mapping == \/ event.op = "put" /\ Put(event.id, event.n)
           \/ event.op = "act" /\ Act({argument}, event.n)
           \/ event.op = "see" /\ Sum(event.id) % 5 # event.n
====
"""

# By sort: the leaves, and the other forms. $sort is an operand. `j` and `r` are bound in all operands after them.
FORMS = {
    "ids": (["s", "s", "DOMAIN t", "{$id}", "{$id}", "w[$n]", "Id", "{}"],
            [r"$ids \cup $ids", r"$ids \ $ids", r"$ids \cap $ids", r"{j \in $ids : $bool}", r"{r.id : r \in $rows}",
             "IF $bool THEN $ids ELSE $ids", "DOMAIN $table", r"s \ {$id}", r"{j \in s : $bool}"]),
    "rows": (["m", "m", "{[id |-> $id, n |-> $n]}"],
             [r"$rows \cup $rows", r"$rows \ $rows", r"{r \in $rows : $bool}", r"{r \in m : $bool}",
              r"{IF $bool THEN [id |-> $id, n |-> $n] ELSE r : r \in m}", r"{[id |-> j, n |-> $n] : j \in $ids}",
              r"m \ $rows", "IF $bool THEN $rows ELSE $rows"]),
    "table": (["t", "t", "($id :> $n)"],
              ["$table @@ $table", "[$table EXCEPT ![$id] = $n]", r"[j \in $ids |-> $n]",
               r"[j \in DOMAIN t |-> IF $bool THEN $n ELSE t[j]]", r"[j \in DOMAIN t \ $ids |-> t[j]]",
               "IF $bool THEN $table ELSE $table"]),
    "lists": (["w"], [r"[w EXCEPT ![$n] = @ \ $ids]", "[w EXCEPT ![$n] = $ids]", r"[i \in N |-> w[i] \cup $ids]",
                      r"[w EXCEPT ![0] = w[$n] \cup $ids]", r"[i \in N |-> w[$n] \ $ids]"]),
    "n": (["n", "0", "1"], ["Get($table, $id) % 2", "Cardinality($rows) % 2", "Cardinality($ids) % 2",
                            "IF $bool THEN 0 ELSE 1"]),
    "bool": (["$id = $id", "$id = $id", "$id # $id", r"$id \in $ids", "$n = 1"],
             [r"$bool /\ $bool", r"$bool \/ $bool", "~$bool", "$bool => $bool", r"\E j \in $ids : $bool",
              r"\A j \in $ids : $bool", r"\E r \in $rows : $bool", r"\A r \in $rows : $bool", r"$ids \subseteq $ids",
              "$rows = $rows", "$ids = $ids", r"$id \notin $ids"]),
}
VARIABLES = {"s": "ids", "t": "table", "m": "rows", "w": "lists"}


def draw_formula(draw, sort, depth, ids, batch):
    """`ids`: the expressions in scope that are ids. `batch`: the same for sets of ids."""
    if sort == "id":
        return draw.choice(ids[-2:] + ids)
    leaves, forms = FORMS[sort]
    choices = leaves + batch * 3 * (sort == "ids") if depth == 0 or draw.random() < 0.2 else forms
    form = draw.choice([one for one in choices if ids or "$id" not in one.replace("$ids", "")])
    number = f"{depth}x{draw.randrange(10**6)}"
    form = re.sub(r"\b([jri])\b", r"\g<1>" + number, form)
    binder = re.search(r"\b([jr])\w+ \\in", form)
    inner = ids + ([f"j{number}" if binder[1] == "j" else f"r{number}.id"] if binder else [])

    def operand(match):
        is_range = match[1] in ("ids", "rows") and binder is not None
        return draw_formula(draw, match[1], max(depth - 1, 0), ids if is_range else inner, batch)

    return "(" + re.sub(r"\$(\w+)", operand, form) + ")"


def draw_forms(draw):
    is_batch = draw.random() < 0.3
    ids, batch = ([], ["S"]) if is_batch else (["k"], [])
    forms = {"subject": "S" if is_batch else "k", "subjects": "SUBSET Id" if is_batch else "Id",
             "argument": "event.ids" if is_batch else "event.id", "guard": "TRUE", "inv": "TRUE",
             "keys": 'IF event.op = "act" THEN event.ids ELSE {event.id}' if is_batch else "{event.id}"}
    part = draw.choice(["guard", "inv", *VARIABLES, *VARIABLES])
    if part == "guard":
        forms[part] = draw_formula(draw, "bool", 3, ids, batch)
    if part == "inv":
        forms[part] = r"\A k \in Id, n \in {1} : Sum(k) < 4 \/ " + draw_formula(draw, "bool", 2, ["k"], [])
    forms["change"] = r" /\ ".join(f"{name}' = " + (draw_formula(draw, sort, draw.randint(1, 3), ids, batch)
                                                    if name == part else name) for name, sort in VARIABLES.items())
    return forms


def draw_log(draw):
    lines = [{"op": draw.choice(["put", "put", "act"]), "id": draw.choice("abc"), "n": draw.randrange(2),
              "ids": draw.sample("abc", draw.randint(1, 2))} for _ in range(draw.randint(2, 7))]
    return lines + [{"op": "see", "id": key, "n": draw.randrange(5)} for key in "abc"]


class OwnershipFormulas(SlicingLawTest):
    def test_law_an_accepted_formula_has_the_verdict_of_the_whole_log(self):
        verdicts = []

        def law(seed):
            draw = random.Random(seed)
            forms = draw_forms(draw)
            self.write_checks(SPEC, MAPPING, forms)
            logs = [draw_log(draw) for _ in range(8)]
            sliced = self.results("Sliced", logs[:1])[0]
            if any("cannot be checked id by id" in one["message"] for one in sliced["diagnostics"]):
                return verdicts.append("refused")
            verdicts.extend(self.compare(logs, forms))

        seeds.for_each_seed(self, 40, law)
        seeds.assert_decided(self, verdicts)
        if seeds.are_fixed():
            self.assertEqual(set(verdicts), {"conforms", "violates", "refused"})


if __name__ == "__main__":
    unittest.main()
