-------------------------- MODULE KelpieNodeAgents --------------------------
(***************************************************************************)
(* KelpieAgentActor as the records of nodes show it.                       *)
(*                                                                         *)
(* An incarnation is an activation, and a node may end one and start the   *)
(* next without a crash.  Tools record nothing, so what a tool did is      *)
(* known only from its reply.  A message is answered for KelpieAgentActor  *)
(* when the actor asks for no further tool.                                *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Nodes, Agents, NoHolder, NoTool, IdempotentTools, QueryableTools, OnceTools, CallsMax

VARIABLES agentState, nodeBeliefs, leases, fdbCheckpoint, transcript, messageQueue, toolCalls, effects, intents, replies

Agent == INSTANCE KelpieAgentActor

vars == <<agentState, nodeBeliefs, leases, fdbCheckpoint, transcript, messageQueue,
          toolCalls, effects, intents, replies>>

\* For a migration, a release or a lapse of the session.
StopAgent(n, a) ==
    /\ agentState' = [agentState EXCEPT ![n][a] = "Inactive"]
    /\ nodeBeliefs' = [nodeBeliefs EXCEPT ![n][a] = Agent!NoBelief]
    /\ UNCHANGED <<leases, fdbCheckpoint, transcript, messageQueue, toolCalls, effects, intents, replies>>

\* The tool has executed this message, or says that it executed an earlier one.
ToolIsDone(n, a, attempt) ==
    /\ \E message \in {Agent!Message(n, a, attempt, "sent"), Agent!Message(n, a, attempt, "asked")} \cap toolCalls :
          /\ ~Agent!IsFirst(n, a)
          /\ Agent!Answer(message, "done")
          /\ effects' = effects \cup
                {Agent!Effect(a, message.call, message.tool, message.status = "sent" /\ Agent!HasExecuted(message))}
    /\ UNCHANGED <<agentState, nodeBeliefs, leases, fdbCheckpoint, transcript, messageQueue, intents, replies>>

\* That was so when the tool was asked, which may be long ago.
ToolHasNone(n, a, attempt) ==
    /\ Agent!Message(n, a, attempt, "asked") \in toolCalls
    /\ Agent!Answer(Agent!Message(n, a, attempt, "asked"), "absent")
    /\ UNCHANGED <<agentState, nodeBeliefs, leases, fdbCheckpoint, transcript, messageQueue, effects, intents, replies>>

DropReply(n, a, attempt) == \E status \in {"done", "absent"} : Agent!DropMessage(Agent!Message(n, a, attempt, status))

\* The node has no pauses.  StopAgent stands for its crashes and fences, and a tool's replies for the tool's steps.
NextOfNodes ==
    \/ \E a \in Agents : Agent!EnqueueMessage(a)
    \/ \E n \in Nodes, a \in Agents :
          \/ StopAgent(n, a) \/ Agent!StartAgent(n, a) \/ Agent!CompleteStartup(n, a)
          \/ Agent!CommitAnswer(n, a) \/ Agent!AdoptIntent(n, a) \/ Agent!CallTool(n, a) \/ Agent!QueryTool(n, a)
          \/ \E tool \in Agent!Tools : Agent!CommitIntent(n, a, tool)
          \/ \E result \in Agent!Results : Agent!CommitResult(n, a, result)
          \/ \E attempt \in 1..Agent!Belief(n, a).attempt :
                \/ ToolIsDone(n, a, attempt) \/ ToolHasNone(n, a, attempt) \/ DropReply(n, a, attempt)
                \/ Agent!ReceiveResult(n, a, attempt) \/ Agent!ReceiveAbsence(n, a, attempt)

SpecOfNodes == Agent!Init /\ [][NextOfNodes]_vars

-----------------------------------------------------------------------------
AgentInvariants ==
    /\ Agent!TypeOK /\ Agent!AtMostOnceEffect /\ Agent!IntentBeforeCall
    /\ Agent!CheckpointIntegrity /\ Agent!MessageProcessingOrder

\* However often an agent is stopped and moved, it is told what became of each call.
IntentEndsWithResult ==
    [][\A a \in Agents :
          Agent!HasIntent(fdbCheckpoint[a]) /\ fdbCheckpoint'[a].intent.call # fdbCheckpoint[a].intent.call
          => Len(transcript'[a]) > Len(transcript[a])]_vars

\* For exploration only.
ConstraintOfNodes == Agent!StateConstraint
=============================================================================
