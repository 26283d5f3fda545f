---- MODULE Bank ----
(* Accounts with a limit for overdrafts. What belongs to a closed account cannot move. *)
EXTENDS Integers, FiniteSets
CONSTANTS Owner, Overdraft
VARIABLES balance, closed
vars == <<balance, closed>>

Init == balance = [o \in Owner |-> 0] /\ closed = {}

Deposit(o, n) ==
  /\ o \notin closed
  /\ balance' = [balance EXCEPT ![o] = @ + n]
  /\ UNCHANGED closed

Transfer(from, to, n) ==
  /\ from # to
  /\ {from, to} \cap closed = {}
  /\ balance[from] + Overdraft >= n
  /\ balance' = [balance EXCEPT ![from] = @ - n, ![to] = @ + n]
  /\ UNCHANGED closed

Close(o) == closed' = closed \cup {o} /\ UNCHANGED balance

Next ==
  \/ \E o \in Owner, n \in 1..100 : Deposit(o, n)
  \/ \E from, to \in Owner, n \in 1..100 : Transfer(from, to, n)
  \/ \E o \in Owner : Close(o)
Spec == Init /\ [][Next]_vars

ClosedIsEmpty == \A o \in Owner : o \in closed => balance[o] = 0
====
