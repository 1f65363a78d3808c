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

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.View;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import org.jspecify.annotations.Nullable;

/**
 * A server of records, its network and its instances, on one thread and in virtual time.
 */
final class SimulatedRecords implements Timeline {

	final Random random;

	final Map<String, Stored> values = new TreeMap<>();

	/** How long a message takes. */
	Supplier<Duration> delay = () -> Duration.ofMillis(1);

	/** The share of messages that are lost. */
	double losses;

	/** Whether the server compares only whether there is a value: a planted bug. */
	boolean careless;

	/** Whether a batch compares only its first version: a planted bug. */
	boolean carelessBatches;

	/** The size of a batch, for instances that start later. */
	int batchSize = 64;

	/** The server's time for each request, during which it serves no other. */
	Duration timePerRequest = Duration.ZERO;

	/** The additional time for each write in a batch. */
	Duration timePerWrite = Duration.ZERO;

	/** The additional time for a listing. */
	Duration timePerListing = Duration.ZERO;

	/** The exception with which listings fail. */
	@Nullable RuntimeException listingFailure;

	/** Whether the request with a number never arrives. */
	IntPredicate hangs = (number) -> false;

	/** The keys that clients have no permission to use. */
	Set<LockKey> forbidden = Set.of();

	/** Whether watches that begin now report nothing. */
	boolean deaf;

	/** Whether a rejection lacks the current value, so that the client has to read it. */
	boolean terse;

	/** Whether the server expires values, so that instances do not list them. */
	boolean expires;

	/** Whether the server has waiting rooms. Set before the first instance starts. */
	boolean rooms;

	/** Whether a room can be closed although it has tickets: a planted bug. */
	boolean losesTickets;

	/** The tickets of the open rooms, by their owners. */
	final Map<String, Map<String, Ticket>> tickets = new HashMap<>();

	/** The version of the last write. */
	long revision;

	/** The token offset of instances that start later. */
	long tokenOffset;

	int requests;

	int listings;

	/** The writes of values and tickets. */
	int writes;

	/** The size of the values in requests, responses and notifications. */
	long bytes;

	private final PriorityQueue<Task> tasks = new PriorityQueue<>(
			Comparator.comparingLong(Task::at).thenComparingLong(Task::number));

	private final Map<String, List<Consumer<Stored>>> watches = new HashMap<>();

	private long now;

	private long busyUntil;

	private long numbers;

	private final SplittableRandom ofInstances;

	SimulatedRecords(long seed) {
		this.random = new Random(seed);
		this.ofInstances = new SplittableRandom(seed);
	}

	@Override
	public long nanos() {
		return this.now;
	}

	@Override
	public Runnable after(long delayNanos, Runnable task) {
		AtomicBoolean cancelled = new AtomicBoolean();
		this.tasks.add(new Task(this.now + Math.max(0, delayNanos), this.numbers++, task, cancelled));
		return () -> cancelled.set(true);
	}

	void advance(Duration time) {
		long end = this.now + time.toNanos();
		while (!this.tasks.isEmpty() && this.tasks.peek().at() <= end) {
			step();
		}
		this.now = end;
	}

	<T> T await(CompletionStage<T> stage) {
		CompletableFuture<T> answer = stage.toCompletableFuture();
		while (!answer.isDone()) {
			step();
		}
		return answer.join();
	}

	private void step() {
		Task task = this.tasks.remove();
		if (!task.cancelled().get()) {
			this.now = task.at();
			task.action().run();
		}
	}

	/** Stops the server. It executes the requests of that time afterwards. */
	void stall(Duration time) {
		this.busyUntil = Math.max(this.busyUntil, this.now) + time.toNanos();
	}

	/**
	 * Advances the version of a value without changing it, as a label on a Lease does.
	 */
	void touch(LockKey key) {
		Stored stored = stored(key);
		if (stored.exists()) {
			write(new Swap(key, stored, stored.value()));
		}
	}

