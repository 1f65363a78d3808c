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

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Json}.
 */
class JsonTests {

	@Test
	void nestedFieldsAreFoundByTheirPath() {
		Json json = Json.parse("""
				{ "a" : {"b":"}\\"\\\\\\/\\n\\u003c", "n":410, "t":true, "x":null, "e":{}},
				  "items":[{"b":"1"}, [], {"b":"2"}] }""");
		assertThat(json.text("a", "b")).isEqualTo("}\"\\/\n<");
		assertThat(json.text("a", "n")).isEqualTo("410");
		assertThat(json.text("a", "t")).isEqualTo("true");
		assertThat(json.text("a", "x")).isEmpty();
		assertThat(json.text("b")).isEmpty();
		assertThat(json.at("items").elements()).extracting((item) -> item.text("b")).containsExactly("1", "", "2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{", "{\"a\":\"b", "{\"a\":\"b\"", "{\"a\" \"b\"}", "{\"a\":\"\\x\"}",
			"{\"a\":\"\\u12\"}", "[1,", "<html>" })
	void malformedOrTruncatedTextIsMissing(String text) {
		assertThat(Json.parse(text)).isEqualTo(Json.MISSING);
	}

}
