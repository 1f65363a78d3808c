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
package dev.distributedlock.store.log;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.log.Decisions.Response;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.Bye;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;
import dev.distributedlock.store.log.LogCommand.Revoke;
import dev.distributedlock.store.log.LogCommand.Shorten;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LockStore} based on a replicated log. Closing the store also closes the log.
 */
public class LogLockStore implements LockStore {

	/** The default response timeout. */
	public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

	private static final int RENEWALS_PER_RECORD = 500;

	private static final long BYE_MILLIS = 500;

	private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

	private final String name;

	private final ReplicatedLog log;

	private final StoreTraits traits;

	private final Messages messages;

	private final Timeline timer;

	private final List<LogPartition> partitions;

	private final List<RetryBatcher> repeats;

	private final PartitionCountCheck greeting;

	private final AtomicBoolean closed = new AtomicBoolean();

	/**
	 * Creates a store and starts to follow the log.
	 * @param name the name of this kind of store
	 * @param log the log
	 * @param responseTimeout how long to wait for a response
	 */
	public LogLockStore(String name, ReplicatedLog log, Duration responseTimeout) {
		this(name, log, responseTimeout, new TimerThread("distributed-lock-" + name + "-timer"),
				new Messages("distributed-lock-" + name), UUID.randomUUID());
	}

	LogLockStore(String name, ReplicatedLog log, Duration responseTimeout, Timeline timer, Messages messages,
			UUID session) {
		this.name = Objects.requireNonNull(name, "'name' must not be null");
		this.log = Objects.requireNonNull(log, "'log' must not be null");
		this.traits = StoreTraits.builder()
			.with(StoreFeature.SHARED, StoreFeature.PERMITS, StoreFeature.QUEUE, StoreFeature.REVOCATION,
					StoreFeature.LOSSES, StoreFeature.HOLDER, StoreFeature.ADMINISTRATION, StoreFeature.PROBE)
			.leases(Duration.ofMillis(1), LogCodec.MAX_LEASE)
			.commandTimeout(responseTimeout)
			.build();
		this.messages = messages;
		this.timer = timer;
		List<LogPartition> all = new ArrayList<>();
		this.partitions = all;
		this.greeting = new PartitionCountCheck(all);
		for (int number = 0; number < log.partitions(); number++) {
			all.add(new LogPartition(number, session, log, this.messages,
					new PendingResponses(this.messages, this.timer, responseTimeout), this.greeting));
		}
		this.repeats = all.stream().map((partition) -> new RetryBatcher(partition, this.timer)).toList();
		all.forEach((partition) -> log.follow(partition.number(), partition));
		this.timer.every(SILENCE_NANOS, () -> all.forEach(LogPartition::writeIfNeeded));
	}

	@Override
	public final String name() {
		return this.name;
	}

	@Override
	public final StoreTraits traits() {
		return this.traits;
	}

