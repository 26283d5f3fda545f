------------------- MODULE KelpieClusterMembershipBroken -------------------
(***************************************************************************)
(* Membership and election with one mistake at a time.                     *)
(*                                                                         *)
(* Each operator below stands in for the one its comment names; a          *)
(* configuration KelpieClusterMembershipBroken_X.cfg puts it there.        *)
(* Invariants and properties are those of KelpieClusterMembership,         *)
(* untouched.  Where X is one of them, X is violated and all others hold   *)
(* within the bounds of the configuration; where X names a mistake, the    *)
(* README says what it breaks.                                             *)
(***************************************************************************)
EXTENDS KelpieClusterMembership

\* For MarkNodeFailed: a state that no table of states has.
MarkNodeGone(n) ==
    /\ \E command \in commands :
          /\ command.change = "evict" /\ command.subject = n
          /\ TermHolds(command) /\ NumberHolds(command)
          /\ command.version = sessions[n].version
          /\ Install(command, "Gone")
          /\ commands' = commands \ {command}
    /\ hosting' = [hosting EXCEPT ![n] = FALSE]
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary>>

\* For Grantable: cluster/primary is overwritten. (Election without a quorum's consent.)
GrantToAnybody(n) == TRUE

\* For ClaimerMs: the claimer trusts its clock to run as the holder's does.
ClaimerMsWithoutMargin == TtlMs

\* For LearnSession: a session that lapsed and was renewed is still the primary's.
LearnKeepingTerm(n) ==
    /\ sessions[n].incarnation > 0
    /\ deadline' = [deadline EXCEPT ![n] = sessions[n].sentAt + HolderMs]
    /\ UNCHANGED <<worldVars, primaryTerm, membershipView, observed, commands, sessions, primary, memberVars>>

\* For FreePrimary: the row is freed whoever it names. (Blind step-down.)
FreeBlindly(n) ==
    /\ primary.holder # NoPrimary
    /\ primaryTerm[n] # primary.term
    /\ primary' = [primary EXCEPT !.holder = NoPrimary, !.incarnation = 0]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, memberVars>>

\* For FreePrimary: the row is deleted, and the term with it. (Term reset.)
FreeWithTerm(n) ==
    /\ GivenUp(n)
    /\ primary' = [holder |-> NoPrimary, incarnation |-> 0, term |-> 0]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, memberVars>>

\* For ElectPrimary: the winner goes on with the term that it finds. (Lost race for a term.)
ElectWithSameTerm(n) ==
    /\ primaryTerm[n] = 0
    /\ nodeState[n] = "Active"
    /\ Grantable(n)
    /\ primary' = [holder |-> n, incarnation |-> sessions[n].incarnation,
                   term |-> IF primary.term = 0 THEN 1 ELSE primary.term]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, memberVars>>

\* For TermHolds: a command is carried out whoever is primary now. (No fencing.)
AnyTerm(command) == TRUE

\* For NumberHolds: a command is carried out from whatever view. (Stale view.)
AnyNumber(command) == TRUE

\* For Spent, with AnyNumber: what starts from an old view may still change something.
NeverSpent(command) == FALSE

\* For Install: the members change and the number does not.
InstallKeepingNumber(command, state) ==
    /\ views' = [views EXCEPT ![command.number] = [members |-> command.members, term |-> command.term]]
    /\ nodeState' = [nodeState EXCEPT ![command.subject] = state]

\* For AdmitNode: first the row; the view would come in a transaction of its own.
AdmitRowOnly(n) ==
    /\ \E command \in commands :
          /\ command.change = "admit" /\ command.subject = n
          /\ TermHolds(command) /\ NumberHolds(command) /\ MayAdmit(n)
          /\ nodeState' = [nodeState EXCEPT ![n] = "Admitted"]
          /\ commands' = commands \ {command}
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary, views, hosting>>

\* For MayRemove: a node leaves although it was not drained.
MayRemoveUndrained(n) == nodeState[n] = "Leaving"

\* For ClaimActors: the claim does not read the member row.
ClaimWithoutRow(n) ==
    /\ ~hosting[n]
    /\ hosting' = [hosting EXCEPT ![n] = TRUE]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, views, nodeState>>

\* For MayEvict: to be suspected is enough. (Heartbeats as authority.)
Suspected(n, m) == observed[n][m].version > 0

\* For NodeJoinComplete: active as soon as the row says so.
ActiveAtOnce(n) ==
    /\ nodeState[n] = "Admitted"
    /\ nodeState' = [nodeState EXCEPT ![n] = "Active"]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, views, hosting>>

\* For HasResigned: who does not believe in itself any more leaves, and the row goes on naming it.
BelievesNoMore(n) == TRUE

\* For Heirs: a node leaves as if there were always somebody else.
AlwaysSomebody(n) == {n}

\* For Bootstrap: a node that knows nobody founds a cluster. ("I see nobody.")
BootstrapWhenAlone(n) ==
    /\ membershipView[n].number = 0
    /\ views' = <<[members |-> {n}, term |-> primary.term]>>
    /\ nodeState' = [nodeState EXCEPT ![n] = "Admitted"]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, hosting>>

\* For Advances: clocks run at any rate.
AnyAdvances(d) == Nat
=============================================================================
