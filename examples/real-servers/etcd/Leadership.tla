----------------------------- MODULE Leadership -----------------------------
(* Raft's elections, and how far each member's log reaches. A log is only   *)
(* its last position, and a leader sends all that a follower lacks up to    *)
(* some entry of its own term. Nothing is committed, and nobody restarts.   *)
EXTENDS Naturals, FiniteSets
CONSTANTS Member, Nobody,
          Position,  \* where a write or its replication may end: <<term, index>>
          MaxTerm
VARIABLES term, role, vote,
          last,      \* by member: the position of its last entry
          backers,   \* by candidate: the voters that it has counted
          bids,      \* every request for votes
          ballots,   \* every answer to one
          reigns     \* every won term, with the first and last position that its leader wrote
vars == <<term, role, vote, last, backers, bids, ballots, reigns>>

Before(p, q) == p[1] < q[1] \/ (p[1] = q[1] /\ p[2] < q[2])
Ballot(voter, candidate, t, yes) == [voter |-> voter, candidate |-> candidate, term |-> t, yes |-> yes]

Init ==
  /\ term = [m \in Member |-> 0]
  /\ last = [m \in Member |-> <<0, 0>>]
  /\ role = [m \in Member |-> "follower"]
  /\ vote = [m \in Member |-> Nobody]
  /\ backers = [m \in Member |-> {}]
  /\ bids = {} /\ ballots = {} /\ reigns = {}

Campaign(m) ==
  /\ role[m] # "leader"
  /\ term[m] < MaxTerm
  /\ term' = [term EXCEPT ![m] = @ + 1]
  /\ role' = [role EXCEPT ![m] = "candidate"]
  /\ vote' = [vote EXCEPT ![m] = m]
  /\ backers' = [backers EXCEPT ![m] = {}]
  /\ bids' = bids \cup {[candidate |-> m, term |-> term[m] + 1, last |-> last[m]]}
  /\ ballots' = ballots \cup {Ballot(m, m, term[m] + 1, TRUE)}
  /\ UNCHANGED <<last, reigns>>

Adopt(m, t) ==
  /\ t > term[m]
  /\ \E bid \in bids : bid.term = t
  /\ term' = [term EXCEPT ![m] = t]
  /\ role' = [role EXCEPT ![m] = "follower"]
  /\ vote' = [vote EXCEPT ![m] = Nobody]
  /\ UNCHANGED <<last, backers, bids, ballots, reigns>>

StepDown(m) ==
  /\ role' = [role EXCEPT ![m] = "follower"]
  /\ UNCHANGED <<term, vote, last, backers, bids, ballots, reigns>>

Grant(m, c) ==
  /\ vote[m] \in {Nobody, c}
  /\ \E bid \in bids : bid.candidate = c /\ bid.term = term[m] /\ ~Before(bid.last, last[m])
  /\ vote' = [vote EXCEPT ![m] = c]
  /\ ballots' = ballots \cup {Ballot(m, c, term[m], TRUE)}
  /\ UNCHANGED <<term, role, last, backers, bids, reigns>>

\* A refusal is always safe, so it needs no reason.
Refuse(m, c) ==
  /\ m # c
  /\ \E bid \in bids : bid.candidate = c /\ bid.term = term[m]
  /\ ballots' = ballots \cup {Ballot(m, c, term[m], FALSE)}
  /\ UNCHANGED <<term, role, vote, last, backers, bids, reigns>>

Count(m, voter, yes) ==
  /\ role[m] = "candidate"
  /\ Ballot(voter, m, term[m], yes) \in ballots
  /\ backers' = [backers EXCEPT ![m] = IF yes THEN @ \cup {voter} ELSE @]
  /\ UNCHANGED <<term, role, vote, last, bids, ballots, reigns>>

\* A new leader appends an empty entry.
Win(m) ==
  /\ role[m] = "candidate"
  /\ 2 * Cardinality(backers[m]) > Cardinality(Member)
  /\ role' = [role EXCEPT ![m] = "leader"]
  /\ last' = [last EXCEPT ![m] = <<term[m], @[2] + 1>>]
  /\ reigns' = reigns \cup {[leader |-> m, term |-> term[m], first |-> last'[m], last |-> last'[m]]}
  /\ UNCHANGED <<term, vote, backers, bids, ballots>>

Write(m, p) ==
  /\ role[m] = "leader"
  /\ p[1] = term[m] /\ Before(last[m], p)
  /\ last' = [last EXCEPT ![m] = p]
  /\ reigns' = {IF r.term = term[m] THEN [r EXCEPT !.last = p] ELSE r : r \in reigns}
  /\ UNCHANGED <<term, role, vote, backers, bids, ballots>>

\* The entries may arrive after their leader is gone. They replace those of older terms that conflict.
Replicate(m, p) ==
  /\ role[m] = "follower"
  /\ p[1] = term[m] /\ Before(last[m], p)
  /\ \E r \in reigns : ~Before(p, r.first) /\ ~Before(r.last, p)
  /\ last' = [last EXCEPT ![m] = p]
  /\ UNCHANGED <<term, role, vote, backers, bids, ballots, reigns>>

Next ==
  \E m \in Member :
    \/ Campaign(m) \/ StepDown(m) \/ Win(m)
    \/ \E t \in 1..MaxTerm : Adopt(m, t)
    \/ \E other \in Member : Grant(m, other) \/ Refuse(m, other) \/ \E yes \in BOOLEAN : Count(m, other, yes)
    \/ \E p \in Position : Write(m, p) \/ Replicate(m, p)
Spec == Init /\ [][Next]_vars

OneLeaderPerTerm == \A r, s \in reigns : r.term = s.term => r = s
=============================================================================
