------------------------------ MODULE Recovery ------------------------------
(***************************************************************************)
(* How the Redis store keeps one lock across failovers and restarts.       *)
(*                                                                         *)
(* A master has a gate: a key that is not replicated, with an epoch and a  *)
(* state, open or in recovery.  It refuses commands of other epochs.  A    *)
(* heartbeat that finds no gate starts a higher epoch and marks every      *)
(* instance in the roster as pending.  The gate opens when all of them     *)
(* have reclaimed their grants, or when the grace period ends.             *)
(*                                                                         *)
(* A server becomes a master with an arbitrarily old copy of another one,  *)
(* or empty.  Old masters keep running, and a command may reach any        *)
(* master.  Responses may be late or lost.  There is no clock: a grant may *)
(* end at any time (release, expiry, end of holdAtLeast), and each server  *)
(* and its owner forget it independently, at any later time.               *)
(*                                                                         *)
(* A snapshot contains the gate, and a starting or paused instance opens a *)
(* server that has none.  Such a server grants locks until the heartbeat of*)
(* an instance that can tell.  Grants in that window may have a second     *)
(* holder, who must find out.                                              *)
(*                                                                         *)
(* The properties depend on three assumptions:                             *)
(*   A1  A new master knows every live instance, from its data or a peer.  *)
(*   A2  Every live instance reclaims within the grace period.             *)
(*   A3  Every live instance leaves an old master before a lease that is   *)
(*       renewed elsewhere expires there.                                  *)
(*                                                                         *)
(* The code is in heartbeat.lua, gate.lua and reclaim.lua, and in the      *)
(* classes MembershipState and Reclaim.  README.md next to this file       *)
(* explains how to run the model and what it leaves out.                   *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS
    Instances,    \* the application instances
    Readers,      \* the instances that acquire the lock in shared mode
    MaxServers,   \* how many masters there are at most, including the first
    MaxEpoch,     \* the highest epoch
    MaxToken,     \* how many grants are made at most
    MaxDead,      \* how many instances crash at most
    MaxExpiries,  \* how often a gate expires on a running master at most
    Late,         \* whether heartbeats and reclaims may arrive after later commands of the same epoch
    Info,         \* whether servers tell their identity
    Events,       \* what else happens: a subset of {"join", "leave", "freeze", "pause", "snapshot", "batches", "large"}
    Bugs          \* planted bugs and removed assumptions, a set of strings

VARIABLES
    srv,          \* the masters, in the order of their promotion; the index is the replication id
    inst,         \* the state of each instance
    copy,         \* the data of the replica that is promoted next
    live,         \* the grants that have not ended
    tokens,       \* the last fencing token; tokens rise across masters
    epochs,       \* the epochs that have been used
    dead,         \* the instances that have crashed or left
    expiries      \* how often a gate has expired

vars == <<srv, inst, copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
Bug(name) == name \in Bugs

Alive == Instances \ dead
(* The phases of MembershipState.  There, an instance sees the state of the gate one heartbeat later. *)
Phase(i) == IF inst[i].epoch = 0 THEN "STARTING"
            ELSE IF inst[i].todo # {} \/ inst[i].more THEN "RECLAIMING"
            ELSE IF srv[inst[i].server].gate.open THEN "OPEN" ELSE "WAITING"
Joined == {i \in Alive : Phase(i) # "STARTING"}
Conflict(g, h) == g # h /\ ~(g.owner \in Readers /\ h.owner \in Readers)

(* What matters only for some events is not recorded otherwise, which saves states. *)
For(events, set) == IF events \cap Events # {} THEN set ELSE {}

(* The instances that replicas and peers know about: by A1, all of them. *)
Known == IF Bug("no-A1") THEN Instances \ {CHOOSE i \in Instances : TRUE} ELSE Instances

(* A large roster is reported as one member that never reclaims.  The limit is one below the number of *)
(* instances, so that the fleet crosses it when an instance joins or leaves.                           *)
Unlisted == "unlisted"
IsLarge(roster) == "large" \in Events /\ (roster = Instances \/ Unlisted \in roster)
ListMembers(roster) == IF IsLarge(roster) THEN {Unlisted} ELSE roster

NoGate == [epoch |-> 0, open |-> FALSE]
FirstGate == [epoch |-> 1, open |-> TRUE]

Empty == [gate      |-> NoGate,
          replica   |-> FALSE,   \* whether the gate's key has the placeholder that replicas get
          backup    |-> NoGate,  \* the last value of the gate, in a key that outlives it
          roster    |-> {},      \* the registered instances
          pending   |-> {},      \* those that have yet to reclaim
          heard     |-> {},      \* those whose last heartbeat is in the roster
          lock      |-> {},      \* the grants of the lock
          reclaimed |-> {},      \* those that were reclaimed in the current recovery
          counter   |-> 0,       \* the last token
          window    |-> TRUE,    \* whether no instance has been here that can tell that data is missing
          exposed   |-> FALSE,   \* whether it has made a grant in that time
          \* Only the properties read the rest.
          doubled   |-> {},      \* the valid grants beside which it has made a conflicting one
          left      |-> {}]      \* the instances that have left the roster

(* Only a planted bug uses the gate states that an instance has seen, so they are not recorded otherwise. *)
Seen(open) == IF Bug("restore-seen-state") THEN {open} ELSE {}

Starting == [epoch   |-> 0,
             server  |-> 0,      \* the master that reported this epoch
             seen    |-> {},     \* the gate states that its heartbeats in flight may carry
             members |-> {},     \* the roster that it has seen last
             paused  |-> FALSE,  \* whether it was frozen since its last heartbeat
             claim   |-> {},     \* the grant that it has received, if any
             todo    |-> {},     \* that grant, until it is reclaimed in this epoch
             more    |-> FALSE,  \* whether a batch with other locks has yet to be reclaimed in this epoch
             resent  |-> {},     \* that grant, while a duplicate reclaim may be in flight
             lost    |-> {},     \* that grant, if its holder has been notified of its loss
             sentIn  |-> 0,      \* the epoch of its acquire command in flight, or 0
             reply   |-> {},     \* the grant in a response in flight
             beat    |-> {}]     \* a heartbeat response in flight that reports a new epoch

Init == \E first \in {Instances} \cup For({"join"}, {Instances \ {i} : i \in Instances}) :
    /\ srv = <<[Empty EXCEPT !.gate = FirstGate, !.backup = FirstGate, !.roster = first, !.heard = For(Events, first),
                             !.window = FALSE]>>
    /\ inst = [i \in Instances |-> IF i \notin first THEN Starting
                                   ELSE [Starting EXCEPT !.epoch = 1, !.server = 1, !.seen = Seen(TRUE),
                                                         !.members = ListMembers((Known \cap first) \cup {i})]]
    /\ copy = [Empty EXCEPT !.roster = Known \cap first]
    /\ live = {} /\ tokens = 0 /\ epochs = {1} /\ dead = {} /\ expiries = 0

Valid == UNION {inst[i].claim : i \in Alive} \cap live

-----------------------------------------------------------------------------
(* Faults and operations *)

Count == Cardinality(DOMAIN srv)

Copy(data) ==
    /\ Count < MaxServers
    /\ copy' = data
    /\ UNCHANGED <<srv, inst, live, tokens, epochs, dead, expiries>>

Replicate(s) ==
    Copy(IF Bug("gate-replicated") THEN srv[s]
         ELSE [srv[s] EXCEPT !.gate = NoGate, !.replica = Events # {}, !.pending = {}, !.reclaimed = {}, !.window = TRUE,
                             !.backup = IF "leave" \in Events \/ Bug("restore-on-other-server") THEN @ ELSE NoGate])

(* A save, or the full resynchronization of a replica. *)
Snapshot(s) == "snapshot" \in Events /\ Copy([srv[s] EXCEPT !.window = TRUE])

(* A failover or a restart.  By A1, an instance that has joined is in the data, or all its peers know it. *)
Promote ==
    /\ Count < MaxServers
    /\ \E new \in {copy, Empty} :
          /\ Bug("no-A1") \/ \A i \in Alive \cap srv[Count].roster :
                i \in new.roster \/ \A peer \in Alive \cap srv[Count].roster : {i, Unlisted} \cap inst[peer].members # {}
          /\ srv' = [s \in 1..Count + 1 |-> IF s <= Count THEN srv[s] ELSE new]
    /\ copy' = IF Count + 1 = MaxServers THEN Empty ELSE copy
    /\ UNCHANGED <<inst, live, tokens, epochs, dead, expiries>>

Expire(s) ==
    /\ expiries < MaxExpiries /\ srv[s].gate # NoGate
    /\ expiries' = expiries + 1
    /\ UNCHANGED <<copy, live, tokens, epochs, dead>>

(* The gate expires during a stall, and the server keeps all its other data. *)
GateExpires(s) == "freeze" \notin Events /\ Expire(s) /\ srv' = [srv EXCEPT ![s].gate = NoGate] /\ UNCHANGED inst

(* All instances are frozen until the gate has expired, or until the other keys have expired too. *)
Freeze ==
    /\ "freeze" \in Events /\ Expire(Count)
    /\ \E rest \in {srv[Count], [srv[Count] EXCEPT !.backup = NoGate, !.roster = {}, !.pending = {}, !.heard = {}]} :
          srv' = [srv EXCEPT ![Count] = [rest EXCEPT !.gate = NoGate]]
    /\ Count = 1  \* By A2, not during a recovery.
    /\ inst' = [i \in Instances |-> [inst[i] EXCEPT !.paused = i \in Joined, !.beat = {}]]

(* One instance is paused, while others keep running. *)
Pause(i) ==
    /\ "pause" \in Events /\ Count = 1 /\ \A j \in Instances : ~inst[j].paused
    /\ inst' = [inst EXCEPT ![i].paused = TRUE]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

Die(i) ==
    /\ Cardinality(dead) < MaxDead
    /\ dead' = dead \cup {i}
    /\ UNCHANGED <<srv, inst, copy, live, tokens, epochs, expiries>>

-----------------------------------------------------------------------------
(* heartbeat.lua has a function for each of Leave, RestoreGate, OpenGate, BeginRecovery, ForgetLeavers, *)
(* BringMembers, Register, EndRecovery and ListMembers.  All but the first are parts of one Heartbeat.  *)

(* A proper shutdown before the failover. *)
Leave(i) ==
    /\ "leave" \in Events /\ dead = {} /\ Count = 1 /\ inst[i].claim = {}
    /\ srv' = [srv EXCEPT ![1] = [@ EXCEPT !.roster = @ \ {i}, !.heard = @ \ {i}, !.left = {i}]]
    /\ dead' = {i}
    /\ UNCHANGED <<inst, copy, live, tokens, epochs, expiries>>

(* Rule 1: an instance that was paused counts as a new one. *)
IsNew(i) == inst[i].epoch = 0 \/ (inst[i].paused /\ ~Bug("pause-ignored"))

SameServer(i, s) == Info /\ (inst[i].server = s \/ Bug("restore-on-other-server"))

(* Rule 3: a server with my epoch has started from a snapshot if it lacks my last heartbeat, or was promoted. *)
FromSnapshot(i, s) ==
    /\ "snapshot" \in Events /\ srv[s].gate.epoch = inst[i].epoch
    /\ i \notin srv[s].heard \/ (Info /\ inst[i].server # s)

(* An expired gate is restored without a recovery, but only on the server that had it.  Its value comes   *)
(* from the backup.  The one that the instance has seen may be out of date: the pending marks may belong  *)
(* to another epoch, or an open gate would return to recovery, where a duplicate reclaim replaces a grant. *)
RestoreGate(i, s) ==
    LET old == srv[s]
        gate == IF old.backup = NoGate THEN [epoch |-> inst[i].epoch, open |-> TRUE] ELSE old.backup
    IN {[old EXCEPT !.gate = [epoch |-> IF Bug("restore-replaced-epoch") THEN inst[i].epoch ELSE gate.epoch, open |-> open]] :
           open \in IF Bug("restore-seen-state") THEN inst[i].seen ELSE {gate.open}}

(* Rule 4: an epoch that begins without a recovery counts as lower than any other.  To order such epochs *)
(* by age is not enough, because an instance may move to a server that was opened before its own.        *)
OpenGate(old) ==
    LET epoch == IF Bug("opened-epoch-is-higher") THEN MaxEpoch + Cardinality(epochs) ELSE -Cardinality(epochs)
    IN {[old EXCEPT !.gate = [epoch |-> epoch, open |-> TRUE], !.roster = {}, !.pending = {}, !.heard = {}]}

(* A copy of my epoch that lacks my last heartbeat may have members that I know to have left since. *)
ForgetLeavers(i, old) ==
    IF /\ "leave" \in Events /\ old.backup.epoch = inst[i].epoch /\ i \notin old.heard
       /\ Unlisted \notin inst[i].members
    THEN old.roster \cap inst[i].members ELSE old.roster

(* Clocks may differ, so a new epoch is any unused one above the caller's. *)
BeginRecovery(i, old) ==
    {[old EXCEPT !.gate = [epoch |-> e, open |-> FALSE], !.roster = ForgetLeavers(i, old), !.pending = ForgetLeavers(i, old),
                 !.reclaimed = {}] : e \in {e \in 1..MaxEpoch : e > inst[i].epoch} \ epochs}

(* The possible states of the server once a heartbeat has decided about its gate. *)
Decided(i, s) ==
    LET old == srv[s]
        missing == old.gate = NoGate /\ ~old.replica
        opened == old.gate.epoch < 0 /\ old.gate.epoch # inst[i].epoch /\ ~Bug("opened-epochs-ordered")
        lower == (old.gate.epoch < inst[i].epoch \/ opened) /\ ~IsNew(i) /\ ~SameServer(i, s) /\ ~Bug("lower-epoch-accepted")
    IN IF missing /\ SameServer(i, s) THEN RestoreGate(i, s)
       ELSE IF missing /\ IsNew(i) THEN OpenGate(old)
       ELSE IF old.gate = NoGate \/ lower \/ (FromSnapshot(i, s) /\ ~Bug("snapshot-accepted")) THEN BeginRecovery(i, old)
       ELSE {old}

(* Rule 2: a server that has my last heartbeat does not need my member list. *)
BringMembers(i, old) ==
    IF /\ old.gate.epoch # inst[i].epoch /\ ~old.gate.open /\ ~IsNew(i) /\ ~Bug("roster-forgotten")
       /\ i \notin old.heard \/ Bug("members-always-brought")
       /\ ~(Unlisted \in inst[i].members /\ Bug("unlisted-not-brought"))
    THEN [old EXCEPT !.roster = @ \cup inst[i].members, !.pending = @ \cup (inst[i].members \ old.roster)]
    ELSE old

Register(i, done, old) ==
    [old EXCEPT !.roster = @ \cup {i}, !.heard = For(Events, @ \cup {i}),
                !.pending = IF old.gate.open \/ (done /\ old.gate.epoch = inst[i].epoch) THEN @ \ {i} ELSE @ \cup {i}]

EndRecovery(old) ==
    [old EXCEPT !.gate.open = TRUE, !.backup.open = TRUE, !.roster = @ \ old.pending, !.pending = {}, !.reclaimed = {}]

(* Whether a heartbeat reports that the instance has reclaimed all grants.  A late one may not. *)
Reports(i) == {Phase(i) # "RECLAIMING" \/ Bug("done-before-reclaim")} \cup IF Late THEN {FALSE} ELSE {}

(* Whether an instance has evidence that a server may lack data, which ends the window. *)
CanTell(i, s) ==
    \/ srv[s].replica \/ FromSnapshot(i, s)
    \/ inst[i].server \notin {0, s} /\ ~inst[i].paused /\ srv[s].gate.epoch # inst[i].epoch

(* The first heartbeat of an instance joins the roster; by A1, that of the newest master. *)
Heartbeat(i, s) == (i \in Joined \/ s = Count) /\ \E decided \in Decided(i, s), done \in Reports(i) :
    LET me == inst[i]
        registered == Register(i, done, BringMembers(i, decided))
        new == IF registered.pending = {} THEN EndRecovery(registered) ELSE registered
        Outdated(data) == [data EXCEPT !.heard = @ \ {i}]
    IN /\ srv' = [t \in DOMAIN srv |-> IF t # s THEN Outdated(srv[t])
                                       ELSE [new EXCEPT !.backup = new.gate, !.replica = FALSE, !.window = @ /\ ~CanTell(i, s)]]
       /\ copy' = Outdated(copy)
       /\ IF new.gate.epoch # me.epoch
          THEN inst' = [inst EXCEPT ![i].beat = {[gate |-> new.gate, server |-> s, members |-> ListMembers(new.roster)]}]
          ELSE \E seen \in {me.seen, Seen(new.gate.open) \cup IF Late THEN me.seen ELSE {}} :
                  inst' = [inst EXCEPT ![i] = [@ EXCEPT !.beat = {}, !.seen = seen, !.paused = FALSE,
                                                        !.members = IF Events = {} THEN @ ELSE ListMembers(new.roster)]]
       /\ epochs' = epochs \cup {new.gate.epoch}
       /\ UNCHANGED <<live, tokens, dead, expiries>>

(* The instances that have yet to reclaim, including those that Unlisted stands for. *)
Awaited(s) ==
    IF Unlisted \notin srv[s].pending \/ Bug("unlisted-not-awaited") THEN srv[s].pending \ {Unlisted}
    ELSE Instances \cap (srv[s].pending \cup (UNION {srv[t].roster : t \in DOMAIN srv} \ srv[s].roster))

(* By A2, only dead instances miss the grace period. *)
GraceEnds(s) ==
    /\ srv[s].gate # NoGate /\ srv[s].pending # {}
    /\ Awaited(s) \subseteq dead \/ Bug("no-A2")
    /\ srv' = [srv EXCEPT ![s] = EndRecovery(@)]
    /\ UNCHANGED <<inst, copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
(* Reclaiming a grant *)

(* The instance receives a heartbeat response with a new epoch, and has to reclaim its grant. *)
Adopt(i) == \E b \in inst[i].beat :
    /\ inst' = [inst EXCEPT ![i] = [@ EXCEPT !.epoch = b.gate.epoch, !.server = b.server, !.seen = Seen(b.gate.open),
                                             !.members = b.members, !.paused = FALSE, !.beat = {},
                                             !.todo = IF Bug("progress-outlasts-epoch") /\ inst[i].more THEN @ ELSE inst[i].claim,
                                             !.more = "batches" \in Events /\ inst[i].claim # {},
                                             !.resent = IF Late THEN inst[i].claim ELSE {}]]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* The other batch comes before or after the one with this lock.  Anything may happen between them, *)
