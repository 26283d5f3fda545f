------------------------------- MODULE pairs --------------------------------
(* Formulas about every two: of some of them the second name says what the   *)
(* first did, of others nearly; and words that cannot be compared.           *)
EXTENDS Integers

VARIABLES role, clock, word

vars == <<role, clock, word>>
Nodes == {"a", "b", "c", "d"}

Init == role = [n \in Nodes |-> "idle"] /\ clock = [n \in Nodes |-> 0] /\ word = [n \in Nodes |-> 0]

Turn(n, r) == role' = [role EXCEPT ![n] = r] /\ UNCHANGED <<clock, word>>
Tick(n) == clock' = [clock EXCEPT ![n] = @ + 3] /\ UNCHANGED <<role, word>>
Say(n, w) == word' = [word EXCEPT ![n] = w] /\ UNCHANGED <<role, clock>>

Next == \E n \in Nodes : \/ \E r \in {"idle", "leads", "follows"} : Turn(n, r)
                         \/ Tick(n)
                         \/ Say(n, 1)
                         \/ Say(n, "one")

Leads(n) == role[n] = "leads" /\ clock[n] \div 2 < 4
Follows(n) == role[n] = "follows"

Alone == \A n, m \in Nodes : Leads(n) /\ Leads(m) => n = m
Unled == \A n, m \in Nodes : ~Leads(n) \/ n = m \/ ~Leads(m)
Above == \A n, m \in Nodes : Leads(n) /\ Follows(m) => clock[n] >= clock[m]
Below == \A n, m \in Nodes : Follows(n) /\ Leads(m) => clock[n] <= clock[m] + 3
Agreed == \A n, m \in Nodes : Leads(n) /\ Leads(m) => word[n] = word[m]
Heard == \A n, m \in Nodes : word[n] # word[m] => clock[n] # clock[m] \/ role[n] # role[m]
Counted == \A n \in Nodes : \A i, j \in 1..3 : clock[n] > i /\ clock[n] > j => i = j \/ word[n] = 0
Apart == \A n, m \in Nodes : n # m /\ Leads(n) => (IF Follows(m) THEN clock[m] < 9 ELSE word[m] = word[n])
Near == \A n, m \in Nodes : clock[n] - clock[m] < 7 /\ clock[m] - clock[n] < 7
=============================================================================
