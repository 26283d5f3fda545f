---- MODULE Times ----
EXTENDS Lock
VARIABLE event
LogFields == [clock_error |-> 2, time |-> event.ts]
Mapping ==
  \/ event.op = "acquire" /\ Acquire(event.who)
  \/ event.op = "release" /\ Release(event.who)
IgnoredLines == event.op = "ping"
====
