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
(* The message "run" of an agent also has a plan: a sequence of steps      *)
(* [tool, argument].  The agent stops at the first step that is not done.  *)
(*                                                                         *)
(* The comment directly above a guard tells what its violation means.      *)
(* examples/node-checks/check.sh prints it.                                *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, SequencesExt, TLC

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
    settled,    \* process: by actor, its number of effects when the run had settled
    planned,    \* process: by agent and step, the calls with a plan that has the step
    statuses,   \* process: by agent and task, the most advanced status that a read has shown
    toolCalls,  \* process: by agent and step, the numbers of the tool calls under which the tool has run it
    lastToolCall \* process: by agent, the highest of those numbers

requestVars == <<sent, possible, highest, refused, planned>>
replyVars == <<results, newest, shown, causeOf, balances>>
promiseVars == <<excluded, accepted, dropped, settled>>
agentVars == <<statuses, toolCalls, lastToolCall>>
vars == <<open, requestVars, replyVars, promiseVars, agentVars>>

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

PlanOf(message) == IF message.op = "run" THEN message.plan ELSE <<>>
StatusOf(a, task) == At(statuses, <<a, task>>, [isRunning |-> TRUE, steps |-> <<>>])

Init ==
    /\ open = Nothing /\ sent = Nothing /\ possible = Nothing /\ highest = Nothing
    /\ results = Nothing /\ newest = Nothing /\ shown = Nothing /\ causeOf = Nothing /\ balances = Nothing
    /\ refused = {} /\ excluded = {} /\ accepted = {} /\ dropped = {} /\ settled = Nothing
    /\ planned = Nothing /\ statuses = Nothing /\ toolCalls = Nothing /\ lastToolCall = Nothing

-----------------------------------------------------------------------------
\* Requests.

Send(a, c, key, r, message, waitsForLog) ==
    LET call == <<a, c, key>>
        request == [number |-> r, message |-> message, waitsForLog |-> waitsForLog, sentAfter |-> Newest(a),
                    stepsSeen |-> Len(StatusOf(a, Newest(a).effects).steps)]
    IN  /\ open' = With(open, r, request)
        /\ IF message.op = "read"
           THEN UNCHANGED requestVars
           ELSE /\ sent' = With(sent, call, At(sent, call, {}) \cup {message})
                /\ possible' = With(possible, call, At(possible, call, {}) \cup {request})
                /\ highest' = With(highest, <<a, c>>, Max({key, At(highest, <<a, c>>, 0)}))
                /\ planned' = [s \in {a} \X ToSet(PlanOf(message)) |-> At(planned, s, {}) \cup {call}] @@ planned
                /\ UNCHANGED refused
        /\ UNCHANGED <<replyVars, promiseVars, agentVars>>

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
    IN  \* Two replies disagree about the balance of an account.
        /\ AgreesOnBalance(a, before, balanceBefore) /\ AgreesOnBalance(a, reply.effects, reply.balance)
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

Observe(a, c, key, r, reply) ==
    /\ open[r].message.op = "read"
    \* The reply is not one that the actor's type gives to a read.
    /\ reply.kind = "ok"
    \* A read shows fewer effects than a reply that arrived before the read was sent.
    /\ IsNotStale(reply, EarlierReply(a, open[r].sentAfter))
    /\ Show(<<a, c, key>>, open[r].message, reply)
    /\ Close(r)
    /\ UNCHANGED <<requestVars, results, causeOf, promiseVars, toolCalls, lastToolCall>>

Read(a, c, key, r, reply) == Observe(a, c, key, r, reply) /\ UNCHANGED statuses

\* A status is [isRunning, steps], and each of its steps is [tool, outcome].
StopsAtFirstFailure(status) ==
    \A i \in DOMAIN status.steps : status.steps[i].outcome # "done" => i = Len(status.steps) /\ ~status.isRunning

MayPrecede(status, later) == status = later \/ (status.isRunning /\ IsPrefix(status.steps, later.steps))

\* The read of an agent shows how far its last task has got.
ReadStatus(a, c, key, r, reply, status) ==
    LET known == StatusOf(a, reply.effects)
    IN  /\ Observe(a, c, key, r, reply)
        \* An agent went on after a step that was not done.
        /\ StopsAtFirstFailure(status)
        \* An agent that has had no task shows one.
        /\ reply.effects = 0 => status = [isRunning |-> FALSE, steps |-> <<>>]
        \* Two reads disagree about the steps of one task.
        /\ MayPrecede(known, status) \/ MayPrecede(status, known)
        \* A read shows fewer steps of a task than a reply that arrived before the read was sent.
        /\ reply.effects = open[r].sentAfter.effects => Len(status.steps) >= open[r].stepsSeen
        /\ statuses' = IF MayPrecede(status, known) THEN statuses ELSE With(statuses, <<a, reply.effects>>, status)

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
        \* A message was executed after it had been told that another one has its id.
        /\ <<call, message>> \notin excluded
        \* The reply is not one that the actor's type gives to this message.
        /\ IsRightReply(message, reply)
        \* Two calls got the same count, entry or task, so an update was lost.
        /\ HasEffect(message, reply) => IsOnlyCause(call, effect)
        \* A request was told that it has no effect, and it had one.
        /\ IsNoEffectOfRefusal(call, Follows(message, reply, seenBeforeRequest))
        \* A call's reply does not include an effect that was seen before the call was sent.
        /\ call \notin refused => Follows(message, reply, seenBeforeRequest)
        \* An accepted call was lost; only its repeat at the end of the run executed it.
        /\ IsInTime(call, message, reply)
        /\ IF reply.kind = "rejected" THEN UNCHANGED <<balances, newest, shown>> ELSE Show(call, message, reply)
        /\ results' = With(results, call, [message |-> message, reply |-> reply])
        /\ causeOf' = IF HasEffect(message, reply) THEN With(causeOf, effect, call) ELSE causeOf
        /\ Close(r)
        /\ UNCHANGED <<requestVars, promiseVars, agentVars>>

Repeat(a, c, key, r, reply) ==
    \* A request got the reply of another message.
    /\ open[r].message = results[<<a, c, key>>].message
    \* A repeat got another reply than the first request.
    /\ reply = results[<<a, c, key>>].reply
    /\ Close(r)
    /\ UNCHANGED <<requestVars, replyVars, promiseVars, agentVars>>

-----------------------------------------------------------------------------
\* The other outcomes.

\* These requests have no effect, so the others must explain the call's reply.
RuleOut(call, requests) ==
    LET others == At(possible, call, {}) \ requests
        causes == RequestsWith(results[call].message, others)
    IN  \* A request was told that it has no effect, and no other request explains the call's reply.
        /\ call \in DOMAIN results => causes # {}
        \* A request was told that it has no effect, and the call's other requests were sent after its effect.
        /\ call \in DOMAIN results => Follows(results[call].message, results[call].reply, SeenBefore(causes))
        /\ possible' = IF call \in DOMAIN possible THEN [possible EXCEPT ![call] = others] ELSE possible
        /\ refused' = refused \cup {call}
        /\ UNCHANGED <<sent, highest, planned, replyVars, accepted, dropped, settled, agentVars>>

Refuse(a, c, key, r) == RuleOut(<<a, c, key>>, {open[r]}) /\ Close(r) /\ UNCHANGED excluded

\* The node's log has another message under the call's id.
Conflict(a, c, key, r) ==
    \* A call was told that another message has its id, and no other message was sent.
    /\ At(sent, <<a, c, key>>, {}) \ {open[r].message} # {}
    /\ RuleOut(<<a, c, key>>, {open[r]})
    /\ Close(r)
    /\ UNCHANGED excluded

\* The actor has executed another message under the call's id.
Mismatch(a, c, key, r) ==
    LET call == <<a, c, key>>
        same == RequestsWith(open[r].message, At(possible, call, {}))
    IN  \* A call was told that it was not executed, and no other message was sent under its id.
        /\ At(possible, call, {}) # same
        /\ RuleOut(call, same)
        /\ excluded' = excluded \cup {<<call, open[r].message>>}
        /\ Close(r)

Accept(a, c, key, r) ==
    \* A request that did not wait for the log was answered with accepted.
    /\ open[r].waitsForLog
    /\ accepted' = accepted \cup {<<a, c, key>>}
    /\ Close(r)
    /\ UNCHANGED <<requestVars, replyVars, excluded, dropped, settled, agentVars>>

Unknown(a, c, key, r) == Close(r) /\ UNCHANGED <<requestVars, replyVars, promiseVars, agentVars>>

MayBeForgotten(a, c, key, isTemporary) == ~isTemporary => At(highest, <<a, c>>, 0) >= key + ResultsKept

Expire(a, c, key, r, isTemporary) ==
    \* A call expired, although the actor had to remember it.
    /\ MayBeForgotten(a, c, key, isTemporary)
    /\ Close(r)
    /\ UNCHANGED <<requestVars, replyVars, promiseVars, agentVars>>

\* An operator reads this in the log of a node.
ReportDrop(a, c, key, isTemporary) ==
    \* An accepted call was dropped, although the actor had to remember it.
    /\ Cardinality(At(sent, <<a, c, key>>, {})) <= 1 => MayBeForgotten(a, c, key, isTemporary)
    /\ dropped' = dropped \cup {<<a, c, key>>}
    /\ UNCHANGED <<open, requestVars, replyVars, excluded, accepted, settled, agentVars>>

-----------------------------------------------------------------------------
\* The end of a run.

\* The faults have ended, and the nodes have had time to finish.  An operator has looked at the actor's rows, which
\* wakes no actor, and a client has then read the actor.
Settle(a, isMoving, awaitsTool, hasAnswered) ==
    \* A migration did not finish after the faults had ended.
    /\ ~isMoving
    \* An agent did not finish after the faults had ended.
    /\ ~awaitsTool
    \* An actor did not answer after the faults had ended.
    /\ hasAnswered
    /\ settled' = With(settled, a, Newest(a).effects)
    /\ UNCHANGED <<open, requestVars, replyVars, excluded, accepted, dropped, agentVars>>

HasRun(a, step) == <<a, step>> \in DOMAIN toolCalls

\* The call's task may have got to this step of the message's plan.
MayReach(call, message, i) ==
    /\ \A j \in 1..(i - 1) : HasRun(ActorOf(call), message.plan[j])
    /\ call \in DOMAIN results =>
          LET status == StatusOf(ActorOf(call), results[call].reply.effects)
          IN  message = results[call].message /\ (status.isRunning \/ i <= Len(status.steps))

\* The calls, and the places in their plans, at which a task may have called the tool with this argument.
Occasions(a, step) ==
    UNION {{<<call, i>> : i \in {j \in DOMAIN PlanOf(message) : message.plan[j] = step /\ MayReach(call, message, j)}} :
               <<call, message>> \in UNION {{<<call, request.message>> : request \in possible[call]} :
                                               call \in At(planned, <<a, step>>, {})}}

\* A tool has counted how often it ran for one tool call of an agent, and how often it answered that it had not.  The
\* tool calls of an agent are reported in the order of their numbers.
CountToolRuns(a, toolCall, step, class, runs, absences) ==
    LET numbers == At(toolCalls, <<a, step>>, {}) \cup {toolCall}
    IN  \* A tool of the class kOnce ran twice.
        /\ class = "once" => runs <= 1
        \* A queryable tool ran again, although it had not answered that it had not run.
        /\ class = "queryable" => runs <= absences + 1
        \* A tool ran with an argument that no plan gives it.
        /\ <<a, step>> \in DOMAIN planned
        \* A tool ran for a step that no task had reached, or it ran one step under two call numbers.
        /\ Cardinality(numbers) <= Cardinality(Occasions(a, step))
        \* Two steps got one call number, so a tool may take one for a repeat of the other.
        /\ toolCall > At(lastToolCall, a, 0)
        /\ toolCalls' = With(toolCalls, <<a, step>>, numbers)
        /\ lastToolCall' = With(lastToolCall, a, toolCall)
        /\ UNCHANGED <<open, requestVars, replyVars, promiseVars, statuses>>

\* The status has the plan's tools in order, and ends where the plan ends or at a step that is not done.
FollowsPlan(status, plan) ==
    /\ Len(status.steps) <= Len(plan)
    /\ \A i \in DOMAIN status.steps : status.steps[i].tool = plan[i].tool
    /\ status.isRunning <=> Len(status.steps) < Len(plan) /\ \A step \in ToSet(status.steps) : step.outcome = "done"

\* "done" promises that the tool has run, and "failed" that it has not.
AgreesWithTools(a, status, plan) ==
    \A i \in DOMAIN status.steps :
        /\ status.steps[i].outcome = "done" => HasRun(a, plan[i])
        /\ status.steps[i].outcome = "failed" /\ HasRun(a, plan[i]) =>
              Cardinality(toolCalls[<<a, plan[i]>>]) < Cardinality(Occasions(a, plan[i]))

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
        tasks == {n \in 1..effects : <<a, n>> \in DOMAIN statuses}
        status(task) == statuses[<<a, task>>]
        planOf(task) == PlanOf(results[causeOf[<<a, task>>]].message)
        silentPlans == {PlanOf(request.message) : request \in UNION {possible[call] : call \in silent}}
    IN  \* The actor has more effects than calls: a refused call was executed, or a call was executed twice.
        /\ Cardinality(unclaimed) > Cardinality(silent) => refusedCalls = {}
        \* The actor has an effect that no call explains.
        /\ \A n \in {earliest[call] : call \in silent} \cup {effects} :
              EachEffectHasACall({m \in unclaimed : m <= n}, {call \in silent : earliest[call] < n})
        \* An accepted call was never executed.
        /\ \A n \in {earliest[call] : call \in due} :
              EachAcceptedCallHasAnEffect({call \in due : earliest[call] >= n}, {m \in unclaimed : n < m /\ m <= settled[a]})
        \* The balance of an account is below the total of its calls.
        /\ unclaimedMoney >= Sum(LAMBDA call : Min(Changes(call)), due) + Sum(LAMBDA call : Min(Changes(call) \cup {0}), optional)
        \* The balance of an account is above the total of its calls.
        /\ unclaimedMoney <= Sum(LAMBDA call : Max(Changes(call)), due) + Sum(LAMBDA call : Max(Changes(call) \cup {0}), optional)
        \* The status of a task has other steps than its plan, or the task ended before its plan did.
        /\ \A task \in tasks \ unclaimed : FollowsPlan(status(task), planOf(task))
        \* A step is done although its tool never ran, or has failed although its tool ran.
        /\ \A task \in tasks \ unclaimed : AgreesWithTools(a, status(task), planOf(task))
        \* The status of a task fits neither the plan nor the tool runs of any call without a reply.
        /\ \A task \in tasks \cap unclaimed :
              \E plan \in silentPlans : FollowsPlan(status(task), plan) /\ AgreesWithTools(a, status(task), plan)
        /\ UNCHANGED vars

-----------------------------------------------------------------------------
Steps == [tool : STRING, argument : STRING]
Messages == [op : {"read", "add", "deposit", "withdraw", "invalid"}, amount : Nat, text : STRING]
                \cup [op : {"run"}, amount : {0}, text : STRING, plan : Seq(Steps)]
Statuses == [isRunning : BOOLEAN, steps : Seq([tool : STRING, outcome : {"done", "failed", "unknown"}])]
Replies == [kind : {"ok", "declined", "rejected", "malformed"}, effects : Nat, balance : Nat, text : STRING]

Next ==
    \E a \in STRING :
        \/ \E c \in STRING, key \in Nat :
              \/ \E r \in Nat :
                    \/ \E message \in Messages, waitsForLog \in BOOLEAN : Send(a, c, key, r, message, waitsForLog)
                    \/ \E reply \in Replies : Read(a, c, key, r, reply) \/ Commit(a, c, key, r, reply) \/ Repeat(a, c, key, r, reply)
                    \/ \E reply \in Replies, status \in Statuses : ReadStatus(a, c, key, r, reply, status)
                    \/ Refuse(a, c, key, r) \/ Conflict(a, c, key, r) \/ Mismatch(a, c, key, r)
                    \/ Accept(a, c, key, r) \/ Unknown(a, c, key, r)
                    \/ \E isTemporary \in BOOLEAN : Expire(a, c, key, r, isTemporary)
              \/ \E isTemporary \in BOOLEAN : ReportDrop(a, c, key, isTemporary)
        \/ \E isMoving \in BOOLEAN, awaitsTool \in BOOLEAN, hasAnswered \in BOOLEAN : Settle(a, isMoving, awaitsTool, hasAnswered)
        \/ \E toolCall \in Nat, step \in Steps, class \in {"idempotent", "queryable", "once"}, runs \in Nat, absences \in Nat :
              CountToolRuns(a, toolCall, step, class, runs, absences)
        \/ Audit(a)

Spec == Init /\ [][Next]_vars
=============================================================================
