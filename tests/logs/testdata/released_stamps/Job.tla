---- MODULE Job ----
EXTENDS Naturals
VARIABLES is_open, began, clock
Init == is_open = FALSE /\ began = 0 /\ clock = 0
Pass(t) == t >= clock /\ clock' = t /\ UNCHANGED <<is_open, began>>
Begin == ~is_open /\ is_open' = TRUE /\ began' = clock /\ UNCHANGED clock
Finish == is_open /\ is_open' = FALSE /\ UNCHANGED <<began, clock>>
Next == Begin \/ Finish \/ \E t \in Nat : Pass(t)
InTime == is_open => clock <= began + 300
====
