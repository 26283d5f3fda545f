---- MODULE Raft ----
\* What the nodes of a Raft cluster may do to their terms, logs and commit indexes, whatever their messages say.
\* A log is the sequence of the terms of its entries.
EXTENDS Naturals, Sequences, FiniteSets
CONSTANT Node
VARIABLES term, leaders, log, commit,
          written,  \* for each term that had a leader, that leader's log
          queued    \* the number of messages on their way from one node to another
nodeVars == <<term, leaders, log, commit, written>>
Links == {link \in Node \X Node : link[1] # link[2]}
Init == /\ term = [n \in Node |-> 0] /\ leaders = {}
        /\ log = [n \in Node |-> <<0>>] /\ commit = [n \in Node |-> 1]
        /\ written = [t \in {0} |-> <<0>>] /\ queued = [link \in Links |-> 0]
IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Node)
Agree(a, b, i) == i <= Len(a) /\ i <= Len(b) /\ SubSeq(a, 1, i) = SubSeq(b, 1, i)

\* Inputs: timers, clients and the network.
Timeout(n) == /\ n \notin leaders
              /\ term' = [term EXCEPT ![n] = @ + 1]
              /\ UNCHANGED <<leaders, log, commit, written, queued>>
Heartbeat(n) == n \in leaders /\ UNCHANGED <<nodeVars, queued>>
Extend(n) == /\ log' = [log EXCEPT ![n] = Append(@, term[n])]
             /\ written' = [t \in DOMAIN written \cup {term[n]} |-> IF t = term[n] THEN log'[n] ELSE written[t]]
             /\ UNCHANGED <<term, commit, queued>>
Submit(n) == n \in leaders /\ Extend(n) /\ UNCHANGED leaders
Deliver(a, b) == queued[a, b] > 0 /\ queued' = [queued EXCEPT ![a, b] = @ - 1] /\ UNCHANGED nodeVars
Disconnect(a, b) == /\ queued[a, b] > 0
                    /\ queued' = [queued EXCEPT ![a, b] = 0, ![b, a] = 0]
                    /\ UNCHANGED nodeVars

\* Outputs: how a node reacts.
Send(a, b) == queued' = [queued EXCEPT ![a, b] = @ + 1] /\ UNCHANGED nodeVars
Follow(n, t) == /\ t > term[n]
                /\ term' = [term EXCEPT ![n] = t] /\ leaders' = leaders \ {n}
                /\ UNCHANGED <<log, commit, written, queued>>
\* A new leader appends an empty entry.
Lead(n) == /\ term[n] \notin DOMAIN written
           /\ IsMajority({m \in Node : term[m] >= term[n]})
           /\ leaders' = leaders \cup {n} /\ Extend(n)
Replicate(n, entries) == /\ n \notin leaders /\ term[n] \in DOMAIN written
                         /\ Agree(entries, written[term[n]], Len(entries))
                         /\ Agree(entries, log[n], commit[n])
                         /\ log' = [log EXCEPT ![n] = entries]
                         /\ UNCHANGED <<term, leaders, commit, written, queued>>
Advances(n, i) == i > commit[n]
IsOfOwnTerm(n, i) == log[n][i] = term[n]
Commit(n, i) == /\ Advances(n, i)
                /\ IsMajority({m \in Node : Agree(log[m], log[n], i)})
                /\ n \in leaders => IsOfOwnTerm(n, i)
                /\ commit' = [commit EXCEPT ![n] = i]
                /\ UNCHANGED <<term, leaders, log, written, queued>>

Prefixes == UNION {{SubSeq(written[t], 1, i) : i \in 1..Len(written[t])} : t \in DOMAIN written}
Next == \/ \E <<a, b>> \in Links : Deliver(a, b) \/ Disconnect(a, b) \/ Send(a, b)
        \/ \E n \in Node : \/ Timeout(n) \/ Heartbeat(n) \/ Submit(n) \/ Lead(n)
                           \/ \E m \in Node : \E t \in 1..term[m] : Follow(n, t)
                           \/ \E entries \in Prefixes : Replicate(n, entries)
                           \/ \E i \in 1..Len(log[n]) : Commit(n, i)

CommittedEntriesAgree == \A a, b \in Node : commit[a] <= commit[b] => Agree(log[a], log[b], commit[a])
\* A model file puts this in the place of a rule, to search past a known bug.
Waived(n, i) == TRUE
====
