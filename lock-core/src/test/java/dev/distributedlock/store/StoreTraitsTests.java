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
package dev.distributedlock.store;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class StoreTraitsTests {

	@Test
	void plainStoreKeepsALeaseAndCanDoNothingElse() {
		assertThat(StoreTraits.PLAIN.features()).isEmpty();
		assertThat(StoreTraits.PLAIN.maxLease()).isGreaterThan(Duration.ofDays(365_000));
		assertThat(StoreTraits.PLAIN.commandTimeout()).isNull();
	}

	@Test
	void storeWithoutFeaturesIsAllowed() {
		assertThat(StoreTraits.builder().build().features()).isEmpty();
	}

	@Test
	void invalidBoundsAreRejected() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StoreTraits.builder().leases(Duration.ofSeconds(2), Duration.ofSeconds(1)).build());
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StoreTraits.builder().leases(Duration.ZERO, Duration.ofSeconds(1)).build());
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StoreTraits.builder().commandTimeout(Duration.ZERO).build());
		assertThatIllegalArgumentException().isThrownBy(() -> StoreTraits.of(StoreFeature.PERMITS));
	}

}
