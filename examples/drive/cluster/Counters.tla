---- MODULE Counters ----
\* What the clients of a cluster see: each actor is one counter, at whichever node it is called and wherever it lives.
EXTENDS Naturals
CONSTANTS Node, Actor
VARIABLE count
Init == count = [a \in Actor |-> 0]
Add(n, a, v) == v = count[a] + 1 /\ count' = [count EXCEPT ![a] = v]
Get(n, a, v) == v = count[a] /\ UNCHANGED count
Move(n, a) == UNCHANGED count
Kill(n) == UNCHANGED count
Pause(n) == UNCHANGED count
Next == \E n \in Node : \/ Kill(n) \/ Pause(n)
                        \/ \E a \in Actor : Move(n, a) \/ \E v \in 0..99 : Add(n, a, v) \/ Get(n, a, v)
====
