------------------------------- MODULE shapes -------------------------------
(* Truths whose places are hard to tell: in functions of functions, in       *)
(* sequences that grow and shrink, in sets, behind CHOOSE and ENABLED.       *)
EXTENDS Integers, Sequences, FiniteSets

VARIABLES grid, queue, pool

vars == <<grid, queue, pool>>
Cells == 1..2

Init == grid = [c \in Cells |-> [d \in Cells |-> 0]] /\ queue = <<>> /\ pool = {}

Put(c) == Len(queue) < 3 /\ queue' = Append(queue, c) /\ UNCHANGED <<grid, pool>>
Take == queue # <<>> /\ pool' = pool \cup {Head(queue)} /\ queue' = Tail(queue) /\ UNCHANGED grid
Mark(c, d) == grid' = [grid EXCEPT ![c][d] = (@ + 1) % 3] /\ UNCHANGED <<queue, pool>>
Clear == /\ pool # {}
         /\ pool' = {}
         /\ grid' = [grid EXCEPT ![CHOOSE c \in pool : TRUE] = [d \in Cells |-> 1]]
         /\ UNCHANGED queue

Next == Take \/ Clear \/ \E c \in Cells : Put(c) \/ \E d \in Cells : Mark(c, d)

Highest == CHOOSE c \in Cells : \A d \in Cells : grid[c][c] >= grid[d][d]
Row(c) == grid[c]

Crossed == \A c, d \in Cells : c = d \/ grid[c][d] < 2 \/ grid[d][c] < 1
Waiting == \A c \in Cells : (\E i \in 1..Len(queue) : queue[i] = c) => grid[c][c] < 2
ByPlace == \A i \in 1..3 : i <= Len(queue) => grid[queue[i]][(i % 2) + 1] < 2
Pooled == \A c \in pool : grid[c][1] < 2
Chosen == \A c \in Cells : grid[Highest][c] < 2 \/ c \in pool
Ready == \A c \in Cells : grid[c][c] < 2 \/ ENABLED Take
Rows == \A c \in Cells : Row(c) # [d \in Cells |-> 1]
Sized == \A c \in Cells : Cardinality(pool) < 1 \/ grid[c][1] = grid[c][2]
Typed == grid \in [Cells -> [Cells -> 0..1]]
Within == pool \subseteq {1}

Grown == [][\A c \in Cells : Len(queue') > Len(queue) => queue'[Len(queue')] # c \/ grid[c][c] < 1]_vars
Kept == [][\A c \in Cells : c \in pool => c \in pool' \/ grid'[c][1] = 1]_vars
Turned == [][\A c, d \in Cells : grid'[c][d] >= grid[c][d] \/ grid'[d][c] = grid[d][c] + 1]_vars
Follows == [][\A c \in Cells : grid'[Highest][c] = grid[Highest][c] \/ c = Highest']_vars
Able == [][\A c \in Cells : (ENABLED Take) \/ grid'[c] = grid[c]]_vars
Appends == [][\A c \in Cells : queue' = Append(queue, c) => grid[c][c] < 1]_vars
OneRow == [][\A c \in Cells : grid' = [grid EXCEPT ![c] = grid'[c]]]_vars
=============================================================================
