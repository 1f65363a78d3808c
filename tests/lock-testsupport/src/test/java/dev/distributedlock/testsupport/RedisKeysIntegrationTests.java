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
package dev.distributedlock.testsupport;

import java.util.UUID;

import dev.distributedlock.internal.UniqueIds;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for which keys count as left behind by a test.
 */
class RedisKeysIntegrationTests {

	private final RedisKeys keys = new RedisKeys();

	@Test
	void probeKeysAreIgnoredOnlyIfTheyExpire() {
		RedisServer redis = RedisServer.shared();
		UniqueIds ids = new UniqueIds();
		String ofShardCheck = this.keys.prefix() + ":{b63}:probe:" + ids.next();
		String ofStartup = this.keys.prefix() + ":{b00}:probe:" + UUID.randomUUID();
		String permanent = this.keys.prefix() + ":{b63}:probe:" + ids.next();
		String lock = this.keys.prefix() + ":{b63}:lock:probe:" + ids.next();
		redis.send("SET", ofShardCheck, "1", "PX", "30000");
		redis.send("SET", ofStartup, "1", "PX", "30000");
		redis.send("SET", permanent, "1");
		redis.send("SET", lock, "1", "PX", "30000");
		assertThat(this.keys.on(redis)).containsExactlyInAnyOrder(permanent, lock);
		redis.send("DEL", ofShardCheck, ofStartup, permanent, lock);
	}

}
