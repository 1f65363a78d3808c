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
package dev.distributedlock.engine;

import java.time.Duration;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

/**
 * Tests that anything a test leaves behind is detected.
 */
class RegistriesTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42);

	private final Registries registries = new Registries();

	@Test
	@Tag("merge")
	void leaseLeftOpenIsReportedAndBlocksNobody() {
		this.registries.create().acquire(ORDER);
		assertLeft("leases of this thread", "'orders'", "sections=1");
		assertThat(LockContext.leases()).isEmpty();
	}

	@Test
	void lockWithoutARegistryIsReported() {
		this.registries.store.acquire(new AcquireCommand(ORDER.key(), "owner", "stranger", Duration.ofHours(1), false));
		assertLeft("store", "orders:42", "stranger");
	}

	private void assertLeft(String... texts) {
		assertThatThrownBy(() -> this.registries.afterEach(mock(ExtensionContext.class)))
			.hasMessageContainingAll(texts);
	}

}
