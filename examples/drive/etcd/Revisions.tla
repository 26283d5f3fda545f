---- MODULE Revisions ----
\* The keys of one etcd server: revisions, compaction, leases and transactions. Lease 0 is no lease.
EXTENDS Naturals, Sequences
CONSTANTS Key, Lease
VARIABLES history,  \* the store at each revision
          compacted, leases, reply
Absent == [create |-> 0, mod |-> 0, version |-> 0, lease |-> 0]
Init == /\ history = <<[k \in Key |-> Absent]>> /\ compacted = 0 /\ leases = {}
        /\ reply = [result |-> "ok", revision |-> 1, keys |-> {}]
Now == history[Len(history)]
Written(rows, k, lease) ==
    [rows EXCEPT ![k] = [create |-> IF @ = Absent THEN Len(history) + 1 ELSE @.create, mod |-> Len(history) + 1,
                         version |-> @.version + 1, lease |-> lease]]
Deleted(rows, keys) == [k \in Key |-> IF k \in keys THEN Absent ELSE rows[k]]
Listed(rows) == {<<k, rows[k]>> : k \in {k \in Key : rows[k] # Absent}}
\* A request that changes keys makes one revision. The reply has the revision after the request, and the keys of `shown`.
Answer(result, rows, shown) == /\ history' = IF rows = Now THEN history ELSE Append(history, rows)
                               /\ reply' = [result |-> result, revision |-> Len(history'), keys |-> Listed(shown)]
Change(result, rows) == Answer(result, rows, rows) /\ UNCHANGED <<compacted, leases>>
Fail(error) == Change(error, Now)
IsMissing(lease) == lease \notin leases \cup {0}

Put(k, lease) == IF IsMissing(lease) THEN Fail("requested lease not found") ELSE Change("ok", Written(Now, k, lease))
PutKeepingLease(k) == IF Now[k] = Absent THEN Fail("key not found") ELSE Change("ok", Written(Now, k, Now[k].lease))
Delete(k) == Change("ok", Deleted(Now, {k}))
\* One transaction: if the field of k is greater than n, it deletes k and puts the other key; otherwise it puts k.
Move(k, field, n, other, lease) ==
    IF Now[k][field] <= n THEN Change("else", Written(Now, k, 0))
    ELSE IF IsMissing(lease) THEN Fail("requested lease not found")
    ELSE Change("ok", Written(Deleted(Now, {k}), other, lease))
Grant(lease) == IF lease \in leases THEN Fail("lease already exists")
                ELSE leases' = leases \cup {lease} /\ Answer("ok", Now, Now) /\ UNCHANGED compacted
Attached(lease) == {k \in Key : Now[k].lease = lease}
Revoke(lease) == LET rows == Deleted(Now, Attached(lease)) IN
                 IF lease \notin leases THEN Fail("requested lease not found")
                 ELSE leases' = leases \ {lease} /\ Answer("ok", rows, rows) /\ UNCHANGED compacted
TimeToLive(lease, keys) == keys = Attached(lease) /\ Change(IF lease \in leases THEN "ok" ELSE "expired", Now)
Range(revision) ==
    CASE revision > Len(history) -> Fail("required revision is a future revision")
      [] revision < compacted -> Fail("required revision has been compacted")
      [] OTHER -> Answer("ok", Now, history[revision]) /\ UNCHANGED <<compacted, leases>>
Compact(revision) ==
    CASE revision > Len(history) -> Fail("required revision is a future revision")
      [] revision <= compacted -> Fail("required revision has been compacted")
      [] OTHER -> compacted' = revision /\ Answer("ok", Now, Now) /\ UNCHANGED leases

Next == \/ \E k \in Key : \/ PutKeepingLease(k) \/ Delete(k)
                          \/ \E lease \in Lease \cup {0} :
                                \/ Put(k, lease)
                                \/ \E field \in {"create", "mod", "version"}, n \in {0, 1, Len(history) - 1},
                                      other \in Key \ {k} : Move(k, field, n, other, lease)
        \/ \E lease \in Lease : Grant(lease) \/ Revoke(lease) \/ \E keys \in SUBSET Key : TimeToLive(lease, keys)
        \/ \E revision \in 1..(Len(history) + 1) : Range(revision) \/ Compact(revision)
====
