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

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import com.sun.management.ThreadMXBean;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for nested acquisitions and the renewals of their shared lease.
 */
class ReentryRenewalTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).leaseTime(Duration.ofSeconds(30));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry registry = this.registries.create();

	@Test
	void repeatedReentryDoesNotPostponeTheRenewal() {
		try (LockLease outer = this.registry.acquire(ORDER)) {
			for (int i = 0; i < 20; i++) {
				this.time.advance(Duration.ofSeconds(6));
				this.registry.acquire(ORDER).close();
				assertThat(outer.isValid()).as("after re-entry " + i).isTrue();
			}
			assertThat(this.line.count(Operation.RENEW)).isEqualTo(12);
		}
	}

	/** Allocation stands for the time, which depends on the machine. */
	@Test
	void acquisitionAfterALossIsLinearInTheNestingDepth() {
		int depth = 3000;
		LockRequest request = ORDER.renew(false);
		List<LockLease> nested = Stream.generate(() -> this.registry.acquire(request)).limit(depth).toList();
		this.time.advance(Duration.ofSeconds(31));
		ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
		long before = threads.getCurrentThreadAllocatedBytes();
		this.registry.acquire(request).close();
		long bytes = threads.getCurrentThreadAllocatedBytes() - before;
		nested.forEach(LockLease::closeAsync);
		assertThat(bytes / depth).isLessThan(1000);
	}

	@Test
	void longerNestedLeaseIsRequestedBeforeTheOuterOneExpires() {
		try (LockLease outer = this.registry.acquire(ORDER.leaseTime(Duration.ofSeconds(3)))) {
			try (LockLease inner = this.registry.acquire(ORDER.leaseTime(Duration.ofSeconds(60)))) {
				this.time.advance(Duration.ofSeconds(1));
				assertThat(inner.remaining()).isGreaterThan(Duration.ofSeconds(50));
				this.time.advance(Duration.ofMinutes(5));
				assertThat(outer.isValid()).isTrue();
			}
		}
	}

	@Test
	void renewedNestedLeaseKeepsAnOuterOneAliveThatWasNotRenewed() {
		try (LockLease outer = this.registry.acquire(ORDER.renew(false))) {
			this.time.advance(Duration.ofSeconds(25));
			try (LockLease inner = this.registry.acquire(ORDER.renew(true))) {
				this.time.advance(Duration.ofMinutes(5));
				assertThat(inner.isValid()).isTrue();
			}
			assertThat(outer.isValid()).isTrue();
		}
	}

	@Test
	void renewalForANestedLeaseEndsWithItsLimit() {
		LockLease outer = this.registry.acquire(ORDER.renew(false));
		this.time.advance(Duration.ofSeconds(10));
		LockLease inner = this.registry.acquire(ORDER.renew(true).maxHold(Duration.ofMinutes(1)));
		this.time.advance(Duration.ofSeconds(58));
		assertThat(inner.isValid()).isTrue();
		this.time.advance(Duration.ofSeconds(3));
		assertThat(inner.isValid()).isFalse();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(inner::close);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(outer::close);
	}

	@Test
	void laterNestedLeaseIsRenewedUntilItsOwnLimit() {
		LockRequest brief = ORDER.renew(true).maxHold(Duration.ofMinutes(1));
		try (LockLease outer = this.registry.acquire(ORDER.leaseTime(Duration.ofMinutes(10)).renew(false))) {
			this.registry.acquire(brief).close();
			this.time.advance(Duration.ofSeconds(585));
			try (LockLease inner = this.registry.acquire(brief)) {
				this.time.advance(Duration.ofSeconds(50));
				assertThat(inner.isValid()).isTrue();
			}
			assertThat(outer.isValid()).isTrue();
		}
	}

	@Test
	void nestedLeaseWithoutRenewalLastsEvenAfterOneThatWasRenewed() {
		try (LockLease outer = this.registry.acquire(ORDER.renew(false))) {
			this.registry.acquire(ORDER.renew(true).maxHold(Duration.ofMinutes(1))).close();
			this.registry.acquire(ORDER.renew(false).leaseTime(Duration.ofMinutes(10))).close();
			this.time.advance(Duration.ofMinutes(9));
			assertThat(outer.isValid()).isTrue();
		}
	}

	@Test
	void longNestedLeaseDoesNotEndTheRenewalBeforeTheLimit() {
		try (LockLease outer = this.registry.acquire(ORDER.maxHold(Duration.ofMinutes(1)))) {
			this.registry.acquire(ORDER.leaseTime(Duration.ofMinutes(30))).close();
			this.time.advance(Duration.ofSeconds(58));
			assertThat(outer.isValid()).isTrue();
		}
	}

}