(* including heartbeats and an expired gate.  Only Adopt discards the progress.                     *)
ReclaimOthers(i, s) ==
    /\ inst[i].more /\ srv[s].gate.epoch = inst[i].epoch
    /\ inst' = [inst EXCEPT ![i].more = FALSE]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* reclaim.lua.  A grant is lost if the server lacks it and has made a later one, or any in a window.  *)
(* During a recovery, another claim replaces conflicting grants, except a later one that was reclaimed *)
(* as well.  A lost or late claim replaces nothing.                                                    *)
Reclaim(i, s) == \E g \in inst[i].todo \cup inst[i].resent :
    LET rivals == {h \in srv[s].lock : Conflict(g, h)}
        overtaken == /\ g \notin srv[s].lock \cup inst[i].lost /\ ~Bug("counter-ignored")
                     /\ srv[s].counter > g.token \/ (srv[s].exposed /\ ~Bug("earlier-grant-ignored"))
        replaces == (~srv[s].gate.open /\ g \notin inst[i].lost) \/ Bug("reclaim-ignores-gate")
        loses == \E h \in rivals : \/ ~replaces
                                   \/ /\ h.token > g.token \/ Bug("first-claim-wins")
                                      /\ h \in srv[s].reclaimed \/ Bug("unclaimed-grant-wins")
                                      /\ ~Bug("last-claim-wins")
        refused == overtaken \/ loses
        \* A refused claim is sent once more, as a lost one.
        answered == IF refused /\ g \in Valid \ inst[i].lost THEN [inst[i] EXCEPT !.lost = {g}]
                    ELSE [inst[i] EXCEPT !.todo = {}]
    IN /\ srv[s].gate.epoch = inst[i].epoch \/ Bug("reclaim-ignores-gate")
       /\ srv' = IF refused THEN srv
                 ELSE [srv EXCEPT ![s].lock = (@ \ rivals) \cup {g},
                                  ![s].reclaimed = IF srv[s].gate.open THEN {} ELSE (@ \ rivals) \cup {g}]
       \* The response arrives or is lost.
       /\ inst' \in {inst, [inst EXCEPT ![i] = answered]}
       /\ UNCHANGED <<copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
