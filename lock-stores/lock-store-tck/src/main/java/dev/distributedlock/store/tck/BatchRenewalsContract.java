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
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for renewing many locks in one batch.
 */
public interface BatchRenewalsContract extends StoreSubject {

	@Test
	default void everyLockOfALargeBatchIsRenewed() {
		List<RenewCommand> batch = new ArrayList<>();
		List<CompletionStage<AcquireResult>> grants = new ArrayList<>();
		// A database on a busy machine needs minutes for that many locks.
		Duration lease = LONG.multipliedBy(10);
		for (int i = 0; i < 2345; i++) {
			RenewCommand command = new RenewCommand(newKey(), newOwner(), LockStore.ANY_GRANT, lease.multipliedBy(3));
			grants.add(store().acquire(new AcquireCommand(command.key(), command.owner(), "instance-1", lease, false)));
			batch.add(command);
			if (i % 500 == 0) {
				// Lock stores with blocking clients limit the number of waiting commands.
				grants.forEach(this::await);
			}
		}
		eachCompletesWith("acquisition", grants, Acquired.class::isInstance);
		List<CompletionStage<Boolean>> renewals = store().renewAll(batch);
		assertThat(renewals.size()).as("renewals").isEqualTo(batch.size());
		eachCompletesWith("renewal", renewals, Boolean.TRUE::equals);
		for (int i = 0; i < batch.size(); i += 67) {
			isKeptForMoreThan(batch.get(i).key(), lease);
		}
		List<CompletionStage<Boolean>> releases = batch.stream()
			.map((command) -> store().release(command.key(), command.owner()))
			.toList();
		eachCompletesWith("release", releases, Boolean.TRUE::equals);
	}

	@Test
	default void eachRenewalOfABatchHasItsOwnResult() {
		List<RenewCommand> batch = new ArrayList<>();
		List<Boolean> expected = new ArrayList<>();
		for (int i = 0; i < 41; i++) {
			LockKey key = newKey();
			String owner = newOwner();
			boolean free = i % 5 == 1;
			boolean foreign = i % 5 == 2;
			boolean lost = i % 5 == 3;
			long token = free ? 1 : acquire(key, foreign ? newOwner() : owner, LONG);
			batch.add(new RenewCommand(key, owner, lost ? token + 1 : token, LONG.multipliedBy(3)));
			expected.add(!free && !foreign && !lost);
		}
		assertThat(renewed(batch)).isEqualTo(expected);
		for (int i = 0; i < batch.size(); i++) {
			Duration remaining = storeView().remaining(batch.get(i).key()).orElse(Duration.ZERO);
			assertThat(remaining.compareTo(LONG) > 0).as("lock " + i).isEqualTo(expected.get(i));
		}
	}

	@Test
	default void renewalInABatchNeverShortensALease() {
		LockKey longer = newKey();
		LockKey shorter = newKey();
		String one = newOwner();
		String other = newOwner();
		acquire(longer, one, LONG.multipliedBy(3));
		acquire(shorter, other, LONG);
		assertThat(renewed(List.of(new RenewCommand(longer, one, LockStore.ANY_GRANT, LONG),
				new RenewCommand(shorter, other, LockStore.ANY_GRANT, LONG))))
			.containsExactly(true, true);
		isKeptForMoreThan(longer, LONG.multipliedBy(2));
	}

	@Test
	default void emptyBatchCompletes() {
		assertThat(renewed(List.of())).isEmpty();
	}

	/**
	 * Asserts the result of each stage. Reports only the first mismatch, instead of
	 * printing thousands.
	 */
	private <T> void eachCompletesWith(String command, List<CompletionStage<T>> stages, Predicate<T> expected) {
		for (int i = 0; i < stages.size(); i++) {
			try {
				assertThat(await(stages.get(i))).matches(expected, "successful");
			}
			catch (AssertionError | RuntimeException ex) {
				long incomplete = stages.stream().filter((stage) -> !stage.toCompletableFuture().isDone()).count();
				throw new AssertionError("%s: %s %d of %d has failed, and %d are incomplete: %s"
					.formatted(getClass().getSimpleName(), command, i + 1, stages.size(), incomplete, ex), ex);
			}
		}
	}

	private List<Boolean> renewed(List<RenewCommand> batch) {
		return store().renewAll(batch).stream().map(this::await).toList();
	}

}
