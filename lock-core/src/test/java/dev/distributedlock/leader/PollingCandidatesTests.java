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
package dev.distributedlock.leader;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for elections on a store with an {@link StoreFeature#EXPENSIVE_QUEUE}.
 */
@Tag("merge")
class PollingCandidatesTests {

	private final InMemoryLockStore memory = new InMemoryLockStore();

	private final List<AcquireCommand> attempts = new CopyOnWriteArrayList<>();

	private final List<DistributedLockException> reported = new CopyOnWriteArrayList<>();

	private List<DefaultLockRegistry> registries = List.of();

	private List<LeaderElection> elections = List.of();

	/** Starts an election that the first candidate wins. */
	private void start(StoreFeature feature) {
		LockStore store = new DelegatingLockStore(this.memory) {

			@Override
			public StoreTraits traits() {
				return StoreTraits.builder()
					.with(super.traits().features().toArray(StoreFeature[]::new))
					.with(feature)
					.build();
			}

			@Override
			public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
				PollingCandidatesTests.this.attempts.add(command);
				return super.acquire(command);
			}

		};
		LockListener metrics = new LockListener() {

			@Override
			public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
				PollingCandidatesTests.this.reported.add(failure);
			}

		};
		this.registries = IntStream.range(0, 4)
			.mapToObj((i) -> DefaultLockRegistry.builder(store).listener(metrics).build())
			.toList();
		this.elections = this.registries.stream().map((registry) -> new LeaderElection(registry, "feed")).toList();
		first().start();
		Awaitility.await("a leader").until(first()::isLeader);
		this.elections.forEach(LeaderElection::start);
		Awaitility.await("repeated attempts").until(() -> this.attempts.size() > this.elections.size());
	}

	private LeaderElection first() {
		return this.elections.get(0);
	}

	private void assertAnotherOneLeads(long formerTerm) {
		Awaitility.await("the next term")
			.until(() -> this.elections.stream().anyMatch((election) -> election.term().orElse(0) > formerTerm));
		assertThat(first().isLeader()).isFalse();
	}

	@AfterEach
	void close() {
		this.elections.forEach(LeaderElection::close);
		this.registries.forEach(DefaultLockRegistry::close);
	}

	@Test
	void candidatesStayOutOfTheQueueAndTheirDenialsAreNotReportedAsFailedCalls() {
		start(StoreFeature.EXPENSIVE_QUEUE);
		assertThat(this.attempts).noneMatch(AcquireCommand::waiting);
		assertThat(this.reported).isEmpty();
	}

	@Test
	void candidatesQueueOnOtherStores() {
		start(StoreFeature.QUEUE);
		assertThat(this.attempts).allMatch(AcquireCommand::waiting);
	}

	@Test
	void otherCallersStillQueue() {
		start(StoreFeature.EXPENSIVE_QUEUE);
		var call = this.registries.get(1)
			.acquireAsync(LockRequest.of("orders").waitTime(ChronoUnit.FOREVER.getDuration()));
		call.toCompletableFuture().join().close();
		assertThat(this.attempts).filteredOn(AcquireCommand::waiting).hasSize(1);
	}

	@Test
	void leaderThatStepsDownAndRejoinsLetsTheOthersGoFirst() {
		start(StoreFeature.EXPENSIVE_QUEUE);
		long term = first().term().orElseThrow();
		first().close();
		first().start();
		assertAnotherOneLeads(term);
	}

	@Test
	void leaderWhoseLockIsRevokedLetsTheOthersGoFirst() {
		start(StoreFeature.EXPENSIVE_QUEUE);
		long term = first().term().orElseThrow();
		try (LockContext.Scope step = first().attach().orElseThrow()) {
			LockLease lease = LockContext.current();
			assertThat(this.memory.revoke(lease.key(), term)).isCompletedWithValue(true);
			// The leader notices before the other candidates do.
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> lease.extend(Duration.ofMinutes(1)));
		}
		assertAnotherOneLeads(term);
	}

}
