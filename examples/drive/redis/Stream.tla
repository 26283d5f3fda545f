---- MODULE Stream ----
\* A Redis stream with one consumer group. The ids of entries count from 1.
EXTENDS Integers, FiniteSets
CONSTANTS Consumer, MaxId
VARIABLES entries, last,
          delivered,  \* the id of the last entry that the group has read
          pending,    \* <<id, consumer>> for each entry that was read and is not acknowledged
          reply       \* the ids that the last command returned or removed
Init == entries = {} /\ last = 0 /\ delivered = 0 /\ pending = {} /\ reply = {}
Ids(pairs) == {pair[1] : pair \in pairs}
Without(ids) == {pair \in pending : pair[1] \notin ids}
Lowest(ids, count) == {id \in ids : Cardinality({other \in ids : other < id}) < count}
Waiting == {id \in entries : id > delivered}

Add == /\ last < MaxId /\ last' = last + 1 /\ entries' = entries \cup {last'} /\ reply' = {last'}
       /\ UNCHANGED <<delivered, pending>>
Remove(ids) == entries' = entries \ ids /\ reply' = {} /\ UNCHANGED <<last, delivered, pending>>
Delete(id) == Remove({id})
Trim(length) == Remove(Lowest(entries, Cardinality(entries) - length))
TrimBelow(id) == Remove(1..(id - 1))
Read(c, count) ==
    /\ reply' = Lowest(Waiting, count)
    /\ delivered' = CHOOSE id \in reply' \cup {delivered} : \A other \in reply' : other <= id
    /\ pending' = Without(reply') \cup (reply' \X {c})
    /\ UNCHANGED <<entries, last>>
\* A consumer's history includes the entries that were deleted since.
History(c) == reply' = Ids({pair \in pending : pair[2] = c}) /\ UNCHANGED <<entries, last, delivered, pending>>
Acknowledge(id) == pending' = Without({id}) /\ reply' = {} /\ UNCHANGED <<entries, last, delivered>>
\* A claim drops the pending entries that were deleted.
Take(c, ids) == /\ reply' = ids \cap entries /\ pending' = Without(ids) \cup (reply' \X {c})
                /\ UNCHANGED <<entries, last, delivered>>
Claim(c, id) == Take(c, {id} \cap Ids(pending))
ClaimAll(c) == Take(c, Ids(pending))
DeleteConsumer(c) == /\ pending' = {pair \in pending : pair[2] # c} /\ reply' = {}
                     /\ UNCHANGED <<entries, last, delivered>>
SetId(id) == delivered' = id /\ reply' = {} /\ UNCHANGED <<entries, last, pending>>
\* The lag is the number of entries that wait for the group. Redis may answer that it does not know, here -1.
IsLag(lag) == lag \in {Cardinality(Waiting), -1}
Info(lag) == IsLag(lag) /\ reply' = {} /\ UNCHANGED <<entries, last, delivered, pending>>

Next == \/ Add
        \/ \E id \in 1..last : Delete(id) \/ TrimBelow(id) \/ Acknowledge(id)
        \/ \E id \in 0..last : SetId(id)
        \/ \E length \in 0..2 : Trim(length)
        \/ \E lag \in -MaxId..MaxId : Info(lag)
        \/ \E c \in Consumer : \/ History(c) \/ ClaimAll(c) \/ DeleteConsumer(c)
                               \/ \E count \in 1..2 : Read(c, count)
                               \/ \E id \in 1..last : Claim(c, id)
\* A model file puts this in the place of IsLag, to search past its bugs.
AnyLag(lag) == TRUE
====
