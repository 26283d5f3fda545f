--------------------------- MODULE KelpieNodeLogs ---------------------------
(***************************************************************************)
(* KelpieWAL for a cluster: every node has a log of its own, and all share *)
(* the owners, their windows of keys and the clients.                      *)
(*                                                                         *)
(* The variables of KelpieWAL hold the log of the node in `focus'.  Switch *)
(* parks that log and loads another, so each log takes the actions of      *)
(* KelpieWAL as they stand there.  An operation may also reach its owner   *)
(* without passing a log.  A client is one sender's calls to one actor.    *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Nodes, Clients, Payloads, WindowSize

VARIABLES
    wal, tornAt, durable, stale, crashed, recovering, scanned, keyIndex, synced, poisoned, completed,
    submissions, answers, storage, effects, replies,
    focus,             \* world: the node whose log is in the variables of KelpieWAL
    parked             \* world: the logs of the other nodes

WAL == INSTANCE KelpieWAL

logVars == <<wal, tornAt, durable, stale, crashed, recovering, scanned, keyIndex, synced, poisoned, completed>>
vars == <<logVars, submissions, answers, storage, effects, replies, focus, parked>>

Log ==
    [wal |-> wal, tornAt |-> tornAt, durable |-> durable, stale |-> stale, crashed |-> crashed,
     recovering |-> recovering, scanned |-> scanned, keyIndex |-> keyIndex, synced |-> synced,
     poisoned |-> poisoned, completed |-> completed]

NewLog ==
    [wal |-> <<>>, tornAt |-> 0, durable |-> 0, stale |-> FALSE, crashed |-> FALSE, recovering |-> FALSE,
     scanned |-> TRUE, keyIndex |-> {}, synced |-> 0, poisoned |-> FALSE, completed |-> {}]

InitOfAll == WAL!Init /\ focus = (CHOOSE n \in Nodes : TRUE) /\ parked = [n \in Nodes |-> NewLog]

Switch(n) ==
    /\ focus' = n
    /\ parked' = [parked EXCEPT ![focus] = Log, ![n] = NewLog]
    /\ \E log \in {IF n = focus THEN Log ELSE parked[n]} :
          /\ wal' = log.wal /\ tornAt' = log.tornAt /\ durable' = log.durable /\ stale' = log.stale
          /\ crashed' = log.crashed /\ recovering' = log.recovering /\ scanned' = log.scanned
          /\ keyIndex' = log.keyIndex /\ synced' = log.synced /\ poisoned' = log.poisoned
          /\ completed' = log.completed
    /\ UNCHANGED <<submissions, answers, storage, effects, replies>>

\* Any node may route any call to the owner.
RouteOperation(c, key, data) ==
    /\ submissions' = submissions \cup {WAL!Op(c, key, data)}
    /\ UNCHANGED <<logVars, answers, storage, effects, replies, focus, parked>>

NextOfAll ==
    \/ WAL!Next /\ UNCHANGED <<focus, parked>>
    \/ \E c \in Clients, key \in WAL!Keys, data \in Payloads : RouteOperation(c, key, data)
    \/ \E n \in Nodes : Switch(n)

SpecOfAll == InitOfAll /\ [][NextOfAll]_vars

-----------------------------------------------------------------------------
\* A parked log does not change, so it is enough to ask about the one in focus.
LogInvariants ==
    /\ WAL!TypeOK /\ WAL!Idempotency /\ WAL!AtMostOnceEffect /\ WAL!CommittedIsExecuted /\ WAL!MismatchIsFinal
    /\ WAL!OnlyWholeRecords /\ WAL!DedupWindowBounded

\* Durability of KelpieWAL, for the steps of one log.
EachLogIsDurable ==
    [][focus' = focus =>
         /\ \A op \in replies'["accepted"] \ replies["accepted"] : WAL!Decided(op)' \/ op \in WAL!Survivors'
         /\ \A op \in WAL!Survivors \ WAL!Survivors' : op \in replies["accepted"] => WAL!Decided(op)']_vars

-----------------------------------------------------------------------------
\* For exploration only: one key, and no faults but crashes that tear no record.

ModelOneKey == {1}

ConstraintOfAll == WAL!StateConstraint /\ ~poisoned /\ tornAt = 0 /\ (crashed \/ recovering => wal # <<>>)
=============================================================================
