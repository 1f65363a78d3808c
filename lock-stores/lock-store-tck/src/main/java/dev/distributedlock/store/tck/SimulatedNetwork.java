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
package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;

/**
 * A network between the engine and a lock store that has none of its own. Each command is
 * one round trip, and notifications are not delayed.
 */
final class SimulatedNetwork extends DelegatingLockStore implements StoreNetwork {

	private static final int BYTES_OF_A_COMMAND = 100;

	private final LongAdder commands = new LongAdder();

	private volatile Executor oneWay = Runnable::run;

	private volatile boolean connected = true;

	SimulatedNetwork(LockStore store) {
		super(store);
	}

	@Override
	public void delay(Duration roundTrip) {
		this.oneWay = CompletableFuture.delayedExecutor(roundTrip.toNanos() / 2, TimeUnit.NANOSECONDS, Runnable::run);
	}

	@Override
	public void disconnect() {
		this.connected = false;
	}

	@Override
	public void reconnect() {
		this.connected = true;
	}

	@Override
	public long bytesSent() {
		return this.commands.sum() * BYTES_OF_A_COMMAND;
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return send(() -> super.acquire(command));
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return send(() -> super.renew(key, owner, token, lease));
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> renewals) {
		return renewals.stream().map((one) -> renew(one.key(), one.owner(), one.token(), one.lease())).toList();
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return send(() -> super.release(key, owner, token));
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return send(() -> super.exchange(previous, token, next));
	}

	private <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
		if (!this.connected) {
			return CompletableFuture.failedStage(new LockStoreException("Connection refused", null, true));
		}
		this.commands.increment();
		return CompletableFuture.supplyAsync(command, this.oneWay)
			.thenCompose(Function.identity())
			.thenApplyAsync(Function.identity(), this.oneWay);
	}

}
