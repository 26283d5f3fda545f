------------------------ MODULE KelpieNodeCallsBroken ------------------------
EXTENDS KelpieNodeCalls

\* The owner keeps a state in memory and does not update it after a commit.
AnyState(a, state) == TRUE

\* The commit has the results of its calls, and leaves the state as it was.
StateAsItWas(a, state) == state = StateOf(a)

\* A node takes an answer that was meant for another call.
AnyReply(call, message, reply) == call \in DOMAIN results

\* A node answers from rows that it read before the read arrived.
AnyRead(read) == TRUE
=============================================================================
