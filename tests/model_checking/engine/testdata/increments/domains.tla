------------------------------- MODULE domains ------------------------------
(* Maps that gain and lose keys, sequences that grow, and pairs of which the *)
(* first one decides.                                                        *)
EXTENDS Integers, Sequences, TLC

VARIABLES book, shelf, logs

vars == <<book, shelf, logs>>
Keys == {"a", "b", "c"}
Rows == 1..2

Init == book = ("a" :> 0) /\ shelf = [r \in Rows |-> ("a" :> 0)] /\ logs = [r \in Rows |-> <<0>>]

Without(map, key) == [k \in DOMAIN map \ {key} |-> map[k]]

Enter(key, value) == book' = (key :> value) @@ book /\ UNCHANGED <<shelf, logs>>
Strike(key) == key \in DOMAIN book /\ book' = Without(book, key) /\ UNCHANGED <<shelf, logs>>
Place(r, key, value) == shelf' = [shelf EXCEPT ![r] = (key :> value) @@ @] /\ UNCHANGED <<book, logs>>
Remove(r, key) == shelf' = [shelf EXCEPT ![r] = Without(@, key)] /\ UNCHANGED <<book, logs>>
Say(r, value) == Len(logs[r]) < 3 /\ logs' = [logs EXCEPT ![r] = Append(@, value)] /\ UNCHANGED <<book, shelf>>
Correct(r, value) == logs[r] # <<>> /\ logs' = [logs EXCEPT ![r][Len(logs[r])] = value] /\ UNCHANGED <<book, shelf>>

Next ==
    \E value \in 0..2 :
        \/ \E r \in Rows : Say(r, value) \/ Correct(r, value)
        \/ \E key \in Keys :
              \/ Enter(key, value) \/ Strike(key)
              \/ \E r \in Rows : Place(r, key, value) \/ Remove(r, key)

Small == \A k \in DOMAIN book : book[k] < 2
Asked == \A k \in Keys : k \in DOMAIN book => book[k] # 1
Shelved == \A r \in Rows : \A k \in DOMAIN shelf[r] : shelf[r][k] < 2
OnEach == \A r \in Rows, k \in Keys : k \in DOMAIN shelf[r] => shelf[r][k] # 1
Has(k) == k \in DOMAIN book /\ book[k] > 0
OnlyOne == \A j, k \in Keys : Has(j) /\ Has(k) => j = k
Said == logs \in [Rows -> Seq(0..1)]

\* Has no value where a key of the first two is missing: no invariant.
FirstTwo == \A k \in Keys : k = "c" \/ book[k] < 2

Kept == [][\A k \in DOMAIN book : k \in DOMAIN book' /\ book'[k] >= book[k]]_vars
Grown == [][\A r \in Rows : Len(logs'[r]) >= Len(logs[r]) => SubSeq(logs'[r], 1, Len(logs[r])) = logs[r]]_vars
=============================================================================
