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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Tests that everybody is served while a lock is busy. A caller counts as starved when
 * too many other calls were served in the meantime, so a slow machine fails no test.
 */
public interface ProgressContract extends RemoteSubject {

	/**
	 * Returns the limits that the documentation of the lock store states.
	 * @return the limits; by default, none
	 */
	default Set<ProgressLimit> statedLimits() {
		return Set.of();
	}

	@Test
	@Tag("merge")
	default void waitersAreServedBesideABusyRival() {
		waitersAreServed(otherInstance(), busyPeriod());
	}

	@Test
	@Tag("merge")
	default void waitersAreServedWithoutNotifications() {
		waitersAreServed(new DelegatingLockStore(otherInstance()) {

			@Override
			public Subscription subscribe(StoreListener listener) {
				return () -> {
				};
			}

		}, busyPeriod());
	}

	@Test
	@Tag("merge")
	default void waitersAreServedFromFortyMillisecondsAway() {
		try (RemoteStore remote = openRemoteStore()) {
			remote.network().delay(distance());
			boolean limited = statedLimits().contains(ProgressLimit.DISTANT_WRITES);
			waitersAreServed(remote.store(), limited ? distance().multipliedBy(2) : busyPeriod());
		}
	}

	/** The distance makes each command occupy the store's connections for a while. */
	@Test
	@Tag("merge")
	default void busyKeysDoNotStarveFreeOnes() {
		try (RemoteStore remote = openRemoteStore();
				DefaultLockRegistry registry = connect(remote.store(), "instance-2")) {
			remote.network().delay(distance());
			int permits = store().traits().has(StoreFeature.PERMITS) ? 5 : 1;
			List<BusyCallers> busy = Stream.generate(() -> request(newKey()).permits(permits))
				.limit(2)
				.map((request) -> new BusyCallers(registry, request, busyPeriod()))
				.toList();
			List<LockRequest> free = Stream.generate(() -> request(newKey())).limit(3).toList();
			whileBusy(busy, () -> {
				CompletableFuture<?> calls = CompletableFuture.completedFuture(true);
				for (LockRequest request : free) {
					calls = calls.thenCompose((previous) -> call(registry, request));
				}
				await(busy.get(0).expect("three free keys", calls, 90));
			});
		}
	}

	private void waitersAreServed(LockStore storeOfWaiters, Duration period) {
		assumeFalse(statedLimits().contains(ProgressLimit.NO_TURNS), "The store states that it has no turns");
		try (DefaultLockRegistry rival = connect(store(), "rival");
				DefaultLockRegistry waiters = connect(storeOfWaiters, "waiter")) {
			Map<Rivalry, BusyCallers> busy = new EnumMap<>(Rivalry.class);
			Rivalry.supportedBy(store().traits())
				.forEach((kind) -> busy.put(kind, new BusyCallers(rival, kind.ofRival(request(newKey())), period)));
			whileBusy(List.copyOf(busy.values()),
					() -> busy.entrySet()
						.stream()
						.map((entry) -> takeTurns(waiters, entry.getKey(), entry.getValue()))
						.toList()
						.forEach(this::await));
		}
	}

	private CompletableFuture<?> takeTurns(LockRegistry waiters, Rivalry kind, BusyCallers rival) {
		LockRequest request = kind.ofWaiter(request(rival.key()));
		CompletableFuture<?> served = CompletableFuture
			.allOf(call(waiters, request), call(waiters, request), call(waiters, request))
			.thenCompose((calls) -> released(rival.key()));
		return rival.expect(kind.toString(), served, 800);
	}

	/** A call also returns if its release has failed, and is being retried. */
	private CompletableFuture<Boolean> released(LockKey key) {
		if (!store().traits().has(StoreFeature.ADMINISTRATION)) {
			return CompletableFuture.completedFuture(true);
		}
		return store().list(key, 1)
			.thenApply((locks) -> locks.stream().flatMap((lock) -> lock.holders().stream()))
			.thenCompose((holders) -> holders.anyMatch((holder) -> holder.instance().equals("waiter"))
					? CompletableFuture.completedFuture(key)
						.thenComposeAsync(this::released, BusyCallers.after(distance()))
					: CompletableFuture.completedFuture(true))
			.toCompletableFuture();
	}

	private CompletableFuture<?> call(LockRegistry registry, LockRequest request) {
		return registry.acquireAsync(request).thenCompose(LockLease::closeAsync).toCompletableFuture();
	}

	/** Also checks that no call of the busy callers fails. */
	private void whileBusy(List<BusyCallers> busy, Runnable test) {
		busy.forEach(BusyCallers::start);
		try {
			eventually("the locks are busy").until(() -> busy.stream().allMatch(BusyCallers::haveStarted));
			test.run();
		}
		finally {
			busy.forEach(BusyCallers::stop);
		}
		busy.forEach((callers) -> await(callers.ended()));
	}

	private Duration busyPeriod() {
		return Duration.ofMillis(10);
	}

	private Duration distance() {
		return Duration.ofMillis(40);
	}

}
