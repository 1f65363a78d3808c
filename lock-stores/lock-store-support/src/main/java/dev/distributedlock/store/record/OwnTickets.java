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

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.state.RecordQueue;
import dev.distributedlock.store.state.RecordWaiter;

/**
 * The exclusive waiters of this instance for one lock, and the tickets that it has to
 * write or remove. Times are in microseconds. Sets and maps that go to a store, or come
 * back from it, contain escaped owners.
 */
final class OwnTickets {

	/** A ticket consists of instance, address, tokens and lease. */
	private static final Pattern FORMAT = Pattern.compile("\\S* \\w+ [1-9]\\d{0,8} \\d{1,18}");

	/** The heartbeat interval of an instance. Waiters retry up to twice a second. */
	private static final long HEARTBEAT = TimeUnit.MILLISECONDS.toMicros(400);

	/** How often each ticket is rewritten, which restores one that was removed. */
	private static final long REWRITE = RecordQueue.FORGET_AFTER / 2;

	/**
	 * A Consul transaction is limited to 64 operations, for tickets and everything else.
	 */
	private static final int MAX_IN_REQUEST = 16;

	private final Map<String, Entry> entries = new LinkedHashMap<>();

	/** The owners, of any instance, whose tickets are to be removed. */
	private final Set<String> obsolete = new LinkedHashSet<>();

	private long lastWrite;

	/** Whether the current round has written a ticket. */
	private boolean hasWritten;

	void beginRound() {
		this.hasWritten = false;
	}

	void waits(RecordWaiter waiter) {
		Entry entry = this.entries.computeIfAbsent(waiter.owner(), (owner) -> new Entry(waiter));
		entry.waiter = waiter;
		entry.asked = true;
	}

	void leaves(String owner) {
		Entry entry = this.entries.remove(owner);
		if (entry != null && entry.state != State.NONE) {
			evict(owner);
		}
	}

	void forgetAbandoned(long now) {
		this.entries.values()
			.stream()
			.filter((entry) -> now - entry.waiter.seen() > RecordQueue.FORGET_AFTER)
			.toList()
			.forEach((entry) -> leaves(entry.waiter.owner()));
	}

	void evict(String owner) {
		this.obsolete.add(owner);
	}

	/**
	 * Notes which owners appear in the record. Their admission has removed their tickets.
	 */
	void admitted(RecordSnapshot seen) {
		for (String owner : seen.owners()) {
			Entry entry = this.entries.get(owner);
			if (entry != null) {
				if (entry.state == State.UNKNOWN) {
					evict(owner);
				}
				entry.state = State.NONE;
				entry.asked = false;
			}
		}
		// A holder that loses the lock does not wait for it again.
		seen.lock().holders().forEach((holder) -> this.entries.remove(holder.owner()));
	}

	/** Records that the room is closed, so that it has no tickets. */
	void closed() {
		this.entries.values().forEach((entry) -> entry.state = State.NONE);
		this.obsolete.clear();
	}

	int size() {
		return this.entries.size();
	}

	boolean contains(String owner) {
		return this.entries.containsKey(owner);
	}

	boolean isObsolete(String owner) {
		return this.obsolete.contains(owner);
	}

	boolean hasObsolete() {
		return !this.obsolete.isEmpty();
	}

	Set<String> obsolete() {
		return this.obsolete.stream().limit(MAX_IN_REQUEST).map(StoredNames::escape).collect(Collectors.toSet());
	}

	/** Returns the waiters that do not appear in the record. */
	List<RecordWaiter> outside(Set<String> named) {
		return this.entries.values()
			.stream()
			.filter((entry) -> entry.asked || entry.state != State.NONE)
			.map((entry) -> entry.waiter)
			.filter((waiter) -> !named.contains(waiter.owner()))
			.toList();
	}

	/** Returns the tickets that are known not to exist yet. */
	Map<String, String> unwritten(Set<String> named) {
		return tickets(named, MAX_IN_REQUEST, (entry) -> entry.state == State.NONE);
	}

	/**
	 * Returns the tickets to write in a visit. A round has one such visit, so that a
	 * burst of waiters does not delay renewals and releases.
	 * @param quiet whether waiters need not send heartbeats
	 */
	Map<String, String> due(Set<String> named, boolean quiet, long now) {
		if (this.hasWritten) {
			return Map.of();
		}
		Map<String, String> due = tickets(named, MAX_IN_REQUEST,
				(entry) -> entry.state != State.WRITTEN || (!quiet && now - entry.writtenAt > REWRITE));
		return (due.isEmpty() && !quiet && now - this.lastWrite > HEARTBEAT) ? tickets(named, 1, (entry) -> true) : due;
	}

	boolean isAnyMissing(Set<String> named) {
		return !tickets(named, 1, (entry) -> entry.state != State.WRITTEN).isEmpty();
	}

	private Map<String, String> tickets(Set<String> named, int limit, Predicate<Entry> which) {
		Map<String, String> tickets = new LinkedHashMap<>();
		this.entries.forEach((owner, entry) -> {
			if (tickets.size() < limit && entry.asked && !named.contains(owner) && !isObsolete(owner)
					&& which.test(entry)) {
				RecordWaiter waiter = entry.waiter;
				tickets.put(StoredNames.escape(owner), StoredNames.escape(waiter.instance()) + ' ' + waiter.address()
						+ ' ' + waiter.tokens() + ' ' + waiter.lease());
			}
		});
		return tickets;
	}

	void sending(Set<String> owners) {
		each(owners, (entry) -> entry.state = State.UNKNOWN);
	}

	void rejected(Set<String> owners) {
		each(owners, (entry) -> entry.state = State.NONE);
	}

	void written(Set<String> owners, long now) {
		each(owners, (entry) -> {
			entry.state = (entry.state == State.UNKNOWN) ? State.WRITTEN : entry.state;
			entry.writtenAt = now;
			entry.asked = false;
			this.lastWrite = now;
			this.hasWritten = true;
		});
	}

	void removed(Set<String> owners) {
		owners.forEach((owner) -> this.obsolete.remove(StoredNames.unescape(owner)));
		each(owners, (entry) -> entry.state = State.NONE);
	}

	private void each(Set<String> owners, Consumer<Entry> action) {
		for (String owner : owners) {
			Entry entry = this.entries.get(StoredNames.unescape(owner));
			if (entry != null) {
				action.accept(entry);
			}
		}
	}

	/** Returns the address in a ticket, empty if the ticket has another format. */
	static String address(Ticket ticket) {
		return FORMAT.matcher(ticket.value()).matches() ? ticket.value().split(" ", -1)[1] : "";
	}

	/** Returns the waiter of a ticket that has an {@linkplain #address address}. */
	static RecordWaiter waiter(Ticket ticket, long now) {
		String[] words = ticket.value().split(" ", -1);
		return new RecordWaiter(StoredNames.unescape(ticket.owner()), StoredNames.unescape(words[0]), words[1],
				Long.parseLong(words[3]), Integer.parseInt(words[2]), 1, now);
	}

	/** Whether a waiter has a ticket. */
	private enum State {

		NONE,

		/**
		 * The ticket's write got no response, and may take effect after the waiter's
		 * admission.
		 */
		UNKNOWN,

		WRITTEN

	}

	private static final class Entry {

		private RecordWaiter waiter;

		private State state = State.NONE;

		/**
		 * Whether the waiter has retried since it was last known to be queued. Only then
		 * is its ticket written, because the write tells other instances that the waiter
		 * is alive.
		 */
		private boolean asked;

		private long writtenAt;

		Entry(RecordWaiter waiter) {
			this.waiter = waiter;
		}

	}

}
