---- MODULE Thermostat ----
(* A heater that goes on when it is too cold and off when it is too warm, and rests between the two. *)
EXTENDS Integers
CONSTANTS Low, High
VARIABLES degrees, heater
vars == <<degrees, heater>>

Init == degrees \in Low..High /\ heater = "off"

Measure(d) == degrees' = d /\ UNCHANGED heater
SwitchOn == degrees < Low /\ heater = "off" /\ heater' = "on" /\ UNCHANGED degrees
SwitchOff == degrees > High /\ heater = "on" /\ heater' = "off" /\ UNCHANGED degrees

Next == SwitchOn \/ SwitchOff \/ \E d \in -40..60 : Measure(d)
Spec == Init /\ [][Next]_vars

Step == degrees' - degrees \in -5..5
Slowly == [][Step]_vars
====
