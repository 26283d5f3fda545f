---- MODULE Votes ----
(* A transaction of several parties: it is done by all of them or by none. *)
CONSTANT Party
VARIABLES party, decision
vars == <<party, decision>>

Init == party = [p \in Party |-> "working"] /\ decision = "none"

Prepare(p) ==
  /\ party[p] = "working"
  /\ party' = [party EXCEPT ![p] = "ready"]
  /\ UNCHANGED decision

Refuse(p) ==
  /\ party[p] = "working"
  /\ party' = [party EXCEPT ![p] = "refused"]
  /\ UNCHANGED decision

Decide(d) ==
  /\ decision = "none"
  /\ d = "commit" => \A p \in Party : party[p] = "ready"
  /\ decision' = d
  /\ UNCHANGED party

Learn(p) ==
  /\ decision # "none"
  /\ party' = [party EXCEPT ![p] = IF decision = "commit" THEN "done" ELSE "undone"]
  /\ UNCHANGED decision

Next ==
  \/ \E p \in Party : Prepare(p) \/ Refuse(p) \/ Learn(p)
  \/ \E d \in {"commit", "abort"} : Decide(d)
Spec == Init /\ [][Next]_vars
====
