--------------------------- MODULE KelpieNodeCalls ---------------------------
(***************************************************************************)
(* The data of calls: states, messages and replies, known by their digests.*)
(*                                                                         *)
(* A call starts from the last committed state, or from what the call      *)
(* before it in the same commit has computed.  The commit stores the last  *)
(* of those states.  A caller gets the reply that was computed for its own *)
(* call and message.  A read sees the last committed state, or the one     *)
(* before while no answer has revealed the commit: an owner can learn late *)
(* that its commit has taken effect.                                       *)
(*                                                                         *)
(* What an actor computes is its own business, and who may compute is that *)
(* of KelpieOwnership.  A call is <<c, key>>, as in KelpieWAL.             *)
(***************************************************************************)
EXTENDS Naturals, TLC

\* A model puts finite sets in their place.
ActorNames == STRING
ClientNames == STRING
Numbers == Nat       \* of calls, reads and tool calls
Digests == Nat

VARIABLES
    stored,       \* store: by actor that has a commit, its state
    results,      \* store: by call, its message and its reply
    draft,        \* process: the steps of the next commit
    unrevealed,   \* network: by actor, the calls of its last commit and the state before, until an answer shows it
    early,        \* network: the reads that reached a node before their actor's first commit
    answers,      \* network: the replies to reads
    toolReplies,  \* network: the replies of tools that have reached a node
    lastRead,     \* world: the last read that was answered, if any
    lastReply     \* world: the last reply to a call, if any

commitVars == <<stored, results, draft, toolReplies>>
readVars == <<early, answers, lastRead>>
vars == <<commitVars, unrevealed, readVars, lastReply>>

-----------------------------------------------------------------------------
Nothing == [x \in {} |-> x]
With(f, x, value) == (x :> value) @@ f

NewState == 0
StateOf(a) == IF a \in DOMAIN stored THEN stored[a] ELSE NewState

NoDraft == [actor |-> "", from |-> NewState, state |-> NewState, results |-> Nothing]
Working(a) == IF draft.actor = a THEN draft.state ELSE StateOf(a)

Revealed == [calls |-> {}, states |-> {}]
Unrevealed(a) == IF a \in DOMAIN unrevealed THEN unrevealed[a] ELSE Revealed
Reveal(a, does) == unrevealed' = IF does THEN [unrevealed EXCEPT ![a] = Revealed] ELSE unrevealed

Result(message, reply) == [message |-> message, reply |-> reply]
Answer(read, a, message, reply) == [read |-> read, actor |-> a, message |-> message, reply |-> reply]

Init ==
    /\ stored = Nothing /\ results = Nothing /\ draft = NoDraft /\ unrevealed = Nothing /\ toolReplies = {}
    /\ early = {} /\ answers = {} /\ lastRead = {} /\ lastReply = {}

-----------------------------------------------------------------------------
\* The steps of one transaction, at its commit.

StartsFromLastState(a, before) == before = Working(a)
StoresWhatWasComputed(a, state) == state = Working(a)

Compute(a, before, after, computed) ==
    /\ draft.actor \in {"", a}
    /\ draft' = [actor |-> a, from |-> IF draft.actor = a THEN draft.from ELSE before, state |-> after,
                 results |-> computed @@ draft.results]

ExecuteCall(a, c, key, message, before, after, reply) ==
    /\ StartsFromLastState(a, before)
    /\ <<c, key>> \notin DOMAIN results /\ <<c, key>> \notin DOMAIN draft.results
    /\ Compute(a, before, after, <<c, key>> :> Result(message, reply))
    /\ UNCHANGED <<stored, results, toolReplies, unrevealed, readVars, lastReply>>

IsOwnToolReply(a, call, reply) == <<a, call, reply>> \in toolReplies

\* The actor gets the reply to its tool call of this number, or learns that the outcome is unknown.
ResumeCall(a, call, isKnown, reply, before, after) ==
    /\ StartsFromLastState(a, before)
    /\ isKnown => IsOwnToolReply(a, call, reply)
    /\ Compute(a, before, after, Nothing)
    /\ UNCHANGED <<stored, results, toolReplies, unrevealed, readVars, lastReply>>

StoreState(a, state) ==
    /\ draft.actor \in {"", a}
    /\ StoresWhatWasComputed(a, state)
    /\ stored' = With(stored, a, state)
    /\ results' = draft.results @@ results
    /\ unrevealed' = With(unrevealed, a, [calls |-> DOMAIN draft.results, states |-> {StateOf(a)}])
    /\ draft' = NoDraft
    /\ UNCHANGED <<toolReplies, readVars, lastReply>>

-----------------------------------------------------------------------------
\* Replies of tools, and reads.

