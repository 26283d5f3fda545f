---- MODULE ByJob ----
EXTENDS Job, Kelpie
VARIABLE event
LogFields == <<>>
Entities == {event.job}
EntityTick == Pass(LineTime)
Mapping == (event.op = "begin" /\ Begin) \/ (event.op = "finish" /\ Finish)
====
