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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RecentReleases}.
 */
class RecentReleasesTests {

	private final AtomicLong now = new AtomicLong(42);

	private final RecentReleases releases = new RecentReleases(this.now::get);

	private final List<Integer> repeated = new ArrayList<>();

	private CompletableFuture<Boolean> response = CompletableFuture.completedFuture(true);

	@Test
	void firstSubscriptionRepeatsNothing() {
		IntStream.range(0, 100).forEach(this::release);
		this.releases.resumed();
		assertThat(this.repeated).isEmpty();
	}

	@Test
	void denialByAReleasedGrantRepeatsItsReleaseBeforeAndAfterTheFirstSubscription() {
		IntStream.range(1, 100).forEach(this::release);
		deny(7, 7, Duration.ofSeconds(2));
		this.releases.resumed();
		deny(4, 4, Duration.ofSeconds(2));
		assertThat(this.repeated).containsExactly(7, 4);
	}

	@Test
	void ordinaryDenialsRepeatNothing() {
		IntStream.range(1, 100).forEach(this::release);
		deny(7, 7, Duration.ofMillis(5));
		deny(7, 8, Duration.ofSeconds(2));
		assertThat(this.repeated).isEmpty();
	}

	@Test
	void releaseWithoutATokenIsRepeatedOnceForAGrantThatIsOlder() {
		release(7, LockStore.ANY_GRANT, this.releases.epoch());
		pass(Duration.ofSeconds(5));
		deny(7, 70, Duration.ofSeconds(2));
		assertThat(this.repeated).isEmpty();
		deny(7, 71, Duration.ofSeconds(6));
		deny(7, 71, Duration.ofSeconds(6));
		assertThat(this.repeated).containsExactly(7);
	}

	@Test
	void releaseThatWasInFlightDuringTheChangeIsRepeated() {
		this.releases.resumed();
		int epoch = this.releases.epoch();
		this.releases.resumed();
		release(1, 1, epoch);
		release(2);
		assertThat(this.repeated).containsExactly(1);
	}

	@Test
	void releasesAreResentAfterReachingAReplica() {
		release(1);
		this.releases.metOldMaster();
		assertThat(this.repeated).isEmpty();
		release(2);
		assertThat(this.repeated).containsExactly(2, 1);
	}

	@Test
	void repetitionThatAnOldMasterRejectsIsNotSentAgainAtOnce() {
		CompletableFuture<Boolean> rejected = new CompletableFuture<>();
		this.response = rejected;
		this.releases.metOldMaster();
		release(1);
		this.response = new CompletableFuture<>();
		this.releases.metOldMaster();
		rejected.completeExceptionally(LockStoreException.retryable("READONLY"));
		assertThat(this.repeated).containsExactly(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void repetitionThatFailsIsSentAgainAfterAPauseIfItMaySucceed(boolean retryable) {
		this.releases.resumed();
		release(1);
		this.response = CompletableFuture.failedFuture(new LockStoreException("failed", null, retryable));
		this.releases.resumed();
		this.response = CompletableFuture.completedFuture(true);
		release(2);
		assertThat(this.repeated).containsExactly(1);
		pass(Duration.ofSeconds(1));
		release(3);
		release(4);
		assertThat(this.repeated).isEqualTo(retryable ? List.of(1, 1) : List.of(1));
	}

	@Test
	void fewRepetitionsAreInFlightHoweverOftenTheClientReconnects() {
		this.releases.resumed();
		this.response = new CompletableFuture<>();
		IntStream.range(0, 1_000).forEach(this::release);
		this.releases.resumed();
		this.releases.resumed();
		assertThat(this.repeated).hasSize(32);
		this.response.complete(true);
		assertThat(this.repeated).hasSize(1_032);
	}

	@Test
	void releasesOfTheLastSecondsAreRepeated() {
		this.releases.resumed();
		for (int i = 1; i <= 100; i++) {
			pass(Duration.ofMillis(500));
			release(i);
		}
		this.releases.resumed();
		assertThat(this.repeated).hasSize(40).startsWith(100).endsWith(61);
	}

	@Test
	void releasesBeforeALongOutageAreRepeated() {
		this.releases.resumed();
		release(1);
		pass(Duration.ofMinutes(1));
		release(2);
		this.releases.resumed();
		assertThat(this.repeated).containsExactly(2, 1);
	}

	@Test
	void onlyTheLatestReleasesAreKept() {
		this.releases.resumed();
		IntStream.range(0, 15_000).forEach(this::release);
		this.releases.resumed();
		assertThat(this.repeated).hasSize(10_000).startsWith(14_999).endsWith(5_000);
	}

	private void pass(Duration time) {
		this.now.addAndGet(time.toNanos());
	}

	private void deny(int number, long token, Duration heldFor) {
		this.releases.deniedBy(LockKey.of("orders", number), new LockHolder("instance", token, heldFor, null));
	}

	private void release(int number) {
		release(number, number, this.releases.epoch());
	}

	private void release(int number, long token, int epoch) {
		this.releases.add(LockKey.of("orders", number), token, epoch, () -> {
			this.repeated.add(number);
			return this.response;
		});
	}

}
