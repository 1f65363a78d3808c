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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a call that holds a lease without renewal while it waits for its second lock.
 */
class SeveralFixedLeasesTests extends QueueOfRegistries {

	private static final List<LockRequest> BOTH = List
		.of(new LockRequest("orders", LockKey.of("orders", 0), ORDER.options()), ORDER);

	SeveralFixedLeasesTests() {
		super(Duration.ofMillis(10));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void firstLeaseStartsAgain(boolean blocking) {
		assertFullLeases(callThatWaits(blocking, () -> {
		}));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void firstLockIsAcquiredAgainIfItWasLost(boolean blocking) {
		assertFullLeases(callThatWaits(blocking, () -> this.store.revoke(BOTH.get(0).key(),
				this.there.findHolder(BOTH.get(0).key()).orElseThrow().token())));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void failingStoreLeavesNothingLocked(boolean blocking) {
		assertThat(callThatWaits(blocking, () -> this.line.always(Operation.RENEW, Fault.REQUEST_LOST)))
			.failsWithin(PATIENCE)
			.withThrowableThat()
			.withCauseInstanceOf(LockStoreException.class);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void uncontendedLocksNeedNoRenewal() {
		this.there.acquireAll(BOTH).close();
		assertThat(this.line.count(Operation.RENEW)).isZero();
	}

	private static void assertFullLeases(CompletableFuture<LockLeases> call) {
		try (LockLeases leases = call.orTimeout(10, TimeUnit.SECONDS).join()) {
			assertThat(leases.all()).hasSize(2).allMatch((lease) -> lease.remaining().toSeconds() >= 28);
		}
	}

	/**
	 * The previous holder is in the same instance, so the grant needs no confirmation.
	 */
	private CompletableFuture<LockLeases> callThatWaits(boolean blocking, Runnable fault) {
		LockLease previous = Registries.granted(acquire(this.there));
		CompletableFuture<LockLeases> call = blocking ? CompletableFuture.supplyAsync(() -> {
			LockLeases leases = this.there.acquireAll(BOTH);
			leases.all().forEach(LockLease::detach);
			return leases;
		}) : this.there.acquireAllAsync(BOTH).toCompletableFuture();
		Awaitility.await("it waits").until(() -> !this.there.waiting().isEmpty());
		this.time.advance(Duration.ofSeconds(20));
		fault.run();
		previous.close();
		return call;
	}

}
