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
import java.util.List;

import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RespClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the queue on a server that counts listeners, with waiters that it does not count:
 * their user has no channels, a proxy does not support subscriptions, or their
 * subscription is still at an old master.
 */
@Tag("merge")
class UnsubscribedWaitersIntegrationTests {

	private final RedisServer server = RedisServer.start();

	private final long start = System.nanoTime();

	@AfterEach
	void stop() {
		this.server.close();
	}

	@ParameterizedTest
	@CsvSource({ "1,1", "1,2", "5,5", "5,1" })
	void waiterIsNotOvertakenAfterARelease(int maxHolders, int attempts) {
		for (int i = 0; i < maxHolders; i++) {
			assertThat(isGranted("holder-" + i, maxHolders)).isTrue();
		}
		for (int i = 0; i < attempts; i++) {
			assertThat(isGranted("waiter", maxHolders)).isFalse();
		}
		release("holder-0");
		assertNotOvertaken(isGranted("rival", maxHolders));
		assertThat(isGranted("waiter", maxHolders)).isTrue();
	}

	@Test
	void writerIsNotOvertakenByReaders() {
		assertThat(isGranted("reader", LockRequest.SHARED)).isTrue();
		assertThat(isGranted("writer", 1)).isFalse();
		assertNotOvertaken(isGranted("rival", LockRequest.SHARED));
	}

	@Test
	void waiterThatMayNotCountListenersIsNotOvertakenByOneThatMay() {
		assertThat(isGranted("holder", 1)).isTrue();
		this.server.send("ACL", "SETUSER", "default", "-pubsub");
		assertThat(isGranted("waiter", 1)).isFalse();
		this.server.send("ACL", "SETUSER", "default", "+pubsub");
		release("holder");
		assertNotOvertaken(isGranted("rival", 1));
	}

	/** An instance subscribes while its first attempt is in flight. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void deadWaiterThatHadASubscriptionIsSkippedAtOnce(boolean subscribesLate) {
		assertThat(isGranted("holder", 1)).isTrue();
		if (subscribesLate) {
			assertThat(isGranted("waiter", 1)).isFalse();
		}
		try (RespClient listener = this.server.client()) {
			listener.send("SUBSCRIBE", "waiter");
			assertThat(isGranted("waiter", 1)).isFalse();
			listener.send("UNSUBSCRIBE", "waiter");
		}
		release("holder");
		assertThat(isGranted("rival", 1)).isTrue();
	}

	/** A waiter that does not retry for three seconds counts as dead. */
	private void assertNotOvertaken(boolean rivalIsGranted) {
		Assumptions.assumeTrue(System.nanoTime() - this.start < Duration.ofSeconds(3).toNanos(),
				"this process was paused");
		assertThat(rivalIsGranted).as("the rival has the lock").isFalse();
	}

	/** Makes an attempt for an owner whose channel has the same name. */
	private boolean isGranted(String owner, int maxHolders) {
		return this.server.send("EVAL", LockScript.ACQUIRE.text(), "4", "lock", "token", "queue", "asked", owner,
				"60000", "test", owner, "1", "key", "1", "", Integer.toString(maxHolders)) instanceof List<?> reply
				&& reply.get(0).equals(1L);
	}

	private void release(String owner) {
		assertThat(this.server.send("EVAL", LockScript.RELEASE.text(), "4", "lock", "token", "queue", "asked",
				owner + "\n", "1\nkey\n"))
			.isEqualTo(1L);
	}

}
