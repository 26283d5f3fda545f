------------------------------- MODULE LogMap -------------------------------
(* One node's log. The original chooses its own keys, so each of our keys  *)
(* borrows one of its clients, which may have one entry.                   *)
EXTENDS KelpieWAL, Bridges
VARIABLES calls,    \* the call of each entry, by id
          accepted, \* ids of the entries that were acknowledged
          omitted   \* crashes that the original does not see

LogFields == <<>>
LogInit == invented = 0 /\ omitted = 0 /\ calls = <<>> /\ accepted = {}
Slots == 1..MaxEntries

Entries == {wal[i] : i \in DOMAIN wal}
Ids(entries) == {e.id : e \in entries}
Open(entries) == {e \in entries : e.status = "Pending"}
Own == {e \in Entries : calls[e.id] = event.call}
Slot == LET same == {e \in Entries : calls[e.id].key = event.call.key}
        IN IF same # {} THEN Some(same).client ELSE Some(Slots \ {e.client : e \in Entries})
Resume == When(recovering, CompleteRecovery)
Remove(e) == Cleanup /\ Ids(Entries') = Ids(Entries) \ {e.id}
Lost == {e \in Entries : \A i \in DOMAIN event.found : event.found[i] # calls[e.id]}

Mapping ==
  \/ Is("Execute") /\ When(Own # {}, CompleteOperation(Some(Own).id))
  \/ /\ Is("AppendToWal") /\ (Resume \cdot AppendToWal(Slot, "SendMessage", 1))
     /\ calls' = (nextEntryId :> event.call) @@ [id \in Ids(Entries) |-> calls[id]]
  \/ Is("SayAccepted") /\ Own # {} /\ accepted' = (accepted \cap Ids(Entries)) \cup Ids(Own) /\ UNCHANGED vars
  \/ Is("CompleteOperation") /\ When(Open(Own) # {}, FailOperation(Some(Open(Own)).id))
  \/ Is("Cleanup") /\ wal # <<>> /\ (Resume \cdot Remove(wal[1]))
  \* Our node accepts calls before those that it found are decided, which the original forbids.
  \/ /\ Is("ScanLog") /\ Lost = {}
     /\ When(~recovering /\ PendingEntries = {}, Crash \cdot StartRecovery)
     /\ omitted' = omitted + One(PendingEntries # {})

\* The original has no sync, so a record that was never acknowledged is lost as a failed operation.
Hidden == [FailOperation |-> 1000, Cleanup |-> 1000, CompleteRecovery |-> 1]
HiddenStep ==
  /\ Is("ScanLog") /\ Lost # {}
  /\ IF recovering THEN CompleteRecovery
     ELSE IF Open(Lost) # {} THEN Some(Open(Lost)).id \notin accepted /\ FailOperation(Some(Open(Lost)).id)
     ELSE Remove(Some(Lost))
=============================================================================
