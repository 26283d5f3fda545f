---- MODULE LockQueue ----
(* Locks that are given in the order in which they were asked for. *)
EXTENDS Sequences, Naturals
CONSTANTS Client, Lock
VARIABLES holder, queue
vars == <<holder, queue>>
Nobody == "nobody"

Init == holder = [l \in Lock |-> Nobody] /\ queue = [l \in Lock |-> <<>>]

Waits(c, l) == \E i \in 1..Len(queue[l]) : queue[l][i] = c

Ask(c, l) ==
  /\ ~Waits(c, l)
  /\ holder[l] # c
  /\ queue' = [queue EXCEPT ![l] = Append(@, c)]
  /\ UNCHANGED holder

Grant(c, l) ==
  /\ holder[l] = Nobody
  /\ LET first == Head(queue[l]) IN queue[l] # <<>> /\ first = c
  /\ holder' = [holder EXCEPT ![l] = c]
  /\ queue' = [queue EXCEPT ![l] = Tail(@)]

Release(c, l) ==
  /\ holder[l] = c
  /\ holder' = [holder EXCEPT ![l] = Nobody]
  /\ UNCHANGED queue

Next == \E c \in Client, l \in Lock : Ask(c, l) \/ Grant(c, l) \/ Release(c, l)
Spec == Init /\ [][Next]_vars
Served == \A c \in Client, l \in Lock : Waits(c, l) ~> holder[l] = c
====
