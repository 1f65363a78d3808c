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
(* The properties depend on three assumptions:                             *)
(*   A1  A new master knows every live instance, from its data or a peer.  *)
(*   A2  Every live instance reclaims within the grace period.             *)
(*   A3  Every live instance leaves an old master before a lease that is   *)
(*       renewed elsewhere expires there.                                  *)
(*                                                                         *)
(* The code is in heartbeat.lua, gate.lua and reclaim.lua, and in the      *)
(* classes Recovery and Membership.  README.md next to this file explains  *)
(* how to run the model and what it leaves out.                            *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
    Instances,    \* the application instances
    Readers,      \* the instances that acquire the lock in shared mode
    MaxServers,   \* how many masters there are at most, including the first
    MaxEpoch,     \* the highest epoch
    MaxToken,     \* how many grants are made at most
    MaxDead,      \* how many instances crash at most
    MaxExpiries,  \* how often a gate expires on a running master at most
    Late,         \* whether heartbeats and reclaims may arrive after later commands of the same epoch
    Bugs          \* planted bugs and removed assumptions, a set of strings

VARIABLES
    srv,          \* the masters, in the order of their promotion; the index is the replication id
    inst,         \* the state of each instance
    copy,         \* the data of the replica that is promoted next
    live,         \* the grants that have not ended
    tokens,       \* the last fencing token; tokens rise across masters
    epochs,       \* the epochs that have been used
    dead,         \* the instances that have crashed
    expiries      \* how often a gate has expired

vars == <<srv, inst, copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
Bug(name) == name \in Bugs

Alive == Instances \ dead
Conflict(g, h) == g # h /\ ~(g.owner \in Readers /\ h.owner \in Readers)

(* The instances that replicas and peers know about: by A1, all of them. *)
Known == IF Bug("no-A1") THEN Instances \ {CHOOSE i \in Instances : TRUE} ELSE Instances

NoGate == [epoch |-> 0, open |-> FALSE]
FirstGate == [epoch |-> 1, open |-> TRUE]

Empty == [gate      |-> NoGate,
          backup    |-> NoGate,  \* the last value of the gate, in a key that outlives it
          roster    |-> {},      \* the registered instances
          pending   |-> {},      \* those that have yet to reclaim
          lock      |-> {},      \* the grants of the lock
          reclaimed |-> {}]      \* those that were reclaimed in the current recovery

(* Only a planted bug uses the gate states that an instance has seen, so they are not recorded otherwise. *)
Seen(open) == IF Bug("restore-seen-state") THEN {open} ELSE {}

Init ==
    /\ srv = <<[Empty EXCEPT !.gate = FirstGate, !.backup = FirstGate, !.roster = Instances]>>
    /\ inst = [i \in Instances |->
                 [epoch   |-> 1,
                  server  |-> 1,               \* the master that reported this epoch
                  seen    |-> Seen(TRUE),      \* the gate states that its heartbeats in flight may carry
                  members |-> Known \cup {i},  \* the roster that it has seen last
                  claim   |-> {},              \* the grant that it has received, if any
                  todo    |-> {},              \* that grant, until it is reclaimed in this epoch
                  resent  |-> {},              \* that grant, while a duplicate reclaim may be in flight
                  sentIn  |-> 0,               \* the epoch of its acquire command in flight, or 0
                  reply   |-> {},              \* the grant in a response in flight
                  beat    |-> {}]]             \* a heartbeat response in flight that reports a new epoch
    /\ copy = [Empty EXCEPT !.roster = Known]
    /\ live = {} /\ tokens = 0 /\ epochs = {1} /\ dead = {} /\ expiries = 0

-----------------------------------------------------------------------------
(* Faults *)

Count == Cardinality(DOMAIN srv)

(* The backup is replicated too, but the first heartbeat on a new master overwrites it unread.  It is *)
(* therefore copied only for the planted bug that reads it.                                           *)
Replicate(s) ==
    /\ Count < MaxServers
    /\ copy' = IF Bug("gate-replicated") THEN srv[s]
               ELSE [Empty EXCEPT !.roster = srv[s].roster, !.lock = srv[s].lock,
                                  !.backup = IF Bug("restore-on-other-server") THEN srv[s].backup ELSE @]
    /\ UNCHANGED <<srv, inst, live, tokens, epochs, dead, expiries>>

(* A failover or a restart. *)
Promote ==
    /\ Count < MaxServers
    /\ \E new \in {copy, Empty} : srv' = [s \in 1..Count + 1 |-> IF s <= Count THEN srv[s] ELSE new]
    /\ copy' = IF Count + 1 = MaxServers THEN Empty ELSE copy
    /\ UNCHANGED <<inst, live, tokens, epochs, dead, expiries>>

(* The gate expires during a stall, and the server keeps all its other data. *)
GateExpires(s) ==
    /\ expiries < MaxExpiries /\ srv[s].gate # NoGate
    /\ srv' = [srv EXCEPT ![s].gate = NoGate]
    /\ expiries' = expiries + 1
    /\ UNCHANGED <<inst, copy, live, tokens, epochs, dead>>

Die(i) ==
    /\ Cardinality(dead) < MaxDead
    /\ dead' = dead \cup {i}
    /\ UNCHANGED <<srv, inst, copy, live, tokens, epochs, expiries>>

-----------------------------------------------------------------------------
(* Recovery *)

Outdated(i, s) == srv[s].gate = NoGate \/ (srv[s].gate.epoch < inst[i].epoch /\ ~Bug("lower-epoch-accepted"))

(* An expired gate is restored without a recovery, but only on the server that had it, and only if no *)
(* other epoch has started there since: the pending marks do not say which epoch they belong to.      *)
Restorable(i, s) ==
    /\ inst[i].server = s \/ Bug("restore-on-other-server")
    /\ srv[s].backup.epoch = inst[i].epoch \/ Bug("restore-replaced-epoch")

(* The state comes from the backup.  The state that the instance has seen may be out of date, and would *)
(* put an open gate back into recovery, where a duplicate reclaim replaces a valid grant.               *)
Restored(i, s) ==
    {[epoch |-> inst[i].epoch, open |-> open] :
        open \in IF Bug("restore-seen-state") THEN inst[i].seen ELSE {srv[s].backup.open}}

(* Clocks may differ, so a new epoch is any unused one above the caller's. *)
Started(i) == {[epoch |-> e, open |-> FALSE] : e \in (inst[i].epoch + 1..MaxEpoch) \ epochs}

(* Whether a heartbeat reports that the instance has reclaimed its grant.  A late one may not. *)
Reports(i) == {inst[i].todo = {} \/ Bug("done-before-reclaim")} \cup IF Late THEN {FALSE} ELSE {}

(* heartbeat.lua *)
Heartbeat(i, s) ==
    LET me == inst[i]
        old == srv[s]
        fresh == Outdated(i, s) /\ ~Restorable(i, s)
    IN \E found \in IF fresh THEN Started(i) ELSE IF Outdated(i, s) THEN Restored(i, s) ELSE {old.gate},
          done \in Reports(i) :
       LET news == found.epoch # me.epoch
           \* An instance brings its roster to a master that may be empty or lagging.
           brought == IF news /\ ~found.open /\ ~Bug("roster-forgotten") THEN me.members ELSE {}
           roster == old.roster \cup {i} \cup brought
           marked == IF fresh THEN roster ELSE old.pending \cup (roster \ old.roster)
           pending == IF found.open \/ (done /\ ~news) THEN marked \ {i} ELSE marked \cup {i}
           gate == [found EXCEPT !.open = @ \/ pending = {}]
       IN /\ srv' = [srv EXCEPT ![s] = [@ EXCEPT !.gate = gate, !.backup = gate, !.roster = roster, !.pending = pending,
                                                 !.reclaimed = IF fresh \/ gate.open THEN {} ELSE @]]
          /\ IF news
             THEN inst' = [inst EXCEPT ![i].beat = {[gate |-> gate, server |-> s, members |-> roster]}]
             ELSE \E seen \in {me.seen, Seen(gate.open) \cup IF Late THEN me.seen ELSE {}} :
                     inst' = [inst EXCEPT ![i].beat = {}, ![i].seen = seen]
          /\ epochs' = epochs \cup {gate.epoch}
          /\ UNCHANGED <<copy, live, tokens, dead, expiries>>

