------------------------------- MODULE members ------------------------------
(* What is asked of each item hangs on sets that it is in or not, which grow, *)
(* shrink, and are made of more than one variable; and on what a step changes. *)
EXTENDS Integers, Sequences, FiniteSets

VARIABLES place, seen, log, kept, box

vars == <<place, seen, log, kept, box>>
Items == 1..4
Places == {"in", "out"}

Init == place = [i \in Items |-> "out"] /\ seen = {} /\ log = <<>> /\ kept = 0
        /\ box = [seen |-> {}, in |-> 0]

Next ==
  \/ \E i \in Items : /\ place' = [place EXCEPT ![i] = "in"] /\ seen' = seen \cup {i}
                      /\ log' = Append(log, i) /\ UNCHANGED kept /\ box' = [seen |-> seen', in |-> i]
  \/ \E i \in Items : /\ place' = [place EXCEPT ![i] = "out", ![1] = "out"] /\ seen' = seen \ {i}
                      /\ UNCHANGED <<log, kept>> /\ box' = [box EXCEPT !.seen = @ \ {i}]
  \/ kept < Len(log) /\ kept' = kept + 1 /\ UNCHANGED <<place, seen, log, box>>
  \/ log # <<>> /\ log' = Tail(log) /\ kept' = 0 /\ UNCHANGED <<place, seen, box>>

Logged(n) == {log[i] : i \in 1..n}
Near(i) == {j \in seen : j <= i}
Pairs == {<<i, i + 1>> : i \in seen}

InAreSeen == \A i \in Items : place[i] = "in" => i \in seen
OutAreGone == \A i \in Items : place[i] = "out" => i \notin seen
InAreLogged == \A i \in Items : place[i] = "in" => i \in Logged(Len(log))
KeptAreIn == \A i \in Items : i \in Logged(IF kept < Len(log) THEN kept ELSE Len(log)) => place[i] = "in"
NearIsNear == \A i, j \in Items : j \in Near(i) \/ place[j] = "out" \/ j > i
InBox == \A i \in Items : place[i] = "in" => i \in box.seen
BoxedAreIn == \A i \in box.seen : i \notin seen \/ place[i] = "in"
Types == box \in [seen : SUBSET Items, in : 0..4]
ByPair == \A i \in Items : <<i, i + 1>> \in Pairs \/ place[i] = "out"
Never == \A i \in Items : \A j \in Items : i \in seen /\ j \notin seen => place[i] # place[j]
Shadowed == \A i \in Items : \E j \in Items : j \in seen \/ i \notin Logged(Len(log)) \/ place[j] = "in"

SeenAreIn == \A i \in seen : place[i] = "in"
LoggedAreSeen == \A i \in Logged(Len(log)) : \A j \in {k \in seen : k >= i} : (j \in seen /\ place[j] = "in") \/ i > kept
OwnPairs == \A i \in seen, j \in Near(3) : i = j \/ place[i] = place[j]
Apart == \A i, j \in seen : i # 1 \/ j # 2
ByNumber == \A n \in 1..Len(log) : n > kept \/ place[log[n]] = "in"

Places2(n) == IF n = 0 THEN [i \in Items |-> "out"] ELSE [place EXCEPT ![n] = "in"]
AtKept == \A i \in Items : Places2(IF kept > 4 THEN 0 ELSE kept)[i] = "in" => i \in seen \/ i <= kept

SeenOnce == [][\A i \in Items : i \in seen' => i \notin seen \/ place'[i] = place[i]]_vars
OnlyIn == [][\A i \in Items : place'[i] # place[i] => place'[i] = "in"]_vars
WithSeen == [][\A i \in Items : place'[i] # place[i] /\ i \in seen => place[i] = "in" /\ seen' # seen]_vars
LogMoves == [][\A i, j \in Items : place[j] # place'[j] => Len(log') > Len(log) \/ place[i] = "in"]_vars
Twisted == [][\A i, j \in Items : place'[i] # place[j] => i = j \/ place[i] = "in"]_vars
=============================================================================
