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
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Connections that stay open and never respond again, while new ones work.
 */
@Tag("proof")
class SilentConnectionIntegrationTests {

	/** Leaves seconds for a busy machine after the timeout of the first renewal. */
	private static final Duration LEASE = Duration.ofSeconds(10);

	@RegisterExtension
	private final RedisKeys keys = new RedisKeys();

	@Test
	void silentConnectionsAreReplacedBeforeALeaseEnds() {
		RedisServer redis = RedisServer.shared();
		try (TcpProxy proxy = new TcpProxy(redis.host(), redis.port());
				Node node = new Node(proxy.url("redis"), this.keys.prefix(), "here", Duration.ofSeconds(1))) {
			List<LockLease> leases = new ArrayList<>();
			for (int i = 0; i < 20; i++) {
				leases.add(node.locks().acquire(LockRequest.of("held", i).leaseTime(LEASE)));
			}
			proxy.holdExisting();
			// longer than a lease, so that only a renewal keeps them
			Awaitility.await("more than a lease passes")
				.atMost(Duration.ofSeconds(30))
				.pollDelay(LEASE.plusSeconds(2))
				.until(() -> true);
			assertThat(leases).allMatch(LockLease::isValid);
			// twice: a command may be needed to detect that its connection is dead
			Awaitility.await("locks are granted again").atMost(Duration.ofSeconds(20)).ignoreExceptions().until(() -> {
				node.locks().acquire(LockRequest.of("new", 1).waitTime(Duration.ofSeconds(3))).close();
				return true;
			});
			leases.forEach(LockLease::close);
		}
	}

}