(* Acquiring the lock.  A command may arrive late and repeatedly, even after its sender has crashed. *)

Ask(i) ==
    /\ MaxToken > 0 /\ inst[i].claim = {} /\ inst[i].sentIn # inst[i].epoch
    /\ inst' = [inst EXCEPT ![i].sentIn = inst[i].epoch, ![i].reply = {}]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* gate.lua *)
Admitted(i, s) ==
    /\ inst[i].sentIn # 0 /\ srv[s].gate.open
    /\ srv[s].gate.epoch = inst[i].sentIn \/ Bug("command-ignores-epoch")

Grant(i, s) ==
    LET new == [owner |-> i, token |-> tokens + 1, inWindow |-> srv[s].window]
        rivals == {g \in Valid : Conflict(new, g)}
    IN /\ tokens < MaxToken /\ \A h \in srv[s].lock : ~Conflict(new, h)
       /\ srv' = [t \in DOMAIN srv |->
                    IF t = s THEN [srv[s] EXCEPT !.lock = @ \cup {new}, !.counter = IF Events = {} THEN 0 ELSE new.token,
                                                 !.exposed = @ \/ new.inWindow, !.doubled = @ \cup rivals]
                    ELSE IF \E h \in rivals \cap srv[t].lock : h.inWindow /\ srv[t].exposed
                         THEN [srv[t] EXCEPT !.doubled = @ \cup {new}] ELSE srv[t]]
       /\ inst' = [inst EXCEPT ![i].reply = {new}]
       /\ live' = live \cup {new} /\ tokens' = tokens + 1
       /\ UNCHANGED <<copy, epochs, dead, expiries>>

