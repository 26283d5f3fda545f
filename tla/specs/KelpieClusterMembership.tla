---------------------- MODULE KelpieClusterMembership ----------------------
(***************************************************************************)
(* Who belongs to the cluster, and who may change that.                    *)
(*                                                                         *)
(* The store holds a session row and a member row per node, the view       *)
(* (number and members), and the row `cluster/primary'.  Being elected is  *)
(* acquiring that row, and its fencing token is the term.  Views change    *)
(* only by commands of the primary: transactions that compare the term and *)
(* the number of the view they start from.  A command may land late, long  *)
(* after its sender ceased to be primary.  Nobody counts nodes.            *)
(*                                                                         *)
(* A transaction is one step of the store, and what its sender learns from *)
(* the answer is another; in between both may go on.  Commands are on      *)
(* their way as messages.  Of the other transactions only what they        *)
(* compare is here: KelpieLease has their messages.  A process that dies   *)
(* is followed by one that opens the session as a new incarnation.  Units  *)
(* and the reading of clocks are KelpieLease's.  Guards read the node's    *)
(* own variables, a command or the store.                                  *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Sequences

CONSTANTS
    Nodes,
    NoPrimary,       \* the holder of a free cluster/primary
    TtlMs,
    RhoPerThousand

ASSUME /\ NoPrimary \notin Nodes
       /\ RhoPerThousand \in 0..999

\* Switches, as in KelpieLease.
OwnClocks == FALSE
MixedTtls == FALSE
ASSUME OwnClocks \in BOOLEAN
ASSUME MixedTtls \in BOOLEAN
ASSUME IF MixedTtls
       THEN \A n \in Nodes : TtlMs[n][1].from = 0 /\ \A i \in DOMAIN TtlMs[n] : TtlMs[n][i].ms \in Nat \ {0}
       ELSE TtlMs \in Nat \ {0}

VARIABLES
    clock,            \* world: true time, ms
    nodeClocks,       \* node: [Nodes -> Int], thousandths of ms
    deadline,         \* memory: until when the process believes in its session
    primaryTerm,      \* memory: the term that it was elected for, 0 for none
    membershipView,   \* memory: the view as it last read it
    observed,         \* memory: the last session version seen of each node, and when
    commands,         \* network: commands of primaries on their way to the store
    sessions,         \* store: [incarnation, version] of each node; when it was sent, by its own clock, only it knows
    primary,          \* store: cluster/primary; the term survives its holders
    views,            \* store: members of each view, by number, and the term that made it; the last one is in force
    nodeState,        \* store: the member row of each node
    hosting           \* store: whether a node has actors

worldVars  == <<clock, nodeClocks>>
memoryVars == <<deadline, primaryTerm, membershipView, observed>>
memberVars == <<views, nodeState, hosting>>
vars == <<clock, nodeClocks, deadline, primaryTerm, membershipView, observed, commands,
          sessions, primary, views, nodeState, hosting>>

-----------------------------------------------------------------------------
\* What a node computes from its own variables.

Reading(n) == nodeClocks[n] \div 1000
Shortened(ttl)  == (ttl * (1000 - RhoPerThousand)) \div 1000
Lengthened(ttl) == (ttl * (1000 + RhoPerThousand) + 999) \div 1000
HolderMs  == Shortened(TtlMs)
ClaimerMs == Lengthened(TtlMs)

\* Both use the TTL that this version of n's session row states.
RowTtlMs(n, version) ==
    LET stated == TtlMs[n]
        IsLast(i) == \A j \in DOMAIN stated : stated[j].from <= version <=> j <= i
    IN stated[CHOOSE i \in DOMAIN stated : IsLast(i)].ms
HolderMsOf(n, version)  == IF MixedTtls THEN Shortened(RowTtlMs(n, version)) ELSE HolderMs
ClaimerMsOf(n, version) == IF MixedTtls THEN Lengthened(RowTtlMs(n, version)) ELSE ClaimerMs

SessionLive(n) == Reading(n) < deadline[n]
BelievesPrimary(n) == SessionLive(n) /\ primaryTerm[n] > 0

Waited(n, m) == /\ observed[n][m].version > 0
                /\ Reading(n) - observed[n][m].at > ClaimerMsOf(m, observed[n][m].version)

\* Silence is a reason to look, and to place nothing there. It is no reason to evict.
MayEvict(n, m) == Waited(n, m)

NoView == [number |-> 0, members |-> {}]
NothingObserved == [m \in Nodes |-> [version |-> 0, at |-> 0]]

\* The view in force.
view == IF views = <<>> THEN [number |-> 0, members |-> {}, term |-> 0]
        ELSE [number |-> Len(views), members |-> views[Len(views)].members, term |-> views[Len(views)].term]

Init ==
    /\ clock = 0
    /\ nodeClocks = [n \in Nodes |-> 0]
    /\ deadline = [n \in Nodes |-> 0]
    /\ primaryTerm = [n \in Nodes |-> 0]
    /\ membershipView = [n \in Nodes |-> NoView]
    /\ observed = [n \in Nodes |-> NothingObserved]
    /\ commands = {}
    /\ sessions = [n \in Nodes |-> [incarnation |-> 0, version |-> 0, sentAt |-> 0]]
    /\ primary = [holder |-> NoPrimary, incarnation |-> 0, term |-> 0]
    /\ views = <<>>
    /\ nodeState = [n \in Nodes |-> "Left"]
    /\ hosting = [n \in Nodes |-> FALSE]

-----------------------------------------------------------------------------
\* Sessions. A transaction was sent before it lands.

SendTimes(n) == sessions[n].sentAt..Reading(n)

\* By a process that knows nothing. Whatever its predecessor still has on its way is refused from here on,
\* but for commands: they compare the term.
OpenSession(n) ==
    /\ \E sentAt \in SendTimes(n) :
          sessions' = [sessions EXCEPT ![n].incarnation = @ + 1, ![n].version = @ + 1, ![n].sentAt = sentAt]
    /\ deadline' = [deadline EXCEPT ![n] = 0]
    /\ primaryTerm' = [primaryTerm EXCEPT ![n] = 0]
    /\ membershipView' = [membershipView EXCEPT ![n] = NoView]
    /\ observed' = [observed EXCEPT ![n] = NothingObserved]
    /\ UNCHANGED <<worldVars, commands, primary, memberVars>>

RenewSession(n) ==
    /\ sessions[n].incarnation > 0
    /\ \E sentAt \in SendTimes(n) :
          sessions' = [sessions EXCEPT ![n].version = @ + 1, ![n].sentAt = sentAt]
    /\ UNCHANGED <<worldVars, memoryVars, commands, primary, memberVars>>

\* The deadline counts from the send. A session that lapsed has lost the primary's lease.
LearnSession(n) ==
    /\ sessions[n].incarnation > 0
    /\ deadline' = [deadline EXCEPT ![n] = sessions[n].sentAt + HolderMsOf(n, sessions[n].version)]
    /\ primaryTerm' = [primaryTerm EXCEPT ![n] = IF SessionLive(n) THEN @ ELSE 0]
    /\ UNCHANGED <<worldVars, membershipView, observed, commands, sessions, primary, memberVars>>

\* The answer may be old; the wait starts when it is processed.
ObserveSession(n, m) ==
    /\ \E version \in (observed[n][m].version + 1)..sessions[m].version :
          observed' = [observed EXCEPT ![n][m] = [version |-> version, at |-> Reading(n)]]
    /\ UNCHANGED <<worldVars, deadline, primaryTerm, membershipView, commands, sessions, primary, memberVars>>

-----------------------------------------------------------------------------
\* The primary.

\* The row is free, or its holder's process is no more, or the holder's session stood still for
\* longer than it can have believed in it.
Grantable(n) ==
    IF primary.holder \in {NoPrimary, n} THEN TRUE
    ELSE LET m == primary.holder
         IN \/ primary.incarnation # sessions[m].incarnation
            \/ Waited(n, m) /\ observed[n][m].version = sessions[m].version

\* When a node asks for the row. Nothing changes before the transaction lands, which may be after the session.
AskToLead(n) ==
    /\ SessionLive(n)
    /\ primaryTerm[n] = 0
    /\ UNCHANGED vars

ElectPrimary(n) ==
    /\ primaryTerm[n] = 0
    /\ nodeState[n] = "Active"
    /\ Grantable(n)
    /\ primary' = [holder |-> n, incarnation |-> sessions[n].incarnation, term |-> primary.term + 1]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, memberVars>>

LearnElected(n) ==
    /\ SessionLive(n)
    /\ primary.holder = n /\ primary.incarnation = sessions[n].incarnation
    /\ primaryTerm' = [primaryTerm EXCEPT ![n] = primary.term]
    /\ UNCHANGED <<worldVars, deadline, membershipView, observed, commands, sessions, primary, memberVars>>

\* It stops first, and gives up the row then.
PrimaryStepDown(n) ==
    /\ primaryTerm[n] > 0
    /\ primaryTerm' = [primaryTerm EXCEPT ![n] = 0]
    /\ UNCHANGED <<worldVars, deadline, membershipView, observed, commands, sessions, primary, memberVars>>

\* The row still names who believes in it no longer. The term stays.
GivenUp(n) == primary.holder = n /\ primaryTerm[n] # primary.term

FreePrimary(n) ==
    /\ GivenUp(n)
    /\ primary' = [primary EXCEPT !.holder = NoPrimary, !.incarnation = 0]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, memberVars>>

\* A command says who, for which term and from which view. The transaction compares both. Nothing but
\* a command ends what it answers, so that the row of the node that it is about need not be compared. A primary sends
\* no two at one reading of its clock.
Command(p, change, subject, version) ==
    commands' = commands \cup
        {[node |-> p, sentAt |-> Reading(p), term |-> primaryTerm[p], number |-> membershipView[p].number,
          change |-> change, subject |-> subject, version |-> version,
          members |-> IF change = "admit" THEN membershipView[p].members \cup {subject}
                      ELSE membershipView[p].members \ {subject}]}

\* Who has been silent for as long as a session lasts would be evicted next.
RequestAdmission(p, n) ==
    /\ BelievesPrimary(p)
    /\ n \notin membershipView[p].members
    /\ ~Waited(p, n)
    /\ Command(p, "admit", n, 0)
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary, memberVars>>

RequestRemoval(p, n) ==
    /\ BelievesPrimary(p)
    /\ n \in membershipView[p].members
    /\ Command(p, "remove", n, 0)
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary, memberVars>>

RequestEviction(p, n) ==
    /\ BelievesPrimary(p)
    /\ n \in membershipView[p].members
    /\ MayEvict(p, n)
    /\ Command(p, "evict", n, observed[p][n].version)
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary, memberVars>>

-----------------------------------------------------------------------------
\* The store: commands of the primary, at their commit.

TermHolds(command) == command.term = primary.term /\ command.node = primary.holder
NumberHolds(command) == command.number = view.number

MayAdmit(n) == nodeState[n] = "Joining"
MayRemove(n) == nodeState[n] = "Leaving" /\ ~hosting[n]

Install(command, state) ==
    /\ views' = Append(views, [members |-> command.members, term |-> command.term])
    /\ nodeState' = [nodeState EXCEPT ![command.subject] = state]

AdmitNode(n) ==
    /\ \E command \in commands :
          /\ command.change = "admit" /\ command.subject = n
          /\ TermHolds(command)
          /\ NumberHolds(command)
          /\ MayAdmit(n)
          /\ Install(command, "Admitted")
          /\ commands' = commands \ {command}
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary, hosting>>

NodeLeaveComplete(n) ==
    /\ \E command \in commands :
          /\ command.change = "remove" /\ command.subject = n
          /\ TermHolds(command)
          /\ NumberHolds(command)
          /\ MayRemove(n)
          /\ Install(command, "Left")
          /\ commands' = commands \ {command}
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary, hosting>>

\* Its actors are for others to claim.
MarkNodeFailed(n) ==
    /\ \E command \in commands :
          /\ command.change = "evict" /\ command.subject = n
          /\ TermHolds(command)
          /\ NumberHolds(command)
          /\ command.version = sessions[n].version
          /\ Install(command, "Failed")
          /\ commands' = commands \ {command}
    /\ hosting' = [hosting EXCEPT ![n] = FALSE]
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary>>

-----------------------------------------------------------------------------
\* What a node does about its own membership: transactions on its own row.

\* Only with the flag for it, and only while the store has no cluster.
Bootstrap(n) ==
    /\ views = <<>>
    /\ views' = <<[members |-> {n}, term |-> 0]>>
    /\ nodeState' = [nodeState EXCEPT ![n] = "Admitted"]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, hosting>>

NodeJoin(n) ==
    /\ views # <<>>
    /\ nodeState[n] \in {"Left", "Failed"}
    /\ nodeState' = [nodeState EXCEPT ![n] = "Joining"]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, views, hosting>>

\* The answer may be older than the view in force.
ReadView(n) ==
    /\ \E number \in (membershipView[n].number + 1)..Len(views) :
          membershipView' = [membershipView EXCEPT ![n] = [number |-> number, members |-> views[number].members]]
    /\ UNCHANGED <<worldVars, deadline, primaryTerm, observed, commands, sessions, primary, memberVars>>

\* Active once it knows a view that it is in.
NodeJoinComplete(n) ==
    /\ nodeState[n] = "Admitted"
    /\ n \in membershipView[n].members
    /\ nodeState' = [nodeState EXCEPT ![n] = "Active"]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, views, hosting>>

\* What a primary has on its way may still take effect while the row names it.
HasResigned(n) == primary.holder # n

\* Who could be elected when n is gone.
Heirs(n) == {m \in Nodes \ {n} : nodeState[m] = "Active"}

\* When a node asks to leave: it knows of another member, and has heard of it.
AskToLeave(n, heir) ==
    /\ heir \in membershipView[n].members
    /\ ~Waited(n, heir)
    /\ UNCHANGED vars

\* Leaving begins with the drain. A primary that leaves resigns first, and the last one that could be elected stays.
NodeLeave(n) ==
    /\ nodeState[n] = "Active"
    /\ primaryTerm[n] = 0
    /\ HasResigned(n)
    /\ Heirs(n) # {}
    /\ nodeState' = [nodeState EXCEPT ![n] = "Leaving"]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, views, hosting>>

\* A claim compares the member row.
ClaimActors(n) ==
    /\ nodeState[n] = "Active"
    /\ ~hosting[n]
    /\ hosting' = [hosting EXCEPT ![n] = TRUE]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, views, nodeState>>

Drain(n) ==
    /\ nodeState[n] = "Leaving"
    /\ hosting[n]
    /\ hosting' = [hosting EXCEPT ![n] = FALSE]
    /\ UNCHANGED <<worldVars, memoryVars, commands, sessions, primary, views, nodeState>>

-----------------------------------------------------------------------------
\* The environment. A process that only stands still takes no step.

Times == Nat
Advances(d) == IF OwnClocks THEN Nat ELSE (d * (1000 - RhoPerThousand))..(d * (1000 + RhoPerThousand))
ClockReadings(d) == Int

AdvanceClock(t) ==
    /\ t > clock
    /\ clock' = t
    /\ nodeClocks' \in {f \in [Nodes -> ClockReadings(t - clock)] :
                           \A n \in Nodes : f[n] - nodeClocks[n] \in Advances(t - clock)}
    /\ UNCHANGED <<memoryVars, commands, sessions, primary, memberVars>>

\* Lost, or refused by the store.
DropMessage(command) ==
    /\ command \in commands
    /\ commands' = commands \ {command}
    /\ UNCHANGED <<worldVars, memoryVars, sessions, primary, memberVars>>

Next ==
    \/ \E t \in Times : AdvanceClock(t)
    \/ \E command \in commands : DropMessage(command)
    \/ \E n \in Nodes :
          \/ OpenSession(n) \/ RenewSession(n) \/ LearnSession(n)
          \/ AskToLead(n) \/ ElectPrimary(n) \/ LearnElected(n) \/ PrimaryStepDown(n) \/ FreePrimary(n)
          \/ AdmitNode(n) \/ NodeLeaveComplete(n) \/ MarkNodeFailed(n)
          \/ Bootstrap(n) \/ NodeJoin(n) \/ ReadView(n) \/ NodeJoinComplete(n) \/ NodeLeave(n)
          \/ ClaimActors(n) \/ Drain(n)
          \/ \E m \in Nodes \ {n} :
                \/ ObserveSession(n, m) \/ RequestAdmission(n, m) \/ RequestRemoval(n, m) \/ RequestEviction(n, m)
                \/ AskToLeave(n, m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* What must hold in every state.

States == {"Left", "Joining", "Admitted", "Active", "Leaving", "Failed"}

\* A switch, as in KelpieLease.
ClocksBeyondRho == FALSE
ASSUME ClocksBeyondRho \in BOOLEAN

\* The assumption about the world: no clock has left the cone around true time.
ClockRateBound ==
    /\ ~ClocksBeyondRho
    /\ \A n \in IF OwnClocks THEN {} ELSE Nodes :
          /\ nodeClocks[n] >= clock * (1000 - RhoPerThousand)
          /\ nodeClocks[n] <= clock * (1000 + RhoPerThousand)

TypeOK ==
    /\ clock \in Nat
    /\ nodeClocks \in [Nodes -> Nat]
    /\ deadline \in [Nodes -> Nat]
    /\ primaryTerm \in [Nodes -> Nat]
    /\ membershipView \in [Nodes -> [number : Nat, members : SUBSET Nodes]]
    /\ observed \in [Nodes -> [Nodes -> [version : Nat, at : Nat]]]
    /\ commands \subseteq [node : Nodes, sentAt : Nat, term : Nat, number : Nat, change : {"admit", "remove", "evict"},
                           subject : Nodes, version : Nat, members : SUBSET Nodes]
    /\ sessions \in [Nodes -> [incarnation : Nat, version : Nat, sentAt : Nat]]
    /\ primary \in [holder : Nodes \cup {NoPrimary}, incarnation : Nat, term : Nat]
    /\ views \in Seq([members : SUBSET Nodes, term : Nat])
    /\ nodeState \in [Nodes -> States]
    /\ hosting \in [Nodes -> BOOLEAN]

\* At most one node believes that it is the primary: the old one stops before another can win.
NoSplitBrain ==
    \A n, m \in Nodes : BelievesPrimary(n) /\ BelievesPrimary(m) => n = m

\* A term has one winner, also among those that believe no longer.
ElectionSafety ==
    \A n, m \in Nodes : primaryTerm[n] > 0 /\ primaryTerm[n] = primaryTerm[m] => n = m

\* Two views of one number are one view, wherever they are kept.
MembershipConsistency ==
    \A n \in Nodes : membershipView[n].number > 0 => membershipView[n].members = views[membershipView[n].number].members

\* Rows and view change together: there is no member that only one of them knows.
JoinAtomicity ==
    view.members = {n \in Nodes : nodeState[n] \in {"Admitted", "Active", "Leaving"}}

\* Who has actors is a member, and was drained before it left.
HostsAreMembers ==
    \A n \in Nodes : hosting[n] => nodeState[n] \in {"Active", "Leaving"}

\* Whoever the row names can lead, so that its commands are a member's.
PrimaryIsActive ==
    primary.holder # NoPrimary => nodeState[primary.holder] = "Active"

\* A cluster that was founded can always have a primary: without one nobody is admitted any more.
SomebodyStays ==
    views # <<>> => \E n \in Nodes : nodeState[n] \in {"Admitted", "Active"}

\* What must hold in every step.

\* No command takes effect once a later primary was elected.
CommandFencing ==
    [][views' # views => view'.term = primary.term]_vars

TermMonotonic ==
    [][primary'.term >= primary.term]_vars

\* Nobody is evicted while it believes in its session.
EvictedAreExpired ==
    [][\A n \in Nodes : nodeState[n] # "Failed" /\ nodeState'[n] = "Failed" => ~SessionLive(n)]_vars

\* Nobody serves before it knows a view that it is in.
ActiveKnowsView ==
    [][\A n \in Nodes : nodeState[n] # "Active" /\ nodeState'[n] = "Active" => n \in membershipView[n].members]_vars

-----------------------------------------------------------------------------
\* For exploration only: a configuration puts ModelTimes for Times, ModelClockReadings for
\* ClockReadings and ModelSendTimes for SendTimes, sets the numbers, and names StateConstraint. No
\* guard reads any of this.

ModelTimes == {3}
ModelRates == {1000 - RhoPerThousand, 1000 + RhoPerThousand}
ModelClockReadings(d) == {nodeClocks[n] + d * rate : n \in Nodes, rate \in ModelRates}
ModelSendTimes(n) == {Reading(n)}

MaxCommands == 1
MaxIncarnation == 1
MaxRenewals == 3         \* of all sessions together, openings included
MaxTerm == 2
MaxNumber == 2           \* of the view
MinSpread == 1           \* between two clocks, once time has passed
Founders == Nodes
Hosts == Nodes
Leavers == Nodes

\* A command that can change nothing any more.
Spent(command) == command.number # view.number

RECURSIVE Sum(_, _)
Sum(f, over) == IF over = {} THEN 0 ELSE LET one == CHOOSE x \in over : TRUE IN f[one] + Sum(f, over \ {one})

StateConstraint ==
    /\ Cardinality(commands) <= MaxCommands
    /\ \A command \in commands : ~Spent(command)
    /\ \A n \in Nodes : sessions[n].incarnation <= MaxIncarnation
    /\ Sum([n \in Nodes |-> sessions[n].version], Nodes) <= MaxRenewals
    /\ primary.term <= MaxTerm
    /\ view.number <= MaxNumber
    /\ \A n \in Nodes : hosting[n] => n \in Hosts
    /\ \A n \in Nodes : nodeState[n] = "Leaving" => n \in Leavers
    /\ \A command \in commands : command.change = "remove" => command.subject \in Leavers
    /\ view.number = 1 => view.members \subseteq Founders
    /\ primary.term = 0 => \A n \in Nodes : sessions[n].version > 0 => n \in Founders   \* the others come later
    /\ clock > 0 => view.number = MaxNumber /\ \E n, m \in Nodes : nodeClocks[n] - nodeClocks[m] >= MinSpread
=============================================================================
