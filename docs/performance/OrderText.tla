---- MODULE OrderText ----
(* The mapping of examples/orders for a log in plain text.                 *)
EXTENDS Order, Kelpie
VARIABLE event
LogFields == <<>>
Says(pattern) == Matches(event.text, pattern)

Entities   == {event.order}
EntityDone == stage = "closed"

Mapping ==
  \/ Says("INFO create")  /\ Create(event.amount)
  \/ Says("INFO pay")     /\ Pay(event.amount) /\ total - paid' = event.due
  \/ Says("INFO ship")    /\ Ship
  \/ Says("INFO deliver") /\ Deliver
  \/ Says("INFO refund")  /\ Refund(event.amount)
  \/ Says("INFO cancel")  /\ Cancel
  \/ Says("INFO close")   /\ Close
====
