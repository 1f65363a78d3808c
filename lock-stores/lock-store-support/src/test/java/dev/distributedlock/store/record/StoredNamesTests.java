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
package dev.distributedlock.store.record;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the strings written to a store: names, notes and tokens.
 */
class StoredNamesTests {

	@ParameterizedTest
	@ValueSource(strings = { "a", "a/b", "a b", "ä", "a\u0308", "\uD83D\uDD12", "日本語", "%25", "a.b", "\r\n", "'\"`" })
	void nameIsPlainAndRoundTrips(String text) {
		String name = StoredNames.escape(text);
		assertThat(name).matches("[A-Za-z0-9_:%-]+");
		assertThat(StoredNames.unescape(name)).isEqualTo(text);
	}

	@Test
	void differentStringsHaveDifferentNames() {
		assertThat(StoredNames.escape("a/b")).isNotEqualTo(StoredNames.escape("a%2fb"));
		assertThat(StoredNames.escape("a/b")).isEqualTo("a%2fb");
	}

	@Test
	void foreignNameIsLeftAsItIs() {
		assertThat(StoredNames.unescape("50%")).isEqualTo("50%");
		assertThat(StoredNames.unescape("50%zz")).isEqualTo("50%zz");
	}

}
