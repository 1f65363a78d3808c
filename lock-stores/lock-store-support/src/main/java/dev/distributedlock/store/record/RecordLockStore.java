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
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListeners;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordCommand.Decided;
import dev.distributedlock.store.record.RecordCommand.Kind;
import dev.distributedlock.store.state.RecordDecision;
import org.jspecify.annotations.Nullable;

/**
 * Keeps locks in a {@link RecordStore}, with a queue, readers, permits and
 * administration. A lock that is not held has no record, so an uncontended lock is
 * acquired with one write and released with another.
 * <p>
 * An instance counts a lease from when it first saw it, so wall clocks may differ by up
 * to 15 minutes. A holder detects a revocation at its next renewal. In the background,
 * the instance observes the records of other instances, removes those of dead ones, and
 * logs a warning if it cannot, or if their clocks disagree with its own.
 * <p>
 * Thread-safe.
 */
public class RecordLockStore implements LockStore {

	/**
	 * A short default lease, which limits how long a crash blocks a lock. Renewals are
	 * batched, so the overhead is small.
	 */
	public static final Duration DEFAULT_LEASE = Duration.ofSeconds(10);

	private static final Duration DEFAULT_COMMAND_TIMEOUT = Duration.ofSeconds(2);

	private final String name;

	private final StoreTraits traits;

	private final RecordCalls calls;

	private final RecordTokens tokens;

	private final StoreListeners listeners = new StoreListeners();

	private final LockCache locks;

	/** Identifies this instance in the queue of a lock. */
	private final String address;

	/**
	 * Creates a lock store with a default lease of 10 s and a command timeout of 2 s.
	 * Does not contact the server.
	 * @param name the name of the store type, in lower case
	 * @param store the record store, which is closed together with this lock store
	 */
	public RecordLockStore(String name, RecordStore store) {
		this(name, store, StoreTraits.builder().defaultLease(DEFAULT_LEASE), 0);
	}

	/**
	 * Creates a lock store. Does not contact the server.
	 * @param name the name of the store type, in lower case
	 * @param store the record store, which is closed together with this lock store
	 * @param traits the limits of the store, to which the features of record-based stores
	 * are added
	 * @param tokenOffset the number to add to each fencing token, so that tokens keep
	 * increasing after a migration from another store
	 */
	public RecordLockStore(String name, RecordStore store, StoreTraits.Builder traits, long tokenOffset) {
		this(name, store, traits, new RecordTokens(tokenOffset), new TimerThread("distributed-lock-" + name),
				InstantSource.system(), () -> ThreadLocalRandom.current().nextLong());
	}

	RecordLockStore(String name, RecordStore store, StoreTraits.Builder traits, RecordTokens tokens, Timeline timeline,
			InstantSource wall, RandomGenerator random) {
		Duration timeout = Objects.requireNonNullElse(traits.build().commandTimeout(), DEFAULT_COMMAND_TIMEOUT);
		this.name = name;
		this.address = Long.toHexString(random.nextLong());
		if (store.waitingRoom().isEmpty()) {
			traits.with(StoreFeature.EXPENSIVE_QUEUE);
		}
		this.traits = traits
			.with(StoreFeature.SHARED, StoreFeature.PERMITS, StoreFeature.QUEUE, StoreFeature.HOLDER,
					StoreFeature.ADMINISTRATION, StoreFeature.PROBE)
			.commandTimeout(timeout)
			.build();
		this.calls = new RecordCalls(store, timeout, timeline, wall, random);
		this.tokens = tokens;
		this.locks = new LockCache(this.address, this.calls, tokens, this.listeners);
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
	public final CompletionStage<AcquireResult> acquire(AcquireCommand attempt) {
		RecordCommand<RecordDecision> command = new RecordCommand<>(Kind.ATTEMPT, attempt.owner(), attempt.lease(),
				(lock, time) -> lock.acquire(this.tokens.fit(attempt), this.address, time));
		return this.locks.use(attempt.key(),
				(lock) -> lock.send(command, attempt).thenApply((decided) -> lock.respond(attempt, decided)));
	}

	@Override
	public final CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		RecordCommand<RecordDecision> command = new RecordCommand<>(Kind.URGENT, next.owner(), next.lease(),
				(lock, time) -> lock.exchange(previous, token, this.tokens.fit(next), this.address, time));
		return this.locks.use(next.key(), (lock) -> lock.send(command, next)
			.thenApply((decided) -> new Exchange(decided.result().released(), lock.respond(next, decided))));
	}

	@Override
	public final CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return renewAll(List.of(new RenewCommand(key, owner, token, lease))).get(0);
	}

	@Override
	public final List<CompletionStage<Boolean>> renewAll(List<RenewCommand> renewals) {
		List<Map.Entry<LockKey, RecordCommand<?>>> commands = new ArrayList<>(renewals.size());
		List<CompletionStage<Boolean>> responses = new ArrayList<>(renewals.size());
		for (RenewCommand renewal : renewals) {
			RecordCommand<Boolean> command = new RecordCommand<>(Kind.RENEWAL, renewal.owner(), renewal.lease(),
					(lock, time) -> lock.renew(renewal.owner(), renewal.token(), renewal.lease(), time));
			commands.add(Map.entry(renewal.key(), command));
			responses.add(command.response().thenApply(Decided::result));
		}
		this.locks.sendTogether(commands);
		return responses;
	}

	@Override
	public final CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		RecordCommand<Boolean> command = new RecordCommand<>(Kind.SHORTENING, owner,
				(lock, time) -> lock.shorten(owner, rest, time));
		return this.locks.use(key, (lock) -> lock.send(command).thenApply(Decided::result));
	}

	@Override
	public final CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		RecordCommand<Boolean> command = new RecordCommand<>(Kind.URGENT, "",
				(lock, time) -> lock.release(owner, token, time).released());
		return this.locks.use(key, (lock) -> lock.release(command, owner));
	}

	@Override
	public final CompletionStage<Boolean> revoke(LockKey key, long token) {
		RecordCommand<Boolean> command = new RecordCommand<>(Kind.URGENT, "",
				(lock, time) -> lock.revoke(token, time).released());
		return this.locks.use(key, (lock) -> lock.send(command).thenApply(Decided::result));
	}

	@Override
	public final CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return this.locks.read(key).thenApply((lock) -> Optional.ofNullable(lock.holder(this.calls.now().micros())));
	}

	@Override
	public final CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		return this.locks.list(within, limit);
	}

	@Override
	public final CompletionStage<Map<String, Object>> probe() {
		return this.locks.whileOpen(() -> this.calls.send(RecordStore::probe)
			.thenCompose((details) -> checkVersion().thenApply((checked) -> withClockSkew(details))));
	}

	private CompletionStage<Void> checkVersion() {
		return this.calls.send(RecordStore::recentVersion).thenAccept(this.tokens::observe);
	}

	private Map<String, Object> withClockSkew(Map<String, Object> details) {
		String skew = this.calls.skewDetector().skew(this.calls.now());
		Map<String, Object> all = new LinkedHashMap<>(details);
		if (skew != null) {
			all.put("clockSkew", skew);
		}
		return all;
	}

	@Override
	public final Subscription subscribe(StoreListener listener) {
		Subscription subscription = this.listeners.add(listener);
		StoreListeners.publish(listener, StoreListener::resumed);
		return subscription;
	}

	@Override
	public final void close() {
		this.listeners.clear();
		this.locks.close();
	}

}
