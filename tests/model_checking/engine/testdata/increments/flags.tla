-------------------------------- MODULE flags -------------------------------
(* What is asked of each item is a place itself, and nothing around it.      *)
EXTENDS Naturals

VARIABLES on, box, grid

vars == <<on, box, grid>>
Items == 1..3
Pairs == {<<1, 2>>, <<2, 3>>}

Init == on = [i \in Items |-> TRUE] /\ box = [i \in Items |-> [on |-> TRUE, n |-> 0]] /\ grid = [i \in Items |-> on]

Next ==
  \/ \E i \in Items : on' = [on EXCEPT ![i] = ~@] /\ UNCHANGED <<box, grid>>
  \/ \E i \in Items : box' = [box EXCEPT ![i].on = ~@] /\ UNCHANGED <<on, grid>>
  \/ \E i \in Items : box' = [box EXCEPT ![i].n = (@ + 1) % 2] /\ UNCHANGED <<on, grid>>
  \/ \E i, j \in Items : grid' = [grid EXCEPT ![i][j] = ~@] /\ UNCHANGED <<on, box>>

AllOn == \A i \in Items : on[i]
AllBoxesOn == \A i \in Items : box[i].on
AllOfGrid == \A i \in Items : \A j \in Items : grid[i][j]
Next1(i) == (i % 3) + 1
AllAround == \A i \in Items : on[Next1(i)]

OnStays == [][\A i \in Items : on'[i]]_vars
WasOn == [][\A i \in Items : box[i].on]_vars
=============================================================================
