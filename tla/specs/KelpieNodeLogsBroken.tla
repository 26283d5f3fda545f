------------------------ MODULE KelpieNodeLogsBroken ------------------------
EXTENDS KelpieNodeLogs

\* The owner keeps a window for each log, so an operation that comes through a second one is executed again.
ForgetOnSwitch ==
    /\ focus' \in Nodes \ {focus}
    /\ storage' = [c \in Clients |-> [window |-> {}, lowWater |-> 0]]
    /\ UNCHANGED <<logVars, submissions, answers, effects, replies, lossVars, parked>>

WindowOfEachLog == InitOfAll /\ [][NextOfAll \/ ForgetOnSwitch]_vars

\* A node accepts an operation because another node's log has it.
AcceptForOther ==
    /\ \E n \in Nodes : \E op \in parked[n].keyIndex : WAL!Tell(op, "accepted")
    /\ UNCHANGED <<logVars, submissions, answers, storage, effects, lossVars, focus, parked>>

TrustInOtherLog == InitOfAll /\ [][NextOfAll \/ AcceptForOther]_vars
=============================================================================
