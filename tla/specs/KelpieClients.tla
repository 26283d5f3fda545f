---------------------------- MODULE KelpieClients ----------------------------
(***************************************************************************)
(* What a cluster promises its callers.  Every step is something that a    *)
(* client did or saw, so no record of a node is trusted here.              *)
(*                                                                         *)
(*   committed   one effect between the request and the reply; a repeat    *)
(*               gets the same reply                                       *)
(*   accepted    one effect before the run has settled, unless the node    *)
(*               reports the call as dropped                               *)
(*   refused, conflict, mismatch   no effect, ever                         *)
(*   unknown, expired              at most one effect                      *)
(*                                                                         *)
(* An actor numbers its effects, and each reply shows that number: the     *)
(* count of a counter, the entry of an account, the task of an agent.  So  *)
(* the replies give the order of the effects, and linearizability needs no *)
(* search.  Each reply is compared with the earlier ones.  At the end, the *)
(* effects that no reply claims are matched with the calls without a reply.*)
(*                                                                         *)
(* A call is <<a, c, key>>: actor, client and sequence.  A request r is    *)
(* one sending of it.  A message is [op, amount, text], and a reply is     *)
(* [kind, effects, balance, text].  Only an account has a balance above 0. *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, FiniteSetsExt, TLC

CONSTANT ResultsKept   \* an actor keeps the results of so many of a client's highest sequences

VARIABLES
    open,       \* process: by request that has no outcome yet, what was sent and what had been seen by then
    sent,       \* process: by call, its messages
    possible,   \* process: by call, the requests that may have an effect
    highest,    \* process: by actor and client, the highest sequence
    results,    \* process: by call, the message that was executed and its reply
    newest,     \* process: by actor, the most effects that a reply has shown, and the call that got that reply
    shown,      \* process: by actor and number of effects, the same for the first reply that showed so many
    causeOf,    \* process: by actor and number of an effect, the call that had it
    balances,   \* process: by actor and number of an effect, the balance after it, and the call whose reply shows that
    refused,    \* process: the calls with a request that was told that it has no effect
    excluded,   \* process: the calls and messages that were answered with a mismatch
    accepted,   \* process: the calls that were answered with accepted
    dropped,    \* process: the calls that a node has reported as dropped
    settled     \* process: by actor, its number of effects when the run had settled

requestVars == <<sent, possible, highest, refused>>
replyVars == <<results, newest, shown, causeOf, balances>>
promiseVars == <<excluded, accepted, dropped, settled>>
vars == <<open, requestVars, replyVars, promiseVars>>

-----------------------------------------------------------------------------
Nothing == [x \in {} |-> x]
With(f, x, value) == (x :> value) @@ f
At(f, x, otherwise) == IF x \in DOMAIN f THEN f[x] ELSE otherwise

ActorOf(call) == call[1]
NoCall == <<"", "", 0>>
Newest(a) == At(newest, a, [effects |-> 0, shownTo |-> NoCall])

Change(message) ==
    CASE message.op = "deposit"  -> message.amount
      [] message.op = "withdraw" -> -message.amount
      [] OTHER                   -> 0

\* "add" is of a counter, and "run" of an agent.  Every actor rejects an "invalid" message.
AlwaysHasEffect(message) == message.op \in {"add", "deposit", "run"}
MayHaveEffect(message) == AlwaysHasEffect(message) \/ message.op = "withdraw"

Init ==
    /\ open = Nothing /\ sent = Nothing /\ possible = Nothing /\ highest = Nothing
    /\ results = Nothing /\ newest = Nothing /\ shown = Nothing /\ causeOf = Nothing /\ balances = Nothing
    /\ refused = {} /\ excluded = {} /\ accepted = {} /\ dropped = {} /\ settled = Nothing

-----------------------------------------------------------------------------
\* Requests.

Send(a, c, key, r, message, waitsForLog) ==
    LET call == <<a, c, key>>
        request == [number |-> r, message |-> message, waitsForLog |-> waitsForLog, sentAfter |-> Newest(a)]
    IN  /\ open' = With(open, r, request)
        /\ IF message.op = "read"
           THEN UNCHANGED requestVars
           ELSE /\ sent' = With(sent, call, At(sent, call, {}) \cup {message})
                /\ possible' = With(possible, call, At(possible, call, {}) \cup {request})
                /\ highest' = With(highest, <<a, c>>, Max({key, At(highest, <<a, c>>, 0)}))
                /\ UNCHANGED refused
        /\ UNCHANGED <<replyVars, promiseVars>>

Close(r) == open' = [other \in DOMAIN open \ {r} |-> open[other]]

-----------------------------------------------------------------------------
\* Replies of actors.

IsRightReply(message, reply) ==
    CASE message.op = "invalid"  -> reply.kind = "rejected"
      [] reply.kind = "declined" -> message.op = "withdraw" /\ message.amount > reply.balance
      [] OTHER                   -> reply.kind = "ok" /\ reply.balance >= Change(message)

HasEffect(message, reply) == MayHaveEffect(message) /\ reply.kind = "ok"

\* The number of effects that the actor had when it got the message.
EffectsBefore(message, reply) == IF HasEffect(message, reply) THEN reply.effects - 1 ELSE reply.effects

RequestsWith(message, requests) == {request \in requests : request.message = message}

\* What the replies had shown when the first of these requests was sent.
SeenBefore(requests) == (CHOOSE first \in requests : \A other \in requests : first.number <= other.number).sentAfter

\* The actor got the message after all that the earlier reply shows.
Follows(message, reply, earlierReply) == reply.kind # "rejected" => EffectsBefore(message, reply) >= earlierReply.effects

Balance(a, effects, balance, call) == <<a, effects>> :> [balance |-> balance, shownTo |-> call]

AgreesOnBalance(a, effects, balance) ==
    /\ effects = 0 => balance = 0
    /\ <<a, effects>> \in DOMAIN balances => balance = balances[<<a, effects>>].balance

\* A reply shows the balance before its message and after it.
Show(call, message, reply) ==
    LET a == ActorOf(call)
        before == EffectsBefore(message, reply)
        balanceBefore == IF HasEffect(message, reply) THEN reply.balance - Change(message) ELSE reply.balance
    IN  /\ AgreesOnBalance(a, before, balanceBefore)
        /\ AgreesOnBalance(a, reply.effects, reply.balance)
        /\ balances' = IF <<a, before>> \in DOMAIN balances /\ <<a, reply.effects>> \in DOMAIN balances
                       THEN balances
                       ELSE Balance(a, before, balanceBefore, call) @@ Balance(a, reply.effects, reply.balance, call) @@ balances
        /\ IF reply.effects > Newest(a).effects
           THEN /\ newest' = With(newest, a, [effects |-> reply.effects, shownTo |-> call])
                /\ shown' = With(shown, <<a, reply.effects>>, [effects |-> reply.effects, shownTo |-> call])
           ELSE UNCHANGED <<newest, shown>>

\* It equals `seen', and lets a report name the event of that reply.
EarlierReply(a, seen) == At(shown, <<a, seen.effects>>, seen)

IsNotStale(reply, earlierReply) == reply.effects >= earlierReply.effects

Read(a, c, key, r, reply) ==
    /\ open[r].message.op = "read"
    /\ reply.kind = "ok"
    /\ IsNotStale(reply, EarlierReply(a, open[r].sentAfter))
    /\ Show(<<a, c, key>>, open[r].message, reply)
    /\ Close(r)
    /\ UNCHANGED <<requestVars, results, causeOf, promiseVars>>

\* No update is lost: two calls never get the same count, entry or task.
IsOnlyCause(call, effect) == At(causeOf, effect, call) = call

IsInTime(call, message, reply) ==
    call \in accepted \ dropped /\ ActorOf(call) \in DOMAIN settled /\ HasEffect(message, reply)
        => reply.effects <= settled[ActorOf(call)]

\* If the effect is older than each request that may have had one, then a refused request had it.
IsNoEffectOfRefusal(call, isExplained) == call \in refused => isExplained

\* The first reply to a call.  An earlier request of the call may have caused its effect.
Commit(a, c, key, r, reply) ==
    LET call == <<a, c, key>>
        message == open[r].message
        effect == <<a, reply.effects>>
        seenBeforeRequest == EarlierReply(a, SeenBefore(RequestsWith(message, possible[call])))
    IN  /\ call \notin DOMAIN results
        /\ <<call, message>> \notin excluded
        /\ IsRightReply(message, reply)
        /\ HasEffect(message, reply) => IsOnlyCause(call, effect)
        /\ IsNoEffectOfRefusal(call, Follows(message, reply, seenBeforeRequest))
        /\ call \notin refused => Follows(message, reply, seenBeforeRequest)
        /\ IsInTime(call, message, reply)
        /\ IF reply.kind = "rejected" THEN UNCHANGED <<balances, newest, shown>> ELSE Show(call, message, reply)
        /\ results' = With(results, call, [message |-> message, reply |-> reply])
        /\ causeOf' = IF HasEffect(message, reply) THEN With(causeOf, effect, call) ELSE causeOf
        /\ Close(r)
        /\ UNCHANGED <<requestVars, promiseVars>>

Repeat(a, c, key, r, reply) ==
    /\ open[r].message = results[<<a, c, key>>].message
    /\ reply = results[<<a, c, key>>].reply
    /\ Close(r)
    /\ UNCHANGED <<requestVars, replyVars, promiseVars>>

-----------------------------------------------------------------------------
\* The other outcomes.

\* These requests have no effect, so the others must explain the call's reply.
RuleOut(call, requests) ==
    LET others == At(possible, call, {}) \ requests
        causes == RequestsWith(results[call].message, others)
    IN  /\ call \in DOMAIN results => causes # {}
        /\ call \in DOMAIN results => Follows(results[call].message, results[call].reply, SeenBefore(causes))
        /\ possible' = IF call \in DOMAIN possible THEN [possible EXCEPT ![call] = others] ELSE possible
        /\ refused' = refused \cup {call}
        /\ UNCHANGED <<sent, highest, replyVars, accepted, dropped, settled>>

Refuse(a, c, key, r) == RuleOut(<<a, c, key>>, {open[r]}) /\ Close(r) /\ UNCHANGED excluded

\* The node's log has another message under the call's id.
Conflict(a, c, key, r) ==
    /\ At(sent, <<a, c, key>>, {}) \ {open[r].message} # {}
    /\ RuleOut(<<a, c, key>>, {open[r]})
    /\ Close(r)
    /\ UNCHANGED excluded

\* The actor has executed another message under the call's id.
Mismatch(a, c, key, r) ==
    LET call == <<a, c, key>>
        same == RequestsWith(open[r].message, At(possible, call, {}))
    IN  /\ At(possible, call, {}) # same
        /\ RuleOut(call, same)
        /\ excluded' = excluded \cup {<<call, open[r].message>>}
        /\ Close(r)

Accept(a, c, key, r) ==
    /\ open[r].waitsForLog
    /\ accepted' = accepted \cup {<<a, c, key>>}
    /\ Close(r)
    /\ UNCHANGED <<requestVars, replyVars, excluded, dropped, settled>>

Unknown(a, c, key, r) == Close(r) /\ UNCHANGED <<requestVars, replyVars, promiseVars>>

MayBeForgotten(a, c, key, isTemporary) == ~isTemporary => At(highest, <<a, c>>, 0) >= key + ResultsKept

Expire(a, c, key, r, isTemporary) ==
    /\ MayBeForgotten(a, c, key, isTemporary)
    /\ Close(r)
    /\ UNCHANGED <<requestVars, replyVars, promiseVars>>

\* An operator reads this in the log of a node.
ReportDrop(a, c, key, isTemporary) ==
    /\ Cardinality(At(sent, <<a, c, key>>, {})) <= 1 => MayBeForgotten(a, c, key, isTemporary)
    /\ dropped' = dropped \cup {<<a, c, key>>}
    /\ UNCHANGED <<open, requestVars, replyVars, excluded, accepted, settled>>

-----------------------------------------------------------------------------
\* The end of a run.

\* The faults have ended, and the nodes have had time to finish.  An operator has looked at the actor's rows, which
\* wakes no actor, and a client has then read the actor.
Settle(a, isMoving, awaitsTool, hasAnswered) ==
    /\ ~isMoving
    /\ ~awaitsTool
    /\ hasAnswered
    /\ settled' = With(settled, a, Newest(a).effects)
    /\ UNCHANGED <<open, requestVars, replyVars, excluded, accepted, dropped>>

\* A tool has counted how often it ran for one call of an agent, and how often it answered that it had not.
CountToolRuns(a, toolCall, class, runs, absences) ==
    /\ class = "once" => runs <= 1
    /\ class = "queryable" => runs <= absences + 1
    /\ UNCHANGED vars

Sum(Of(_), set) == FoldSet(LAMBDA x, sum : Of(x) + sum, 0, set)

\* The effect of a call has a higher number than this.
Earliest(call) == Min({request.sentAfter.effects : request \in possible[call]})
Changes(call) == {Change(request.message) : request \in possible[call]}

EachEffectHasACall(unclaimedEffects, callsWithoutReply) == Cardinality(unclaimedEffects) <= Cardinality(callsWithoutReply)
EachAcceptedCallHasAnEffect(acceptedCalls, unclaimedEffects) == Cardinality(acceptedCalls) <= Cardinality(unclaimedEffects)

\* Each effect that no reply claims needs a call without a reply that was sent in time, and each such call that was
\* accepted needs an effect.  A call fits every effect from some number on, so it suffices to count at those numbers
\* (Hall's theorem), and two such matchings imply one that does both (Mendelsohn and Dulmage).
Audit(a) ==
    LET effects == Newest(a).effects
        unclaimed == {n \in 1..effects : <<a, n>> \notin DOMAIN causeOf}
        silent == {call \in DOMAIN possible : /\ ActorOf(call) = a
                                              /\ call \notin DOMAIN results
                                              /\ \E request \in possible[call] : MayHaveEffect(request.message)}
        due == {call \in silent : /\ call \in accepted /\ call \notin dropped /\ a \in DOMAIN settled
                                  /\ \A request \in possible[call] : AlwaysHasEffect(request.message)}
        earliest == TLCEval([call \in silent |-> Earliest(call)])
        optional == IF Cardinality(due) = Cardinality(unclaimed) THEN {} ELSE silent \ due
        claimed == Sum(LAMBDA n : Change(results[causeOf[<<a, n>>]].message), (1..effects) \ unclaimed)
        unclaimedMoney == At(balances, <<a, effects>>, [balance |-> 0]).balance - claimed
        refusedCalls == {call \in DOMAIN possible : ActorOf(call) = a /\ possible[call] = {}}
    IN  \* The next conjunct implies this one, which names the suspects.
        /\ Cardinality(unclaimed) > Cardinality(silent) => refusedCalls = {}
        /\ \A n \in {earliest[call] : call \in silent} \cup {effects} :
              EachEffectHasACall({m \in unclaimed : m <= n}, {call \in silent : earliest[call] < n})
        /\ \A n \in {earliest[call] : call \in due} :
              EachAcceptedCallHasAnEffect({call \in due : earliest[call] >= n}, {m \in unclaimed : n < m /\ m <= settled[a]})
        /\ unclaimedMoney >= Sum(LAMBDA call : Min(Changes(call)), due) + Sum(LAMBDA call : Min(Changes(call) \cup {0}), optional)
        /\ unclaimedMoney <= Sum(LAMBDA call : Max(Changes(call)), due) + Sum(LAMBDA call : Max(Changes(call) \cup {0}), optional)
        /\ UNCHANGED vars

-----------------------------------------------------------------------------
Messages == [op : {"read", "add", "deposit", "withdraw", "run", "invalid"}, amount : Nat, text : STRING]
Replies == [kind : {"ok", "declined", "rejected", "malformed"}, effects : Nat, balance : Nat, text : STRING]

Next ==
    \E a \in STRING :
        \/ \E c \in STRING, key \in Nat :
              \/ \E r \in Nat :
                    \/ \E message \in Messages, waitsForLog \in BOOLEAN : Send(a, c, key, r, message, waitsForLog)
                    \/ \E reply \in Replies : Read(a, c, key, r, reply) \/ Commit(a, c, key, r, reply) \/ Repeat(a, c, key, r, reply)
                    \/ Refuse(a, c, key, r) \/ Conflict(a, c, key, r) \/ Mismatch(a, c, key, r)
                    \/ Accept(a, c, key, r) \/ Unknown(a, c, key, r)
                    \/ \E isTemporary \in BOOLEAN : Expire(a, c, key, r, isTemporary)
              \/ \E isTemporary \in BOOLEAN : ReportDrop(a, c, key, isTemporary)
        \/ \E isMoving \in BOOLEAN, awaitsTool \in BOOLEAN, hasAnswered \in BOOLEAN : Settle(a, isMoving, awaitsTool, hasAnswered)
        \/ \E toolCall \in Nat, class \in {"idempotent", "queryable", "once"}, runs \in Nat, absences \in Nat :
              CountToolRuns(a, toolCall, class, runs, absences)
        \/ Audit(a)

Spec == Init /\ [][Next]_vars
=============================================================================
