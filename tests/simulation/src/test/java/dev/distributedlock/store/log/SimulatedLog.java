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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.log.Decisions.Response;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;

/**
 * A log of a simulated cluster, whose state machine answers at once. Its leaders have
 * different clocks, and occasionally it continues from a snapshot.
 */
public final class SimulatedLog implements LockStore {

	private static final int SNAPSHOT_EVERY = 100;

	private final LongSupplier nanos;

	private final List<StoreListener> listeners = new CopyOnWriteArrayList<>();

	private final Map<UUID, Long> numbers = new HashMap<>();

	private LockStateMachine machine = new LockStateMachine();

	private long position;

	private long epoch;

	/** How far the clock of the leader is ahead. */
	private long skew = Duration.ofMinutes(1).toMillis();

	private long largestSkew = this.skew;

	/** Applies after a loss of data, until the log has issued a token again. */
	private long leastSkew = Long.MIN_VALUE;

	/**
	 * Creates an empty log.
	 * @param nanos the time of the cluster
	 */
	public SimulatedLog(LongSupplier nanos) {
		this.nanos = nanos;
	}

	/**
	 * Elects another leader.
	 * @param aheadMillis how far its clock is ahead of that of the last one
	 */
	public void elect(long aheadMillis) {
		this.epoch++;
		if (this.machine.size() > 0) {
			this.leastSkew = Long.MIN_VALUE;
		}
		this.skew = Math.max(this.skew + aheadMillis, this.leastSkew);
		this.largestSkew = Math.max(this.largestSkew, this.skew);
	}

	/**
	 * Deletes all entries. The next leader's clock is not behind, because nothing else
	 * makes tokens increase.
	 */
	public void clear() {
		this.machine = new LockStateMachine();
		this.leastSkew = this.largestSkew;
		elect(0);
	}

	/** Returns the number of locks that are held or waited for. */
	public int size() {
		send("reader", ListLocks.NONE);
		return this.machine.size();
	}

	@Override
	public String name() {
		return "simulated log";
	}

	@Override
	public StoreTraits traits() {
		return StoreTraits.builder()
			.with(StoreFeature.SHARED, StoreFeature.PERMITS, StoreFeature.QUEUE, StoreFeature.LOSSES,
					StoreFeature.HOLDER)
			.build();
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return result(send(command.owner(), new Attempts(List.of(command))));
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		Response answer = send(next.owner(), new LogCommand.Exchange(previous, token, next));
		return result(answer).thenApply((result) -> new Exchange(answer.done(), result));
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		RenewCommand renewal = new RenewCommand(key, owner, token, lease);
		return CompletableFuture.completedStage(send(owner, new Renewals(List.of(renewal))).done());
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return CompletableFuture.completedStage(send(owner, new Release(key, owner, token)).done());
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return CompletableFuture.completedStage(Optional.ofNullable(send("reader", new Read(key)).holder()));
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private static CompletionStage<AcquireResult> result(Response answer) {
		return CompletableFuture.completedStage(answer.result());
	}

	/** Appends an entry of a process, which its owners begin with. */
	private Response send(String owner, LogCommand command) {
		UUID session = UUID.nameUUIDFromBytes(owner.split("-", 2)[0].getBytes(StandardCharsets.UTF_8));
		long number = this.numbers.merge(session, 1L, Long::sum);
		if (this.position % SNAPSHOT_EVERY == 0) {
			this.machine = LockStateMachine.restored(this.machine.snapshot());
		}
		long millis = Duration.ofNanos(this.nanos.getAsLong()).toMillis() + this.skew;
		if (!this.machine.hasHeader()) {
			this.machine.apply(this.position++, this.epoch, millis, LogCodec.header());
		}
		Decisions decisions = this.machine.apply(this.position++, this.epoch, millis,
				LogCodec.encode(new Numbered(session, number, command)));
		decisions.lost()
			.forEach((loss) -> this.listeners.forEach((listener) -> listener.lost(loss.key(), loss.owner())));
		decisions.granted()
			.forEach((granted) -> this.listeners.forEach((listener) -> listener.granted(
					new StoreListener.Grant(granted.key(), granted.owner(), granted.acquired(), granted.lease()))));
		return decisions.responses().get(0);
	}

}