(* The instance receives a heartbeat response with a new epoch, and has to reclaim its grant. *)
Adopt(i) == \E b \in inst[i].beat :
    /\ inst' = [inst EXCEPT ![i] = [@ EXCEPT !.epoch = b.gate.epoch, !.server = b.server, !.seen = Seen(b.gate.open),
                                             !.members = b.members, !.beat = {}, !.todo = inst[i].claim,
                                             !.resent = IF Late THEN inst[i].claim ELSE {}]]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* reclaim.lua.  A claim replaces conflicting grants, except a later one that was reclaimed as well. *)
Reclaim(i, s) == \E g \in inst[i].todo \cup inst[i].resent :
    LET rivals == {h \in srv[s].lock : Conflict(g, h)}
        loses == \E h \in rivals : /\ h.token > g.token \/ Bug("first-claim-wins")
                                   /\ h \in srv[s].reclaimed \/ Bug("unclaimed-grant-wins")
                                   /\ ~Bug("last-claim-wins")
    IN /\ srv[s].gate = [epoch |-> inst[i].epoch, open |-> FALSE] \/ Bug("reclaim-ignores-gate")
       /\ srv' = IF loses THEN srv
                 ELSE [srv EXCEPT ![s].lock = (@ \ rivals) \cup {g}, ![s].reclaimed = (@ \ rivals) \cup {g}]
       \* The response arrives or is lost.
       /\ \E rest \in {{}, inst[i].todo} : inst' = [inst EXCEPT ![i].todo = rest]
       /\ UNCHANGED <<copy, live, tokens, epochs, dead, expiries>>

