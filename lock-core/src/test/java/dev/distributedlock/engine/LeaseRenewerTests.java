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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for simultaneous renewals of many leases, on a store with two nodes.
 */
class LeaseRenewerTests {

	private static final Duration LEASE = Duration.ofSeconds(30);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final TwoNodes store = new TwoNodes(this.registries.store);

	private final List<LockLostEvent> lost = new ArrayList<>();

	private final DefaultLockRegistry registry = this.registries.create(this.store,
			(builder) -> builder.listener(new LockListener() {

				@Override
				public void lost(LockLostEvent event) {
					LeaseRenewerTests.this.lost.add(event);
				}

			}));

	private final List<LockLease> leases = new ArrayList<>();

	@AfterEach
	void closeLeases() {
		for (LockLease lease : this.leases) {
			try {
				lease.close();
			}
			catch (LockLostException ex) {
				// expected by the test
			}
		}
	}

	@Test
	void renewalsOfLocksAcquiredAtDifferentTimesAreSoonBatched() {
		for (int i = 0; i < 1000; i++) {
			acquire("even", i, LEASE);
			this.time.advance(Duration.ofMillis(10));
		}
		this.time.advance(Duration.ofMinutes(1));
		this.store.batches.clear();
		this.time.advance(Duration.ofSeconds(100));
		assertThat(this.leases).allMatch(LockLease::isValid);
		assertThat(this.store.batches).as("batches of ten periods").hasSizeBetween(70, 90);
		assertThat(this.store.batches.stream().mapToInt(List::size).sum()).as("renewals").isBetween(10_000, 11_000);
	}

	@Test
	void mostUrgentRenewalIsSentFirst() {
		this.store.answering(false);
		acquire("even", 1, Duration.ofSeconds(30));
		this.time.advance(Duration.ofSeconds(1));
		acquire("even", 2, Duration.ofSeconds(12));
		acquire("even", 3, Duration.ofSeconds(18));
		this.time.stall(Duration.ofSeconds(9));
		assertThat(this.store.batches).hasSize(1);
		assertThat(this.store.batches.get(0)).extracting((command) -> command.lease().toSeconds())
			.containsExactly(12L, 18L, 30L);
	}

	@Test
	void hangingNodeDoesNotDelayRenewalsOnAnotherNode() {
		for (int i = 0; i < 50; i++) {
			acquire("even", i, LEASE);
			acquire("odd", i, LEASE);
		}
		this.store.hang("odd");
		this.time.advance(Duration.ofMillis(29_697));
		assertThat(this.lost).isEmpty();
		this.time.advance(Duration.ofMillis(2));
		assertThat(this.lost).hasSize(50).allMatch((event) -> event.reason() == LockLostEvent.Reason.EXPIRED);
		this.time.advance(Duration.ofMinutes(5));
		assertThat(this.leases).filteredOn((lease) -> lease.name().equals("even"))
			.hasSize(50)
			.allMatch(LockLease::isValid);
		assertThat(this.lost).hasSize(50).allMatch((event) -> event.name().equals("odd"));
	}

	@Test
	void onlyTheRenewalsOfAFailingNodeAreRetried() {
		acquire("even", 1, LEASE);
		acquire("odd", 1, LEASE);
		this.store.fail("odd");
		this.time.advance(Duration.ofSeconds(10));
		this.store.batches.clear();
		this.store.renewals.clear();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.store.batches).isEmpty();
		assertThat(this.store.renewals).extracting(LockKey::value).singleElement().asString().contains("odd");
		this.store.heal();
		this.time.advance(Duration.ofMinutes(5));
		assertThat(this.leases).allMatch(LockLease::isValid);
	}

	@Test
	void renewalsAreRetriedIfTheStoreThrowsOrReturnsTooFewResults() {
		acquire("even", 1, LEASE);
		acquire("even", 2, LEASE);
		this.store.broken(() -> {
			throw new IllegalStateException("broken");
		});
		this.time.advance(Duration.ofSeconds(12));
		this.store.broken(List::of);
		this.time.advance(Duration.ofSeconds(5));
		this.store.broken(null);
		this.time.advance(Duration.ofMinutes(5));
		assertThat(this.leases).allMatch(LockLease::isValid);
		assertThat(this.lost).isEmpty();
	}

	@Test
	void stoppedProcessRenewsEachHoldOnceAndOnlyThoseThatAreStillValid() {
		acquire("even", 1, LEASE);
		acquire("even", 2, LEASE.multipliedBy(10));
		acquire("even", 3, LEASE.multipliedBy(10));
		this.time.stall(Duration.ofSeconds(200));
		assertThat(this.lost).hasSize(1);
		assertThat(this.store.batches).hasSize(1);
		assertThat(this.store.batches.get(0)).hasSize(2);
		this.time.advance(Duration.ofSeconds(90));
		assertThat(this.store.batches).as("no burst").hasSize(1);
	}

	private void acquire(String node, int key, Duration lease) {
		this.leases.add(this.registry.acquire(LockRequest.of(node, node + key).leaseTime(lease)));
	}

	/** A store with a part that can hang or fail. */
	private static final class TwoNodes implements LockStore {

		private final InMemoryLockStore memory;

		private final List<List<RenewCommand>> batches = new ArrayList<>();

		private final List<LockKey> renewals = new ArrayList<>();

		private String hanging = "none";

		private String failing = "none";

		private boolean answering = true;

		private @org.jspecify.annotations.Nullable Broken broken;

		TwoNodes(InMemoryLockStore memory) {
			this.memory = memory;
		}

		void hang(String node) {
			this.hanging = node;
		}

		void fail(String node) {
			this.failing = node;
		}

		void heal() {
			this.failing = "none";
		}

		void answering(boolean answering) {
			this.answering = answering;
		}

		void broken(@org.jspecify.annotations.Nullable Broken broken) {
			this.broken = broken;
		}

		@Override
		public String name() {
			return "two-nodes";
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return this.memory.acquire(command);
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			this.renewals.add(key);
			return answer(new RenewCommand(key, owner, token, lease));
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return this.memory.release(key, owner, token);
		}

		@Override
		public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
			this.batches.add(commands);
			Broken how = this.broken;
			return (how != null) ? how.answer() : commands.stream().map(this::answer).toList();
		}

		private CompletionStage<Boolean> answer(RenewCommand command) {
			String key = command.key().value();
			if (key.contains(this.hanging) || !this.answering) {
				return new CompletableFuture<>();
			}
			if (key.contains(this.failing)) {
				return CompletableFuture.failedStage(LockStoreException.retryable("failed by test"));
			}
			return this.memory.renew(command.key(), command.owner(), command.token(), command.lease());
		}

	}

	private interface Broken {

		List<CompletionStage<Boolean>> answer();

	}

}
