---- MODULE Nested ----
\* One step changes several fields of one entry, deep in a variable.
EXTENDS Naturals, Sequences
VARIABLE logs
Entry(n) == [a |-> n, b |-> n, c |-> n, d |-> n]
Init == logs = [k \in {"x", "y"} |-> [i \in 1..100 |-> Entry(0)]]
Next == logs' = [logs EXCEPT !["x"][7] = Entry(1)]
TypeOK == logs \in [{"x", "y"} -> Seq([a : 0..1, b : 0..1, c : 0..1, d : 0..1])]
====
