------------------------------ MODULE RaftLog ------------------------------
(* What the lines of an etcd member mean for raft.tla of ongardie/raft.tla. *)
(* That file stays unchanged; give its path with --spec.                    *)
EXTENDS raft, Kelpie, IOUtils
VARIABLE event

LogFields == [clock_error |-> 0]  \* the members share a clock
Says(pattern) == Matches(event.msg, pattern)
Word(pattern) == Captures(event.msg, pattern)[1]
Number(pattern) == atoi(Word(pattern))
Me == Word("^(?:raft.node: |newRaft )?(\\w+)")
Term == Number("at term (\\d+)")

Messages == {LogLines[i].msg : i \in {j \in DOMAIN LogLines : "msg" \in DOMAIN LogLines[j]}}
LoggedMembers == {Captures(msg, "^newRaft (\\w+)")[1] : msg \in {m \in Messages : Matches(m, "^newRaft ")}}

\* A new cluster has one entry of term 1 for each member, which the specification lacks.
EndsAt(term, index) == Len(log[Me]) = index - Cardinality(Server) /\ Max({1, LastTerm(log[Me])}) = term
AtPosition == EndsAt(Number("logterm: (\\d+)"), Number("index: (\\d+)"))

Deliver(type, from, to, term) ==
  \E m \in {n \in DOMAIN messages : n.mtype = type /\ n.msource = from /\ n.mdest = to} : m.mterm = term /\ Receive(m)

\* The message that brings a higher term. Only a request for votes was logged when it was sent.
HearOfTerm(type, from, old, new) ==
  /\ currentTerm[Me] = old
  /\ CASE type = "MsgVote"    -> Deliver("Vote", from, Me, new)
       [] type = "MsgAppResp" -> AppendEntries(Me, from) \cdot Deliver("App", Me, from, old)
                                   \cdot Deliver("AppResp", from, Me, new)
       [] OTHER               -> AppendEntries(from, Me) \cdot Deliver("App", from, Me, new)

\* In the specification, a candidate sends messages to get its own vote.
CountVote(voter) ==
  /\ IF voter = Me THEN RequestVote(Me, Me) \cdot Deliver("Vote", Me, Me, Term) \cdot Deliver("VoteResp", Me, Me, Term)
                   ELSE Deliver("VoteResp", voter, Me, Term)
  /\ (voter \in votesGranted'[Me]) = ~Says("rejection")

Mapping ==
  \/ Says("became candidate") /\ Timeout(Me) /\ currentTerm'[Me] = Term
  \/ Says("sent MsgVote request") /\ RequestVote(Me, Word("request to (\\w+)")) /\ currentTerm[Me] = Term /\ AtPosition
  \/ /\ Says("with higher term")
     /\ HearOfTerm(Word("received a (\\w+)"), Word(" from (\\w+)"), Number("term: (\\d+)"), Number("(\\d+)\\]$"))
  \/ /\ Says("(cast|rejected) MsgVote") /\ AtPosition
     /\ LET c == Word("MsgVote \\w+ (\\w+)") IN Deliver("Vote", c, Me, Term) /\ (votedFor'[Me] = c) = Says("cast")
  \/ Says("received MsgVoteResp") /\ CountVote(Word(" from (\\w+)"))
  \/ Says("became leader") /\ BecomeLeader(Me) /\ currentTerm[Me] = Term
  \/ Says("(elected|changed) leader") /\ \E e \in elections : e.eterm = Term /\ e.eleader = Word("(\\w+) at term")
  \/ Says("^newRaft .* lastindex: 0,") /\ currentTerm[Me] = 1  \* only a new member has an empty disk
  \* No other action than Restart lets a leader step down within its term.
  \/ /\ Says("stepped down|^newRaft .* lastindex: [1-9]") /\ Restart(Me)
     /\ Says("^newRaft") => /\ currentTerm[Me] = Number(" term: (\\d+)")
                            /\ EndsAt(Number("lastterm: (\\d+)"), Number("lastindex: (\\d+)"))

Hidden == [ClientRequest |-> Nat, AppendEntries |-> Nat, Receive |-> Nat]
Unlogged == {"AdvanceCommitIndex", "DuplicateMessage", "DropMessage"}

OtherLines == "error"
IgnoredLines ==
  \/ ~Matches(event.caller, "^raft/")
  \/ Says("switched to configuration|starting a new election|cannot campaign|has received|became follower")
  \/ Says("lost leader|no leader|ignored|found conflict|unstable entries")

OneLeaderPerTerm == \A a, b \in elections : a.eterm = b.eterm => a.eleader = b.eleader
=============================================================================
