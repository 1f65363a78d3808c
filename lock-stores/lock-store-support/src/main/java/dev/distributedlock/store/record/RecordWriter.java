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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.record.RecordCommand.Kind;
import dev.distributedlock.store.record.RecordSnapshot.Now;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.Tickets.Division;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import dev.distributedlock.store.record.WriteQueue.QueuedWrite;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordTime;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands of this instance to the record of one lock. Confined to the thread
 * of its {@link RecordCalls}.
 */
final class RecordWriter {

	/*-
	 * Commands are decided on the record that was seen last, which may be stale. In that case the write fails, and its response contains the current record. All commands that arrive during a
	 * round share the write of the next one.
	 *
	 * A command that changes nothing is answered only after the store has returned the record.
	 * A lease is confirmed only by a write, even if it seems long enough: other instances
	 * may have seen its stamp earlier, and would end it earlier.
	 *
	 * While the renewal of another instance is overdue, a round reads instead of writing (see
	 * RenewalWindows).
	 */

	private final LockKey key;

	private final String address;

	private final RecordCalls calls;

	private final WriteQueues queues;

	private final RecordTokens tokens;

	private final Consumer<LockRecord> listener;

	private final OwnGroups groups;

	private final OwnGrants grants;

	final Tickets tickets;

	final FixedLeases fixedLeases = new FixedLeases();

	private final List<RecordCommand<?>> arrived = new ArrayList<>();

	final WriteBackoff backoff;

	/** The name of the lock in the last attempt. */
	String name = "";

	private RecordSnapshot seen = RecordSnapshot.NONE;

	/**
	 * The end of the lease according to the last confirmed write. A later write whose
	 * response was lost has not extended it for the holder.
	 */
	private long leaseEnd = RecordSnapshot.NONE.leaseEnd();

	private @Nullable Round round;

	/**
	 * Whether a round with groups has failed, and no response has arrived since. The
	 * record is then read before the next decision: only a read shows which of the groups
	 * are stored, and a long outage would make this instance forget them.
	 */
	private boolean inDoubt;

	/**
	 * Creates a writer.
	 * @param listener receives the record after each round, and when it was observed
	 */
	RecordWriter(LockKey key, String address, RecordCalls calls, WriteQueues queues, RecordTokens tokens,
			WriteBackoff backoff, Consumer<LockRecord> listener) {
		this.key = key;
		this.address = address;
		this.calls = calls;
		this.queues = queues;
		this.tokens = tokens;
		this.backoff = backoff;
		this.listener = listener;
		this.groups = new OwnGroups(address, calls.random());
		this.grants = new OwnGrants(address);
		this.tickets = new Tickets(key, address, calls.store().waitingRoom().isPresent());
	}

	/** Returns whether discarding the writer would lose nothing. */
	boolean isIdle() {
		long now = this.calls.now().micros();
		return this.round == null && this.groups.isIdle(now) && this.grants.isIdle(now);
	}

	boolean knowsRecord() {
		return this.seen.stored().exists();
	}

	RecordSnapshot seen() {
		return this.seen;
	}

	/**
	 * Records that there was no value at the given time, which bounds the age of its
	 * stamps.
	 */
	void wasAbsentAt(long micros) {
		if (!knowsRecord()) {
			this.seen = RecordSnapshot.absentAt(micros);
		}
	}

	/** Returns the write that clears the record if it is abandoned, or {@code null}. */
	@Nullable Swap removal() {
		Now now = this.calls.now();
		if (this.round != null || !this.seen.isAbandoned(now, this.calls.skewDetector())) {
			return null;
		}
		LockRecord free = new LockRecord(List.of(), List.of(), this.seen.lock().lastToken());
		return new Swap(this.key, this.seen.stored(),
				this.tokens.allowRemoval(this.seen.stored(), free) ? null : this.seen.write(free,
						/* openRoom= */ false, Map.of(), this::isFixed, now, this.calls.skewDetector()));
	}

	/** Returns whether a holder, or each member of a group, has a fixed lease. */
	private boolean isFixed(String holder) {
		return this.groups.members(holder).allMatch(this.fixedLeases::contains);
	}

	/** Returns the lock in a value that was read, listed or reported outside a round. */
	LockRecord observe(Stored stored) {
		LockRecord lock = remember(stored).lock();
		this.tickets.observe(this.seen, /* current= */ false);
		report();
		// After the confirmation of a reported grant, which would wait for the visit.
		this.calls.execute(this::visitIfNeeded);
		return lock;
	}

