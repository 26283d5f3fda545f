"""Inputs with many hidden steps, and inputs on which each search gets stuck. bench/hidden_steps.py times them."""

import json
import random

MODEL = "INIT Init\nNEXT Next\n"

# No line says when a tray turns brown or burns, so each tray in the oven triples the states.
BAKERY = r"""---- MODULE Bakery ----
EXTENDS Naturals, FiniteSets
CONSTANT Tray
VARIABLES oven, shelf, out
Init == oven = {} /\ shelf = {} /\ out = {}
Item(t, s) == [tray |-> t, state |-> s]
Change(t, s) == Item(t, "raw") \in oven /\ oven' = (oven \ {Item(t, "raw")}) \cup {Item(t, s)}
Load(t) == t \notin out /\ oven' = oven \cup {Item(t, "raw")} /\ out' = out \cup {t} /\ UNCHANGED shelf
Brown(t) == Change(t, "brown") /\ UNCHANGED <<shelf, out>>
Burn(t) == Change(t, "burnt") /\ UNCHANGED <<shelf, out>>
Take(t, s) == Item(t, s) \in oven /\ oven' = oven \ {Item(t, s)} /\ shelf' = shelf \cup {t} /\ UNCHANGED out
Sell(t) == Take(t, "brown")
Bin(t) == Take(t, "burnt")
Next == \E t \in Tray : Load(t) \/ Brown(t) \/ Burn(t) \/ Sell(t) \/ Bin(t)
AllLeave == \A t \in Tray : t \in out ~> t \in shelf
AllBake == \A t \in Tray : Item(t, "raw") \in oven ~> Item(t, "raw") \notin oven
====
"""


def bakery(lines: list[str], brown: object = 1, burn: object = 1, trays: int = 800, model: str = "") -> dict[str, str]:
    return {"Bakery.tla": BAKERY, "M.cfg": "CONSTANT Tray <- Trays\n" + MODEL + model,
            "a.log": "".join(line + "\n" for line in lines), "M.tla": rf"""---- MODULE M ----
EXTENDS Bakery
VARIABLE event
Mapping == \/ event.op = "load" /\ Load(event.tray)
           \/ event.op = "sell" /\ Sell(event.tray)
           \/ event.op = "bin" /\ Bin(event.tray)
           \/ event.op = "count" /\ Cardinality({{i \in oven : i.state = "raw"}}) = event.raw
Hidden == [Brown |-> {brown}, Burn |-> {burn}]
Trays == 1..{trays}
====
"""}


def baking_day(count: int = 300, width: int = 12) -> list[str]:
    """A correct log, in which each tray needs one hidden step."""
    rng = random.Random(1)
    lines: list[str] = []
    inside: list[int] = []
    waiting = list(range(count, 0, -1))
    while inside or waiting:
        if waiting and len(inside) < width:
            inside.append(waiting.pop())
            lines.append(f"op=load tray={inside[-1]}")
        else:
            lines.append(f"op={rng.choice(['sell', 'bin'])} tray={inside.pop(rng.randrange(len(inside)))}")
    return lines


def sold_twice(line: int) -> list[str]:
    """The same log, but that line sells a tray that has left the oven."""
    lines = baking_day()
    gone = next(one for one in lines if not one.startswith("op=load")).split()[1]
    return [*lines[:line - 1], f"op=sell {gone}", *lines[line - 1:]]


def plain(body: str, events: list[dict[str, object]], hidden: str = "") -> dict[str, str]:
    """A specification whose actions the events name by their field `op`, with the argument `v` if they have one."""
    rules = sorted({f'event.op = "{one["op"]}" /\\ {one["op"]}{"(event.v)" if "v" in one else ""}' for one in events})
    fields = "LogFields == [node |-> event.by]\n" if "by" in events[0] else ""
    return {"S.tla": f"---- MODULE S ----\nEXTENDS Integers, Sequences, FiniteSets\n{body}\n====\n", "S.cfg": MODEL,
            "M.tla": "---- MODULE M ----\nEXTENDS S\nVARIABLE event\n" + fields + "Mapping ==\n"
                     + "".join(f"  \\/ {rule}\n" for rule in rules) + hidden + "\n====\n",
            "a.log": "".join(json.dumps(one) + "\n" for one in events)}


STACK = r"""VARIABLE x
Init == x = <<>>
Push(v) == x' = <<v>> \o x
Flip == \E v \in 0..1 : x' = <<v>> \o x
Done == Len(x) > 0 /\ x[1] + x[Len(x)] > 60 /\ UNCHANGED x
Next == Done \/ Flip \/ \E v \in 1..30 : Push(v)"""

COPIES = r"""VARIABLES top, wire, have
Init == top = 0 /\ wire = {} /\ have = 0
Write == top' = top + 1 /\ UNCHANGED <<wire, have>>
Post == \E n \in 1..top : wire' = wire \cup {n} /\ UNCHANGED <<top, have>>
Take == have + 1 \in wire /\ have' = have + 1 /\ UNCHANGED <<top, wire>>
Show(v) == have = v /\ UNCHANGED <<top, wire, have>>
Next == Write \/ Post \/ Take \/ \E v \in Nat : Show(v)"""

# By the search that gets stuck: the files, the options, and the line with its false conjunct.
STUCK: dict[str, tuple[dict[str, str], list[str], str]] = {
    "hidden steps": (bakery(sold_twice(81)), [], r"a.log:81, where Item(t, s) \in oven is false (Bakery.tla:11)"),
    "depth first": (plain(STACK, [*[{"op": "Flip"}] * 39, {"op": "Done"}]), ["--max-cuts", "1000000000"],
                    "a.log:40, where x[1] + x[Len(x)] > 60 is false (S.tla:7)"),
    "orders": (plain(STACK, [*({"by": f"n{v}", "op": "Push", "v": v} for v in range(1, 31)),
                             {"by": "n1", "op": "Done"}]), ["--max-cuts", "1000000000", "--order", "causal"],
               "a.log:31, where x[1] + x[Len(x)] > 60 is false (S.tla:7)"),
    "directed": (plain(COPIES, [{"op": "Show", "v": 3}, {"op": "Show", "v": 900_000}],
                       "Hidden == [Write |-> Nat, Post |-> Nat, Take |-> Nat]"),
                 ["--max-cuts", "1000000000"], "a.log:2, where have = v is false (S.tla:8)"),
}
