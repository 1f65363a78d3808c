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
package dev.distributedlock.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import dev.distributedlock.Deadlock;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * Detects deadlocks between callers in this instance and callers in other instances,
 * using notes in the store. Its state changes only in rounds, under its monitor.
 */
final class DistributedDeadlockDetector {

	/*-
	 * Notes. A caller that has waited for a long time writes a WaitForEdge for each lock
	 * that it holds, under the digest of that lock's key. It then reads the note of the
	 * lock that it wants, the note of the lock which that holder wants, and so on.
	 * Reaching one of its own notes closes a cycle. A lock has one note: if several of
	 * its readers wait, the first one owns it until its wait ends.
	 *
	 * No false positives. A note outlives its wait if its removal is late or lost, or if
	 * its instance dies, so a cycle of notes proves nothing. Each caller therefore writes
	 * a confirmation of the cycle if it still waits and holds its lock AFTER it has read
	 * all those notes. Each confirmed wait has thus lasted until all others had begun, so
	 * all of them overlapped. This needs no clock and no bound on delays: a slow store
	 * only delays the result.
	 *
	 * One victim. Only the wait with the largest id of a cycle reads the confirmations
	 * and reports it.
	 *
	 * Bounded load. Notes bypass AdmissionControl, so that a backlog of attempts does not hide a
	 * deadlock. Instead, a round starts no search while COMMANDS are in flight.
	 */

	/** How long a caller waits before it takes part in the search. */
	static final long DELAY = TimeUnit.SECONDS.toNanos(1);

	private static final long ROUND = TimeUnit.MILLISECONDS.toNanos(200);

	/** The delay between a caller's searches doubles up to this maximum. */
	private static final long MAX_PAUSE = 8 * ROUND;

	/** Limits the number of notes per caller, and the length of a cycle. */
	private static final int LIMIT = 64;

	private static final int COMMANDS = 64;

	private final WaitForGraph graph;

	private final OwnerIds owners;

	private final Timeline time;

	private final String instance;

	private final BiConsumer<Waiter, List<Deadlock.Member>> found;

	private final List<Wait> waits = new ArrayList<>();

	private boolean planned;

	/**
	 * Creates a search, which sends nothing until a wait is added.
	 * @param found receives the victim of a deadlock and its cycle, and must end that
	 * wait
	 */
	DistributedDeadlockDetector(WaitForGraph graph, OwnerIds owners, Timeline time, String instance,
			BiConsumer<Waiter, List<Deadlock.Member>> found) {
		this.graph = graph;
		this.owners = owners;
		this.time = time;
		this.instance = instance;
		this.found = found;
	}

	/** Adds a caller that holds locks to the search, until its wait has ended. */
	synchronized void add(Waiter waiter, List<CriticalSection> held) {
		if (!held.isEmpty()) {
			this.waits.add(new Wait(waiter, held));
			plan(0);
		}
	}

	/** Removes the notes of waits that have ended. */
	synchronized void removeEnded() {
		this.waits.removeIf((wait) -> {
			boolean ended = !wait.waiter.isInLine();
			if (ended) {
				wait.removeNotes();
			}
			return ended;
		});
	}

	private void plan(long delay) {
		if (!this.planned && !this.waits.isEmpty()) {
			this.time.after(delay, this::round);
			this.planned = true;
		}
	}

	private synchronized void round() {
		this.planned = false;
		try {
			long now = this.time.nanos();
			this.waits.forEach((wait) -> wait.conclude(now));
			removeEnded();
			this.graph.renew(now);
			int inFlight = this.waits.stream().mapToInt((wait) -> wait.commands).sum();
			this.graph.forgetReadings(now, MAX_PAUSE);
			this.waits.sort(Comparator.comparingLong((wait) -> wait.dueAt - now));
			for (Wait wait : this.waits) {
				if (inFlight < COMMANDS && wait.search == null && wait.dueAt - now <= 0) {
					wait.startSearch(now);
					inFlight += wait.commands;
				}
			}
		}
		finally {
			if (this.waits.isEmpty()) {
				this.graph.forgetAllReadings();
			}
			plan(ROUND);
		}
	}

	/**
	 * The result of a search.
	 *
	 * @param notes the notes from the wanted lock to the caller's own, empty for no cycle
	 * @param confirmed whether all other callers of the cycle have confirmed it
	 */
	private record Cycle(List<WaitForEdge> notes, boolean confirmed) {

		static final Cycle NONE = new Cycle(List.of(), false);

		WaitForEdge victim() {
			return Collections.max(this.notes, Comparator.comparing(WaitForEdge::id));
		}

		/** Returns the digest of a confirmation, which is the same for all callers. */
		String confirmationBy(String id) {
			List<WaitForEdge> fromVictim = new ArrayList<>(this.notes);
			Collections.rotate(fromVictim, -fromVictim.indexOf(victim()));
			return LockKey.digest(id, fromVictim.stream().map(WaitForEdge::id).toArray());
		}

		/**
		 * Returns the digest of the lock through which the caller is part of the cycle.
		 */
		String heldByCaller() {
			return this.notes.get(this.notes.size() - 2).wanted();
		}

	}

	private record Held(CriticalSection section, WaitForGraph.Entry note) {

	}

	/** A caller that waits for a lock while it holds others. */
	private final class Wait {

		private final Waiter waiter;

		private final String id = DistributedDeadlockDetector.this.owners.next();

		private final String wanted;

		private final boolean wantsAlone;

