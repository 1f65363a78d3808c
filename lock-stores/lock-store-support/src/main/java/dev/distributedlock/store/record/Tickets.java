/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.store.record;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.View;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;
import org.jspecify.annotations.Nullable;

/**
 * What this instance knows about the {@link WaitingRoom} of one lock, and its decisions
 * about it. Times are in microseconds. Confined to the thread of its {@link RecordCalls}.
 */
final class Tickets {

	/*-
	 * The queue of a lock is its record's queue followed by the tickets in its room. The write
	 * that fills the record's places opens the room. Further exclusive waiters then write only
	 * their own tickets, so they do not conflict with the release that they wait for.
	 *
	 * Admission. A write that passes the lock on refills the places from the first tickets that
	 * the writer knows. The first waiter reads them in advance, so that its own release needs a
	 * single round trip. A write that admits a ticket is rejected if that ticket is gone.
	 *
	 * Order. While the room is open, the record names an exclusive holder or waiter, which will
	 * admit the next ticket. A write after which it would name none must close the room, and is rejected if that would lose a ticket. No exclusive caller can therefore overtake a ticket.
	 *
	 * Dead instances. Their tickets are admitted like any other, and the first one blocks the
	 * lock until its claim expires. Live instances rewrite a ticket in the meantime, so the
	 * instance that ends an expired lease removes all tickets of those that have not. Behind
	 * readers, no lease expires, so a silent waiter in the record causes the same check.
	 */

	/** The number of exclusive waiters in a record whose room is open. */
	private static final int PLACES = 2;

	/** The number of tickets that are read in advance. */
	private static final int LOOKAHEAD = 3;

	private static final int MAX_LOOKAHEAD = 16;

	/** The number of tickets that are checked for dead instances. */
	private static final int INSPECTED = 1_000;

	private static final int MAX_NOTIFIED = 8;

	private final LockKey key;

	private final String address;

	private final boolean supported;

	private final OwnTickets own = new OwnTickets();

	/** The attempts and departures whose commands wait for a round. */
	private final List<Runnable> arrived = new ArrayList<>();

	/** The first tickets when they were last read, by their unescaped owners. */
	private final Map<String, Ticket> first = new LinkedHashMap<>();

	/** The tag of the last view, if that view showed all tickets. */
	private @Nullable String completeView;

	/** The last token when tickets were last read, which is once per grant. */
	private long readFor;

	/** Whether the last decision cannot be written without reading the first tickets. */
	private boolean viewNeeded;

	/** Whether the current round has checked for dead instances. */
	private boolean inspected;

	/** The recent versions of the record since it was last quiet, by time. */
	private final NavigableMap<Long, Long> versions = new TreeMap<>();

	Tickets(LockKey key, String address, boolean supported) {
		this.key = key;
		this.address = address;
		this.supported = supported;
	}

	/** Records the attempt of an exclusive waiter of this instance. */
	void waits(RecordWaiter waiter) {
		if (this.supported) {
			this.arrived.add(() -> this.own.waits(waiter));
		}
	}

	/** Records that an owner of this instance no longer wants the lock. */
	void leaves(String owner) {
		this.arrived.add(() -> {
			this.own.leaves(owner);
			this.first.remove(owner);
		});
	}

	/** Applies the attempts and departures whose commands have joined a round. */
	void join() {
		this.arrived.forEach(Runnable::run);
		this.arrived.clear();
	}

	void beginRound() {
		this.inspected = false;
		this.own.beginRound();
	}

	/** Forgets the first tickets if their admission would not be reported here. */
	void endRound(RecordSnapshot seen) {
		if (isOpen(seen) && !notified(seen.lock()).contains(this.address)) {
			forgetView();
		}
	}

	/**
	 * Processes a record.
	 * @param current whether it is the response to a request, and not a possibly stale
	 * notification
	 */
	void observe(RecordSnapshot seen, boolean current) {
		if (current && !isOpen(seen)) {
			forgetView();
			this.own.closed();
		}
		if (this.supported) {
			this.first.keySet().removeAll(seen.owners());
			this.own.admitted(seen);
		}
	}

	private boolean isOpen(RecordSnapshot seen) {
		return this.supported && seen.hasOpenRoom();
	}

	private void forgetView() {
		this.first.clear();
		this.completeView = null;
	}

	/**
	 * Returns the lock to make decisions on, with the known tickets appended to its
	 * queue.
	 */
	LockRecord extend(LockRecord lock, RecordSnapshot seen, long now) {
		this.viewNeeded = false;
		this.own.forgetAbandoned(now);
		rememberVersion(seen, now);
		if (!isOpen(seen)) {
			return lock;
		}
		Map<String, RecordWaiter> queue = new LinkedHashMap<>();
		lock.waiters().forEach((waiter) -> queue.put(waiter.owner(), waiter));
		// Others see only the record, so tickets must not suppress its heartbeats.
		long ownSeen = lock.waiters().stream().filter(this::isOwn).mapToLong(RecordWaiter::seen).max().orElse(now);
		Stream
			.concat(this.first.values().stream().map((ticket) -> OwnTickets.waiter(ticket, now)),
					this.own.outside(seen.owners()).stream())
			.forEach((waiter) -> queue.putIfAbsent(waiter.owner(), isOwn(waiter) ? waiter.seenAt(ownSeen) : waiter));
		return new LockRecord(lock.holders(), queue.values(), lock.lastToken());
	}

