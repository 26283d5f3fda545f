------------------------------ MODULE EtcdLog ------------------------------
(* What the lines of an etcd member mean for Leadership.                   *)
EXTENDS Leadership, Kelpie, IOUtils, Sequences
VARIABLE event

LogFields == [clock_error |-> 0]  \* the members share a clock
Says(pattern) == Matches(event.msg, pattern)
Word(pattern) == Captures(event.msg, pattern)[1]
Number(pattern) == atoi(Word(pattern))
Me == Word("^(?:raft.node: |newRaft )?(\\w+)")
Term == Number("at term (\\d+)")

\* The <<term, index>> of the writer's last entry, if the message gives it.
PositionsIn(msg) ==
  LET voting   == Captures(msg, "^\\w+ \\[logterm: (\\d+), index: (\\d+)")
      starting == Captures(msg, "^newRaft .* lastindex: (\\d+), lastterm: (\\d+)")
  IN  IF voting # <<>> THEN {<<atoi(voting[1]), atoi(voting[2])>>}
      ELSE IF starting # <<>> THEN {<<atoi(starting[2]), atoi(starting[1])>>} ELSE {}

Messages == {LogLines[i].msg : i \in {j \in DOMAIN LogLines : "msg" \in DOMAIN LogLines[j]}}
LoggedMembers == {Captures(msg, "^newRaft (\\w+)")[1] : msg \in {m \in Messages : Matches(m, "^newRaft ")}}
LoggedPositions == UNION {PositionsIn(msg) : msg \in Messages}
AtPosition == PositionsIn(event.msg) = {last[Me]}

\* A new cluster is in term 1, and has one entry for each member.
LogInit == /\ term = [m \in Member |-> 1]
           /\ last = [m \in Member |-> <<1, Cardinality(Member)>>]

Mapping ==
  \/ Says("became candidate") /\ Campaign(Me) /\ term'[Me] = Term
  \/ Says("sent MsgVote request") /\ role[Me] = "candidate" /\ term[Me] = Term /\ AtPosition
  \/ Says("became follower at term [1-9]") /\ (Adopt(Me, Term) \/ (StepDown(Me) /\ term[Me] = Term))
  \/ Says("^newRaft .* lastindex: 0,") /\ term[Me] = 1  \* only a new member has an empty disk
  \/ Says("^newRaft .* lastindex: [1-9]") /\ term[Me] = Number(" term: (\\d+)") /\ AtPosition
  \/ /\ \/ Says("cast MsgVote") /\ Grant(Me, Word(" for (\\w+)")) /\ AtPosition
        \/ Says("rejected MsgVote") /\ Refuse(Me, Word(" from (\\w+)")) /\ AtPosition
        \/ Says("received MsgVoteResp") /\ Count(Me, Word(" from (\\w+)"), ~Says("rejection"))
        \/ Says("became leader") /\ Win(Me)
        \/ Says("(elected|changed) leader") /\ \E r \in reigns : r.term = Term /\ r.leader = Word("(\\w+) at term")
     /\ term[Me] = Term

Hidden == [Write |-> 3, Replicate |-> 3]

OtherLines == "error"
IgnoredLines ==
  \/ ~Matches(event.caller, "^raft/")
  \/ Says("switched to configuration|starting a new election|cannot campaign|has received|with higher term")
  \/ Says("follower at term 0|stepped down|lost leader|no leader|ignored|found conflict|unstable entries")
=============================================================================
