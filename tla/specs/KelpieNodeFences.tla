-------------------------- MODULE KelpieNodeFences --------------------------
(***************************************************************************)
(* The rows that each transaction of a node must compare and write.        *)
(*                                                                         *)
(* The other specifications evaluate the guard of a transaction at its     *)
(* commit.  A node evaluates it earlier, on rows that it has read, and the *)
(* store compares their versions.  A missing comparison therefore shows    *)
(* there only in a run in which just that row changes in between.  Here it *)
(* shows in the first such transaction.                                    *)
(*                                                                         *)
(* A row is <<kind, of>>.  `of' is 0 for the rows of the cluster, of the   *)
(* sending node and of the transaction's actor.  Others count from 1.      *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

VARIABLE sent   \* network: the kinds of transactions so far

Own(kinds) == {<<kind, 0>> : kind \in kinds}
Of(kind, rows) == {row[2] : row \in {one \in rows : one[1] = kind}}

\* "process" changes when the node's process is replaced, returns from a lapse or loses an actor to a takeover.
Guarded ==
    [OpenSession       |-> {"session"},
     RenewSession      |-> {"session"},
     Bootstrap         |-> {"view"},
     NodeJoin          |-> {"member"},
     NodeJoinComplete  |-> {"member", "process"},
     ClaimActors       |-> {"member"},
     NodeLeave         |-> {"member", "primary"},
     Drain             |-> {"member"},
     ElectPrimary      |-> {"primary", "member", "process"},
     FreePrimary       |-> {"primary"},
     AdmitNode         |-> {"primary", "view"},
     NodeLeaveComplete |-> {"primary", "view"},
     MarkNodeFailed    |-> {"primary", "view"},
     ClaimActor        |-> {"process", "lease", "member"},
     ActivateActor     |-> {"process", "lease", "activation"},
     WriteState        |-> {"process", "lease", "activation", "state"},
     ReleaseActor      |-> {"process", "lease", "activation", "state", "journal"},
     DeactivateSource  |-> {"process", "journal", "state"},
     ActivateTarget    |-> {"process", "journal"},
     StartMigration    |-> {"primary", "journal"},
     AbandonSource     |-> {"primary", "journal", "lease"},
     MoveOwnership     |-> {"primary", "journal", "lease"},
     AbortMigration    |-> {"primary", "journal", "lease"},
     CloseSuperseded   |-> {"primary", "journal"}]

\* Own rows that it must compare, and does not.
Missing(kind, compared) == Own(Guarded[kind]) \ compared

\* An evicted node is still silent, a leaving one has an heir, and both ends of a migration are who they were.
ComparesPeers(kind, compared, written) ==
    CASE kind = "MarkNodeFailed" -> Of("member", written) \subseteq Of("session", compared)
      [] kind = "NodeLeave"      -> Cardinality(Of("member", compared)) >= 2
      [] kind = "StartMigration" -> Cardinality(Of("process", compared)) >= 2
      [] kind = "MoveOwnership"  -> Of("member", compared) # {}
      [] OTHER                   -> TRUE

\* A takeover stops all that the silent holder has in flight, and a release stops a migration that is about to start.
FencesOthers(kind, compared, written) ==
    CASE kind = "ClaimActor"   -> Of("session", compared) \subseteq Of("process", written)
      [] kind = "ReleaseActor" -> Own({"journal", "activation"}) \subseteq written
      [] OTHER                 -> TRUE

\* A count is raised or lowered, and the row of another node's process is written back as it was read.
ComparesWhatItRewrites(compared, written) ==
    /\ Of("load", written) \subseteq Of("load", compared)
    /\ Of("process", written) \ {0} \subseteq Of("process", compared)

Init == sent = {}

Send(kind, compared, written) ==
    /\ Missing(kind, compared) = {}
    /\ ComparesPeers(kind, compared, written)
    /\ FencesOthers(kind, compared, written)
    /\ ComparesWhatItRewrites(compared, written)
    /\ sent' = sent \cup {kind}

Next == \E kind \in DOMAIN Guarded, compared \in SUBSET (STRING \X Nat), written \in SUBSET (STRING \X Nat) :
            Send(kind, compared, written)

Spec == Init /\ [][Next]_sent
=============================================================================