		/** The locks that it holds, by the digests of their keys. */
		private final Map<String, Held> held = new LinkedHashMap<>();

		private long dueAt = DistributedDeadlockDetector.this.time.nanos();

		private long pause = ROUND;

		private @Nullable CompletableFuture<Cycle> search;

		/**
		 * The number of commands that the search sends at a time, or 0 if none is
		 * running.
		 */
		private int commands;

		private String confirmedDigest = "";

		private WaitForGraph.@Nullable Entry confirmation;

		Wait(Waiter waiter, List<CriticalSection> sections) {
			LockRequest request = waiter.request();
			this.waiter = waiter;
			this.wanted = LockKey.digest(request.key());
			this.wantsAlone = request.maxHolders() == 1;
			sections.stream()
				.filter((section) -> section.isValid(this.dueAt))
				.distinct()
				.limit(LIMIT)
				.forEach((section) -> this.held.computeIfAbsent(LockKey.digest(section.key()),
						(digest) -> hold(digest, section)));
		}

		private Held hold(String digest, CriticalSection section) {
			WaitForEdge note = new WaitForEdge(this.id, section.request().maxHolders() == 1, this.wantsAlone,
					this.wanted, LockMessages.member(section, DistributedDeadlockDetector.this.instance));
			return new Held(section, DistributedDeadlockDetector.this.graph.create(digest, note.text()));
		}

		void startSearch(long now) {
			this.held.values().removeIf((lock) -> {
				boolean ended = !lock.section.isValid(now);
				if (ended) {
					// The next holder of the lock may need to write its own note under
					// this key.
					lock.note.remove();
				}
				return ended;
			});
			CompletableFuture<?>[] writes = this.held.values()
				.stream()
				.filter((lock) -> !lock.note.isStored())
				.map((lock) -> lock.note.write(now))
				.toArray(CompletableFuture<?>[]::new);
			this.commands = Math.max(1, writes.length);
			this.search = CompletableFuture.allOf(writes)
				.thenCompose((written) -> follow(this.wanted, this.wantsAlone, new ArrayList<>()))
				.exceptionally((failure) -> Cycle.NONE);
		}

		private CompletableFuture<Cycle> follow(String lock, boolean alone, List<WaitForEdge> way) {
			return DistributedDeadlockDetector.this.graph.read(lock).thenCompose((text) -> {
				WaitForEdge note = text.map(WaitForEdge::parse).orElse(null);
				if (note == null || !(alone || note.holdsAlone()) || way.size() == LIMIT
						|| way.stream().anyMatch((earlier) -> earlier.id().equals(note.id()))) {
					return CompletableFuture.completedFuture(Cycle.NONE);
				}
				way.add(note);
				return note.id().equals(this.id)
						? readConfirmations(new Cycle(way, /* confirmed= */ false))
						: follow(note.wanted(), note.wantsAlone(), way);
			});
		}

		private CompletableFuture<Cycle> readConfirmations(Cycle cycle) {
			// DeadlockDetector reports the cycles within this instance.
			if (cycle.notes.stream().allMatch((note) -> DistributedDeadlockDetector.this.owners.isOwn(note.id()))) {
				return CompletableFuture.completedFuture(Cycle.NONE);
			}
			if (!isVictimOf(cycle)) {
				return CompletableFuture.completedFuture(cycle);
			}
			CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
			for (WaitForEdge other : cycle.notes.subList(0, cycle.notes.size() - 1)) {
				all = all.thenCombine(DistributedDeadlockDetector.this.graph.read(cycle.confirmationBy(other.id())),
						(soFar, text) -> soFar && text.isPresent());
			}
			return all.thenApply((confirmed) -> new Cycle(cycle.notes, confirmed));
		}

		private boolean isVictimOf(Cycle cycle) {
			return cycle.victim().id().equals(this.id);
		}

		/** Handles the result of a completed search, and schedules the next one. */
		void conclude(long now) {
			Cycle cycle = (this.search != null) ? this.search.getNow(null) : null;
			if (cycle == null) {
				return;
			}
			this.search = null;
			this.commands = 0;
			this.dueAt = now + this.pause - ROUND;
			this.pause = Math.min(2 * this.pause, MAX_PAUSE);
			if (cycle.notes.isEmpty() || !isStillPartOf(cycle)) {
				return;
			}
			if (!isVictimOf(cycle)) {
				confirm(cycle.confirmationBy(this.id), now);
			}
			else if (cycle.confirmed) {
				DistributedDeadlockDetector.this.found.accept(this.waiter,
						cycle.notes.stream().map(WaitForEdge::held).toList());
			}
			else {
				this.dueAt = now;
			}
		}

		private boolean isStillPartOf(Cycle cycle) {
			Held lock = this.held.get(cycle.heldByCaller());
			return this.waiter.isInLine() && lock != null
					&& lock.section.isValid(DistributedDeadlockDetector.this.time.nanos());
		}

		private void confirm(String digest, long now) {
			if (!digest.equals(this.confirmedDigest)) {
				removeConfirmation();
				this.confirmedDigest = digest;
				this.confirmation = DistributedDeadlockDetector.this.graph.create(digest, this.id);
			}
			var ignored = Objects.requireNonNull(this.confirmation).write(now);
		}

		void removeNotes() {
			removeConfirmation();
			this.held.values().forEach((lock) -> lock.note.remove());
		}

		private void removeConfirmation() {
			if (this.confirmation != null) {
				this.confirmation.remove();
			}
		}

	}

}
