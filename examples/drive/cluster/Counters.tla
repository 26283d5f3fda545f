---- MODULE Counters ----
\* What the clients of a cluster see: an actor is one counter, at whichever node it is called and wherever it lives.
\* It executes each call id once, and answers a repeat with the first reply.
EXTENDS Naturals, Sequences
CONSTANTS Node, IdCount
VARIABLE executed
Init == executed = <<>>
With(id) == IF \E i \in DOMAIN executed : executed[i] = id THEN executed ELSE Append(executed, id)
Add(n, id, v) == /\ v = CHOOSE i \in DOMAIN With(id) : With(id)[i] = id
                 /\ executed' = With(id)
Get(n, v) == v = Len(executed) /\ UNCHANGED executed
Move(n) == UNCHANGED executed
Kill(n) == UNCHANGED executed
Pause(n) == UNCHANGED executed
Cut(n) == n # "n1" /\ UNCHANGED executed
Next == \E n \in Node : \/ Move(n) \/ Kill(n) \/ Pause(n) \/ Cut(n)
                        \/ \E v \in Nat : Get(n, v) \/ \E id \in 1..IdCount : Add(n, id, v)
====
