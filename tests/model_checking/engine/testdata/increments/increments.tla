----------------------------- MODULE increments -----------------------------
(* Invariants whose operators read what is bound around them: a name, and    *)
(* the variable of an inner quantifier.                                      *)
EXTENDS Integers

VARIABLES level, owner

Cells == 1..2

Init == level = [c \in Cells |-> 0] /\ owner = 1

Next ==
  \/ \E c \in Cells : level' = [level EXCEPT ![c] = (@ + 1) % 3] /\ UNCHANGED owner
  \/ \E c \in Cells : owner' = c /\ UNCHANGED level

IsLow(l) == l < 2
IsIdle(c) == level[c] = 0

LowByName == \A c \in Cells : LET l == level[c] + 0 IN IsLow(l) /\ l >= 0
SomebodyIdles == \A c \in Cells : c # owner \/ \E d \in Cells : IsIdle(d)
=============================================================================
