--------------------------- MODULE KelpieNodeLogs ---------------------------
(***************************************************************************)
(* KelpieWAL for a cluster: every node has a log of its own, and all share *)
(* the owners, their windows of keys and the clients.                      *)
(*                                                                         *)
(* The variables of KelpieWAL hold the log of the node in `focus'.  Switch *)
(* parks that log and loads another, so each log takes the actions of      *)
(* KelpieWAL as they stand there.  An operation may also reach its owner   *)
(* without passing a log.  A client is one sender's calls to one actor.    *)
(*                                                                         *)
(* An operation that later ones overtook is still executed: the owner      *)
(* remembers which keys below its window it has not seen.  It gives that   *)
(* up only for too many such gaps, or together with the whole client.  A   *)
(* log settles an operation only if its key was executed, or after it has  *)
(* reported the operation as dropped.                                      *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Nodes, Clients, Payloads, WindowSize

VARIABLES
    wal, tornAt, durable, stale, crashed, recovering, scanned, keyIndex, synced, poisoned, completed,
    submissions, answers, storage, effects, replies,
    floor,             \* store: per client, the key up to which nothing is executed any more
    dropped,           \* world: the operations that a node has reported as dropped
    focus,             \* world: the node whose log is in the variables of KelpieWAL
    parked             \* world: the logs of the other nodes

WAL == INSTANCE KelpieWAL

logVars == <<wal, tornAt, durable, stale, crashed, recovering, scanned, keyIndex, synced, poisoned, completed>>
lossVars == <<floor, dropped>>
vars == <<logVars, submissions, answers, storage, effects, replies, lossVars, focus, parked>>

Log ==
    [wal |-> wal, tornAt |-> tornAt, durable |-> durable, stale |-> stale, crashed |-> crashed,
     recovering |-> recovering, scanned |-> scanned, keyIndex |-> keyIndex, synced |-> synced,
     poisoned |-> poisoned, completed |-> completed]

NewLog ==
    [wal |-> <<>>, tornAt |-> 0, durable |-> 0, stale |-> FALSE, crashed |-> FALSE, recovering |-> FALSE,
     scanned |-> TRUE, keyIndex |-> {}, synced |-> 0, poisoned |-> FALSE, completed |-> {}]

InitOfAll ==
    /\ WAL!Init /\ floor = [c \in Clients |-> 0] /\ dropped = {}
    /\ focus = (CHOOSE n \in Nodes : TRUE) /\ parked = [n \in Nodes |-> NewLog]

Switch(n) ==
    /\ focus' = n
    /\ parked' = [parked EXCEPT ![focus] = Log, ![n] = NewLog]
    /\ \E log \in {IF n = focus THEN Log ELSE parked[n]} :
          /\ wal' = log.wal /\ tornAt' = log.tornAt /\ durable' = log.durable /\ stale' = log.stale
          /\ crashed' = log.crashed /\ recovering' = log.recovering /\ scanned' = log.scanned
          /\ keyIndex' = log.keyIndex /\ synced' = log.synced /\ poisoned' = log.poisoned
          /\ completed' = log.completed
    /\ UNCHANGED <<submissions, answers, storage, effects, replies, lossVars>>

\* Any node may route any call to the owner.
RouteOperation(c, key, data) ==
    /\ submissions' = submissions \cup {WAL!Op(c, key, data)}
    /\ UNCHANGED <<logVars, answers, storage, effects, replies, lossVars, focus, parked>>

KeyWasExecuted(op) == \E other \in WAL!OfSameKey(op) : other \in effects.all

\* The operation fills a gap below the window.
ExecuteLate(op) ==
    /\ op \in submissions
    /\ WAL!Expired(op)
    /\ op.idempotencyKey > floor[op.client]
    /\ ~KeyWasExecuted(op)
    /\ WAL!Execute(op)
    /\ UNCHANGED <<logVars, submissions, answers, storage, replies, lossVars, focus, parked>>

\* The last key of each gap below the client's window.
GapEnds(c) ==
    LET keys == {op.idempotencyKey : op \in {done \in effects.all : done.client = c}}
    IN {key - 1 : key \in {k \in keys : k <= storage[c].lowWater}} \ keys

GapsMax == WindowSize * WindowSize

CloseGaps(c, key) ==
    /\ key > floor[c]
    /\ Cardinality({end \in GapEnds(c) : end >= key}) > GapsMax
    /\ floor' = [floor EXCEPT ![c] = key]
    /\ UNCHANGED <<logVars, submissions, answers, storage, effects, replies, dropped, focus, parked>>

\* A temporary client makes way for others.  The owner then refuses this key, and all that it had executed.
ForgetClient(c, key) ==
    /\ Clients # {c}
    /\ LET keys == {key, storage[c].lowWater} \cup {op.idempotencyKey : op \in storage[c].window}
           mark == CHOOSE k \in keys : \A other \in keys : other <= k
       IN /\ storage' = [storage EXCEPT ![c] = [window |-> {}, lowWater |-> mark]]
          /\ floor' = [floor EXCEPT ![c] = mark]
    /\ UNCHANGED <<logVars, submissions, answers, effects, replies, dropped, focus, parked>>

\* The owner will never execute the operation.  It may not know whether it has.
IsRefused(op) ==
    IF op \in effects.all THEN WAL!Expired(op) ELSE op.idempotencyKey <= floor[op.client] \/ KeyWasExecuted(op)

ReportDrop(c, key, data) ==
    /\ IsRefused(WAL!Op(c, key, data))
    /\ dropped' = dropped \cup {WAL!Op(c, key, data)}
    /\ UNCHANGED <<logVars, submissions, answers, storage, effects, replies, floor, focus, parked>>

NoSilentLoss == {op \in completed' \ completed : ~KeyWasExecuted(op) /\ op \notin dropped} = {}

\* The node passes on to a client what its log has said.
ReturnAccepted(c, key, data) ==
    /\ WAL!Accepted(WAL!Op(c, key, data))
    /\ UNCHANGED vars

\* The system may refuse to read a log for a while.  No crash leaves one that is damaged.
ScanFails(isDamaged) ==
    /\ ~isDamaged
    /\ UNCHANGED vars

\* The steps of KelpieWAL without SharedOwner, whose steps this module has in its own form.
NextOfLog ==
    \/ \E c \in Clients, key \in WAL!Keys, data \in Payloads :
          WAL!AppendToWal(c, key, data) \/ WAL!RefuseMismatch(c, key, data) \/ WAL!SayAccepted(c, key, data)
    \/ \E op \in WAL!Records(wal) : WAL!SubmitOperation(op)
    \/ \E op \in WAL!Records(wal), said \in WAL!Verdicts : WAL!CompleteOperation(op, said)
    \/ \E op \in submissions : WAL!ExecuteOperation(op) \/ WAL!DropMessage(op)
    \/ \E op \in submissions, said \in WAL!Verdicts : WAL!AnswerOperation(op, said)
    \/ \E answer \in answers : WAL!DropAnswer(answer)
    \/ WAL!SyncLog \/ WAL!SyncFails \/ WAL!ReopenLog \/ WAL!Cleanup
    \/ WAL!StartRecovery \/ WAL!ScanLog \/ WAL!RewriteTail \/ WAL!CompleteRecovery
    \/ WAL!Crash

NextOfAll ==
    \/ NextOfLog /\ NoSilentLoss /\ UNCHANGED <<lossVars, focus, parked>>
    \/ \E isDamaged \in BOOLEAN : ScanFails(isDamaged)
    \/ \E c \in Clients, key \in WAL!Keys, data \in Payloads : RouteOperation(c, key, data)
    \/ \E op \in submissions : ExecuteLate(op)
    \/ \E c \in Clients, key \in WAL!Keys : CloseGaps(c, key) \/ ForgetClient(c, key)
    \/ \E c \in Clients, key \in WAL!Keys, data \in Payloads : ReportDrop(c, key, data) \/ ReturnAccepted(c, key, data)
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
