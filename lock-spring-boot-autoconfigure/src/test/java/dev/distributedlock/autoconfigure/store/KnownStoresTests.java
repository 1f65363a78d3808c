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
package dev.distributedlock.autoconfigure.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.FileSystemResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KnownStores}.
 */
class KnownStoresTests {

	@Test
	void metadataHintsListExactlyTheKnownStores() throws IOException {
		String metadata = new FileSystemResource(
				"src/main/resources/META-INF/additional-spring-configuration-metadata.json")
			.getContentAsString(StandardCharsets.UTF_8);
		Set<Object> suggested = maps(JsonParserFactory.getJsonParser().parseMap(metadata).get("hints"))
			.filter((hint) -> "distributed-lock.store".equals(hint.get("name")))
			.flatMap((hint) -> maps(hint.get("values")))
			.map((value) -> value.get("value"))
			.collect(Collectors.toSet());
		assertThat(suggested).containsExactlyInAnyOrderElementsOf(KnownStores.names());
	}

	private static Stream<Map<?, ?>> maps(Object list) {
		return ((List<?>) list).stream().map((each) -> (Map<?, ?>) each);
	}

}