	private void report() {
		this.listener.accept(this.groups.expand(this.seen.lock()));
	}

	private void visitIfNeeded() {
		if (this.round == null && this.tickets.needsRound(this.seen)) {
			new Round().send();
		}
	}

	/** Returns whether only its tokens have kept the record from being removed. */
	private boolean needsCatchUp() {
		return this.seen.owners().isEmpty() && !this.seen.hasOpenRoom()
				&& this.tokens.allowCatchUp(this.seen.stored(), this.seen.lock());
	}

	/** Remembers a value unless a later one is known. */
	private RecordSnapshot remember(Stored stored) {
		RecordSnapshot shown = parse(stored);
		if (!stored.exists() || stored.version() >= this.seen.stored().version()) {
			this.seen = shown;
		}
		return shown;
	}

	private RecordSnapshot parse(Stored stored) {
		this.tokens.observe(stored.version());
		return this.seen.then(stored, this.calls.now(), this.calls.skewDetector(), this.grants);
	}

	/** Sends a command, after the request that is in flight for this lock. */
	void send(RecordCommand<?> command) {
		command.arrivedAt = TimeUnit.NANOSECONDS.toMicros(this.calls.timeline().nanos());
		this.fixedLeases.onArrival(command);
		this.arrived.add(command);
		if (this.round == null) {
			new Round().begin();
		}
		else {
			this.round.restartIfQueued();
		}
	}

	/** The commands that share a write, until it has succeeded or failed. */
	private final class Round {

		private final List<RecordCommand<?>> commands = new ArrayList<>();

		private long startedAt = nanos();

		/** Withdraws a write that has not been sent yet, and returns whether it could. */
		private BooleanSupplier withdrawal = () -> false;

		/** What the write of the last decision does in the waiting room. */
		private Change change = Change.NONE;

		private int rejections;

		private long sentAt = nanos();

		/** How long it has waited for the renewals of other instances, in µs. */
		private long yielded;

		private @Nullable Long yieldingSince;

		private Round() {
			RecordWriter.this.round = this;
			RecordWriter.this.tickets.beginRound();
			join();
		}

		private void join() {
			this.commands.addAll(RecordWriter.this.arrived);
			RecordWriter.this.arrived.clear();
			RecordWriter.this.tickets.join();
		}

		/**
		 * Lets new commands join a write that still waits for its batch or turn. The
		 * retries of a renewal then cost no further writes, and a release does not wait
		 * for renewals.
		 */
		void restartIfQueued() {
			if (this.withdrawal.getAsBoolean()) {
				this.startedAt = nanos();
				RecordWriter.this.calls.execute(this::send);
			}
		}

		/** Decides the commands. Returns what to write, {@code null} for nothing. */
		private @Nullable Swap decide() {
			RecordSnapshot seen = RecordWriter.this.seen;
			Now now = RecordWriter.this.calls.now();
			LockRecord lock = RecordWriter.this.tickets.extend(RecordWriter.this.groups.expand(seen.lock(now.micros())),
					seen, now.micros());
			RecordTime time = new RecordTime(now.micros(), RecordWriter.this.tokens.least(seen.stored(), lock));
			Map<String, RecordCommand<?>> confirmed = new HashMap<>();
			for (RecordCommand<?> command : this.commands) {
				command.decide(lock, time);
				if (lock.isHeldBy(command.owner)) {
					confirmed.put(command.owner, command);
				}
			}
			boolean free = lock.isFree(now.micros());
			boolean removes = free && RecordWriter.this.tokens.allowRemoval(seen.stored(), lock);
			if (!removes && !(free && needsCatchUp()) && !lock.isChanged() && confirmed.isEmpty()) {
				return null;
			}
			Division division = RecordWriter.this.tickets.divide(lock, seen);
			this.change = division.change();
			RecordWriter.this.fixedLeases.onWrite(lock, confirmed);
			String next = null;
			if (!removes) {
				LockRecord stored = RecordWriter.this.groups.collapse(division.stored(), confirmed.keySet(),
						(owner) -> seen.isUnused(owner, confirmed.get(owner)), now.micros());
				next = seen.write(stored, division.open(), confirmed, RecordWriter.this::isFixed, now,
						RecordWriter.this.calls.skewDetector());
			}
			return new Swap(RecordWriter.this.key, seen.stored(), next, RecordWriter.this.name);
		}

