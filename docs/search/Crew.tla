---- MODULE Crew ----
EXTENDS Naturals
VARIABLE out
Init == out = {}
Leave(w) == out' = out \cup {w}
Next == \E w \in 1..24 : Leave(w)
====
