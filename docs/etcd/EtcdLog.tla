------------------------------ MODULE EtcdLog ------------------------------
(* What the lines of an etcd 3.4 member mean for Election.                 *)
EXTENDS Election, Kelpie, IOUtils, Functions
VARIABLE event

LogFields == [order |-> "file"]  \* the stamps have whole seconds
Says(pattern) == Matches(event.text, pattern)
Word(pattern) == Captures(event.text, pattern)[1]
Me   == Word("INFO: (?:raft.node: )?(\\w+)")
Term == atoi(Word("at term (\\d+)"))

Mapping ==
  \/ Says("became follower")  /\ Follow(Me, Term)
  \/ Says("became candidate") /\ Campaign(Me) /\ term'[Me] = Term
  \/ /\ \/ Says("became leader")             /\ Win(Me)
        \/ Says("cast MsgVote for")          /\ Vote(Me, Word("for (\\w+)"))
        \/ Says("received MsgVoteResp from") /\ Count(Me, Word("from (\\w+)"))
        \/ Says("(elected|changed) leader")  /\ <<Word("(\\w+) at term"), Term>> \in leaders
     /\ term[Me] = Term

\* Any other change of a role or a vote is refused.
IgnoredLines == "text" \notin DOMAIN event \/ ~Says("INFO: .* (became|cast|elected) ")

Started(line) == IF "text" \in DOMAIN line THEN Range(Captures(line.text, "newRaft (\\w+)")) ELSE {}
Members == UNION {Started(LogLines[i]) : i \in DOMAIN LogLines}
=============================================================================
