-------------------------- MODULE KelpieOwnership --------------------------
(***************************************************************************)
(* Who may act for an actor: sessions, leases, activations, the fenced     *)
(* state and migrations in one state.                                      *)
(*                                                                         *)
(* Migrations take the steps of KelpieMigration.  There nothing is ever    *)
(* late; here sessions lapse, leases are taken over and given back, and a  *)
(* commit may arrive after the activation that sent it has ended, at any   *)
(* point of a migration.                                                   *)
(*                                                                         *)
(* This is as much of ownership as all specifications share.  It refines   *)
(* KelpieMigration, KelpieSingleActivation and KelpieRegistry, see the     *)
(* modules KelpieOwnershipX.  Those that say more of time or of memory     *)
(* refine it: see the modules KelpieXOwnership.                            *)
(*                                                                         *)
(* Guards read the node's own variables, what a claimer has waited for, a  *)
(* message or the store.                                                   *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Nodes,
    Actors,
    NoHolder,
    WaitsAreLong,      \* claimers wait for longer than a holder believes: WaitOutlivesBelief of KelpieLease
    Unheard            \* so many processes in a row may die before the store hears of them

ASSUME WaitsAreLong \in BOOLEAN /\ Unheard \in Nat

\* A switch, which the header of a trace may set: the trace shows a node's transactions only if they commit, and claimers wait.
NodeRecords == FALSE
ASSUME NodeRecords \in BOOLEAN

VARIABLES
    believing,         \* memory: the nodes that believe in their session
    expired,           \* store: the nodes whose session stood still for as long as a claimer waits
    unsettled,         \* network: tokens under which a commit of an activation that has ended may still arrive
    incarnation,       \* store: of the session of each node
    actor_activation,  \* memory: [active, token, version] of each node and actor
    leases,            \* store: [holder, incarnation, token]
    actor_state,       \* store: the state's version, and the token that it was written under
    journal,           \* store: the migration of each actor
    primaryTerm        \* store: the term of cluster/primary

sessionVars == <<believing, expired>>
storeVars == <<incarnation, leases, actor_state, journal, primaryTerm>>
vars == <<believing, expired, unsettled, incarnation, actor_activation, leases, actor_state, journal, primaryTerm>>

Migration == INSTANCE KelpieMigration

-----------------------------------------------------------------------------
Init ==
    /\ Migration!Init
    /\ believing \in SUBSET Nodes
    /\ expired \in SUBSET (IF WaitsAreLong THEN Nodes \ believing ELSE Nodes)
    /\ unsettled = [a \in Actors |-> {}]

Active(n, a) == actor_activation[n][a].active
TokenHolds(n, a) == Migration!TokenHolds(n, a)

\* Activations end, given as pairs. Each may leave a commit on its way; what is on its way may be lost.
Left(ended, a) == {actor_activation[n][a].token : n \in {m \in Nodes : <<m, a>> \in ended /\ Active(m, a)}}

EndActivations(ended) ==
    /\ actor_activation' = [n \in Nodes |-> [a \in Actors |->
          IF <<n, a>> \in ended THEN Migration!Inactive ELSE actor_activation[n][a]]]
    /\ LET MayArrive(a) == unsettled[a] \cup Left(ended, a)
       IN unsettled' \in {f \in [Actors -> SUBSET UNION {MayArrive(a) : a \in Actors}] :
                             \A a \in Actors : f[a] \subseteq MayArrive(a)}

-----------------------------------------------------------------------------
\* Sessions.

