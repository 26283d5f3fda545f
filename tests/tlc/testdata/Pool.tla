---- MODULE Pool ----
EXTENDS Naturals, Sequences, TLC
(* --algorithm Pool {
  variables free = 2, log = <<>>, held = [p \in 1..2 |-> 0];
  define { Idle == free = 2 }
  macro Note(what) { log := Append(log, what) }
  procedure Give(count) {
    give: free := free + count;
          return
  }
  fair process (User \in 1..2)
    variable mine = 0;
  {
    take: await free > 0;
          free := free - 1 || held[self] := 1;
          mine := 1;
          Note(self);
    use:  if (mine = 1) { assert free < 2 };
          with (n \in {1}) { print n };
    back: call Give(mine)
  }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "681ce85" /\ chksum(tla) = "7fd8a2b0")
CONSTANT defaultInitValue
VARIABLES pc, free, log, held, stack

(* define statement *)
Idle == free = 2

VARIABLES count, mine

vars == << pc, free, log, held, stack, count, mine >>

ProcSet == (1..2)

Init == (* Global variables *)
        /\ free = 2
        /\ log = <<>>
        /\ held = [p \in 1..2 |-> 0]
        (* Procedure Give *)
        /\ count = [ self \in ProcSet |-> defaultInitValue]
        (* Process User *)
        /\ mine = [self \in 1..2 |-> 0]
        /\ stack = [self \in ProcSet |-> << >>]
        /\ pc = [self \in ProcSet |-> "take"]

give(self) == /\ pc[self] = "give"
              /\ free' = free + count[self]
              /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
              /\ count' = [count EXCEPT ![self] = Head(stack[self]).count]
              /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
              /\ UNCHANGED << log, held, mine >>

Give(self) == give(self)

take(self) == /\ pc[self] = "take"
              /\ free > 0
              /\ /\ free' = free - 1
                 /\ held' = [held EXCEPT ![self] = 1]
              /\ mine' = [mine EXCEPT ![self] = 1]
              /\ log' = Append(log, self)
              /\ pc' = [pc EXCEPT ![self] = "use"]
              /\ UNCHANGED << stack, count >>

use(self) == /\ pc[self] = "use"
             /\ IF mine[self] = 1
                   THEN /\ Assert(free < 2, 
                                  "Failure of assertion at line 18, column 27.")
                   ELSE /\ TRUE
             /\ \E n \in {1}:
                  PrintT(n)
             /\ pc' = [pc EXCEPT ![self] = "back"]
             /\ UNCHANGED << free, log, held, stack, count, mine >>

back(self) == /\ pc[self] = "back"
              /\ /\ count' = [count EXCEPT ![self] = mine[self]]
                 /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "Give",
                                                          pc        |->  "Done",
                                                          count     |->  count[self] ] >>
                                                      \o stack[self]]
              /\ pc' = [pc EXCEPT ![self] = "give"]
              /\ UNCHANGED << free, log, held, mine >>

User(self) == take(self) \/ use(self) \/ back(self)

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == (\E self \in ProcSet: Give(self))
           \/ (\E self \in 1..2: User(self))
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ \A self \in 1..2 : WF_vars(User(self)) /\ WF_vars(Give(self))

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
