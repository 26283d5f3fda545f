--------------------------- MODULE KelpieNodeRules ---------------------------
(***************************************************************************)
(* The rules that a process follows by its own knowledge.                  *)
(*                                                                         *)
(* The other specifications forbid harm, and most breaches of these rules  *)
(* do none: the store refuses the transaction, or no rival is there.  Here *)
(* the breach itself is the violation.  No rule depends on an actor's type.*)
(*                                                                         *)
(* A tenure is the time from a process's start, or from its return after a *)
(* lapse, to its next lapse.  Nothing that it has won outlasts the tenure. *)
(* `at' is a reading of the node's clock.  States and replies are digests. *)
(***************************************************************************)
EXTENDS Naturals, TLC

CONSTANT Nodes

VARIABLES
    deadline,   \* memory: by node, until when its process believes in its session
    tenure,     \* memory: by node, what its process has asked for and won since its last lapse
    tokens,     \* store: by node and actor, the version of the row of its last activation
    intents     \* store: by actor and tool call, the tool and its argument

vars == <<deadline, tenure, tokens, intents>>

Nothing == [x \in {} |-> x]
With(f, x, value) == (x :> value) @@ f
Has(f, x, value) == x \in DOMAIN f /\ f[x] = value

NewTenure == [process |-> 0, hasAsked |-> FALSE, term |-> 0]
IsLive(n, at) == at < deadline[n]

Init ==
    /\ deadline = [n \in Nodes |-> 0] /\ tenure = [n \in Nodes |-> NewTenure]
    /\ tokens = Nothing /\ intents = Nothing

-----------------------------------------------------------------------------
\* Sessions and the primary.

\* `t' is the new deadline.
ConfirmSession(n, process, at, t) ==
    /\ deadline' = [deadline EXCEPT ![n] = t]
    /\ tenure' = [tenure EXCEPT ![n] = IF IsLive(n, at) /\ @.process = process THEN @
                                       ELSE [NewTenure EXCEPT !.process = process]]
    /\ UNCHANGED <<tokens, intents>>

AskForOffice(n, at) ==
    /\ IsLive(n, at)
    /\ tenure' = [tenure EXCEPT ![n].hasAsked = TRUE]
    /\ UNCHANGED <<deadline, tokens, intents>>

AskedInThisTenure(n) == tenure[n].hasAsked

TakeOffice(n, at, term) ==
    /\ IsLive(n, at)
    /\ AskedInThisTenure(n)
    /\ tenure' = [tenure EXCEPT ![n].hasAsked = FALSE, ![n].term = term]
    /\ UNCHANGED <<deadline, tokens, intents>>

LeaveOffice(n) ==
    /\ tenure' = [tenure EXCEPT ![n].term = 0]
    /\ UNCHANGED <<deadline, tokens, intents>>

IsInOffice(n, term) == term > 0 /\ tenure[n].term = term

\* A transaction about an actor leaves the process, whether it will commit or not.
SendAsHost(n, at) == IsLive(n, at) /\ UNCHANGED vars
SendAsPrimary(n, at, term) == IsLive(n, at) /\ IsInOffice(n, term) /\ UNCHANGED vars

-----------------------------------------------------------------------------
\* Steps of actors.  `returned' has the result of the actor's type, and is empty if the type threw an exception.

IsTypesResult(result, returned) == result \in returned
RejectionKeepsState(before, result, isError) == isError /\ result.state = before

Compute(before, returned, result, isError) ==
    /\ ~IsTypesResult(result, returned) => RejectionKeepsState(before, result, isError)
    /\ UNCHANGED vars

-----------------------------------------------------------------------------
\* Tools.

Activate(n, a, token) ==
    /\ tokens' = With(tokens, <<n, a>>, token)
    /\ UNCHANGED <<deadline, tenure, intents>>

StoreIntent(a, call, intent) ==
    /\ intents' = With(intents, <<a, call>>, intent)
    /\ UNCHANGED <<deadline, tenure, tokens>>

IsTokenOfActivation(n, a, token) == Has(tokens, <<n, a>>, token)
IsStoredIntent(a, call, intent) == Has(intents, <<a, call>>, intent)

RequestTool(n, at, a, call, token, intent) ==
    /\ IsLive(n, at)
    /\ IsTokenOfActivation(n, a, token)
    /\ IsStoredIntent(a, call, intent)
    /\ UNCHANGED vars

\* A request that has neither replied nor failed may still run.  Until its time is up, the activation neither repeats it
\* nor tells the actor that the outcome is unknown.
HasTimedOut(ageMs, timeoutMs) == ageMs >= timeoutMs

AbandonTool(a, ageMs, timeoutMs) == HasTimedOut(ageMs, timeoutMs) /\ UNCHANGED vars

-----------------------------------------------------------------------------
Results == [state : Nat, reply : Nat]

Next ==
    \/ \E n \in Nodes :
          \/ LeaveOffice(n)
          \/ \E a \in STRING, token \in Nat : Activate(n, a, token)
          \/ \E at \in Nat :
                \/ AskForOffice(n, at) \/ SendAsHost(n, at)
                \/ \E process \in Nat, t \in Nat : ConfirmSession(n, process, at, t)
                \/ \E term \in Nat : TakeOffice(n, at, term) \/ SendAsPrimary(n, at, term)
                \/ \E a \in STRING, call \in Nat, token \in Nat, intent \in Nat : RequestTool(n, at, a, call, token, intent)
    \/ \E a \in STRING, call \in Nat, intent \in Nat : StoreIntent(a, call, intent)
    \/ \E a \in STRING, ageMs \in Nat, timeoutMs \in Nat : AbandonTool(a, ageMs, timeoutMs)
    \/ \E before \in Nat, returned \in SUBSET Results, result \in Results, isError \in BOOLEAN :
          Compute(before, returned, result, isError)

Spec == Init /\ [][Next]_vars
=============================================================================
