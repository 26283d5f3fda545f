-------------------------------- MODULE Post --------------------------------
(* Letters are sent, and taken by their addressee.                         *)
EXTENDS Naturals
VARIABLES wire, got

People == {"a", "b"}

Init == wire = {} /\ got = [p \in People |-> 0]
Send(q, n) == wire' = wire \cup {[to |-> q, n |-> n]} /\ UNCHANGED got
Take(m) == wire' = wire \ {m} /\ got' = [got EXCEPT ![m.to] = @ + m.n]
Next == (\E q \in People, n \in 1..3 : Send(q, n)) \/ (\E m \in wire : Take(m))
=============================================================================
