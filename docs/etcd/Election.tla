------------------------------ MODULE Election ------------------------------
(* Leader election by terms and votes. The replicated log is left out.     *)
EXTENDS Naturals, FiniteSets
CONSTANT Member
VARIABLES term, role,
          votes,    \* <<voter, candidate, term>>: all that were ever cast
          counted,  \* the voters that a member has heard from in its campaign
          leaders   \* <<member, term>>: all that were ever elected
vars == <<term, role, votes, counted, leaders>>

Init ==
  /\ term = [m \in Member |-> 0]
  /\ role = [m \in Member |-> "follower"]
  /\ counted = [m \in Member |-> {}]
  /\ votes = {} /\ leaders = {}

\* A new cluster begins in term 1. Each later term begins with a campaign.
Terms == {0, 1} \cup {vote[3] : vote \in votes}

\* m learns of a term, steps down, or restarts with the term on its disk.
Follow(m, t) ==
  /\ t >= term[m]
  /\ term' = [term EXCEPT ![m] = t]
  /\ role' = [role EXCEPT ![m] = "follower"]
  /\ UNCHANGED <<votes, counted, leaders>>

Campaign(m) ==
  /\ role[m] # "leader"
  /\ term' = [term EXCEPT ![m] = @ + 1]
  /\ role' = [role EXCEPT ![m] = "candidate"]
  /\ votes' = votes \cup {<<m, m, term[m] + 1>>}
  /\ counted' = [counted EXCEPT ![m] = {}]
  /\ UNCHANGED leaders

Vote(m, candidate) ==
  /\ <<candidate, candidate, term[m]>> \in votes
  /\ \A other \in Member \ {candidate} : <<m, other, term[m]>> \notin votes
  /\ votes' = votes \cup {<<m, candidate, term[m]>>}
  /\ UNCHANGED <<term, role, counted, leaders>>

Count(m, voter) ==
  /\ role[m] = "candidate"
  /\ <<voter, m, term[m]>> \in votes
  /\ counted' = [counted EXCEPT ![m] = @ \cup {voter}]
  /\ UNCHANGED <<term, role, votes, leaders>>

Win(m) ==
  /\ role[m] = "candidate"
  /\ 2 * Cardinality(counted[m]) > Cardinality(Member)
  /\ role' = [role EXCEPT ![m] = "leader"]
  /\ leaders' = leaders \cup {<<m, term[m]>>}
  /\ UNCHANGED <<term, votes, counted>>

Next == \E m \in Member :
  \/ \E t \in Terms : Follow(m, t)
  \/ Campaign(m) \/ Win(m)
  \/ \E other \in Member : Vote(m, other) \/ Count(m, other)

Spec == Init /\ [][Next]_vars

OneLeaderPerTerm == \A a, b \in leaders : a[2] = b[2] => a = b
=============================================================================
