---- MODULE ByKey ----
EXTENDS Lock
VARIABLE event
LogFields == [clock_error |-> "0.002"]
Mapping ==
  \/ event.op = "acquire" /\ Acquire(event.who)
  \/ event.op = "release" /\ Release(event.who)
IgnoredLines == event.op = "ping"
Entities == IF "op" \in DOMAIN event THEN {"lock"} ELSE {}
====
