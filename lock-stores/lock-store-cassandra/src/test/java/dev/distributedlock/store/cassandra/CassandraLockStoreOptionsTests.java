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
package dev.distributedlock.store.cassandra;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link CassandraLockStoreOptions}.
 */
class CassandraLockStoreOptionsTests {

	private final CassandraLockStoreOptions options = CassandraLockStoreOptions.defaults();

	@ParameterizedTest
	@ValueSource(strings = { "", "locks;", "a.b.c", "a b", "shop.", "locks IF EXISTS" })
	void tableMustBeAPlainIdentifier(String table) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.options.withTable(table))
			.withMessageContaining("'table'");
	}

	@Test
	void tableMayNameItsKeyspace() {
		assertThat(this.options.withTable("\"Shop\".locks").table()).isEqualTo("\"Shop\".locks");
		assertThat(this.options.withTable("shop.locks").table()).isEqualTo("shop.locks");
	}

	@Test
	void durationsAreValidated() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.options.withCommandTimeout(Duration.ZERO));
	}

}
