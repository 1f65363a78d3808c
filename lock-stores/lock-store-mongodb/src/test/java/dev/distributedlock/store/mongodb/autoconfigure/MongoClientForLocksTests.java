package dev.distributedlock.store.mongodb.autoconfigure;

import java.util.concurrent.TimeUnit;

import com.mongodb.connection.ConnectionPoolSettings;
import dev.distributedlock.store.mongodb.MongoLockStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MongoClientForLocks}.
 */
class MongoClientForLocksTests {

	@ParameterizedTest
	@CsvSource({ "0,120", "10,10", "3600,120" })
	void poolHasAConnectionForEachThreadAndClosesIdleOnes(long idleSeconds, long expected) {
		ConnectionPoolSettings pool = MongoClientForLocks.pool(ConnectionPoolSettings.builder()
			.minSize(100)
			.maxSize(200)
			.maxConnectionIdleTime(idleSeconds, TimeUnit.SECONDS)
			.build());
		assertThat(pool.getMinSize()).isZero();
		assertThat(pool.getMaxSize()).isEqualTo(MongoLockStore.MAX_CONNECTIONS);
		assertThat(pool.getMaxConnectionIdleTime(TimeUnit.SECONDS)).isEqualTo(expected);
	}

}
