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
package dev.distributedlock.job;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.memory.InMemoryLockStore;

/**
 * An in-memory store behind a network with latency, stalls, outages and lost replies.
 * Commands that arrive during a stall are executed after it, in any order.
 */
final class UnreliableStore {

	private final VirtualScheduler time;

	private final Random random;

	private final InMemoryLockStore data;

	private final Set<LockKey> keys = new HashSet<>();

	private long stalledUntil;

	private long downUntil;

	private long slowUntil;

	private Duration slowRoundTrip = Duration.ZERO;

	private double lostReplies;

	UnreliableStore(VirtualScheduler time, Random random) {
		this.time = time;
		this.random = random;
		this.data = new InMemoryLockStore(time, () -> Instant.EPOCH.plusNanos(time.nanos()));
	}

	void stall(Duration duration) {
		this.stalledUntil = Math.max(this.stalledUntil, this.time.nanos() + duration.toNanos());
	}

	/** Drops all commands for some time, and keeps the data. */
	void disconnect(Duration duration) {
		this.downUntil = this.time.nanos() + duration.toNanos();
	}

	/** Makes each command take about that long, for some time. */
	void slowDown(Duration roundTrip, Duration duration) {
		this.slowRoundTrip = roundTrip;
		this.slowUntil = this.time.nanos() + duration.toNanos();
	}

	void loseReplies(double probability) {
		this.lostReplies = probability;
	}

	/** Returns all keys that were ever requested. */
	Set<LockKey> keys() {
		return this.keys;
	}

	LockStore connect(BooleanSupplier alive) {
		return new Connection(alive);
	}

	private long latency() {
		if (this.time.nanos() < this.slowUntil) {
			return (long) (this.slowRoundTrip.toNanos() * this.random.nextDouble(0.4, 0.6));
		}
		return TimeUnit.MICROSECONDS.toNanos(this.random.nextInt(200, 5_000));
	}

	private final class Connection extends DelegatingLockStore {

		private final BooleanSupplier alive;

		Connection(BooleanSupplier alive) {
			super(UnreliableStore.this.data);
			this.alive = alive;
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			keys().add(command.key());
			return send(() -> super.acquire(command));
		}

		@Override
		public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
			return send(() -> super.exchange(previous, token, next));
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return send(() -> super.renew(key, owner, token, lease));
		}

		@Override
		public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
			return commands.stream().map((it) -> renew(it.key(), it.owner(), it.token(), it.lease())).toList();
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return send(() -> super.release(key, owner, token));
		}

		@Override
		public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
			return send(() -> super.shorten(key, owner, rest));
		}

		private <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
			UnreliableStore store = UnreliableStore.this;
			CompletableFuture<T> reply = new CompletableFuture<>();
			if (this.alive.getAsBoolean() && store.time.nanos() >= store.downUntil) {
				store.time.after(Math.max(0, store.stalledUntil - store.time.nanos()) + latency(), () -> {
					T result = command.get().toCompletableFuture().join();
					if (store.random.nextDouble() >= store.lostReplies) {
						store.time.after(latency(), () -> reply.complete(result));
					}
				});
			}
			return reply;
		}

	}

}
