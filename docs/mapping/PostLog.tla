------------------------------ MODULE PostLog ------------------------------
EXTENDS Post
VARIABLE event

Mapping ==
  \/ event.op = "send" /\ Send(event.to, event.n)
  \/ event.op = "recv" /\ \E m : Take(m) /\ m.to = event.to /\ m.n = event.n
=============================================================================
