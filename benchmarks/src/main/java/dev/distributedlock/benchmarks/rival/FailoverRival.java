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
package dev.distributedlock.benchmarks.rival;

import java.util.HashMap;
import java.util.Map;

import dev.distributedlock.benchmarks.rival.Library.Instance;

/**
 * The locks that are compared during failovers, each with its default settings.
 */
public enum FailoverRival {

	OURS_REDISSON("this library with Redisson"),

	OURS_LETTUCE("this library with Lettuce"),

	RLOCK("`RLock`");

	private final String title;

	FailoverRival(String title) {
		this.title = title;
	}

	/** Starts an instance of an application. Different rivals do not share keys. */
	public Instance open(RedisAddress address) {
		return switch (this) {
			case OURS_REDISSON -> ours(address, "redisson");
			case OURS_LETTUCE -> ours(address, "lettuce");
			case RLOCK -> new RedissonInstance(address.redissonConfig());
		};
	}

	private static Instance ours(RedisAddress address, String client) {
		Map<String, Object> properties = new HashMap<>(address.properties());
		properties.put("distributed-lock.redis.client", client);
		properties.put("distributed-lock.key-prefix", client);
		// A failover causes hundreds of expected warnings.
		properties.put("logging.level.root", "off");
		return new OurInstance(new OurApplication(properties));
	}

	@Override
	public String toString() {
		return this.title;
	}

}