	private void rememberVersion(RecordSnapshot seen, long now) {
		if (!isOpen(seen) || seen.isQuiet(now)) {
			this.versions.clear();
			return;
		}
		this.versions.put(now, seen.stored().version());
		Long oldest = this.versions.floorKey(now - RecordSnapshot.ASKED_WITHIN);
		if (oldest != null) {
			this.versions.headMap(oldest).clear();
		}
	}

	/**
	 * Returns a version after which each live instance has written a ticket, if a lease
	 * has expired or a waiter is silent; otherwise 0. A short lease expires before all of
	 * them have done so.
	 */
	private long versionOfLiveTickets(RecordSnapshot seen, long now) {
		long version = seen.versionOfExpiredLease(now);
		Map.Entry<Long, Long> earlier = this.versions.floorEntry(now - RecordSnapshot.ASKED_WITHIN);
		boolean died = seen.lock().holders().stream().anyMatch((holder) -> holder.isOver(now))
				|| !seen.silentInstances(now).isEmpty();
		return (version == 0 && died && earlier != null) ? earlier.getValue() : version;
	}

	private boolean isOwn(RecordWaiter waiter) {
		return waiter.address().equals(this.address);
	}

	/** Divides a lock that was {@linkplain #extend extended} between record and room. */
	Division divide(LockRecord lock, RecordSnapshot seen) {
		if (!this.supported) {
			return new Division(lock, /* open= */ false, Change.NONE);
		}
		Set<String> named = seen.owners();
		if (!isOpen(seen)) {
			boolean opens = lock.waiters().stream().filter(RecordWaiter::isExclusive).count() >= PLACES;
			return division(lock, opens, opens ? Transition.OPEN : Transition.NONE, List.of(), Map.of());
		}
		Map<String, Ticket> admitted = new LinkedHashMap<>(this.first);
		List<RecordWaiter> stored = new ArrayList<>();
		int places = 0;
		// A dead instance that was admitted behind a dead holder would count as alive.
		boolean refills = lock.holders()
			.stream()
			.noneMatch((holder) -> holder.isExclusive() && seen.lock().isHeldBy(holder.owner()));
		for (RecordWaiter waiter : lock.waiters()) {
			boolean ticket = this.first.containsKey(waiter.owner());
			if (ticket ? refills && places < PLACES
					: named.contains(waiter.owner()) || !this.own.contains(waiter.owner())) {
				stored.add(waiter);
				places += waiter.isExclusive() ? 1 : 0;
			}
			else {
				admitted.remove(waiter.owner());
			}
		}
		boolean staysOpen = places > 0 || lock.holders()
			.stream()
			.anyMatch((holder) -> holder.isExclusive()
					&& (named.contains(holder.owner()) || this.first.containsKey(holder.owner())));
		if (!staysOpen) {
			this.viewNeeded = this.completeView == null;
			return division(lock, /* open= */ false, Transition.CLOSE, List.copyOf(this.first.values()), Map.of());
		}
		return division(new LockRecord(lock.holders(), stored, lock.lastToken()),
				/* open= */ true, Transition.NONE, List.copyOf(admitted.values()), this.own.unwritten(named));
	}

	/**
	 * Returns the instances of the holder and the next waiters, if they are exclusive.
	 */
	private static Set<String> notified(LockRecord lock) {
		Set<String> notified = new LinkedHashSet<>();
		lock.holders().stream().filter(RecordHolder::isExclusive).forEach((holder) -> notified.add(holder.address()));
		lock.waiters()
			.stream()
			.filter(RecordWaiter::isExclusive)
			.limit(MAX_NOTIFIED)
			.forEach((waiter) -> notified.add(waiter.address()));
		return notified;
	}

	private Division division(LockRecord lock, boolean open, Transition transition, List<Ticket> admitted,
			Map<String, String> added) {
		Set<String> notified = notified(lock);
		notified.remove(this.address);
		String view = (transition == Transition.CLOSE && this.completeView != null) ? this.completeView : "";
		return new Division(lock, open, new Change(transition, view, admitted, added, notified));
	}

	/** Returns whether a round is needed although there is no command. */
	boolean needsRound(RecordSnapshot seen) {
		return isOpen(seen) && (this.own.hasObsolete() || this.own.isAnyMissing(seen.owners()) || isLookaheadDue(seen));
	}

