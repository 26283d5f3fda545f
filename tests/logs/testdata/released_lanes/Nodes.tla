---- MODULE Nodes ----
EXTENDS Lock
VARIABLE event
LogFields == [clock_error |-> "0.002", node |-> event.host]
Mapping ==
  \/ event.op = "acquire" /\ Acquire(event.who)
  \/ event.op = "release" /\ Release(event.who)
IgnoredLines == event.op = "ping"
====
