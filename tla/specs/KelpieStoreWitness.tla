------------------------- MODULE KelpieStoreWitness -------------------------
(***************************************************************************)
(* What processes ask of the store and hear from it, against the store's   *)
(* own record of its commits (docs/RULES.md, R1 to R4).                    *)
(*                                                                         *)
(* A call is a licence.  The store commits the transaction once, behind    *)
(* the call and with its arguments, or never; and not when a key that it   *)
(* compares has changed.  Who hears `committed' hears the place of that    *)
(* commit, who hears `refused' has nothing to fear from it any more, and   *)
(* who does not know the outcome leaves the licence behind: it may be used *)
(* late.  How often it was, is how often CommitLate was seen.              *)
(***************************************************************************)
EXTENDS Naturals, TLC

CONSTANTS
    KeyNames,
    Ranges        \* by witness: the keys of a range that is read as a whole; the store raises it with any of them

\* A model puts finite sets in their place.
OperationIds == STRING
Versions == Nat
Places == Nat

VARIABLES
    rows,         \* store: version of every key that was ever written
    commits,      \* store: place of the last commit
    licences,     \* network: by operation, what may be committed, once
    left,         \* network: those of callers that do not know the outcome
    unheard       \* network: by operation, the place of its commit, until its caller hears of it or stops listening

vars == <<rows, commits, licences, left, unheard>>

-----------------------------------------------------------------------------
Nothing == [x \in {} |-> x]
With(f, x, value) == (x :> value) @@ f
Without(f, x) == [y \in DOMAIN f \ {x} |-> f[y]]

VersionOf(key) == IF key \in DOMAIN rows THEN rows[key] ELSE 0

Init ==
    /\ rows = Nothing
    /\ commits = 0
    /\ licences = Nothing
    /\ left = Nothing
    /\ unheard = Nothing

Call(operation, compares, writes) ==
    /\ operation \notin DOMAIN licences
    /\ operation \notin DOMAIN left
    /\ operation \notin DOMAIN unheard
    /\ writes \cap DOMAIN Ranges = {}
    /\ licences' = With(licences, operation, [compares |-> compares, writes |-> writes])
    /\ UNCHANGED <<rows, commits, left, unheard>>

\* Nothing has changed that the transaction compares.
IsCurrent(licence) == \A row \in licence.compares : VersionOf(row.key) = row.version

Raised(writes) == writes \cup {witness \in DOMAIN Ranges : Ranges[witness] \cap writes # {}}

NextVersion(key) == VersionOf(key) + 1

Land(licence, place) ==
    /\ place = commits + 1
    /\ IsCurrent(licence)
    /\ rows' = [key \in Raised(licence.writes) |-> NextVersion(key)] @@ rows
    /\ commits' = place

Use(operation) == Without(licences, operation)

\* What writes nothing has no effect, and may be sent and committed again.
IsRepeatable(licence) == licence.writes = {}

CommitInTime(operation, place) ==
    /\ operation \in DOMAIN licences
    /\ Land(licences[operation], place)
    /\ licences' = Use(operation)
    /\ unheard' = With(unheard, operation, place)
    /\ left' = IF IsRepeatable(licences[operation]) THEN With(left, operation, licences[operation]) ELSE left

CommitLate(operation, place) ==
    /\ operation \in DOMAIN left
    /\ Land(left[operation], place)
    /\ left' = IF IsRepeatable(left[operation]) THEN left ELSE Without(left, operation)
    /\ UNCHANGED <<licences, unheard>>

Commit(operation, place) == CommitInTime(operation, place) \/ CommitLate(operation, place)

LearnCommit(operation, place) ==
    /\ operation \in DOMAIN unheard
    /\ unheard[operation] = place
    /\ unheard' = Without(unheard, operation)
    /\ UNCHANGED <<rows, commits, licences, left>>

LearnRefusal(operation) ==
    /\ operation \in DOMAIN licences
    /\ licences' = Without(licences, operation)
    /\ UNCHANGED <<rows, commits, left, unheard>>

\* The outcome is unknown, whatever it was.
GiveUp(operation) ==
    /\ \/ /\ operation \in DOMAIN licences
          /\ left' = With(left, operation, licences[operation])
          /\ licences' = Without(licences, operation)
          /\ UNCHANGED unheard
       \/ /\ operation \in DOMAIN unheard
          /\ unheard' = Without(unheard, operation)
          /\ UNCHANGED <<licences, left>>
    /\ UNCHANGED <<rows, commits>>

Next ==
    \E operation \in OperationIds :
       \/ \E compares \in SUBSET [key : KeyNames, version : Versions], writes \in SUBSET KeyNames :
             Call(operation, compares, writes)
       \/ \E place \in Places : Commit(operation, place) \/ LearnCommit(operation, place)
       \/ LearnRefusal(operation)
       \/ GiveUp(operation)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
TypeOK == commits \in Nat /\ \A key \in DOMAIN rows : rows[key] \in Nat \ {0}

LicencesAreUsedOnce == DOMAIN licences \cap DOMAIN unheard = {}

\* What is committed has read what it compared, however late it comes. (What writes nothing may come again and again, and
\* is left out where it comes late.)
ComparedIsRead ==
    [][commits' # commits =>
          /\ \A operation \in DOMAIN licences \ DOMAIN licences' :
                \A row \in licences[operation].compares : VersionOf(row.key) = row.version
          /\ \A operation \in DOMAIN left \ DOMAIN left' :
                \A row \in left[operation].compares : VersionOf(row.key) = row.version]_vars

-----------------------------------------------------------------------------
\* Of a real trace.
AnyName == STRING

\* Bounds for exploration, and a range of one key.
OneRange == [r |-> {"x"}]
MaxCommits == 2
StateConstraint == commits <= MaxCommits
=============================================================================