ReceiveToolReply(a, call, reply) ==
    /\ toolReplies' = toolReplies \cup {<<a, call, reply>>}
    /\ UNCHANGED <<stored, results, draft, unrevealed, readVars, lastReply>>

IsNotStale(a, state) == state = StateOf(a) \/ state \in Unrevealed(a).states

SendAnswer(read, a, message, state, reply) ==
    /\ answers' = answers \cup {Answer(read, a, message, reply)}
    /\ lastRead' = {[read |-> read, actor |-> a, state |-> state]}
    /\ UNCHANGED <<commitVars, early, lastReply>>

ReadAtOwner(read, a, message, state, reply) ==
    /\ IsNotStale(a, state)
    /\ SendAnswer(read, a, message, state, reply)
    /\ Reveal(a, state \notin Unrevealed(a).states /\ Unrevealed(a) # Revealed)

\* At a node where the actor is not active.
ReceiveRead(read, a) ==
    /\ early' = IF a \in DOMAIN stored THEN early ELSE early \cup {read}
    /\ UNCHANGED <<commitVars, unrevealed, answers, lastRead, lastReply>>

PrecedesFirstCommit(read) == read \in early

\* Any node answers for an actor that has never had an owner.  It may have got one since the read arrived.
ReadWithoutOwner(read, a, message, state, reply) ==
    /\ PrecedesFirstCommit(read)
    /\ state = NewState
    /\ SendAnswer(read, a, message, state, reply)
    /\ UNCHANGED unrevealed

-----------------------------------------------------------------------------
\* The node that was called replies to its client.

IsOwnReply(call, message, reply) == call \in DOMAIN results /\ results[call] = Result(message, reply)

ReturnReply(a, c, key, message, reply) ==
    /\ IsOwnReply(<<c, key>>, message, reply)
    /\ Reveal(a, <<c, key>> \in Unrevealed(a).calls)
    /\ lastReply' = {[call |-> <<c, key>>, result |-> Result(message, reply)]}
    /\ UNCHANGED <<commitVars, readVars>>

ReturnMismatch(c, key, message) ==
    /\ <<c, key>> \in DOMAIN results
    /\ results[<<c, key>>].message # message
    /\ UNCHANGED vars

IsOwnAnswer(read, a, message, reply) == Answer(read, a, message, reply) \in answers

ReturnRead(read, a, message, reply) ==
    /\ IsOwnAnswer(read, a, message, reply)
    /\ answers' = answers \ {Answer(read, a, message, reply)}
    /\ UNCHANGED <<commitVars, unrevealed, early, lastRead, lastReply>>

Next ==
    \/ \E a \in ActorNames :
          \/ \E c \in ClientNames, key \in Numbers, message \in Digests, reply \in Digests :
                \/ \E before \in Digests, after \in Digests : ExecuteCall(a, c, key, message, before, after, reply)
                \/ ReturnReply(a, c, key, message, reply)
          \/ \E call \in Numbers, reply \in Digests :
                \/ ReceiveToolReply(a, call, reply)
                \/ \E isKnown \in BOOLEAN, before \in Digests, after \in Digests :
                      ResumeCall(a, call, isKnown, reply, before, after)
          \/ \E state \in Digests : StoreState(a, state)
          \/ \E read \in Numbers :
                \/ ReceiveRead(read, a)
                \/ \E message \in Digests, reply \in Digests :
                      \/ ReturnRead(read, a, message, reply)
                      \/ \E state \in Digests :
                            ReadAtOwner(read, a, message, state, reply) \/ ReadWithoutOwner(read, a, message, state, reply)
    \/ \E c \in ClientNames, key \in Numbers, message \in Digests : ReturnMismatch(c, key, message)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* No update is lost: a commit builds on the one before.
StartsFromCommitted == draft.actor = "" \/ draft.from = StateOf(draft.actor)

\* It holds after every later commit too, so a repeated call gets the same reply.
OwnReply == \A one \in lastReply : one.call \in DOMAIN results /\ results[one.call] = one.result

ComputedIsStored == [][draft.actor # "" /\ draft'.actor = "" => stored'[draft.actor] = draft.state]_vars

NoStaleRead ==
    [][\A one \in lastRead' \ lastRead :
          \/ one.state \in {StateOf(one.actor)} \cup Unrevealed(one.actor).states
          \/ one.state = NewState /\ one.read \in early]_vars

-----------------------------------------------------------------------------
\* For exploration only.

ModelActors == {"a1"}
ModelClients == {"c1"}
ModelNumbers == {1}
ModelDigests == {0, 1}

StateConstraint ==
    /\ \A one \in answers : one.message = 0 /\ one.reply = 0
    /\ \A one \in toolReplies : one[3] = 0
=============================================================================