		/** Sends the commands, unless other instances should have a turn first. */
		void begin() {
			long pause = RecordWriter.this.backoff.pauseBeforeRound(nanos());
			if (pause > 0 && !(RecordWriter.this.seen.isUncontended() && hasOnly(Kind.RENEWAL)) && !hasLateRenewal()) {
				RecordWriter.this.calls.timeline().after(pause, this::send);
			}
			else {
				send();
			}
		}

		/** Writes the decisions, or reads the record if they change nothing. */
		void send() {
			join();
			if (RecordWriter.this.inDoubt) {
				read();
			}
			else {
				proceed();
			}
		}

		/** Sends the next request for the commands that have joined. */
		private void proceed() {
			if (this.yieldingSince != null) {
				this.yielded += micros() - this.yieldingSince;
				this.yieldingSince = null;
			}
			Swap swap = decide();
			Visit visit = RecordWriter.this.tickets.visit(RecordWriter.this.seen, swap != null, micros());
			if (visit != null) {
				visit(visit);
			}
			else if (swap == null) {
				read();
			}
			else if (yieldsToARenewal()) {
				readLater();
			}
			else {
				RecordWriter.this.tickets.sending(this.change);
				await(write(swap), this::onResponse);
			}
		}

		private boolean yieldsToARenewal() {
			return RecordWriter.this.seen.awaitsRenewal(RecordWriter.this.address, RecordWriter.this.calls.windows(),
					micros()) && patience() > 0;
		}

		/**
		 * Waits for the next poll, or for a new command. Reads at once if the record is
		 * only remembered from earlier calls.
		 */
		private void readLater() {
			RecordCalls calls = RecordWriter.this.calls;
			long untilPoll = RecordWriter.this.seen.readAt() + calls.windows().pollInterval() - micros();
			AtomicBoolean waiting = new AtomicBoolean(true);
			this.yieldingSince = micros();
			this.withdrawal = () -> waiting.getAndSet(false);
			calls.timeline().after(TimeUnit.MICROSECONDS.toNanos(Math.min(untilPoll, patience())), () -> {
				if (waiting.getAndSet(false)) {
					read();
				}
			});
		}

		/** Returns how much longer all commands can let other instances go first. */
		private long patience() {
			return this.commands.stream().mapToLong(this::patience).min().orElse(0);
		}

		/**
		 * Time lost to conflicts counts only for a renewal. Otherwise, the attempts of
		 * other distant instances would take up the window.
		 */
		private long patience(RecordCommand<?> command) {
			long waited = micros() - command.arrivedAt;
			return RecordWriter.this.calls.windows().maxWait(command)
					- ((command.kind == Kind.RENEWAL) ? waited : Math.min(waited, this.yielded));
		}

		private boolean hasLateRenewal() {
			return this.commands.stream().anyMatch((command) -> command.kind == Kind.RENEWAL && patience(command) <= 0);
		}

		private CompletionStage<Outcome> write(Swap swap) {
			WriteQueue queue = RecordWriter.this.queues.find(swap);
			if (queue == null || !canBatch(swap)) {
				return RecordWriter.this.calls.swap(swap, this.change);
			}
			QueuedWrite write = queue.add(swap, (swap.type() == Swap.Type.REPLACE) ? RecordWriter.this.leaseEnd : 0);
			this.withdrawal = () -> queue.withdraw(write);
			return write.response();
		}

		/**
		 * A contended lock would often roll back its batch. Except for removals,
		 * {@link RecordStore#swapAll} also requires that the commands are idempotent.
		 */
		private boolean canBatch(Swap swap) {
			return RecordWriter.this.seen.isUncontended() && this.change.equals(Change.NONE) && switch (swap.type()) {
				case CREATE -> this.commands.size() == 1;
				case REPLACE -> hasOnly(Kind.RENEWAL);
				case REMOVE -> true;
			};
		}

		private boolean hasOnly(Kind kind) {
			return this.commands.stream().allMatch((command) -> command.kind == kind);
		}

		private void read() {
			await(RecordWriter.this.calls.send((store) -> store.read(RecordWriter.this.key)), (stored) -> {
				take(stored);
				if (!endIfUnchanged()) {
					send();
				}
			});
		}

		private void visit(Visit visit) {
			RecordWriter.this.tickets.sending(visit, RecordWriter.this.seen);
			await(RecordWriter.this.calls.visit(visit), (view) -> {
				take(view.stored());
				RecordWriter.this.tickets.visited(visit, view, RecordWriter.this.seen, micros());
				if (!endIfUnchanged()) {
					requireTime();
					// If later commands could join, a steady stream of departures would
					// keep the round from ever ending.
					proceed();
				}
			});
		}

