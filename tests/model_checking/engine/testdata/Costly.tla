------------------------------- MODULE Costly -------------------------------
\* What is cheap as it is written, and would not be if its parts were made to see what changed.
EXTENDS Naturals, FiniteSets
VARIABLE v
Keys == 1..100
Init == v = [k \in Keys |-> k]
Next == v' = [k \in Keys |-> IF k % 10 = 0 THEN v[k] + 1 ELSE v[k]]

Allowed(n) == {s \in SUBSET (1..14) : Cardinality(s) <= v[n]}
Asked == \A k \in 1..3 : \E n \in Keys : {k} \in Allowed(n)

High == {x \in {v[k] : k \in Keys} : x > 50 /\ x < 1000}
Filtered == Cardinality(High) > 0
=============================================================================
