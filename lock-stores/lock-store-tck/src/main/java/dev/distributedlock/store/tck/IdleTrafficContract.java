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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an outage leaves no work behind. The engine retries only a limited number of
 * releases, for a limited time, so a lock store must not rely on a successful release to
 * forget a waiter.
 */
public interface IdleTrafficContract extends RemoteSubject {

	@Test
	@Tag("merge")
	default void idleInstanceReturnsToItsIdleTrafficAfterAnOutage() {
		try (RemoteStore remote = openRemoteStore();
				DefaultLockRegistry registry = connect(remote.store(), "instance-2")) {
			long idle = traffic(remote.network());
			List<AcquireCommand> holders = Stream.generate(() -> attempt(newKey(), "instance-1")).limit(40).toList();
			holders.stream().map(store()::acquire).toList().forEach(this::await);

			loseWaiters(remote, registry, holders.stream().map(AcquireCommand::key).toList());
			holders.stream().map((one) -> store().release(one.key(), one.owner())).toList().forEach(this::await);
			waitForALock(registry);

			// Heartbeats and housekeeping do not fall into every sample.
			long allowed = 2 * idle + 1_024;
			eventually("the idle traffic").untilAsserted(
					() -> assertThat(traffic(remote.network())).as("bytes in 1.2 s").isLessThanOrEqualTo(allowed));
		}
	}

	/** Half of the waiters give up during an outage, and the others arrive during it. */
	private void loseWaiters(RemoteStore remote, DefaultLockRegistry registry, List<LockKey> keys) {
		LockStore store = remote.store();
		List<AcquireCommand> waiters = keys.stream().map((key) -> attempt(key, "instance-2")).toList();
		List<AcquireCommand> early = waiters.subList(0, waiters.size() / 2);
		early.stream().map(store::acquire).toList().forEach(this::await);

		remote.network().disconnect();
		CompletableFuture<Boolean> outage = after(shortLease());
		CommandDeadline deadline = new CommandDeadline() {

			@Override
			public boolean hasPassed() {
				return outage.isDone();
			}

		};
		List<CompletionStage<?>> commands = new ArrayList<>();
		for (AcquireCommand one : waiters) {
			Supplier<CompletionStage<Boolean>> release = () -> store.release(one.key(), one.owner());
			// An attempt can succeed, because a client may keep it until it has
			// reconnected.
			commands.add(deadline.applyTo(
					early.contains(one) ? release : () -> store.acquire(one).thenCompose((result) -> release.get())));
		}
		commands
			.add(registry.acquireAsync(request(newKey()).waitTime(shortLease())).thenCompose(LockLease::closeAsync));
		await(outage);
		remote.network().reconnect();
		commands.forEach((command) -> await(command.handle((result, failure) -> true)));
	}

	/** A store may poll only while it believes that somebody waits. */
	private void waitForALock(DefaultLockRegistry registry) {
		eventually("the store is available").ignoreExceptionsInstanceOf(LockStoreException.class)
			.untilAsserted(() -> registry.acquire(request(newKey())).close());
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, LONG);
		CompletionStage<LockLease> waiter = registry.acquireAsync(request(key));
		await(after(shortLease()));
		await(store().release(key, owner));
		await(waiter.thenCompose(LockLease::closeAsync));
	}

	private AcquireCommand attempt(LockKey key, String instance) {
		return new AcquireCommand(key, newOwner(), instance, LONG, /* waiting= */ true);
	}

	/** The sample is longer than the interval at which waiters poll. */
	private long traffic(StoreNetwork network) {
		long before = network.bytesSent();
		await(after(Duration.ofMillis(1_200)));
		return network.bytesSent() - before;
	}

	private CompletableFuture<Boolean> after(Duration duration) {
		return new CompletableFuture<Boolean>().completeOnTimeout(true, duration.toNanos(), TimeUnit.NANOSECONDS);
	}

}