	int watches() {
		return this.watches.values().stream().mapToInt(List::size).sum();
	}

	/** Starts an instance whose wall clock is ahead by a time. */
	LockStore instance(Duration ahead) {
		Instant origin = Instant.parse("2027-01-01T00:00:00Z").plus(ahead);
		return new RecordLockStore("simulated", new Client(), StoreTraits.builder(), new RecordTokens(this.tokenOffset),
				this, () -> origin.plusNanos(this.now), this.ofInstances.split());
	}

	private void transmit(Runnable arrival) {
		if (this.random.nextDouble() >= this.losses) {
			after(this.delay.get().toNanos(), arrival);
		}
	}

	private <T> CompletionStage<T> request(Supplier<T> operation) {
		return request(Duration.ZERO, operation);
	}

	private <T> CompletionStage<T> request(Duration work, Supplier<T> operation) {
		CompletableFuture<T> answer = new CompletableFuture<>();
		if (!this.hangs.test(this.requests++)) {
			transmit(() -> serve(work, () -> {
				T result = operation.get();
				transmit(() -> answer.complete(result));
			}));
		}
		return answer;
	}

	private void serve(Duration work, Runnable execution) {
		stall(work.plus(this.timePerRequest));
		if (this.busyUntil == this.now) {
			execution.run();
		}
		else {
			after(this.busyUntil - this.now, execution);
		}
	}

	/** Writes all or nothing, as a transaction does. */
	private Map<LockKey, Outcome> writeAll(List<Swap> swaps) {
		Map<LockKey, Outcome> rejected = swaps.stream()
			.limit(this.carelessBatches ? 1 : swaps.size())
			.filter((swap) -> !isUnchanged(swap))
			.collect(Collectors.toMap(Swap::key, (swap) -> Outcome.rejected(stored(swap.key()))));
		return rejected.isEmpty() ? swaps.stream().collect(Collectors.toMap(Swap::key, this::write)) : rejected;
	}

	private void authorize(LockKey key) {
		if (this.forbidden.contains(key)) {
			throw LockStoreException.nonRetryable("Permission denied");
		}
	}

	private Stored stored(LockKey key) {
		return this.values.getOrDefault(key.value(), Stored.NONE);
	}

	private boolean isUnchanged(Swap swap) {
		Stored stored = stored(swap.key());
		return this.careless ? stored.exists() == swap.seen().exists() : stored.version() == swap.seen().version();
	}

	private Outcome write(Swap swap) {
		Outcome outcome = swap.written(++this.revision);
		this.values.compute(swap.key().value(), (key, before) -> outcome.stored().exists() ? outcome.stored() : null);
		this.writes++;
		counted(outcome.stored());
		if (swap.next() == null) {
			this.tickets.remove(swap.key().value());
		}
		report(swap.key().value(), outcome.stored());
		return outcome;
	}

	private void report(String name, Stored stored) {
		this.watches.getOrDefault(name, List.of()).forEach((watch) -> transmit(() -> watch.accept(counted(stored))));
	}

	private Stored counted(Stored stored) {
		this.bytes += Objects.requireNonNullElse(stored.value(), "").length();
		return stored;
	}

	private Outcome write(Swap swap, Change change) {
		String key = swap.key().value();
		Map<String, Ticket> room = this.tickets.getOrDefault(key, new HashMap<>());
		Set<String> admitted = change.admitted().stream().map(Ticket::owner).collect(Collectors.toSet());
		if (!isUnchanged(swap) || !room.keySet().containsAll(admitted)
				|| (change.transition() == Transition.CLOSE && room.size() > admitted.size() && !this.losesTickets)) {
			this.bytes += Objects.requireNonNullElse(swap.next(), "").length();
			return Outcome.rejected(counted(stored(swap.key())));
		}
		Outcome outcome = write(swap);
		room.keySet().removeAll(admitted);
		write(room, change.added());
		if (change.transition() != Transition.NONE) {
			this.tickets.compute(key,
					(same, before) -> (change.transition() == Transition.OPEN) ? new LinkedHashMap<>() : null);
		}
		change.notified().forEach((address) -> report(key + ' ' + address, outcome.stored()));
		return outcome;
	}

