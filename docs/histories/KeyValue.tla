---- MODULE KeyValue ----
\* Texts by key, which are replaced or made longer.
EXTENDS Sequences
CONSTANT Key
VARIABLE value

Init == value = [k \in Key |-> ""]

Get(k) == UNCHANGED value
Put(k, v) == value' = [value EXCEPT ![k] = v]
Extend(k, v) == value' = [value EXCEPT ![k] = @ \o v]

Next == \E k \in Key : Get(k) \/ \E v \in STRING : Put(k, v) \/ Extend(k, v)

Spec == Init /\ [][Next]_value
====
