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
package dev.distributedlock.faults;

import java.time.Duration;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Networks that are slow, and connections that are reset.
 */
@Tag("proof")
class NetworkFaultsIntegrationTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ofSeconds(30));

	@RegisterExtension
	private final RedisKeys keys = new RedisKeys();

	private final RedisServer redis = RedisServer.shared();

	@Test
	void validityIsCountedFromTheSendingOfASlowCommand() {
		Duration lease = Duration.ofSeconds(6);
		try (TcpProxy proxy = new TcpProxy(this.redis.host(), this.redis.port());
				Node here = new Node(proxy.url("redis"), this.keys.prefix(), "here", Duration.ofSeconds(1));
				Node there = new Node(this.redis.url(), this.keys.prefix(), "there", Duration.ofSeconds(1))) {
			here.locks().acquire(ORDER).close();
			proxy.delay(Duration.ofMillis(100));
			try (LockLease slow = here.locks().acquire(ORDER.leaseTime(lease))) {
				assertThat(slow.remaining()).as("a round trip of 200 ms is off").isLessThan(lease.minusMillis(200));
				Awaitility.await("renewals over three leases")
					.pollDelay(lease.multipliedBy(3))
					.atMost(Duration.ofSeconds(60))
					.until(() -> true);
				assertThat(slow.isValid()).isTrue();
				assertThat(slow.remaining()).isLessThan(lease.minusMillis(200));
			}
			// No client considers a lease valid after it has expired in the store.
			LockLease late = here.locks().acquire(ORDER.leaseTime(lease).renew(false));
			LockLease next = there.locks().acquire(ORDER);
			assertThat(late.isValid()).isFalse();
			assertThat(next.token()).isGreaterThan(late.token());
			next.close();
			proxy.delay(Duration.ZERO);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(late::close);
		}
	}

	@Test
	void renewalsWhoseConnectionsAreResetAreRepeatedOnNewOnes() {
		Duration lease = Duration.ofSeconds(9);
		try (TcpProxy proxy = new TcpProxy(this.redis.host(), this.redis.port());
				Node here = new Node(proxy.url("redis"), this.keys.prefix(), "here", lease)) {
			LockLease held = here.locks().acquire(ORDER.leaseTime(lease));
			for (int i = 0; i < 3; i++) {
				proxy.holdRequests();
				Awaitility.await("a renewal is under way").until(() -> held.remaining().toMillis() < 5_100);
				proxy.reset();
				proxy.pass();
				Awaitility.await("a renewal gets through").until(() -> held.remaining().toMillis() > 7_500);
			}
			held.close();
			here.locks().acquire(ORDER).close();
		}
	}

}
