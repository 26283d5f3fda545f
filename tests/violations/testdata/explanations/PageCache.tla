---- MODULE PageCache ----
(* Readers keep copies of pages; who writes a page takes the copies away first. *)
EXTENDS Naturals
CONSTANTS Reader, Page
VARIABLES stored, copies
vars == <<stored, copies>>

Init == stored = [p \in Page |-> 0] /\ copies = [r \in Reader |-> [p \in {} |-> 0]]

Load(r, p) ==
  /\ p \notin DOMAIN copies[r]
  /\ copies' = [copies EXCEPT ![r] = [q \in DOMAIN @ \cup {p} |-> IF q = p THEN stored[p] ELSE @[q]]]
  /\ UNCHANGED stored

Drop(r, p) ==
  /\ p \in DOMAIN copies[r]
  /\ copies' = [copies EXCEPT ![r] = [q \in DOMAIN @ \ {p} |-> @[q]]]
  /\ UNCHANGED stored

Write(p, v) ==
  /\ \A r \in Reader : p \notin DOMAIN copies[r]
  /\ stored' = [stored EXCEPT ![p] = v]
  /\ UNCHANGED copies

Next == \E p \in Page : (\E r \in Reader : Load(r, p) \/ Drop(r, p)) \/ \E v \in 1..9 : Write(p, v)
Spec == Init /\ [][Next]_vars
====
