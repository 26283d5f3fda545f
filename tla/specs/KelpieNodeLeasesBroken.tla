----------------------- MODULE KelpieNodeLeasesBroken -----------------------
EXTENDS KelpieNodeLeases

\* A lease moves while its source is active.
NeverWaitsForSource(a) == TRUE

\* A release deletes the counter with the lease.
ResetCounter ==
    \E n \in Nodes, a \in Actors :
        /\ Deactivate(n, a)
        /\ leases' = [leases EXCEPT ![a] = Lease!Free]
        /\ fencingTokens' = [fencingTokens EXCEPT ![a] = 0]
        /\ UNCHANGED otherVars

ReleaseResetsCounter == Init /\ [][Next \/ ResetCounter]_vars
=============================================================================
