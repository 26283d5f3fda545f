---- MODULE Serializable ----
\* Transactions read from a snapshot, and those that commit have a serial order. A transaction writes its own name.
CONSTANTS Txn, Key
VARIABLES store, status, view, reads, writes
Init == /\ store = [k \in Key |-> "none"]
        /\ status = [t \in Txn |-> "new"]
        /\ view = [t \in Txn |-> store]
        /\ reads = [t \in Txn |-> {}]
        /\ writes = [t \in Txn |-> {}]
Apply(rows, t) == [k \in Key |-> IF k \in writes[t] THEN t ELSE rows[k]]
\* The first statement takes the snapshot.
Snapshot(t) == IF status[t] = "new" THEN store ELSE view[t]
Statement(t) == /\ status[t] \in {"new", "open"}
                /\ status' = [status EXCEPT ![t] = "open"]
                /\ view' = [view EXCEPT ![t] = Snapshot(t)]
Read(t, k, v) == /\ Statement(t)
                 /\ v = Apply(Snapshot(t), t)[k]
                 /\ reads' = IF k \in writes[t] THEN reads ELSE [reads EXCEPT ![t] = @ \cup {<<k, v>>}]
                 /\ UNCHANGED <<store, writes>>
\* A write to a row that another open transaction has written would wait.
Write(t, k) == /\ Statement(t)
               /\ \A u \in Txn \ {t} : status[u] = "open" => k \notin writes[u]
               /\ writes' = [writes EXCEPT ![t] = @ \cup {k}]
               /\ UNCHANGED <<store, reads>>
RECURSIVE HasSerialOrder(_, _)
HasSerialOrder(txns, rows) ==
    txns = {} \/ \E t \in txns : /\ \A read \in reads[t] : rows[read[1]] = read[2]
                                 /\ HasSerialOrder(txns \ {t}, Apply(rows, t))
Commit(t) == /\ status[t] = "open"
             /\ HasSerialOrder({u \in Txn : status[u] = "committed"} \cup {t}, [k \in Key |-> "none"])
             /\ status' = [status EXCEPT ![t] = "committed"]
             /\ store' = Apply(store, t)
             /\ UNCHANGED <<view, reads, writes>>
Abort(t) == /\ status[t] \in {"new", "open"}
            /\ status' = [status EXCEPT ![t] = "aborted"]
            /\ UNCHANGED <<store, view, reads, writes>>
Next == \E t \in Txn : \/ \E k \in Key : Write(t, k) \/ \E v \in Txn \cup {"none"} : Read(t, k, v)
                       \/ Commit(t) \/ Abort(t)
====
