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
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the maximum hold time: a body that never returns does not hold its lock
 * indefinitely.
 */
class LongestHoldTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 1)
		.waitTime(Duration.ofMinutes(10))
		.leaseTime(Duration.ofSeconds(30));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final FaultyStore store = this.registries.line;

	private final DefaultLockRegistry here = this.registries.create();

	private final DefaultLockRegistry there = this.registries.create();

	@Test
	void renewalEndsSoThatOthersGetTheLock() {
		LockLease stuck = Registries.granted(acquire(this.here, ORDER.maxHold(Duration.ofSeconds(60))));
		CompletableFuture<LockLease> other = acquire(this.there, ORDER);
		this.time.advance(Duration.ofSeconds(58));
		assertThat(stuck.isValid()).isTrue();
		assertThat(other).isNotDone();
		this.time.advance(Duration.ofSeconds(3));
		assertThat(stuck.isValid()).isFalse();
		LockLease next = Registries.granted(other);
		assertThat(next.token()).isGreaterThan(stuck.token());
		assertThatExceptionOfType(LockLostException.class).isThrownBy(stuck::close)
			.withMessageContaining("it reached its max-hold of 1m");
		next.close();
	}

	@Test
	void noRenewalIsSentThatWouldNotHelp() {
		LockLease stuck = Registries.granted(acquire(this.here, ORDER.maxHold(Duration.ofSeconds(60))));
		this.time.advance(Duration.ofSeconds(70));
		assertThat(this.store.count(FaultyStore.Operation.RENEW)).isBetween(3L, 5L);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(stuck::close);
	}

	@Test
	void zeroIsNoLimit() {
		LockLease lease = Registries.granted(acquire(this.here, ORDER.maxHold(Duration.ZERO)));
		this.time.advance(Duration.ofHours(30));
		assertThat(lease.isValid()).isTrue();
		lease.close();
	}

	@Test
	void firstLeaseAndExtensionsAreNotShortened() {
		LockLease lease = Registries.granted(acquire(this.here, ORDER.maxHold(Duration.ofSeconds(1))));
		this.time.advance(Duration.ofSeconds(29));
		assertThat(lease.isValid()).isTrue();
		lease.extend(Duration.ofSeconds(20));
		this.time.advance(Duration.ofSeconds(19));
		assertThat(lease.isValid()).isTrue();
		lease.close();
	}

	@Test
	void nextHolderGetsItsOwnMaximumHoldTime() {
		LockRequest limited = ORDER.maxHold(Duration.ofSeconds(60));
		LockLease first = Registries.granted(acquire(this.here, limited));
		CompletableFuture<LockLease> waiter = acquire(this.here, limited);
		this.time.advance(Duration.ofMillis(9));
		first.close();
		LockLease second = Registries.granted(waiter);
		this.time.advance(Duration.ofSeconds(59));
		assertThat(second.isValid()).isTrue();
		second.close();
	}

	@Test
	void invalidTimesAreRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> ORDER.maxHold(Duration.ofSeconds(-1)))
			.withMessageContaining("'maxHold' must be between 0s and 8760h but was -1s");
		assertThatIllegalArgumentException().isThrownBy(() -> ORDER.maxHold(Duration.ofDays(366)));
	}

	private static CompletableFuture<LockLease> acquire(DefaultLockRegistry registry, LockRequest request) {
		return registry.acquireAsync(request).toCompletableFuture();
	}

}
