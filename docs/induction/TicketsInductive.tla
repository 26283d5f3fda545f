-------------------------- MODULE TicketsInductive --------------------------
EXTENDS Tickets

TypeOK == free \in Nat /\ sold \in Nat /\ held \in [Buyers -> Nat]

SeatsAddUp == free + sold + held["ann"] + held["bob"] + held["cleo"] = Seats
=============================================================================
