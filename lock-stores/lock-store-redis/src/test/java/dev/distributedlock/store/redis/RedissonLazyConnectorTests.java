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

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a lazy client whose first connection attempt fails.
 */
class RedissonLazyConnectorTests {

	private final AtomicInteger attempts = new AtomicInteger();

	@Test
	void errorFailsOnlyItsOwnAttempt() {
		RedissonLazyConnector contact = new RedissonLazyConnector(client());
		assertThat(attempt(contact)).failsWithin(Duration.ofSeconds(5))
			.withThrowableThat()
			.withCauseInstanceOf(OutOfMemoryError.class);
		assertThat(attempt(contact)).succeedsWithin(Duration.ofSeconds(5));
		assertThat(attempt(contact)).isCompleted();
		assertThat(this.attempts).hasValue(2);
	}

	private static CompletableFuture<Void> attempt(RedissonLazyConnector contact) {
		CompletionStage<Void> outcome = contact.make();
		return outcome.toCompletableFuture();
	}

	private RedissonClient client() {
		Config config = new Config();
		config.setLazyInitialization(true);
		RScript script = (RScript) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { RScript.class },
				(proxy, method, arguments) -> {
					if (this.attempts.incrementAndGet() == 1) {
						throw new OutOfMemoryError("unable to create native thread (planned by test)");
					}
					return 1L;
				});
		return (RedissonClient) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { RedissonClient.class },
				(proxy, method, arguments) -> method.getName().equals("getConfig") ? config : script);
	}

}
