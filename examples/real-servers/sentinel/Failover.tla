------------------------------ MODULE Failover ------------------------------
(* Sentinels elect one of themselves for an epoch. The winner promotes a    *)
(* replica, and the configuration with the highest epoch spreads.           *)
EXTENDS Naturals, FiniteSets
CONSTANTS Sentinel, Server, MaxEpoch
VARIABLES epoch,    \* by sentinel, on disk: the highest epoch that it knows
          voted,    \* by sentinel, on disk: the epoch of its last vote
          config,   \* by sentinel, on disk: the master, and the epoch that chose it
          phase,    \* by sentinel: "idle", "candidate", "leader" or "promoted"
          attempt,  \* by sentinel: the epoch of its failover
          heard,    \* by sentinel: the votes that it knows
          asked,    \* every request for votes, as <<candidate, epoch>>
          votes,    \* every vote, as <<voter, candidate, epoch>>
          configs   \* every configuration that was announced
vars == <<epoch, voted, config, phase, attempt, heard, asked, votes, configs>>
Each(value) == [s \in Sentinel |-> value]

Init ==
  /\ \E m \in Server : config = Each([master |-> m, epoch |-> 0])
  /\ epoch = Each(0) /\ voted = Each(0) /\ phase = Each("idle") /\ attempt = Each(0) /\ heard = Each({})
  /\ asked = {} /\ votes = {} /\ configs = {}

TryFailover(s) ==
  /\ phase[s] = "idle"
  /\ epoch[s] < MaxEpoch
  /\ epoch' = [epoch EXCEPT ![s] = @ + 1]
  /\ phase' = [phase EXCEPT ![s] = "candidate"]
  /\ attempt' = [attempt EXCEPT ![s] = epoch[s] + 1]
  /\ asked' = asked \cup {<<s, epoch[s] + 1>>}
  /\ UNCHANGED <<voted, config, heard, votes, configs>>

\* During a failover, a sentinel goes on asking for votes, in the highest epoch that it knows.
LearnEpoch(s, e) ==
  /\ e > epoch[s]
  /\ \E c \in Sentinel : <<c, e>> \in asked
  /\ epoch' = [epoch EXCEPT ![s] = e]
  /\ asked' = IF phase[s] = "idle" THEN asked ELSE asked \cup {<<s, e>>}
  /\ UNCHANGED <<voted, config, phase, attempt, heard, votes, configs>>

Vote(s, c, e) ==
  /\ <<c, e>> \in asked
  /\ e = epoch[s]
  /\ voted[s] < e
  /\ voted' = [voted EXCEPT ![s] = e]
  /\ votes' = votes \cup {<<s, c, e>>}
  /\ heard' = [heard EXCEPT ![s] = @ \cup {<<s, c, e>>}]
  /\ UNCHANGED <<epoch, config, phase, attempt, asked, configs>>

HearVote(s, voter, c, e) ==
  /\ <<voter, c, e>> \in votes
  /\ heard' = [heard EXCEPT ![s] = @ \cup {<<voter, c, e>>}]
  /\ UNCHANGED <<epoch, voted, config, phase, attempt, asked, votes, configs>>

Win(s) ==
  /\ phase[s] = "candidate"
  /\ 2 * Cardinality({voter \in Sentinel : <<voter, s, attempt[s]>> \in heard[s]}) > Cardinality(Sentinel)
  /\ phase' = [phase EXCEPT ![s] = "leader"]
  /\ UNCHANGED <<epoch, voted, config, attempt, heard, asked, votes, configs>>

Promote(s, m) ==
  /\ phase[s] = "leader"
  /\ m # config[s].master
  /\ config' = [config EXCEPT ![s] = [master |-> m, epoch |-> attempt[s]]]
  /\ configs' = configs \cup {config'[s]}
  /\ phase' = [phase EXCEPT ![s] = "promoted"]
  /\ UNCHANGED <<epoch, voted, attempt, heard, asked, votes>>

Abort(s) ==
  /\ phase[s] \in {"candidate", "leader"}
  /\ phase' = [phase EXCEPT ![s] = "idle"]
  /\ UNCHANGED <<epoch, voted, config, attempt, heard, asked, votes, configs>>

\* A sentinel ends its own failover, or learns of a later one.
Switch(s, m) ==
  /\ \E c \in configs :
       /\ c.master = m
       /\ c.epoch > config[s].epoch \/ (phase[s] = "promoted" /\ c = config[s])
       /\ config' = [config EXCEPT ![s] = c]
  /\ phase' = [phase EXCEPT ![s] = "idle"]
  /\ UNCHANGED <<epoch, voted, attempt, heard, asked, votes, configs>>

Restart(s) ==
  /\ phase' = [phase EXCEPT ![s] = "idle"]
  /\ heard' = [heard EXCEPT ![s] = {}]
  /\ UNCHANGED <<epoch, voted, config, attempt, asked, votes, configs>>

Next ==
  \E s \in Sentinel :
    \/ TryFailover(s) \/ Win(s) \/ Abort(s) \/ Restart(s)
    \/ \E m \in Server : Promote(s, m) \/ Switch(s, m)
    \/ \E e \in 1..MaxEpoch :
         \/ LearnEpoch(s, e)
         \/ \E c \in Sentinel : Vote(s, c, e) \/ \E voter \in Sentinel : HearVote(s, voter, c, e)
Spec == Init /\ [][Next]_vars

OneMasterPerEpoch == \A a, b \in configs : a.epoch = b.epoch => a = b
=============================================================================