	/**
	 * Returns whether this instance needs to read more tickets to admit with its next
	 * release.
	 */
	private boolean isLookaheadDue(RecordSnapshot seen) {
		LockRecord lock = seen.lock();
		if (lock.lastToken() == this.readFor) {
			return false;
		}
		List<RecordWaiter> next = lock.waiters().stream().filter(RecordWaiter::isExclusive).toList();
		boolean holds = lock.holders()
			.stream()
			.anyMatch((holder) -> holder.isExclusive() && holder.address().equals(this.address));
		return (holds && next.size() + this.first.size() < PLACES)
				|| (!next.isEmpty() && isOwn(next.get(0)) && this.first.size() < PLACES);
	}

	/**
	 * Returns the visit that must precede the write, or the response to the commands.
	 * @param writes whether the last decision changes the record
	 * @return the visit, {@code null} for none
	 */
	@Nullable Visit visit(RecordSnapshot seen, boolean writes, long now) {
		if (!isOpen(seen) && !this.own.hasObsolete()) {
			return null;
		}
		int limit = 0;
		if (writes && isOpen(seen) && !this.inspected && versionOfLiveTickets(seen, now) > 0) {
			limit = INSPECTED;
		}
		else if (isOpen(seen) && (writes ? this.viewNeeded : isLookaheadDue(seen))) {
			// An instance with many waiters takes many turns in a row.
			limit = Math.min(LOOKAHEAD + this.own.size(), MAX_LOOKAHEAD);
		}
		Map<String, String> written = (isOpen(seen) && !writes) ? this.own.due(seen.owners(), seen.isQuiet(now), now)
				: Map.of();
		Set<String> removed = this.own.obsolete();
		return (limit > 0 || !written.isEmpty() || !removed.isEmpty()) ? new Visit(this.key, written, removed, limit)
				: null;
	}

	/** Records that a visit is about to be sent. */
	void sending(Visit visit, RecordSnapshot seen) {
		this.own.sending(visit.written().keySet());
		if (visit.limit() > 0) {
			this.readFor = seen.lock().lastToken();
		}
	}

	/** Records that a write is about to be sent. */
	void sending(Change change) {
		this.own.sending(change.added().keySet());
	}

	/**
	 * Processes the result of a visit.
	 * @param seen the record in the view
	 */
	void visited(Visit visit, View view, RecordSnapshot seen, long now) {
		Set<String> named = seen.owners();
		// A ticket that was written after its admission is a duplicate.
		this.own.admitted(seen);
		if (isOpen(seen)) {
			this.own.written(visit.written().keySet(), now);
		}
		else {
			// A closed room takes no tickets, so they are still due if it opens again.
			this.own.rejected(visit.written().keySet());
		}
		this.own.removed(visit.removed());
		if (visit.limit() == 0) {
			this.completeView = visit.written().isEmpty() ? this.completeView : null;
			return;
		}
		this.inspected |= visit.limit() == INSPECTED;
		forgetView();
		Set<String> alive = alive(view, (visit.limit() == INSPECTED) ? versionOfLiveTickets(seen, now) : 0);
		alive.removeAll(seen.silentInstances(now));
		boolean complete = view.first().size() < visit.limit();
		for (Ticket ticket : view.first()) {
			String owner = StoredNames.unescape(ticket.owner());
			String instance = OwnTickets.address(ticket);
			if (named.contains(owner)
					|| !(instance.equals(this.address) ? this.own.contains(owner) : alive.contains(instance))) {
				this.own.evict(owner);
			}
			else if (this.first.size() == MAX_LOOKAHEAD) {
				complete = false;
			}
			else if (!this.own.isObsolete(owner)) {
				this.first.put(owner, ticket);
			}
		}
		this.completeView = complete ? view.tag() : null;
	}

	/** Returns the instances that have written a valid ticket after a version. */
	private Set<String> alive(View view, long version) {
		Set<String> alive = view.first()
			.stream()
			.filter((ticket) -> ticket.version() > version)
			.map(OwnTickets::address)
			.collect(Collectors.toCollection(HashSet::new));
		alive.remove("");
		return alive;
	}

	/** Processes the outcome of a write. */
	void onResponse(Change change, boolean written, long now) {
		if (written) {
			this.own.written(change.added().keySet(), now);
			change.admitted().forEach((ticket) -> this.first.remove(StoredNames.unescape(ticket.owner())));
			this.completeView = change.added().isEmpty() ? this.completeView : null;
		}
		else {
			this.own.rejected(change.added().keySet());
			if (change.transition() == Transition.CLOSE || !change.admitted().isEmpty()) {
				forgetView();
			}
		}
	}

	/**
	 * A lock as it is written.
	 *
	 * @param stored the holders and the waiters of the record
	 * @param open whether the room is open afterwards
	 * @param change what the write does in the room
	 */
	record Division(LockRecord stored, boolean open, Change change) {
	}

}
