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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * {@link ProgressContract} and {@link IdleTrafficContract} fail stores with planted bugs.
 * Without them, the same store passes in {@code InMemoryLockStoreTests}.
 */
@Tag("proof")
class ProgressContractFindsBugsTests {

	private final InMemoryLockStore memory = new InMemoryLockStore();

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	@AfterEach
	void stop() {
		this.timer.shutdownNow();
	}

	@Test
	void waitersWithoutAPlaceAreFound() {
		Subject subject = new Subject(Unqueued::new);
		assertThatIllegalStateException().isThrownBy(subject::waitersAreServedBesideABusyRival)
			.withMessageContaining("Starved");
		assertThatIllegalStateException().isThrownBy(subject::waitersAreServedFromFortyMillisecondsAway)
			.withMessageContaining("Starved");
	}

	@Test
	void waitersThatNeedASubscriptionAreFound() {
		UnaryOperator<LockStore> bug = (store) -> new Unqueued(store) {

			@Override
			public Subscription subscribe(StoreListener listener) {
				this.queues = true;
				return super.subscribe(listener);
			}

		};
		new Subject(bug).waitersAreServedBesideABusyRival();
		assertThatIllegalStateException().isThrownBy(new Subject(bug)::waitersAreServedWithoutNotifications)
			.withMessageContaining("Starved");
	}

	@Test
	@Tag("smoke")
	void freeKeysThatWaitForBusyOnesAreFound() {
		assertThatIllegalStateException().isThrownBy(new Subject(PermitsFirst::new)::busyKeysDoNotStarveFreeOnes)
			.withMessageContaining("free keys");
	}

	@Test
	void pollsForWaitersThatHaveGoneAreFound() {
		assertThatExceptionOfType(ConditionTimeoutException.class)
			.isThrownBy(new Subject(Polling::new)::idleInstanceReturnsToItsIdleTrafficAfterAnOutage)
			.withMessageContaining("the idle traffic");
	}

	/** Gives its waiters no place in the queue. */
	private static class Unqueued extends DelegatingLockStore {

		volatile boolean queues;

		Unqueued(LockStore store) {
			super(store);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return super.acquire(new AcquireCommand(command.key(), command.owner(), command.instance(), command.lease(),
					this.queues && command.waiting(), command.tokens(), command.maxHolders()));
		}

	}

	/** Begins other attempts only when no permit is held or waited for. */
	private static final class PermitsFirst extends DelegatingLockStore {

		private final Set<String> permits = ConcurrentHashMap.newKeySet();

		PermitsFirst(LockStore store) {
			super(store);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			if (command.maxHolders() > 1) {
				this.permits.add(command.owner());
			}
			else if (!this.permits.isEmpty()) {
				return CompletableFuture.completedFuture(command)
					.thenComposeAsync(this::acquire, BusyCallers.after(Duration.ofMillis(10)));
			}
			return super.acquire(command);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return super.release(key, owner, token).whenComplete((released, failure) -> this.permits.remove(owner));
		}

	}

	/** Polls for each owner until its release has succeeded. */
	private final class Polling extends DelegatingLockStore {

		private final Map<String, LockKey> owners = new ConcurrentHashMap<>();

		Polling(LockStore store) {
			super(store);
			ProgressContractFindsBugsTests.this.timer.scheduleWithFixedDelay(
					() -> this.owners.values()
						.forEach((key) -> store.renew(key, "nobody", ANY_GRANT, StoreSubject.LONG)),
					1, 1, TimeUnit.SECONDS);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			this.owners.put(command.owner(), command.key());
			return super.acquire(command);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return super.release(key, owner, token).thenApply((released) -> {
				this.owners.remove(owner);
				return released;
			});
		}

	}

	/** Only the second instance has the bug. */
	private final class Subject implements ProgressContract, IdleTrafficContract {

		private final UnaryOperator<LockStore> bug;

		Subject(UnaryOperator<LockStore> bug) {
			this.bug = bug;
		}

		@Override
		public LockStore store() {
			return ProgressContractFindsBugsTests.this.memory;
		}

		@Override
		public LockStore otherInstance() {
			return this.bug.apply(store());
		}

		@Override
		public RemoteStore openRemoteStore() {
			SimulatedNetwork network = new SimulatedNetwork(store());
			return new RemoteStore(this.bug.apply(network), network, network::reconnect);
		}

		@Override
		public Duration awaitTimeout() {
			return Duration.ofSeconds(30);
		}

		@Override
		public StoreView storeView() {
			throw new UnsupportedOperationException();
		}

	}

}
