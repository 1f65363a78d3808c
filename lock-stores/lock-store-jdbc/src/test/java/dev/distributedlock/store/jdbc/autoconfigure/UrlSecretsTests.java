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
package dev.distributedlock.store.jdbc.autoconfigure;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockDataSource#withoutSecrets}.
 */
class UrlSecretsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			jdbc:postgresql://app:se/cret@db:5432/shop             | jdbc:postgresql://db:5432/shop
			jdbc:postgresql://app:se?cret@db/shop                  | jdbc:postgresql://db/shop
			jdbc:postgresql://db:5432/shop?password=se@cret        | jdbc:postgresql://db:5432/shop
			jdbc:postgresql://[::1]:5432/shop?password=se@cret     | jdbc:postgresql://[::1]:5432/shop
			jdbc:postgresql://a:5432,b:5432/shop?password=se@cret  | jdbc:postgresql://a:5432,b:5432/shop
			jdbc:sqlserver://db:1433;password=se@cret              | jdbc:sqlserver://db:1433
			""")
	void passwordWithSeparatorsIsNotShown(String url, String shown) {
		assertThat(LockDataSource.withoutSecrets(url)).isEqualTo(shown);
	}

}
