------------------------------ MODULE Bridges ------------------------------
(* What the three mappings share. A line is one step of the reference      *)
(* system, as `check' beside this file writes it. A bridge is a step of    *)
(* the original that no line reports.                                      *)
EXTENDS Naturals, Sequences, FiniteSets, TLC, Kelpie
VARIABLES event,
          invented   \* the number of such steps, without the hidden ones

Is(action) == event.action = action
Times(count, A) == Repeat(A, count, count)
One(condition) == IF condition THEN 1 ELSE 0
When(condition, A) == IF condition THEN A ELSE Repeat(A, 0, 0)
Some(set) == CHOOSE element \in set : TRUE
Invents(count) == invented' = invented + count
=============================================================================
