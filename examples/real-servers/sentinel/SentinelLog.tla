---------------------------- MODULE SentinelLog ----------------------------
(* What the lines of a Redis sentinel mean for Failover.                  *)
EXTENDS Failover, Kelpie, IOUtils
VARIABLE event

LogFields == [clock_error |-> 0]  \* the sentinels share a clock
Says(pattern) == Matches(event.text, pattern)
Words(pattern) == Captures(event.text, pattern)
Found(pattern) == {Captures(LogLines[i].text, pattern) : i \in DOMAIN LogLines} \ {<<>>}

\* Votes name a sentinel by its id, but a line does not name its writer. Each file gives its id at the start.
Ids == {<<LogLines[i].LineFile, Captures(LogLines[i].text, "(\\w+)$")[1]>> :
          i \in {j \in DOMAIN LogLines : Matches(LogLines[j].text, "Sentinel ID is")}}
Me == (CHOOSE pair \in Ids : pair[1] = LineFile)[2]
LoggedSentinels == {pair[2] : pair \in Ids}
LoggedServers == {atoi(port[1]) : port \in Found("\\+(?:monitor master|slave slave) \\S+ \\S+ (\\d+)")}

Mapping ==
  \/ Says("Sentinel ID is") /\ Restart(Me)
  \/ Says("\\+monitor") /\ config[Me].master = atoi(Words("(\\d+) quorum")[1])
  \/ Says("\\+new-epoch") /\ LET e == atoi(Words("(\\d+)$")[1]) IN LearnEpoch(Me, e) \/ (TryFailover(Me) /\ epoch'[Me] = e)
  \/ Says("\\+try-failover") /\ phase[Me] = "candidate" /\ attempt[Me] = epoch[Me]
  \/ Says("\\+vote-for-leader") /\ LET w == Words("(\\w+) (\\d+)$") IN Vote(Me, w[1], atoi(w[2]))
  \/ Says(" voted for ") /\ LET w == Words("(\\w+) voted for (\\w+) (\\d+)") IN HearVote(Me, w[1], w[2], atoi(w[3]))
  \/ Says("\\+elected-leader") /\ Win(Me)
  \/ Says("\\+promoted-slave") /\ Promote(Me, atoi(Words("(\\d+) @")[1]))
  \/ Says("-failover-abort") /\ Abort(Me)
  \/ Says("\\+switch-master") /\ Switch(Me, atoi(Words("(\\d+)$")[1]))

IgnoredLines ==
  \/ Says("^\\S+:X (\\S+ ){4}\\* ")  \* no step has the level "notice"
  \/ Says("# (oO0\\S+ Redis is starting|Redis version=|Configuration loaded|WARNING|Next failover delay)")
  \/ Says("# [+-](sdown|odown|tilt) ")  \* Failover lets a sentinel try at any time
  \/ Says("# \\+(failover-state-|failover-end|selected-slave |config-update-from |set master )")
=============================================================================
