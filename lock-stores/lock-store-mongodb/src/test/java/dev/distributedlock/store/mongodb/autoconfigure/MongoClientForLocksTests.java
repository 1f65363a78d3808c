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
