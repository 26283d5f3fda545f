----------------------- MODULE KelpieNodeAgentsBroken -----------------------
EXTENDS KelpieNodeAgents

\* A node stops an agent and starts it again under the same token, and forgets that it has called the tool.
RestartInPlace ==
    /\ \E n \in Nodes, a \in Agents : nodeBeliefs' = [nodeBeliefs EXCEPT ![n][a].called = FALSE]
    /\ UNCHANGED <<agentState, leases, fdbCheckpoint, transcript, messageQueue, toolCalls, effects, intents, replies>>

RestartWithoutToken == Agent!Init /\ [][NextOfNodes \/ RestartInPlace]_vars

\* A node that stops an agent drops its intent from the row.
DropIntent ==
    /\ \E a \in Agents : fdbCheckpoint' = [fdbCheckpoint EXCEPT ![a].intent = Agent!NoIntent]
    /\ UNCHANGED <<agentState, nodeBeliefs, leases, transcript, messageQueue, toolCalls, effects, intents, replies>>

StopWithoutResult == Agent!Init /\ [][NextOfNodes \/ DropIntent]_vars
=============================================================================
