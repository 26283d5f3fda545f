------------------------------ MODULE LeaseMap ------------------------------
(* A lease of the original is a node's belief, and a tick is a twentieth   *)
(* of the TTL. The original draws a token for every belief.                *)
EXTENDS KelpieLease, Bridges
VARIABLES until,   \* the tick at which each node's session is over
          extra    \* tokens that the original has drawn and the store has not

LogFields == <<>>
LogInit == invented = 0 /\ until = [n \in Nodes |-> 0] /\ extra = [a \in Actors |-> 0]

N == event.n
A == event.a
Holds(n, a) == IsValidLease(a) /\ leases[a].holder = n
Held(n) == {a \in Actors : Holds(n, a)}
Due(n) == {a \in Held(n) : leases[a].expiry < clock + LeaseDuration}
Stored(a) == CurrentFencingToken(a) - extra[a]
Renews == until' = [until EXCEPT ![N] = clock + 20]

\* Our lease ends with its session, and not one duration after its grant.
HasLapsed(n, a) == IsValidLease(a) /\ (leases[a].holder = n \/ until[leases[a].holder] <= clock)
Acquire(n, a) == When(HasLapsed(n, a), ReleaseLease(leases[a].holder, a)) \cdot AcquireLeaseSafe(n, a)

\* A grant is no belief yet.
Grant(n, a) ==
    /\ Stored(a) + 1 = event.counter
    /\ Acquire(n, a) \cdot ReleaseLease(n, a)
    /\ Invents(One(HasLapsed(n, a)) + 1)

Hidden == [TickClock |-> 1000]
HiddenStep == clock < event.tick /\ TickClock

Mapping ==
  /\ clock = event.tick
  /\ \/ Is("RenewSession") /\ Renews /\ Times(Cardinality(Due(N)), RenewLeaseSafe(N, Some(Due(N))))
     \* A new process frees the leases of the last one at once. The first process has none.
     \/ /\ Is("OpenSession") /\ Renews /\ Invents(Cardinality(Held(N)) + 2)
        /\ Times(Cardinality(Held(N)), ReleaseLease(N, Some(Held(N)))) \cdot NodeCrash(N) \cdot NodeRestart(N)
     \/ Is("AcquireLease") /\ Grant(N, A)
     \/ Is("MoveLease") /\ Grant(event.target, A)
     \/ /\ Is("LearnLease") \/ Is("Activate")
        /\ Acquire(N, A) /\ Invents(One(HasLapsed(N, A)) + 1) /\ extra' = [extra EXCEPT ![A] = @ + 1]
     \/ Is("AbortMove") /\ Stored(A) + 1 = event.counter /\ extra' = [extra EXCEPT ![A] = @ - 1] /\ UNCHANGED vars
     \/ (Is("RequestRelease") \/ Is("StopSource")) /\ When(Holds(N, A), ReleaseLease(N, A))
     \/ Is("ReturnLease") /\ Stored(A) = event.counter /\ When(Holds(N, A), ReleaseLease(N, A))
     \/ Is("ReleaseLease") /\ Stored(A) = event.counter
     \* The original's Next does not have this action.
     \/ (Is("RequestWrite") \/ Is("AnswerRead")) /\ ENABLED WriteWithFencing(N, A, CurrentFencingToken(A))
     \/ Is("CommitWrite") /\ Stored(A) = event.token
=============================================================================
