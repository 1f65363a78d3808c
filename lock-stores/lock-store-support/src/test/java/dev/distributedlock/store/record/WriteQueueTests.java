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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore.Stored;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WriteQueue} and {@link WriteBatch}.
 */
class WriteQueueTests {

	private static final Duration LEASE = Duration.ofSeconds(10);

	private static final Duration ROUND_TRIP = Duration.ofMillis(2);

	private final SimulatedRecords world = new SimulatedRecords(1);

	private final LockStore store = this.world.instance(Duration.ZERO);

	private int sections;

	private static LockKey key(int number) {
		return LockKey.of("orders", number);
	}

	private CompletableFuture<AcquireResult> acquire(int number) {
		return this.store.acquire(new AcquireCommand(key(number), "owner-" + number, "shop", LEASE, false))
			.toCompletableFuture();
	}

	private List<CompletableFuture<AcquireResult>> acquireAll(int count) {
		return IntStream.range(0, count).mapToObj(this::acquire).toList();
	}

	private CompletionStage<Boolean> release(int number) {
		return this.store.release(key(number), "owner-" + number);
	}

	private CompletionStage<Boolean> renew(int number) {
		return this.store.renew(key(number), "owner-" + number, LockStore.ANY_GRANT, LEASE);
	}

	private Duration timeOf(CompletionStage<?> call) {
		long start = this.world.nanos();
		this.world.await(call);
		return Duration.ofNanos(this.world.nanos() - start);
	}

	@Test
	void singleCallerWaitsForNothing() {
		assertThat(List.of(timeOf(acquire(1)), timeOf(renew(1)), timeOf(release(1)))).containsOnly(ROUND_TRIP);
	}

	@Test
	void twoHundredCallersShareTheirRequests() {
		this.world.delay = () -> Duration.ofMillis(5);
		this.world.timePerRequest = Duration.ofNanos(500_000);
		IntStream.range(0, 200).forEach((caller) -> later(() -> lockNewKeys(caller)));
		this.world.advance(Duration.ofSeconds(1));
		assertThat(this.sections).isGreaterThan(5_000);
		assertThat((double) this.world.requests / this.sections).isLessThan(0.3);
	}

	private void lockNewKeys(int number) {
		CompletionStage<?> ignored = acquire(number).thenRun(() -> later(() -> release(number).thenRun(() -> {
			this.sections++;
			later(() -> lockNewKeys(number + 200));
		})));
	}

	private void later(Runnable task) {
		this.world.after(this.world.random.nextInt(5_000_000), task);
	}

	@Test
	void busyKeyCostsItsBatchOneMoreRequest() {
		this.world
			.await(this.world.instance(Duration.ZERO).acquire(new AcquireCommand(key(7), "other", "", LEASE, false)));
		this.world.requests = 0;
		List<CompletableFuture<AcquireResult>> results = acquireAll(50);
		assertThat(IntStream.range(0, 50).filter((i) -> this.world.await(results.get(i)) instanceof Denied))
			.containsExactly(7);
		assertThat(this.world.requests).isEqualTo(2);
	}

	@Test
	void invalidKeysFailNoOtherCall() {
		this.world.forbidden = Set.of(key(7));
		this.world.values.put(key(70).value(), new Stored(1, "not a lock"));
		List<CompletableFuture<AcquireResult>> results = acquireAll(100);
		this.world.advance(Duration.ofSeconds(1));
		assertThat(IntStream.range(0, 100).filter((i) -> results.get(i).isCompletedExceptionally())).containsExactly(7,
				70);
		assertThat(this.world.values).hasSize(99);
	}

	@Test
	void requestsToAnUnresponsiveMemberDelayNoOthers() {
		this.world.hangs = (request) -> request % 3 == 0;
		for (int i = 0; i < 300; i++) {
			CompletableFuture<AcquireResult> result = acquire(i);
			this.world.advance(ROUND_TRIP);
			assertThat(result.isDone()).isEqualTo(i % 3 != 0);
		}
	}

	@Test
	void windowOfLostRequestsDoesNotBlockTheQueueUntilTheirTimeout() {
		this.world.losses = 1;
		acquireAll(64 * WriteQueue.WINDOW_OF_FULL_BATCHES);
		this.world.advance(ROUND_TRIP);
		this.world.losses = 0;
		assertThat(timeOf(acquire(-1))).isEqualTo(Duration.ofMillis(100));
	}

	@Test
	void writesWhoseTimeoutEndsInTheQueueAreNotSent() {
		this.world.losses = 1;
		List<CompletableFuture<AcquireResult>> results = acquireAll(5_000);
		this.world.advance(Duration.ofSeconds(4));
		assertThat(results).allMatch(CompletableFuture::isCompletedExceptionally);
		assertThat(this.world.requests).isLessThan(WriteQueue.WINDOW_OF_FULL_BATCHES + 20);
	}

	@Test
	void releaseDoesNotWaitForQueuedRenewals() {
		acquireAll(5_000).forEach(this.world::await);
		this.world.losses = 1;
		IntStream.range(0, 5_000).forEach(this::renew);
		this.world.advance(ROUND_TRIP);
		this.world.losses = 0;
		assertThat(timeOf(release(4_999))).isEqualTo(ROUND_TRIP);
	}

	@Test
	void shortLeaseIsRenewedFirst() {
		acquireAll(5_000).forEach(this.world::await);
		this.world.await(this.store.acquire(new AcquireCommand(key(-1), "owner--1", "", Duration.ofSeconds(1), false)));
		IntStream.range(0, 5_000).forEach(this::renew);
		assertThat(timeOf(renew(-1))).isEqualTo(ROUND_TRIP);
	}

	@Test
	void queuedReleasesAreSentWhenTheStoreIsClosed() {
		acquireAll(5_000).forEach(this.world::await);
		IntStream.range(0, 5_000).forEach(this::release);
		this.world.advance(Duration.ZERO);
		this.store.close();
		this.world.advance(ROUND_TRIP);
		assertThat(this.world.values.size()).isZero();
	}

	@Test
	void storeWithoutBatchesGetsAllWritesAtOnce() {
		this.world.batchSize = 1;
		LockStore plain = this.world.instance(Duration.ZERO);
		IntStream.range(0, 100).forEach((i) -> plain.acquire(new AcquireCommand(key(i), "owner", "", LEASE, false)));
		this.world.advance(Duration.ZERO);
		assertThat(this.world.requests).isEqualTo(100);
	}

}
