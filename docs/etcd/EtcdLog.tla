------------------------------ MODULE EtcdLog ------------------------------
(* What the lines of an etcd 3.4 member mean for Election.                 *)
EXTENDS Election, Kelpie, IOUtils, Functions
VARIABLE event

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

Started(line) == IF "text" \in DOMAIN line THEN Range(Captures(line.text, "newRaft (\\w+)")) ELSE {}
Members == UNION {Started(LogLines[i]) : i \in DOMAIN LogLines}
=============================================================================
