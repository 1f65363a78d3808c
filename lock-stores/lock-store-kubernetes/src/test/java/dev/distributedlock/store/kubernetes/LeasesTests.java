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
package dev.distributedlock.store.kubernetes;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Leases}, without an API server.
 */
class LeasesTests {

	/** A renewal or a new holder changes only the version of a Lease. */
	@Test
	void deletionRequiresTheUidAndTheVersion() {
		Swap removal = new Swap(LockKey.of("orders"), new Stored(42, "held", "a7f3 orders"), null);
		assertThat(new Leases("shop", "locks").body(removal)).startsWith("{\"preconditions\":")
			.contains("\"uid\":\"a7f3\"", "\"resourceVersion\":\"42\"");
	}

	/** No API server on etcd returns these. */
	@ParameterizedTest
	@ValueSource(strings = { "", "0", "-1", "007", "v1.a7f3", "9223372036854775808", "17980000000000000000" })
	void versionThatIsNoPositiveLongIsRejected(String version) {
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> Leases.version(version))
			.withMessageContainingAll("'" + version + "'", "for fencing tokens", "another store")
			.matches((ex) -> !ex.isRetryable());
	}

}
