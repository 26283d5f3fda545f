----------------------------- MODULE MembersMap -----------------------------
(* The original elects by a majority of nodes. Voters stand for the store. *)
EXTENDS KelpieClusterMembership, Bridges
CONSTANT Voters
VARIABLES deadline,   \* of each node's session
          isElected   \* the founder's first term has begun

LogFields == <<>>
LogInit == invented = 0 /\ isElected = FALSE /\ deadline = [n \in Nodes |-> 0]

N == event.n
Others == Cardinality(Nodes) - 1
Reached(p) == {m \in Nodes \ {p} : CanCommunicate(p, m)}
VoterIn(state) == Some({v \in Voters : nodeState[v] = state})
IsView == {m \in Nodes \ Voters : nodeState'[m] \in {Active, Leaving}} = {event.members[i] : i \in DOMAIN event.members}

\* The original lets a primary step down only behind a partition.
Depose(p) ==
    Times(Others, CreatePartition(p, Some(Reached(p)))) \cdot PrimaryStepDown(p)
    \cdot Times(Others, HealPartition(p, Some((Nodes \ {p}) \ Reached(p))))
DeposeIf(condition, p) == When(condition, Depose(p)) /\ Invents(One(condition) * (2 * Others + 1))
HasLapsed(p) == believesPrimary[p] /\ (p = N \/ event.readings[p] >= deadline[p])

Mapping ==
  \/ Is("LearnSession") /\ deadline' = [deadline EXCEPT ![N] = event.deadline] /\ UNCHANGED vars
  \/ Is("OpenSession") /\ deadline' = [deadline EXCEPT ![N] = 0] /\ DeposeIf(believesPrimary[N] /\ isElected, N)
  \/ /\ Is("Bootstrap") /\ nodeState'[N] = Active /\ Invents(2 * Cardinality(Voters))
     /\ NodeJoin(N) \cdot Times(Cardinality(Voters), NodeJoin(VoterIn(Left)))
                    \cdot Times(Cardinality(Voters), NodeJoinComplete(VoterIn(Joining)))
  \/ /\ Is("NodeJoin") /\ Invents(One(nodeState[N] = Failed))
     /\ When(nodeState[N] = Failed, NodeRecover(N)) \cdot NodeJoin(N)
  \/ Is("AdmitNode") /\ NodeJoinComplete(N) /\ IsView
  \/ Is("NodeJoinComplete") /\ nodeState[N] = Active
  \/ Is("NodeLeave") /\ NodeLeave(N)
  \/ Is("NodeLeaveComplete") /\ NodeLeaveComplete(N) /\ IsView
  \/ /\ Is("MarkNodeFailed") /\ IsView
     /\ IF nodeState[N] = Leaving THEN NodeLeaveComplete(N)
        ELSE /\ Invents(3)
             /\ CreatePartition(event.by, N) \cdot DetectFailure(event.by, N) \cdot MarkNodeFailed(N)
                \cdot HealPartition(event.by, N)
  \/ Is("FreePrimary") /\ DeposeIf(believesPrimary[N], N) /\ primaryTerm[N] = event.term
  \/ /\ Is("ElectPrimary") /\ isElected' = TRUE
     /\ IF ~isElected THEN believesPrimary[N] /\ primaryTerm[N] = event.term /\ UNCHANGED vars
        ELSE /\ primaryTerm'[N] = event.term
             /\ IF \E p \in Nodes \ Voters : HasLapsed(p)
                THEN \E p \in Nodes \ Voters :
                        HasLapsed(p) /\ Invents(2 * Others + 1) /\ (Depose(p) \cdot ElectPrimary(N))
                ELSE ElectPrimary(N)
=============================================================================
