------------------------------- MODULE Calls -------------------------------
(* Calls that are open, by ids that are never used again: the state stays  *)
(* small, and what a trace has named grows with it.                        *)
EXTENDS Naturals, TLC
VARIABLE open

Init == open = <<>>
Call(id) == id \notin DOMAIN open /\ open' = open @@ (id :> [tries |-> 1])
Answer(id) == open' = [other \in DOMAIN open \ {id} |-> open[other]]
Next == (\E id \in STRING : Call(id)) \/ (\E id \in DOMAIN open : Answer(id))

Tried == \A id \in DOMAIN open : open[id].tries > 0
=============================================================================