Take(i, s) == Admitted(i, s) /\ Grant(i, s)

(* A repeated attempt gets the grant that the server has for its owner. *)
TakeAgain(i, s) == \E g \in srv[s].lock :
    /\ Admitted(i, s) /\ g.owner = i
    /\ inst' = [inst EXCEPT ![i].reply = {g}]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* A release grants the lock to a waiter, which may have joined the queue on an earlier master. *)
HandOver(i, s) ==
    /\ inst[i].sentIn # 0 /\ srv[s].gate.epoch >= inst[i].sentIn
    /\ srv[s].gate.open \/ Bug("hand-over-in-recovery")
    /\ Grant(i, s)

Receive(i) ==
    /\ inst[i].reply # {}
    /\ inst[i].sentIn = inst[i].epoch \/ Bug("old-response-accepted")
    /\ inst' = [inst EXCEPT ![i] = [@ EXCEPT !.claim = inst[i].reply, !.reply = {}, !.sentIn = 0]]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
(* The end of a grant *)

End == \E g \in live : live' = live \ {g} /\ UNCHANGED <<srv, inst, copy, tokens, epochs, dead, expiries>>

OwnerForgets(i) ==
    /\ inst[i].claim \ live # {}
    /\ inst' = [inst EXCEPT ![i].claim = {}, ![i].lost = {}]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* A grant that is renewed in a later epoch also expires here; by A3, only after all instances have left. *)
