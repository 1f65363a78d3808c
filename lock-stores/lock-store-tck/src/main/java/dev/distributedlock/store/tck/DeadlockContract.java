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
import java.util.stream.IntStream;

import dev.distributedlock.Deadlock;
import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.DecoratedRegistry;
import dev.distributedlock.internal.call.Enclosing;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that deadlocks between instances are resolved. The engine keeps its notes in the
 * holder names, so a lock store passes if {@link LockStore#holder} returns the first 250
 * characters of such a name unchanged.
 */
public interface DeadlockContract extends StoreSubject {

	/**
	 * Takes about two seconds, because a caller waits for one second before it looks for
	 * a deadlock.
	 */
	@Test
	@Tag("merge")
	default void eachOfTwentyDeadlocksAtATimeHasOneVictim() {
		resolveDeadlocks(1);
	}

	@Test
	@Tag("proof")
	default void deadlocksAreResolvedAgainAndAgain() {
		resolveDeadlocks(4);
	}

	private void resolveDeadlocks(int batches) {
		try (DefaultLockRegistry one = registry(store(), "instance-1");
				DefaultLockRegistry two = registry(otherInstance(), "instance-2")) {
			for (int batch = 0; batch < batches; batch++) {
				List<List<CompletableFuture<Boolean>>> cycles = startCycles(List.of(one, two));
				long start = System.nanoTime();
				for (List<CompletableFuture<Boolean>> calls : cycles) {
					assertThat(calls.stream().map(this::await)).as("whether each call of a cycle is a victim")
						.containsOnlyOnce(true);
				}
				System.out.printf("%s: 20 deadlocks resolved in %d ms%n", store().name(),
						Duration.ofNanos(System.nanoTime() - start).toMillis());
			}
			List<Deadlock> reported = new ArrayList<>(one.deadlocks());
			reported.addAll(two.deadlocks());
			assertThat(reported).hasSizeBetween(20, 20 * batches)
				.allSatisfy((deadlock) -> assertThat(deadlock.cycle()).allMatch((lock) -> lock.name().equals("cycle"))
					.extracting(Deadlock.Member::instance)
					.containsOnly("instance-1", "instance-2"));
			eventually("no note is left").until(() -> storeView().entries().isEmpty());
		}
	}

	private DefaultLockRegistry registry(LockStore store, String instance) {
		return DefaultLockRegistry.builder(store)
			.instance(instance)
			.commandTimeout(awaitTimeout())
			.deadlockDetection(DeadlockDetection.FAIL)
			.build();
	}

	/** Starts cycles of two, three and four calls, and of two readers that write. */
	private List<List<CompletableFuture<Boolean>>> startCycles(List<DefaultLockRegistry> instances) {
		List<List<CompletionStage<LockLease>>> grants = IntStream.range(0, 20).mapToObj((cycle) -> {
			boolean readers = cycle % 4 == 3 && store().traits().has(StoreFeature.SHARED);
			return IntStream.range(0, 2 + cycle % 4 % 3).mapToObj((call) -> {
				LockRequest request = LockRequest.of("cycle", newOwner()).leaseTime(LONG).waitTime(awaitTimeout());
				return instances.get(call % 2).acquireAsync(readers ? request.shared() : request);
			}).toList();
		}).toList();
		List<List<LockLease>> held = grants.stream().map((cycle) -> cycle.stream().map(this::await).toList()).toList();
		return held.stream()
			.map((leases) -> IntStream.range(0, leases.size())
				.mapToObj((call) -> cross(instances.get(call % 2), leases.get(call),
						leases.get((call + 1) % leases.size())))
				.toList())
			.toList();
	}

	/**
	 * Waits for the lock of the next call, releases both, and returns whether it was a
	 * victim.
	 */
	private CompletableFuture<Boolean> cross(DefaultLockRegistry instance, LockLease held, LockLease next) {
		// On a loaded machine, the last cycle may have to wait for all others.
		Duration waitTime = awaitTimeout().multipliedBy(10);
		LockRequest wanted = new LockRequest("cycle", next.key(), LockRequest.of("cycle").waitTime(waitTime).options());
		CompletionStage<LockLease> wait = DecoratedRegistry.acquireAsync(instance, wanted,
				Call.detached(List.of(wanted), new Enclosing(List.of(held), null)));
		return wait.thenCompose(LockLease::closeAsync)
			.thenApply((closed) -> false)
			.exceptionallyCompose((failure) -> (failure.getCause() instanceof LockDeadlockException)
					? CompletableFuture.completedStage(true) : CompletableFuture.failedStage(failure))
			.thenCompose((victim) -> held.closeAsync().thenApply((closed) -> victim))
			.toCompletableFuture();
	}

}