\* Sessions lapse on their nodes' clocks, and activations with them; claimers see that a session stands still.
PassTime ==
    /\ believing' \in SUBSET believing
    /\ expired' \in {nodes \in SUBSET Nodes :
          expired \subseteq nodes /\ (WaitsAreLong => nodes \cap believing' = {})}
    /\ <<believing', expired'>> # sessionVars
    /\ EndActivations((believing \ believing') \X Actors)
    /\ UNCHANGED storeVars

RenewSession(n) ==
    /\ n \notin believing \/ n \in expired
    /\ believing' = believing \cup {n}
    /\ expired' = expired \ {n}
    /\ UNCHANGED <<unsettled, actor_activation, storeVars>>

\* The next process opens the session as a new incarnation. It may hear of that later.
NodeRestart(n) ==
    /\ \E dead \in 0..Unheard : incarnation' = [incarnation EXCEPT ![n] = @ + 1 + dead]
    /\ \/ believing' = believing \cup {n} /\ expired' = expired \ {n}
       \/ believing' = believing \ {n} /\ UNCHANGED expired
    /\ EndActivations({n} \X Actors)
    /\ UNCHANGED <<leases, actor_state, journal, primaryTerm>>

-----------------------------------------------------------------------------
\* Leases, activations and commits.

\* What a node had is its own to claim, once it does nothing under it.
ClaimsAgain(n, a) == leases[a].holder = n /\ ~Active(n, a)

MayClaim(n, a) ==
    \/ Migration!Orphaned(a)
    \/ leases[a].holder \in expired
    \/ ClaimsAgain(n, a)
    \/ ~WaitsAreLong

\* Takes effect when it takes effect, whatever the claimer believes by then.
ClaimActor(n, a) ==
    /\ MayClaim(n, a)
    /\ leases' = [leases EXCEPT ![a] = [holder |-> n, incarnation |-> incarnation[n], token |-> @.token + 1]]
    /\ UNCHANGED <<sessionVars, unsettled, incarnation, actor_activation, actor_state, journal, primaryTerm>>

\* With the activation, or after it. A release may draw a token, too: no grant uses one again.
ReleaseActor(n, a) ==
    /\ leases[a].holder = n
    /\ actor_activation' = [actor_activation EXCEPT ![n][a] = Migration!Inactive]
    /\ \E token \in {leases[a].token, leases[a].token + 1} :
          leases' = [leases EXCEPT ![a] = [holder |-> NoHolder, incarnation |-> 0, token |-> token]]
    /\ UNCHANGED <<sessionVars, unsettled, incarnation, actor_state, journal, primaryTerm>>

\* While a commit under this token may still arrive nobody can know the state. A new claim settles that.
IsSettled(a) == leases[a].token \notin unsettled[a]

ActivateActor(n, a) ==
    /\ n \in believing
    /\ IsSettled(a)
    /\ Migration!ActivateActor(n, a)
    /\ UNCHANGED <<sessionVars, unsettled>>

\* Where nobody waits, a node may learn of its claim when the actor is somebody else's again.
ActivateLate(n, a) ==
    /\ ~NodeRecords
    /\ ~WaitsAreLong
    /\ ~Active(n, a)
    /\ \E token \in 1..(leases[a].token - 1) :
          actor_activation' = [actor_activation EXCEPT ![n][a] =
              [active |-> TRUE, token |-> token, version |-> actor_state[a].version]]
    /\ UNCHANGED <<sessionVars, unsettled, storeVars>>

WriteState(n, a) ==
    /\ Migration!WriteState(n, a)
    /\ UNCHANGED <<sessionVars, unsettled>>

\* Fenced, idle or failed.
MayEnd(n, a) == TRUE

\* Of one actor, or of all when the process dies.
EndActivation(n, actors) ==
    /\ \A a \in actors : Active(n, a) /\ MayEnd(n, a)
    /\ EndActivations({n} \X actors)
    /\ UNCHANGED <<sessionVars, storeVars>>

EndSome(n) == \E actors \in SUBSET {a \in Actors : Active(n, a)} \ {{}} : EndActivation(n, actors)

\* A commit compares the token, and a row that the stop of a migration's source changes.
MayCommit(a, token) ==
    /\ leases[a].holder # NoHolder
    /\ leases[a].token = token
    /\ ~Migration!InMove(a)

\* Its sender may have sent more than this one.
LandWrite(a, token) ==
    /\ token \in unsettled[a]
    /\ MayCommit(a, token)
    /\ actor_state' = [actor_state EXCEPT ![a] = [version |-> @.version + 1, token |-> token]]
    /\ unsettled' \in {unsettled, [unsettled EXCEPT ![a] = @ \ {token}]}
    /\ UNCHANGED <<sessionVars, incarnation, actor_activation, leases, journal, primaryTerm>>

\* Lost, refused, or never sent.
LoseWrite(a, token) ==
    /\ ~NodeRecords
    /\ token \in unsettled[a]
    /\ unsettled' = [unsettled EXCEPT ![a] = @ \ {token}]
    /\ UNCHANGED <<sessionVars, actor_activation, storeVars>>

-----------------------------------------------------------------------------
\* Migrations.

DeactivateSource(n, a, id) ==
    /\ Migration!DeactivateSource(n, a, id)
    /\ EndActivations({<<n, a>>})
    /\ UNCHANGED sessionVars

ActivateTarget(n, a, id) ==
    /\ n \in believing
    /\ Migration!ActivateTarget(n, a, id)
    /\ UNCHANGED <<sessionVars, unsettled>>

StepOfPrimary(a, term) ==
    /\ \/ \E target \in Nodes : Migration!StartMigration(a, target, term)
       \/ Migration!AbandonSource(a, term) \/ Migration!MoveOwnership(a, term)
       \/ Migration!AbortMigration(a, term) \/ Migration!CloseSuperseded(a, term)
    /\ UNCHANGED <<sessionVars, unsettled>>

ElectPrimary == Migration!ElectPrimary /\ UNCHANGED <<sessionVars, unsettled>>

-----------------------------------------------------------------------------
TimeStep == PassTime \/ \E n \in Nodes : RenewSession(n)

LeaseStep == \E n \in Nodes, a \in Actors : ClaimActor(n, a) \/ ReleaseActor(n, a)

ActivationStep ==
    \/ \E n \in Nodes :
          \/ NodeRestart(n)
          \/ \E a \in Actors : ActivateActor(n, a) \/ WriteState(n, a)
    \/ \E a \in Actors : \E token \in unsettled[a] : LandWrite(a, token) \/ LoseWrite(a, token)
    \/ \E n \in Nodes : EndSome(n)   \* last: of a step that is there, it alone asks about all actors

ShortWaitStep == \E n \in Nodes, a \in Actors : ActivateLate(n, a)

MigrationStep ==
    \/ ElectPrimary
    \/ \E a \in Actors :
          \/ \E n \in Nodes, id \in 1..journal[a].id : DeactivateSource(n, a, id) \/ ActivateTarget(n, a, id)
          \/ \E term \in 1..primaryTerm : StepOfPrimary(a, term)

Next == TimeStep \/ LeaseStep \/ ActivationStep \/ ShortWaitStep \/ MigrationStep

Spec == Init /\ [][Next]_vars

\* Parts, for specifications that are about no more.
WithoutMigration == Init /\ [][TimeStep \/ LeaseStep \/ ActivationStep]_vars
WithoutTime      == Init /\ [][LeaseStep \/ ActivationStep \/ ShortWaitStep]_vars
OnlyLeases       == Init /\ [][TimeStep \/ LeaseStep]_vars

-----------------------------------------------------------------------------
\* What must hold in every state.

TypeOK ==
    /\ Migration!TypeOK
    /\ believing \subseteq Nodes
    /\ expired \subseteq Nodes
    /\ unsettled \in [Actors -> SUBSET Nat]

\* At most one node has an actor active, whatever migrates, lapses and is taken over.
SingleActivation ==
    \A a \in Actors : \A n, m \in Nodes : Active(n, a) /\ Active(m, a) => n = m

\* Whose commit the store would take works from the last committed state: nothing committed is lost.
ActivationIsCurrent ==
    \A a \in Actors, n \in Nodes :
        Active(n, a) /\ TokenHolds(n, a) => actor_activation[n][a].version = actor_state[a].version

\* Once the source has stopped, the actor is active nowhere until the lease has moved.
InactiveDuringTransfer ==
    \A a \in Actors, n \in Nodes :
        journal[a].phase = "Transferring" /\ ~Migration!Superseded(a) => ~Active(n, a)

\* What must hold in every step.

\* A commit is accepted under the newest token only.
FencedWrites ==
    [][\A a \in Actors : actor_state'[a] # actor_state[a] => actor_state'[a].token = leases[a].token]_vars

\* Tokens never decrease, and every grant draws a new one.
FencingTokenMonotonic ==
    [][\A a \in Actors :
           /\ leases'[a].token >= leases[a].token
           /\ leases'[a] # leases[a] /\ leases'[a].holder # NoHolder => leases'[a].token > leases[a].token]_vars

\* A claim takes an actor from nobody who serves it. Of moves InactiveDuringTransfer says that.
ServedIsKept ==
    [][\A a \in Actors, n \in Nodes :
           Active(n, a) /\ TokenHolds(n, a) /\ leases'[a].holder # n /\ journal'[a] = journal[a]
           => ~actor_activation'[n][a].active]_vars

\* What is left of this where nothing is late is KelpieMigration.
RefinesMigration == Migration!Spec

-----------------------------------------------------------------------------
\* What happens in the end. A node that is gone stays silent, and whoever waits sees that; somebody who believes claims what
\* may be claimed, and activates what it has; whoever is primary resumes what a row says. Nobody has to renew, and nothing is
\* promised where processes die for ever. Sessions may lapse again and again: of chances that come back one is used.

ExpireSilent(n) == n \notin believing \cup expired /\ PassTime /\ n \in expired'
ClaimByLive(a) == \E n \in believing : ClaimActor(n, a)

Fairness ==
    /\ \A n \in Nodes : WF_vars(ExpireSilent(n))
    /\ \A a \in Actors :
          /\ SF_vars(ClaimByLive(a))
          /\ \A n \in Nodes : SF_vars(ActivateActor(n, a) \/ ActivateTarget(n, a, journal[a].id))
          /\ WF_vars(StepOfPrimary(a, primaryTerm) /\ journal'[a].id = journal[a].id)

FairSpec == Spec /\ Fairness

\* An actor is active again and again while there is a node to have it, whoever died with it.
SomebodyIsThere == \E n \in Nodes : []<>(n \in believing)
ServedAgain == SomebodyIsThere => \A a \in Actors : []<>(\E n \in Nodes : Active(n, a))

-----------------------------------------------------------------------------
\* For exploration only: a configuration sets the numbers and names StateConstraint. No guard
\* reads any of this. What is called No takes the place of what a model does without.

MaxIncarnation == 2
MaxRestarts == 1         \* of all nodes together
MaxToken == 3
MaxVersion == 1
MaxMigrations == 1       \* of an actor
MaxTerm == 1
MaxUnsettled == 1        \* of an actor
Lapsing == Nodes         \* whose sessions may lapse

No == FALSE
NoOf(n, a) == FALSE
Nothing(ended, a) == {}
Fenced(n, a) == ~TokenHolds(n, a)

StateConstraint ==
    /\ \A n \in Nodes : incarnation[n] <= MaxIncarnation
    /\ Cardinality({n \in Nodes : incarnation[n] > 1}) <= MaxRestarts
    /\ Nodes \ believing \subseteq Lapsing /\ expired \subseteq Lapsing
    /\ primaryTerm <= MaxTerm
    /\ \A a \in Actors : /\ leases[a].token <= MaxToken
                         /\ actor_state[a].version <= MaxVersion
                         /\ journal[a].id <= MaxMigrations
                         /\ Cardinality(unsettled[a]) <= MaxUnsettled
=============================================================================
