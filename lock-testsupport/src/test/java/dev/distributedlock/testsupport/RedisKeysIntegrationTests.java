package dev.distributedlock.testsupport;

import java.util.UUID;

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
		String expiring = this.keys.prefix() + ":{b63}:probe:" + UUID.randomUUID();
		String permanent = this.keys.prefix() + ":{b63}:probe:" + UUID.randomUUID();
		String lock = this.keys.prefix() + ":{b63}:lock:probe:" + UUID.randomUUID();
		redis.send("SET", expiring, "1", "PX", "30000");
		redis.send("SET", permanent, "1");
		redis.send("SET", lock, "1", "PX", "30000");
		assertThat(this.keys.on(redis)).containsExactlyInAnyOrder(permanent, lock);
		redis.send("DEL", expiring, permanent, lock);
	}

}
