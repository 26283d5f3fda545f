------------------------ MODULE KelpieLeaseOwnership ------------------------
(***************************************************************************)
(* KelpieLease refines KelpieOwnership: what clocks, messages and          *)
(* transactions do there is a step of ownership, or nothing that anybody   *)
(* else can see.                                                           *)
(*                                                                         *)
(* Here KelpieOwnership's assumption about time is earned: a session is    *)
(* expired as soon as its node does not believe in it, and a claim never   *)
(* takes from a node that does.                                            *)
(***************************************************************************)
EXTENDS KelpieLease

ASSUME ~Migrating

Held(n, a) == [active |-> TRUE, token |-> nodeBeliefs[n].tokens[a], version |-> writes[a].version]
NotHeld == [active |-> FALSE, token |-> 0, version |-> 0]
NoMigration ==
    [id |-> 0, phase |-> "Idle", source |-> NoHolder, target |-> NoHolder, incarnation |-> 0, token |-> 0,
     version |-> 0, term |-> 0]

\* Writes that were sent under a belief that is over.
Left(a) ==
    {request.token : request \in {sent \in requests :
        /\ sent.kind = "write" /\ sent.status = "sent" /\ sent.actor = a
        /\ \A n \in Nodes : Believes(n, a) => nodeBeliefs[n].tokens[a] # sent.token}}

\* The first process of a node counts from its start, each later one from when it opens the session.
Ownership == INSTANCE KelpieOwnership WITH
    WaitsAreLong <- TRUE,
    Unheard <- 4,
    believing <- {n \in Nodes : SessionLive(n)},
    expired <- {n \in Nodes : ~SessionLive(n)},
    unsettled <- [a \in Actors |-> Left(a)],
    incarnation <- [n \in Nodes |-> IF sessions[n].incarnation = 0 THEN 1 ELSE sessions[n].incarnation],
    actor_activation <- [n \in Nodes |-> [a \in Actors |-> IF Believes(n, a) THEN Held(n, a) ELSE NotHeld]],
    leases <- [a \in Actors |-> [leases[a] EXCEPT !.token = fencingTokens[a]]],
    actor_state <- writes,
    journal <- [a \in Actors |-> NoMigration],
    primaryTerm <- 1

\* Ownership!EndSome, of a step that is there: the one set that it can have ended, in place of
\* all sets of active actors.  Bound by \E it is made once; a LET about the next state is made
\* wherever it is named.
EndThoseGone(n) ==
    \E gone \in {{a \in Actors : Ownership!Active(n, a) /\ ~Ownership!Active(n, a)'}} :
        gone # {} /\ Ownership!EndActivation(n, gone)

RefinesOwnership == Ownership!WithoutMigration
=============================================================================
