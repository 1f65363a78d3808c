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