ServerForgets(s) == \E g \in srv[s].lock :
    /\ \/ g \notin live
       \/ /\ srv[s].backup.epoch < inst[g.owner].epoch /\ Events = {}
          /\ Bug("no-A3") \/ \A i \in Alive : inst[i].epoch > srv[s].backup.epoch
    /\ srv' = [srv EXCEPT ![s].lock = @ \ {g}, ![s].reclaimed = @ \ {g}]
    /\ UNCHANGED <<inst, copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
Next ==
    \/ Promote \/ Freeze \/ End
    \/ \E s \in DOMAIN srv : Replicate(s) \/ Snapshot(s) \/ GateExpires(s) \/ GraceEnds(s) \/ ServerForgets(s)
    \/ \E i \in Alive : Adopt(i) \/ Ask(i) \/ Receive(i) \/ OwnerForgets(i) \/ Die(i) \/ Leave(i) \/ Pause(i)
    \/ \E i \in Alive, s \in DOMAIN srv : Heartbeat(i, s) \/ Reclaim(i, s) \/ ReclaimOthers(i, s) \/ TakeAgain(i, s)
    \/ \E i \in Instances, s \in DOMAIN srv : Take(i, s) \/ HandOver(i, s)

Spec == Init /\ [][Next]_vars

(* Writers are interchangeable, unless one of them is unknown. *)
Symmetry == IF Bug("no-A1") THEN {} ELSE Permutations(Instances \ Readers)