(* By A2, only dead instances miss the grace period. *)
GraceEnds(s) ==
    /\ srv[s].gate # NoGate /\ srv[s].pending # {}
    /\ srv[s].pending \subseteq dead \/ Bug("no-A2")
    /\ srv' = [srv EXCEPT ![s] = [@ EXCEPT !.gate.open = TRUE, !.backup.open = TRUE, !.roster = @ \ srv[s].pending,
                                           !.pending = {}, !.reclaimed = {}]]
    /\ UNCHANGED <<inst, copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
(* Acquiring the lock.  A command may arrive late and repeatedly, even after its sender has crashed. *)

Ask(i) ==
    /\ inst[i].claim = {} /\ inst[i].sentIn # inst[i].epoch
    /\ inst' = [inst EXCEPT ![i].sentIn = inst[i].epoch, ![i].reply = {}]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* gate.lua *)
Admitted(i, s) ==
    /\ inst[i].sentIn # 0 /\ srv[s].gate.open
    /\ srv[s].gate.epoch = inst[i].sentIn \/ Bug("command-ignores-epoch")

Grant(i, s) ==
    LET new == [owner |-> i, token |-> tokens + 1]
    IN /\ tokens < MaxToken /\ \A h \in srv[s].lock : ~Conflict(new, h)
       /\ srv' = [srv EXCEPT ![s].lock = @ \cup {new}]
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
    /\ inst' = [inst EXCEPT ![i].claim = {}]
    /\ UNCHANGED <<srv, copy, live, tokens, epochs, dead, expiries>>

(* A grant that is renewed in a later epoch also expires here; by A3, only after all instances have left. *)
ServerForgets(s) == \E g \in srv[s].lock :
    /\ \/ g \notin live
       \/ /\ srv[s].backup.epoch < inst[g.owner].epoch
          /\ Bug("no-A3") \/ \A i \in Alive : inst[i].epoch > srv[s].backup.epoch
    /\ srv' = [srv EXCEPT ![s].lock = @ \ {g}, ![s].reclaimed = @ \ {g}]
    /\ UNCHANGED <<inst, copy, live, tokens, epochs, dead, expiries>>

-----------------------------------------------------------------------------
Next ==
    \/ Promote \/ End
    \/ \E s \in DOMAIN srv : Replicate(s) \/ GateExpires(s) \/ GraceEnds(s) \/ ServerForgets(s)
    \/ \E i \in Alive : Adopt(i) \/ Ask(i) \/ Receive(i) \/ OwnerForgets(i) \/ Die(i)
    \/ \E i \in Alive, s \in DOMAIN srv : Heartbeat(i, s) \/ Reclaim(i, s) \/ TakeAgain(i, s)
    \/ \E i \in Instances, s \in DOMAIN srv : Take(i, s) \/ HandOver(i, s)

Spec == Init /\ [][Next]_vars

(* Writers are interchangeable, unless one of them is unknown. *)
Symmetry == IF Bug("no-A1") THEN {} ELSE Permutations(Instances \ Readers)

-----------------------------------------------------------------------------
(* Properties *)

Valid == UNION {inst[i].claim : i \in Alive} \cap live

(* Live instances never hold conflicting valid grants. *)
MutualExclusion == \A g, h \in Valid : ~Conflict(g, h)

(* A renewal or release in the holder's epoch finds its grant. *)
HoldersKeepLocks == \A g \in Valid, s \in DOMAIN srv :
    srv[s].gate.epoch = inst[g.owner].epoch /\ inst[g.owner].todo = {} => g \in srv[s].lock
=============================================================================
