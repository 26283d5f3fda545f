------------------------------- MODULE clocks -------------------------------
(* Integers that move in every step, compared with what mostly stays, and    *)
(* with each other.                                                          *)
EXTENDS Integers

VARIABLES now, clocks, due, open

vars == <<now, clocks, due, open>>
Nodes == 1..3

Init == now = 0 /\ clocks = [n \in Nodes |-> 0] /\ due = [n \in Nodes |-> 40] /\ open = [n \in Nodes |-> FALSE]

Tick == /\ now' = now + 2
        /\ clocks' = [n \in Nodes |-> clocks[n] + 19 + n]
        /\ UNCHANGED <<due, open>>
Renew(n) == due' = [due EXCEPT ![n] = now + 40] /\ UNCHANGED <<now, clocks, open>>
Turn(n) == open' = [open EXCEPT ![n] = ~@] /\ UNCHANGED <<now, clocks, due>>

Next == Tick \/ \E n \in Nodes : Renew(n) \/ Turn(n)

Reading(n) == clocks[n] \div 10
Live(n) == open[n] /\ Reading(n) < due[n]

InTime == \A n \in Nodes : open[n] => now <= due[n] + 3
Alone == \A n, m \in Nodes : Live(n) /\ Live(m) => n = m \/ due[n] - due[m] < 60
Together == \A n \in Nodes : clocks[n] <= now * 12 + 50 /\ -clocks[n] < 30 - 8 * now
Near == \A n, m \in Nodes : clocks[n] - clocks[m] \in -2000..2000
Counted == now \in Nat /\ clocks \in [Nodes -> Nat] /\ clocks[1] + clocks[2] >= now
Bounded == \A n \in Nodes : ~(Reading(n) > due[n] + 200 /\ open[n])
Sometimes == \E n \in Nodes : (2 - Reading(n)) \div 3 > -due[n] \/ ~open[n]
Divided == now % 7 # 5 \/ ~open[1]
=============================================================================
