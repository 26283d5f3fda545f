----------------------------- MODULE TraceTank ------------------------------
EXTENDS Tank, Sequences, Json, IOUtils, TLC
VARIABLE l

Log == ndJsonDeserialize(IOEnv.JSON)
Is(op) == l <= Len(Log) /\ Log[l].op = op /\ l' = l + 1

TraceInit == Init /\ l = 1
TraceNext == \/ Is("fill") /\ Fill(Log[l].n)
             \/ Is("drain") /\ Drain(Log[l].n)

ASSUME TLCSet(1, 1)
NoteFurthest == l > TLCGet(1) => TLCSet(1, l)
Accepted == TLCGet(1) > Len(Log)
=============================================================================