	private void write(Map<String, Ticket> room, Map<String, String> values) {
		values.forEach((owner, value) -> {
			room.put(owner, new Ticket(owner, ++this.revision, value, ""));
			this.writes++;
			this.bytes += value.length();
		});
	}

	private View visit(Visit visit) {
		Map<String, Ticket> room = this.tickets.get(visit.key().value());
		List<Ticket> first = List.of();
		if (room != null) {
			write(room, visit.written());
			room.keySet().removeAll(visit.removed());
			first = room.values().stream().limit(visit.limit()).toList();
		}
		first.forEach((ticket) -> this.bytes += ticket.value().length());
		return new View(counted(stored(visit.key())), first, "");
	}

	private record Task(long at, long number, Runnable action, AtomicBoolean cancelled) {
	}

	private final class Client implements RecordStore, WaitingRoom {

		@Override
		public CompletionStage<Outcome> swap(Swap swap) {
			return swap(swap, Change.NONE);
		}

		@Override
		public Optional<WaitingRoom> waitingRoom() {
			return SimulatedRecords.this.rooms ? Optional.of(this) : Optional.empty();
		}

		@Override
		public CompletionStage<View> visit(Visit visit) {
			return request(() -> SimulatedRecords.this.visit(visit));
		}

		@Override
		public CompletionStage<Outcome> swap(Swap swap, Change change) {
			authorize(swap.key());
			return request(() -> write(swap, change))
				.thenCompose((outcome) -> (SimulatedRecords.this.terse && !outcome.written())
						? read(swap.key()).thenApply(Outcome::rejected) : CompletableFuture.completedStage(outcome));
		}

		@Override
		public int batchSize(Swap.Type type) {
			return SimulatedRecords.this.batchSize;
		}

		@Override
		public CompletionStage<Map<LockKey, Outcome>> swapAll(List<Swap> swaps) {
			swaps.forEach((swap) -> authorize(swap.key()));
			return request(SimulatedRecords.this.timePerWrite.multipliedBy(swaps.size()), () -> writeAll(swaps));
		}

		@Override
		public CompletionStage<Stored> read(LockKey key) {
			authorize(key);
			return request(() -> counted(stored(key)));
		}

		@Override
		public Subscription watch(LockKey key, Consumer<Stored> changed) {
			return watch(key.value(), key, changed);
		}

		@Override
		public Subscription watch(LockKey key, String address, Consumer<Stored> changed) {
			return watch(key.value() + ' ' + address, key, changed);
		}

		private Subscription watch(String name, LockKey key, Consumer<Stored> changed) {
			List<Consumer<Stored>> all = SimulatedRecords.this.watches.computeIfAbsent(name,
					(unknown) -> new ArrayList<>());
			if (!SimulatedRecords.this.deaf) {
				all.add(changed);
				Stored stored = stored(key);
				transmit(() -> changed.accept(stored));
			}
			return () -> all.remove(changed);
		}

		@Override
		public CompletionStage<Map<String, Stored>> list(String start, int limit) {
			SimulatedRecords.this.listings++;
			if (SimulatedRecords.this.listingFailure != null) {
				return CompletableFuture.failedStage(SimulatedRecords.this.listingFailure);
			}
			return request(SimulatedRecords.this.timePerListing, () -> {
				Map<String, Stored> found = new TreeMap<>(SimulatedRecords.this.values);
				found.keySet().removeIf((key) -> !key.startsWith(start));
				return found.keySet().stream().limit(limit).collect(Collectors.toMap((key) -> key, found::get));
			});
		}

		@Override
		public boolean expiresValues() {
			return SimulatedRecords.this.expires;
		}

		@Override
		public CompletionStage<Map<String, Object>> probe() {
			return request(Map::of);
		}

	}

}