	@Override
	public final CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		int number = partitionOf(command.key());
		LogPartition partition = this.partitions.get(number);
		CompletionStage<AcquireResult> response = (command.waiting() && partition.isWaiting(command.owner()))
				? this.repeats.get(number).add(command)
				: partition.send(new Attempts(List.of(command))).thenApply(LogLockStore::result);
		return this.greeting.before(response);
	}

	@Override
	public final CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return this.greeting.before(send(next.key(), previous, new LogCommand.Exchange(previous, token, next)))
			.thenApply((response) -> new Exchange(response.done(), result(List.of(response))));
	}

	@Override
	public final CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return renewAll(List.of(new RenewCommand(key, owner, token, lease))).get(0);
	}

	@Override
	public final List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		List<CompletableFuture<Boolean>> responses = new ArrayList<>();
		Map<Integer, List<Integer>> places = new TreeMap<>();
		for (int i = 0; i < commands.size(); i++) {
			responses.add(new CompletableFuture<>());
			places.computeIfAbsent(partitionOf(commands.get(i).key()), (number) -> new ArrayList<>()).add(i);
		}
		places.forEach((number, all) -> {
			for (int start = 0; start < all.size(); start += RENEWALS_PER_RECORD) {
				renew(this.partitions.get(number),
						all.subList(start, Math.min(all.size(), start + RENEWALS_PER_RECORD)), commands, responses);
			}
		});
		return List.copyOf(responses);
	}

	private void renew(LogPartition partition, List<Integer> places, List<RenewCommand> commands,
			List<CompletableFuture<Boolean>> responses) {
		partition.send(new Renewals(places.stream().map(commands::get).toList())).whenComplete((renewed, failure) -> {
			for (int i = 0; i < places.size(); i++) {
				CompletableFuture<Boolean> response = responses.get(places.get(i));
				if (failure != null) {
					response.completeExceptionally(failure);
				}
				else {
					response.complete(renewed.get(i).done());
				}
			}
		});
	}

	@Override
	public final CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return send(key, owner, new Shorten(key, owner, rest)).thenApply(Response::done);
	}

	@Override
	public final CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return send(key, owner, new Release(key, owner, token)).thenApply(Response::done);
	}

	/**
	 * {@inheritDoc} Reads this instance's replica after an entry has passed through each
	 * partition, so that the result includes all earlier changes.
	 */
	@Override
	public final CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		if (limit < 0) {
			throw new IllegalArgumentException("'limit' must not be negative but was " + limit);
		}
		ListLocks command = new ListLocks(within, limit);
		List<CompletableFuture<List<Response>>> responses = this.partitions.stream()
			.map((partition) -> partition.send(command).toCompletableFuture())
			.toList();
		return this.greeting.before(CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new)))
			.thenApply((done) -> responses.stream()
				.flatMap((response) -> response.join().get(0).locks().stream())
				.limit(limit)
				.toList());
	}

	@Override
	public final CompletionStage<Boolean> revoke(LockKey key, long token) {
		return this.greeting.before(partition(key).send(new Revoke(key, token)))
			.thenApply((responses) -> responses.get(0).done());
	}

	@Override
	public final Subscription subscribe(StoreListener listener) {
		return this.messages.subscribe(listener);
	}

	@Override
	public final CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return this.greeting.before(partition(key).send(new Read(key)))
			.thenApply((responses) -> Optional.ofNullable(responses.get(0).holder()));
	}

	/**
	 * {@inheritDoc} Sends an entry through each partition, because nothing less proves
	 * that the log works.
	 */
	@Override
	public final CompletionStage<Map<String, Object>> probe() {
		CompletableFuture<?>[] responses = this.partitions.stream()
			.map((partition) -> partition.send(ListLocks.NONE).toCompletableFuture())
			.toArray(CompletableFuture<?>[]::new);
		return this.greeting.before(CompletableFuture.allOf(responses)).thenApply((done) -> {
			Map<String, Object> details = new HashMap<>(this.log.details());
			details.put("partitions", this.partitions.size());
			details.put("locks", this.partitions.stream().mapToInt(LogPartition::size).sum());
			return Map.copyOf(details);
		});
	}

	/**
	 * {@inheritDoc} Removes this instance's waiters from their queues if the log accepts
	 * this quickly.
	 */
	@Override
	public final void close() {
		if (this.closed.compareAndSet(false, true)) {
			if (this.greeting.isAccepted()) {
				sayBye();
			}
			LockStoreException failure = LockStoreException.retryable("The store was closed");
			this.partitions.forEach((partition) -> partition.stop(failure));
			this.repeats.forEach(RetryBatcher::send);
			this.log.close();
			if (this.timer instanceof TimerThread thread) {
				thread.close();
			}
			this.messages.close();
		}
	}

	private void sayBye() {
		CompletableFuture<?>[] responses = this.partitions.stream()
			.map((partition) -> partition.send(new Bye()).toCompletableFuture())
			.toArray(CompletableFuture<?>[]::new);
		try {
			// Without a response, the other instances remove the waiters after some time.
			this.timer.awaitResponse(CompletableFuture.allOf(responses), TimeUnit.MILLISECONDS.toNanos(BYE_MILLIS));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Sends a command of an owner after all its earlier commands. */
	private CompletionStage<Response> send(LockKey key, String owner, LogCommand command) {
		int number = partitionOf(key);
		this.repeats.get(number).sendBefore(owner);
		this.partitions.get(number).forget(owner);
		return this.partitions.get(number).send(command).thenApply((responses) -> responses.get(0));
	}

	private LogPartition partition(LockKey key) {
		return this.partitions.get(partitionOf(key));
	}

	/**
	 * Returns the partition of a key. All versions of this library and all instances must
	 * compute the same number.
	 */
	private int partitionOf(LockKey key) {
		// Computed before any state changes, because a later stack overflow could make
		// other commands lose their responses.
		CRC32 hash = new CRC32();
		hash.update(key.value().getBytes(StandardCharsets.UTF_8));
		return (int) (hash.getValue() % this.partitions.size());
	}

	private static AcquireResult result(List<Response> responses) {
		return Objects.requireNonNull(responses.get(0).result(), "an attempt has a result");
	}

}
