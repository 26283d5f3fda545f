-------------------------- MODULE KelpieNodeOutside --------------------------
(***************************************************************************)
(* What `torture' sees of a real process from outside: the programs that   *)
(* it runs for tool calls, and whether it serves from defective data.      *)
(*                                                                         *)
(* The events come in groups, and not in the order of time: the requests   *)
(* that the nodes recorded, then what the programs recorded, and then the  *)
(* replies that the nodes recorded.  Intents and values are digests.       *)
(***************************************************************************)
EXTENDS Naturals, TLC

VARIABLES
    unstarted,   \* process: by request, how often it was made and has not started a program
    printed      \* network: the output of each program that was about to exit with 0

vars == <<unstarted, printed>>

Requests == [actor : STRING, call : Nat, token : Nat, isQuery : BOOLEAN, intent : Nat]
Unstarted(request) == IF request \in DOMAIN unstarted THEN unstarted[request] ELSE 0

Init == unstarted = [x \in {} |-> 0] /\ printed = {}

RequestTool(request) ==
    /\ unstarted' = (request :> Unstarted(request) + 1) @@ unstarted
    /\ UNCHANGED printed

\* A request starts at most one program, which gets its token, its tool and its argument.
WasRequested(request) == Unstarted(request) > 0

StartProgram(request) ==
    /\ WasRequested(request)
    /\ unstarted' = [unstarted EXCEPT ![request] = @ - 1]
    /\ UNCHANGED printed

KillProgram(a, lifetimeMs, timeoutMs) ==
    /\ lifetimeMs >= timeoutMs
    /\ UNCHANGED vars

\* A child of a program acts after the program's time is up.  A node that is dead or paused cannot prevent that.  But a
\* node that has killed the program, or has made the activation's next request, must have killed the child.
ActLate(a, call, isProgramKilled, hasNodeGoneOn) ==
    /\ ~isProgramKilled
    /\ ~hasNodeGoneOn
    /\ UNCHANGED vars

Succeed(a, call, value) ==
    /\ printed' = printed \cup {<<a, call, value>>}
    /\ UNCHANGED unstarted

IsOutputOfSuccess(a, call, value) == <<a, call, value>> \in printed

ReceiveValue(a, call, value) == IsOutputOfSuccess(a, call, value) /\ UNCHANGED vars

\* A process either serves or refuses to.  `defect' says what is wrong with its data.
StartNode(defect, serves) ==
    /\ serves <=> defect = "none"
    /\ UNCHANGED vars

Next ==
    \/ \E request \in Requests : RequestTool(request) \/ StartProgram(request)
    \/ \E a \in STRING :
          \/ \E lifetimeMs \in Nat, timeoutMs \in Nat : KillProgram(a, lifetimeMs, timeoutMs)
          \/ \E call \in Nat :
                \/ \E value \in Nat : Succeed(a, call, value) \/ ReceiveValue(a, call, value)
                \/ \E isProgramKilled \in BOOLEAN, hasNodeGoneOn \in BOOLEAN :
                      ActLate(a, call, isProgramKilled, hasNodeGoneOn)
    \/ \E defect \in STRING, serves \in BOOLEAN : StartNode(defect, serves)

Spec == Init /\ [][Next]_vars
=============================================================================
