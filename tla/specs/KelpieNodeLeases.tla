-------------------------- MODULE KelpieNodeLeases --------------------------
(***************************************************************************)
(* KelpieLease for nodes whose actors migrate.                             *)
(*                                                                         *)
(* Sessions, claims and writes are those of KelpieLease.  A node believes  *)
(* in a lease from the commit of an activation, which draws no token, so   *)
(* it keeps its token when it returns from a lapse.  A migration draws a   *)
(* token whether it moves the lease or is aborted.  KelpieOwnership has    *)
(* the migration's journal.                                                *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Nodes, Actors, NoHolder, TtlMs, RhoPerThousand

VARIABLES
    clock,               \* world
    nodeClocks,          \* node
    nodeActuallyAlive,   \* node
    nodeBeliefs,         \* memory
    observed,            \* memory
    requests,            \* network
    sessions,            \* store
    leases,              \* store
    fencingTokens,       \* store
    writes,              \* store
    activations          \* store: the node that activated each actor last, or NoHolder once that node has stopped it

Lease == INSTANCE KelpieLease

otherVars == <<clock, nodeClocks, nodeActuallyAlive, observed, requests, sessions, writes>>
vars == <<otherVars, nodeBeliefs, leases, fencingTokens, activations>>

Init == Lease!Init /\ activations = [a \in Actors |-> NoHolder]

Believes(n, a) == Lease!Believes(n, a)

-----------------------------------------------------------------------------
\* Each of these but the first is one transaction, at its commit.

AnswerRead(n, a) ==
    /\ Believes(n, a)
    /\ UNCHANGED vars

Activate(n, a) ==
    /\ leases[a].holder = n
    /\ leases[a].incarnation = sessions[n].incarnation
    /\ nodeBeliefs' = [nodeBeliefs EXCEPT ![n].tokens[a] = leases[a].token]
    /\ activations' = [activations EXCEPT ![a] = n]
    /\ UNCHANGED <<otherVars, leases, fencingTokens>>

Deactivate(n, a) ==
    /\ leases[a].holder = n
    /\ nodeBeliefs' = [nodeBeliefs EXCEPT ![n].tokens[a] = 0]
    /\ activations' = [activations EXCEPT ![a] = NoHolder]

StopSource(n, a) ==
    /\ Deactivate(n, a)
    /\ UNCHANGED <<otherVars, leases, fencingTokens>>

\* The counter stays, so the next holder's token is larger.
ReturnLease(n, a) ==
    /\ Deactivate(n, a)
    /\ leases' = [leases EXCEPT ![a] = Lease!Free]
    /\ UNCHANGED <<otherVars, fencingTokens>>

SourceHasStopped(a) ==
    IF leases[a].holder = NoHolder THEN TRUE ELSE activations[a] # leases[a].holder \/ Lease!Superseded(leases[a])

\* The target's process may have been replaced since the migration began.
MoveLease(a, target, incarnation) ==
    /\ SourceHasStopped(a)
    /\ fencingTokens' = [fencingTokens EXCEPT ![a] = @ + 1]
    /\ leases' = [leases EXCEPT ![a] = [holder |-> target, incarnation |-> incarnation, token |-> fencingTokens[a] + 1]]
    /\ UNCHANGED <<otherVars, nodeBeliefs, activations>>

\* A source that is still active may read on, but cannot write until it has activated the actor again.
AbortMove(a) ==
    /\ fencingTokens' = [fencingTokens EXCEPT ![a] = @ + 1]
    /\ leases' = IF leases[a].holder = NoHolder THEN leases ELSE [leases EXCEPT ![a].token = @ + 1]
    /\ UNCHANGED <<otherVars, nodeBeliefs, activations>>

Next ==
    \/ /\ \/ \E t \in Lease!Times : Lease!AdvanceClock(t)
          \/ \E n \in Nodes :
                \/ Lease!RequestSession(n) \/ Lease!LearnSession(n)
                \/ Lease!OpenSession(n) \/ Lease!RenewSession(n)
                \/ Lease!DropMessage(n) \/ Lease!NodeCrash(n) \/ Lease!NodeRestart(n)
                \/ \E m \in Nodes \ {n} : Lease!ObserveSession(n, m)
                \/ \E a \in Actors :
                      \/ Lease!RequestLease(n, a) \/ Lease!AcquireLease(n, a) \/ Lease!RequestWrite(n, a)
                      \/ \E token \in 1..fencingTokens[a] : Lease!CommitWrite(n, a, token)
       /\ UNCHANGED activations
    \/ \E a \in Actors :
          \/ \E n \in Nodes : AnswerRead(n, a) \/ Activate(n, a) \/ StopSource(n, a) \/ ReturnLease(n, a)
          \/ \E target \in Nodes : \E incarnation \in 1..sessions[target].incarnation : MoveLease(a, target, incarnation)
          \/ AbortMove(a)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* It takes the place of BeliefConsistency, because an aborted migration leaves a belief in an older token.
BelieverIsHolder ==
    \A n \in Nodes, a \in Actors : Believes(n, a) =>
        /\ leases[a].holder = n
        /\ leases[a].incarnation = nodeBeliefs[n].incarnation
        /\ leases[a].token >= nodeBeliefs[n].tokens[a]

LeaseInvariants ==
    /\ Lease!TypeOK /\ Lease!LeaseUniqueness /\ BelieverIsHolder /\ Lease!SessionOwnership
    /\ Lease!WaitOutlivesBelief /\ Lease!RowTokenIsCounter /\ Lease!ClockRateBound

Fencing ==
    /\ Lease!FencedWrites /\ Lease!WritesNondecreasing
    /\ Lease!FencingTokenMonotonic /\ Lease!SessionVersionMonotonic

\* With the switch Migrating on.
RefinesLease == Lease!Spec

\* For exploration only.
ModelTimes == Lease!ModelTimes
ModelClockReadings(d) == Lease!ModelClockReadings(d)
ConstraintOfNodes == Lease!StateConstraint
=============================================================================