		/**
		 * Continues with a response from the store. If the call or the continuation
		 * fails, the round fails.
		 */
		private <T> void await(CompletionStage<T> response, Consumer<T> next) {
			this.sentAt = nanos();
			CompletionStage<?> ignored = response.thenAccept(next).exceptionally((failure) -> {
				RecordWriter.this.inDoubt = !RecordWriter.this.groups.isEmpty();
				end((command) -> command.fail(failure));
				return null;
			});
		}

		private void onResponse(Outcome outcome) {
			RecordWriter.this.backoff.onResponse(this.sentAt, nanos());
			RecordWriter.this.tickets.onResponse(this.change, outcome.written(), micros());
			if (outcome.written()) {
				// The watch may already have shown a later value, with a grant.
				RecordSnapshot written = remember(outcome.stored());
				RecordWriter.this.leaseEnd = written.leaseEnd();
				RecordWriter.this.groups.retain(written.owners());
				RecordWriter.this.tickets.observe(written, /* current= */ true);
				confirm(written);
				if (RecordWriter.this.round == null && needsCatchUp()) {
					new Round().send();
				}
			}
			else {
				take(outcome.stored());
				if (!endIfUnchanged()) {
					retry();
				}
			}
		}

		/** Adopts the value in a response, even if a later version was seen before. */
		private void take(Stored stored) {
			RecordWriter.this.inDoubt = false;
			RecordWriter.this.seen = parse(stored);
		}

		/** Ends the round if its commands change neither the record nor a ticket. */
		private boolean endIfUnchanged() {
			RecordSnapshot seen = RecordWriter.this.seen;
			RecordWriter.this.tickets.observe(seen, /* current= */ true);
			boolean ends = decide() == null
					&& RecordWriter.this.tickets.visit(seen, /* writes= */ false, micros()) == null;
			if (ends) {
				confirm(seen);
			}
			return ends;
		}

		private void requireTime() {
			if (nanos() - this.startedAt > RecordWriter.this.calls.timeout().toNanos()) {
				if (this.rejections >= WriteBackoff.EAGER_WRITES) {
					passOnRenewals();
				}
				throw LockStoreException.retryable(describeTimeout());
			}
		}

		/**
		 * Leaves the renewals to the next round. They are useful until their leases end,
		 * and the engine's next retry could miss a {@linkplain RenewalWindows window}.
		 */
		private void passOnRenewals() {
			List<RecordCommand<?>> renewals = this.commands.stream()
				.filter((command) -> command.kind == Kind.RENEWAL)
				.toList();
			RecordWriter.this.arrived.addAll(0, renewals);
			this.commands.removeIf((command) -> command.kind == Kind.RENEWAL);
		}

		private void retry() {
			requireTime();
			long pause = RecordWriter.this.backoff.pauseAfter(++this.rejections, RecordWriter.this.calls.random());
			if (pause > 0 && hasOnly(Kind.ATTEMPT)) {
				// The record known now would be stale after the pause, so the write would
				// be rejected again.
				RecordWriter.this.calls.timeline().after(pause, this::read);
			}
			else {
				send();
			}
		}

		/** A few rejected writes are normal: the last known record is often stale. */
		private String describeTimeout() {
			return (this.rejections >= WriteBackoff.EAGER_WRITES) ? "Other instances kept changing the lock"
					: "The store is too slow: its last response took "
							+ TimeUnit.NANOSECONDS.toMillis(nanos() - this.sentAt) + "ms, and the command did not "
							+ "complete within " + RecordWriter.this.calls.timeout().toMillis() + "ms";
		}

		private void confirm(RecordSnapshot decided) {
			RecordWriter.this.grants.retain(RecordWriter.this.seen);
			end((command) -> command.confirm(decided));
			visitIfNeeded();
		}

		private void end(Consumer<RecordCommand<?>> response) {
			RecordWriter.this.round = null;
			RecordWriter.this.tickets.endRound(RecordWriter.this.seen);
			if (!RecordWriter.this.arrived.isEmpty()) {
				new Round().begin();
			}
			this.commands.forEach(response);
			report();
		}

		private long micros() {
			return TimeUnit.NANOSECONDS.toMicros(nanos());
		}

		private long nanos() {
			return RecordWriter.this.calls.timeline().nanos();
		}

	}

}
