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
package dev.distributedlock.test;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the starter, which is on this class path, does not bring in dependencies
 * that make Spring Boot configure caches and connections differently.
 */
class StarterClassPathTests {

	@ParameterizedTest
	@ValueSource(
			strings = { "javax.cache.Caching", "org.springframework.boot.data.redis.autoconfigure.DataRedisProperties",
					"org.springframework.data.redis.connection.RedisConnectionFactory", "io.lettuce.core.RedisClient" })
	void applicationIsConfiguredAsBefore(String type) {
		assertThat(ClassUtils.isPresent(type, null)).isFalse();
	}

	@Test
	void starterIsOnTheClassPath() {
		assertThat(ClassUtils.isPresent("org.redisson.Redisson", null)).isTrue();
	}

}
