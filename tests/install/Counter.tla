---- MODULE Counter ----
\* No search can list the values of n, so the checker has to ask the solver.
EXTENDS Naturals
VARIABLE x
Init == x = 0
Grow == \E n \in Nat : x' = x + 2 * n
Next == Grow
Spec == Init /\ [][Next]_x
====
