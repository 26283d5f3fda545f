---- MODULE Pessimistic ----
\* Transactions of RocksDB's TransactionDB: locks on keys, validation against a snapshot, and savepoints.
EXTENDS Sequences
CONSTANTS Txn, Key
VARIABLES store, open, txn, savepoints, reply,
          stale  \* for each transaction with a snapshot, the keys that others have committed since
Empty == [validates |-> FALSE, writes |-> [k \in Key |-> "unwritten"], locks |-> [k \in Key |-> "none"]]
Init == /\ store = [k \in Key |-> "absent"] /\ open = {} /\ txn = [t \in Txn |-> Empty]
        /\ savepoints = [t \in Txn |-> <<>>] /\ stale = [t \in Txn |-> {}] /\ reply = "ok"
View(t) == [k \in Key |-> IF txn[t].writes[k] = "unwritten" THEN store[k] ELSE txn[t].writes[k]]
Answer(t, state, result) == /\ t \in open /\ txn' = [txn EXCEPT ![t] = state] /\ reply' = result
                            /\ UNCHANGED <<store, open, stale>>
IsBlocked(t, k, mode) == \E u \in open \ {t} : txn[u].locks[k] # "none" /\ "exclusive" \in {mode, txn[u].locks[k]}
Locking(t, k, mode, state, result) ==
    /\ UNCHANGED savepoints
    /\ CASE IsBlocked(t, k, mode) -> Answer(t, txn[t], "timed out")
         [] txn[t].validates /\ k \in stale[t] -> Answer(t, txn[t], "busy")
         [] OTHER -> Answer(t, [state EXCEPT !.locks[k] = IF @ = "exclusive" THEN @ ELSE mode], result)

Begin(t, snapshot) == /\ t \notin open /\ open' = open \cup {t} /\ reply' = "ok"
                      /\ txn' = [txn EXCEPT ![t].validates = snapshot] /\ stale' = [stale EXCEPT ![t] = {}]
                      /\ UNCHANGED <<store, savepoints>>
Get(t, k) == Answer(t, txn[t], View(t)[k]) /\ UNCHANGED savepoints
GetForUpdate(t, k, mode) == Locking(t, k, mode, txn[t], View(t)[k])
Put(t, k) == Locking(t, k, "exclusive", [txn[t] EXCEPT !.writes[k] = t], "ok")
Delete(t, k) == Locking(t, k, "exclusive", [txn[t] EXCEPT !.writes[k] = "absent"], "ok")
SetSavePoint(t) == Answer(t, txn[t], "ok") /\ savepoints' = [savepoints EXCEPT ![t] = <<txn[t]>> \o @]
\* A rollback releases the locks taken since the savepoint, but a shared lock that became exclusive stays exclusive.
Restored(saved, now) == [saved EXCEPT !.locks = [k \in Key |-> IF @[k] = "none" THEN "none" ELSE now.locks[k]]]
RollbackToSavePoint(t) ==
    IF savepoints[t] = <<>> THEN Answer(t, txn[t], "not found") /\ UNCHANGED savepoints
    ELSE Answer(t, Restored(Head(savepoints[t]), txn[t]), "ok") /\ savepoints' = [savepoints EXCEPT ![t] = Tail(@)]
Close(t) == /\ t \in open /\ open' = open \ {t} /\ reply' = "ok"
            /\ txn' = [txn EXCEPT ![t] = Empty] /\ savepoints' = [savepoints EXCEPT ![t] = <<>>]
Commit(t) == /\ Close(t) /\ store' = View(t)
             /\ stale' = [u \in Txn |-> stale[u] \cup {k \in Key : txn[t].writes[k] # "unwritten"}]
Rollback(t) == Close(t) /\ UNCHANGED <<store, stale>>

Next == \E t \in Txn :
    \/ \E snapshot \in BOOLEAN : Begin(t, snapshot)
    \/ \E k \in Key : \/ Get(t, k) \/ Put(t, k) \/ Delete(t, k)
                      \/ \E mode \in {"shared", "exclusive"} : GetForUpdate(t, k, mode)
    \/ SetSavePoint(t) \/ RollbackToSavePoint(t) \/ Commit(t) \/ Rollback(t)
\* A model file puts this in the place of Restored, to show that RocksDB does not undo the upgrade of a lock.
AsSaved(saved, now) == saved
====
