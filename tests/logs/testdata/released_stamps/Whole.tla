---- MODULE Whole ----
EXTENDS Job, Kelpie
VARIABLE event
LogFields == <<>>
Mapping == \/ event.op = "begin" /\ (Pass(LineTime) \cdot Begin) /\ event.job = "a"
           \/ event.op = "finish" /\ (Pass(LineTime) \cdot Finish) /\ event.job = "a"
====
