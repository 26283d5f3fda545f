-------------------------- MODULE KelpieNodeOutside --------------------------
(***************************************************************************)
(* What `torture' sees of a real process from outside: the programs that   *)
(* it runs for tool calls, whether it serves from defective data, and the  *)
(* order in which it writes, renames and syncs its files.                  *)
(*                                                                         *)
(* The events come in groups, and not in the order of time: the requests   *)
(* that the nodes recorded, then what the programs recorded, and then the  *)
(* replies that the nodes recorded.  Intents and values are digests.       *)
(***************************************************************************)
EXTENDS Naturals, Sequences, TLC

VARIABLES
    unstarted,   \* process: by request, how often it was made and has not started a program
    printed,     \* network: the output of each program that was about to exit with 0
    absences,    \* network: by actor and call, the answers "absent" that no node has received
    unsynced     \* store: the files with a write, and the folders with a rename, since their last sync

vars == <<unstarted, printed, absences, unsynced>>

Requests == [actor : STRING, call : Nat, token : Nat, isQuery : BOOLEAN, intent : Nat]
Unstarted(request) == IF request \in DOMAIN unstarted THEN unstarted[request] ELSE 0

Init == unstarted = [x \in {} |-> 0] /\ printed = {} /\ absences = [x \in {} |-> 0] /\ unsynced = {}

RequestTool(request) ==
    /\ unstarted' = (request :> Unstarted(request) + 1) @@ unstarted
    /\ UNCHANGED <<printed, absences, unsynced>>

\* A request starts at most one program, which gets its token, its tool and its argument.
WasRequested(request) == Unstarted(request) > 0

StartProgram(request) ==
    /\ WasRequested(request)
    /\ unstarted' = [unstarted EXCEPT ![request] = @ - 1]
    /\ UNCHANGED <<printed, absences, unsynced>>

KillProgram(a, lifetimeMs, timeoutMs) ==
    /\ lifetimeMs >= timeoutMs
    /\ UNCHANGED vars

\* A child of a program acts after the program's time is up.  A node that is dead or paused cannot prevent that.  But a
\* node that has killed the program, or has made the activation's next request, must have killed the child.
ActLate(a, call, isProgramKilled, hasNodeGoneOn) ==
    /\ ~isProgramKilled
    /\ ~hasNodeGoneOn
    /\ UNCHANGED vars

Succeed(a, call, value) ==
    /\ printed' = printed \cup {<<a, call, value>>}
    /\ UNCHANGED <<unstarted, absences, unsynced>>

IsOutputOfSuccess(a, call, value) == <<a, call, value>> \in printed

ReceiveValue(a, call, value) == IsOutputOfSuccess(a, call, value) /\ UNCHANGED vars

Absences(a, call) == IF <<a, call>> \in DOMAIN absences THEN absences[<<a, call>>] ELSE 0

AnswerAbsent(a, call) ==
    /\ absences' = (<<a, call>> :> Absences(a, call) + 1) @@ absences
    /\ UNCHANGED <<unstarted, printed, unsynced>>

\* A query that hangs or crashes has not answered, whatever it has printed.
WasAnsweredAbsent(a, call) == Absences(a, call) > 0

ReceiveAbsent(a, call) ==
    /\ WasAnsweredAbsent(a, call)
    /\ absences' = [absences EXCEPT ![<<a, call>>] = @ - 1]
    /\ UNCHANGED <<unstarted, printed, unsynced>>

\* A process either serves or refuses to.  `defect' says what is wrong with its data.
StartNode(defect, serves) ==
    /\ serves <=> defect = "none"
    /\ unsynced' = {}
    /\ UNCHANGED <<unstarted, printed, absences>>

\* A client has lost its node, and its next address is of another cluster.  That cluster does not know which ids were
\* executed, and has other actors under the same names.
FailOverToOtherCluster(isCallTaken) == ~isCallTaken /\ UNCHANGED vars

\* The files of the process that started last.  A path is a sequence of names.  A rename publishes a file, and what the
\* process does next in that folder, or below it, relies on the new name.  So a power loss must not undo the rename.
RenamesAreSynced(path) == \A length \in 1..(Len(path) - 1) : SubSeq(path, 1, length) \notin unsynced
ContentIsSynced(path) == path \notin unsynced
SetUnsynced(paths) == unsynced' = paths /\ UNCHANGED <<unstarted, printed, absences>>

WriteFile(path) == RenamesAreSynced(path) /\ SetUnsynced(unsynced \cup {path})
RemoveFile(path) == RenamesAreSynced(path) /\ SetUnsynced(unsynced \ {path})
SyncPath(path) == SetUnsynced(unsynced \ {path})

RenameFile(path) ==
    /\ ContentIsSynced(path)
    /\ RenamesAreSynced(path)
    /\ SetUnsynced(unsynced \cup {SubSeq(path, 1, Len(path) - 1)})

\* `path' is a log of the store.  Whatever else is in their batch, commits are synced before they are acknowledged.
WriteCommits(path) == SetUnsynced(unsynced \cup {path})
AcknowledgeCommits(path) == ContentIsSynced(path) /\ UNCHANGED vars

Next ==
    \/ \E request \in Requests : RequestTool(request) \/ StartProgram(request)
    \/ \E a \in STRING :
          \/ \E lifetimeMs \in Nat, timeoutMs \in Nat : KillProgram(a, lifetimeMs, timeoutMs)
          \/ \E call \in Nat :
                \/ \E value \in Nat : Succeed(a, call, value) \/ ReceiveValue(a, call, value)
                \/ AnswerAbsent(a, call) \/ ReceiveAbsent(a, call)
                \/ \E isProgramKilled \in BOOLEAN, hasNodeGoneOn \in BOOLEAN :
                      ActLate(a, call, isProgramKilled, hasNodeGoneOn)
    \/ \E defect \in STRING, serves \in BOOLEAN : StartNode(defect, serves)
    \/ \E isCallTaken \in BOOLEAN : FailOverToOtherCluster(isCallTaken)
    \/ \E path \in Seq(STRING) :
          \/ WriteFile(path) \/ RemoveFile(path) \/ SyncPath(path) \/ RenameFile(path)
          \/ WriteCommits(path) \/ AcknowledgeCommits(path)

Spec == Init /\ [][Next]_vars
=============================================================================