-----------------------------------------------------------------------------
(* Properties *)

(* Live instances never hold conflicting valid grants, unless one was made in a window. *)
MutualExclusion == \A g, h \in Valid : Conflict(g, h) => g.inWindow \/ h.inWindow

(* Whether a server is where a holder renews and releases its grant.  A renewal does not wait for other batches. *)
Serves(s, g) == srv[s].gate.epoch = inst[g.owner].epoch /\ (inst[g.owner].todo = {} \/ Bug("renewal-before-reclaim"))

Confirms(s, g) == g \in srv[s].lock \ inst[g.owner].lost

(* A renewal or release in the holder's epoch succeeds, unless there has been a grant in a window. *)
HoldersKeepLocks == \A g \in Valid, s \in DOMAIN srv :
    Serves(s, g) /\ ~srv[s].window /\ (\A t \in DOMAIN srv : ~srv[t].exposed) => Confirms(s, g)

(* It fails if the server has granted the lock to someone else in the meantime. *)
HoldersFindOut == \A g \in Valid, s \in DOMAIN srv : Serves(s, g) /\ g \in srv[s].doubled => ~Confirms(s, g)

(* A running instance never adopts the epoch of another server that has had no recovery. *)
NoRecoveryIsSkipped == \A i \in Joined : \A b \in inst[i].beat :
    b.gate.epoch < 0 => inst[i].paused \/ b.server = inst[i].server

(* No recovery ends while an instance is in the first epoch.  This needs no grants, which saves states. *)
NobodyIsOverlooked == \A s \in DOMAIN srv, i \in Alive : srv[s].gate.open /\ srv[s].gate.epoch > 1 => inst[i].epoch # 1

(* Without a failover or a restart, there is no recovery. *)
NoFalseRecovery == Count = 1 => srv[1].pending = {}

(* A recovery does not wait for an instance whose shutdown is in the server's data. *)
NobodyWaitsForLeavers == \A s \in DOMAIN srv, i \in srv[1].left :
    i \in srv[s].pending => i \notin srv[s].left
=============================================================================
