package dev.distributedlock.store.redis;

import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisVersion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * The contract on a cluster of Redis 7.
 */
@Tag("proof")
class ClusterLockStoreIntegrationTests extends RedissonLockStoreContract implements SilentWaitersContract {

	private static RedisStand stand;

	ClusterLockStoreIntegrationTests() {
		super(stand);
	}

	@BeforeAll
	static void connect() {
		RedisVersion.REDIS_7.assumePresent();
		stand = RedisStand.on(RedisCluster.start(RedisVersion.REDIS_7, 3));
	}

	@AfterAll
	static void disconnect() throws Exception {
		if (stand != null) {
			stand.close();
		}
	}

}
