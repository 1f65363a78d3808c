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

import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests the probe on a current server that poses as an old one, because no distribution
 * offers those any more.
 */
class OldServerIntegrationTests {

	private static final String OLD = LockScript.PROBE.text()
		.replace("redis.pcall('INFO', section)", "'# Server\\r\\nredis_version:2.8.19\\r\\n'");

	@Test
	void oldServerIsNamedWithItsVersionAndTheRemedy() {
		String error = catchThrowable(() -> probe(OLD.replace("redis.pcall('SET', KEYS[2], '1', 'PX', '1000')",
				"{err = 'Write commands not allowed after non deterministic commands'}")))
			.getMessage();
		assertThat(RedisErrors.exception("", RedisErrors.code(error), error, null))
			.hasMessageContainingAll("Redis 2.8.19", "Next step: use Redis 5 or later", "embedded")
			.matches((ex) -> !ex.isRetryable());
	}

	@Test
	void compatibleServerThatReportsAnOldVersionIsAccepted() {
		assertThat(probe(OLD)).asString().contains("2.8.19");
	}

	private static String probe(String script) {
		try (RedisServer server = RedisServer.start()) {
			return String.valueOf(server.send("EVAL", script, "4", "token", "lock", "queue", "holders", "1"));
		}
	}

}
