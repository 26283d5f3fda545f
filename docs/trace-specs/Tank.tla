-------------------------------- MODULE Tank --------------------------------
EXTENDS Naturals
VARIABLE level

Init == level = 0
Fill(n) == level + n <= 10 /\ level' = level + n
Drain(n) == n <= level /\ level' = level - n
Next == \E n \in 1..10 : Fill(n) \/ Drain(n)
=============================================================================
