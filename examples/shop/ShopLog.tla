------------------------------ MODULE ShopLog ------------------------------
(* What the lines of shop.py's four logs mean for Shop.                    *)
EXTENDS Shop, Kelpie
VARIABLE event

LoggedOrders == {LogLines[i].order : i \in {j \in DOMAIN LogLines : "order" \in DOMAIN LogLines[j]}}

Says(pattern) == Matches(event.text, pattern)

\* The processes share one clock, so only lines of the same millisecond may be in any order.
LogFields ==
    [node        |-> LineFile,
     time        |-> Captures(event.text, "^([0-9-]+ [0-9:,]+)")[1],
     clock_error |-> 0,
     kind        |-> IF Says("INFO shutting down") THEN "end" ELSE "step"]

Mapping ==
    \/ Says("INFO order placed")        /\ Place(event.order, event.item, event.quantity)
    \/ Says("INFO order confirmed")     /\ Confirm(event.order)
    \/ Says("INFO order cancelled")     /\ Cancel(event.order)
    \/ Says("INFO item restocked")      /\ Restock(event.item) /\ stock'[event.item] = event.left
    \/ Says("INFO stock reserved")      /\ Reserve(event.order) /\ stock'[event.item] = event.left
    \/ Says("INFO stock released")      /\ Release(event.order) /\ stock'[event.item] = event.left
    \/ Says("WARNING sold out")         /\ SoldOut(event.order) /\ stock[event.item] = event.left
    \/ Says("INFO card charged")        /\ Charge(event.order, event.amount)
    \/ Says("WARNING card declined")    /\ Decline(event.order)
    \/ Says("INFO payment refunded")    /\ Refund(event.order, event.amount)
    \/ Says("INFO parcel shipped")      /\ Ship(event.order)
    \/ Says("WARNING address rejected") /\ RejectAddress(event.order)

IgnoredLines ==
    \/ Says("INFO (starting|receipt sent|duplicate request)|WARNING retrying request|ERROR request failed")
    \/ Says("^(Traceback|  |TimeoutError)")
=============================================================================
