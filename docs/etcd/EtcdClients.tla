---------------------------- MODULE EtcdClients ----------------------------
(* The history that the clients of record.sh write.                        *)
EXTENDS Register
VARIABLE event

LogFields ==
  [node    |-> event.client,
   kind    |-> IF event.type = "call" THEN "call" ELSE "return",
   outcome |-> event.type]

Mapping ==
  \/ event.op = "get"  /\ Read(event.key) /\ value[event.key] = event.value
  \/ event.op = "put"  /\ Write(event.key, event.value)
  \/ event.op = "swap" /\ CompareAndSet(event.key, event.old, event.new, event.done)
=============================================================================
