-------------------------------- MODULE steps -------------------------------
(* Actions whose truth about one place hangs on another one: on what a name  *)
(* stands for, on an inner variable, on the place's own value before the     *)
(* last step. Some are false of a step that changes nothing.                 *)
EXTENDS Integers

VARIABLES level, owner, log

vars == <<level, owner, log>>
Cells == 1..3

Init == level = [c \in Cells |-> 0] /\ owner = 1 /\ log = [c \in Cells |-> [last |-> 0, by |-> 1]]

Next ==
  \/ \E c \in Cells : level' = [level EXCEPT ![c] = (@ + 1) % 3] /\ UNCHANGED <<owner, log>>
  \/ \E c \in Cells : owner' = c /\ UNCHANGED <<level, log>>
  \/ \E c \in Cells : log' = [log EXCEPT ![c] = [last |-> level[c], by |-> owner]] /\ UNCHANGED <<level, owner>>
  \/ \E c \in Cells : /\ level' = [level EXCEPT ![c] = 2, ![owner] = 1]
                      /\ log' = [log EXCEPT ![c].last = level'[c]]
                      /\ UNCHANGED owner

IsLow(l) == l < 2
Idle(c) == level[c] = 0
Near(c) == log[c].by = c

Grows == [][\A c \in Cells : level'[c] >= level[c]]_level
\* False where a place stands still, and so never true of two steps in turn that leave one alone.
Alternates == [][\A c \in Cells : level'[c] # level[c] \/ log'[c].last = level[c]]_vars
ByName == [][\A c \in Cells : LET now == level[c] next == level'[c] IN IsLow(next) \/ now = next]_vars
ByPrimedName == [][\A c \in Cells : LET d == owner' IN level[d] <= log'[c].last + 1]_vars
FarOwner == [][\A c \in Cells : Idle(c)' => Idle(c) \/ level'[owner] > 0]_vars
AllSame == [][\A c \in Cells : \E d \in Cells : level'[d] = level[c]]_vars
Bounded == [][\A c \in Cells : UNCHANGED owner \/ level' = [level EXCEPT ![c] = 0] \/ Near(c)']_vars
Named == [][\A c \in Cells : Near(c) => log'[c].by = c \/ log'[c].last = log[c].last]_log
Pairs == [][\A c, d \in Cells : c # d /\ level'[c] > level[c] => level'[d] = level[d]]_vars
Kept == [][\A c \in Cells : \A d \in {owner, owner'} : level[d] <= level'[d] + log[c].last]_vars
Gone == [][\A c \in {d \in Cells : level'[d] = 2} : level[c] > 0]_vars
Mapped == [][\A c \in Cells : log' = [log EXCEPT ![c].by = log'[c].by, ![c].last = log'[c].last] \/ IsLow(level[c])]_vars
=============================================================================
