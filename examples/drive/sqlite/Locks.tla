---- MODULE Locks ----
\* SQLite's transactions, savepoints and locks, for connections that read and increment one counter.
EXTENDS Naturals, Sequences
CONSTANTS Connection, Name, Journal,
          NestedModes  \* the kinds of BEGIN that a client also tries within a transaction
VARIABLES counter, state, reply
Idle == [begun |-> FALSE, savepoints |-> <<>>, lock |-> "none", snapshot |-> 0, added |-> 0, outdated |-> FALSE]
Init == counter = 0 /\ state = [c \in Connection |-> Idle] /\ reply = "ok"
InTransaction(s) == s.begun \/ s.savepoints # <<>>
Writing == {"reserved", "pending", "exclusive"}
OtherHolds(c, locks) == \E d \in Connection \ {c} : state[d].lock \in locks
\* With a write-ahead log, readers and the writer do not block each other.
ReaderWaits(c) == Journal # "wal" /\ state[c].lock = "none" /\ OtherHolds(c, {"pending", "exclusive"})
CommitWaits(c) == Journal # "wal" /\ OtherHolds(c, {"shared"})
Reading(s) == IF s.lock = "none" THEN [s EXCEPT !.lock = "shared", !.snapshot = counter] ELSE s
WriterWaits(c) == OtherHolds(c, Writing) \/ state[c].outdated
Reserved(s) == IF s.lock \in Writing THEN s ELSE [Reading(s) EXCEPT !.lock = "reserved"]

Answer(c, s, result) == state' = [state EXCEPT ![c] = s] /\ reply' = result /\ UNCHANGED counter
Fail(c, result) == Answer(c, state[c], result)
\* A commit outdates the snapshots of readers. It may do so even if all its changes were rolled back to a savepoint.
Store(c, s) ==
    /\ counter' = counter + s.added /\ reply' = "ok"
    /\ \E outdates \in {s.added > 0, s.lock \in Writing} :
          state' = [d \in Connection |-> IF d = c THEN Idle
                                         ELSE [state[d] EXCEPT !.outdated = @ \/ (outdates /\ state[d].lock = "shared")]]
\* A commit that has to wait leaves the transaction open, and keeps new readers out.
Finish(c) == IF state[c].lock \in Writing /\ CommitWaits(c)
             THEN Answer(c, [state[c] EXCEPT !.lock = "pending"], "busy")
             ELSE Store(c, state[c])

Begin(c, mode) ==
    LET s == [state[c] EXCEPT !.begun = TRUE] IN
    CASE InTransaction(state[c]) -> Fail(c, "error")
      [] mode = "deferred" -> Answer(c, s, "ok")
      [] WriterWaits(c) \/ (mode = "exclusive" /\ CommitWaits(c)) -> Fail(c, "busy")
      [] OTHER -> Answer(c, [Reserved(s) EXCEPT !.lock = IF mode = "exclusive" THEN mode ELSE @], "ok")
Read(c, value) ==
    LET s == Reading(state[c]) IN
    IF ReaderWaits(c) THEN value = 0 /\ Fail(c, "busy")
    ELSE value = s.snapshot + s.added /\ Answer(c, IF InTransaction(s) THEN s ELSE Idle, "ok")
Increment(c) ==
    LET s == [Reserved(state[c]) EXCEPT !.added = @ + 1] IN
    CASE WriterWaits(c) -> Fail(c, "busy")
      [] InTransaction(s) -> Answer(c, s, "ok")
      [] CommitWaits(c) -> Fail(c, "busy")
      [] OTHER -> Store(c, s)
Commit(c) == IF InTransaction(state[c]) THEN Finish(c) ELSE Fail(c, "error")
Rollback(c) == IF InTransaction(state[c]) THEN Answer(c, Idle, "ok") ELSE Fail(c, "error")
Savepoint(c, name) ==
    Answer(c, [state[c] EXCEPT !.savepoints = Append(@, [name |-> name, added |-> state[c].added])], "ok")
\* The position of the newest savepoint of that name, or 0.
Newest(c, name) == LET found == {0} \cup {i \in DOMAIN state[c].savepoints : state[c].savepoints[i].name = name}
                   IN CHOOSE i \in found : \A j \in found : j <= i
Release(c, name) ==
    LET i == Newest(c, name) IN
    CASE i = 0 -> Fail(c, "error")
      [] i = 1 /\ ~state[c].begun -> Finish(c)
      [] OTHER -> Answer(c, [state[c] EXCEPT !.savepoints = SubSeq(@, 1, i - 1)], "ok")
RollbackTo(c, name) ==
    LET i == Newest(c, name) IN
    IF i = 0 THEN Fail(c, "error")
    ELSE Answer(c, [state[c] EXCEPT !.savepoints = SubSeq(@, 1, i), !.added = state[c].savepoints[i].added], "ok")

Next == \E c \in Connection :
    \/ \E mode \in IF InTransaction(state[c]) THEN NestedModes ELSE {"deferred", "immediate", "exclusive"} :
          Begin(c, mode)
    \/ \E value \in 0..(counter + state[c].added) : Read(c, value)
    \/ Increment(c) \/ Commit(c) \/ Rollback(c)
    \/ \E name \in Name : Savepoint(c, name) \/ Release(c, name) \/ RollbackTo(c, name)
====
