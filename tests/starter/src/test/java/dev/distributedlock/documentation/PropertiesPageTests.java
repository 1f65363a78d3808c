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
package dev.distributedlock.documentation;

import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.UrlResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that all properties are documented with their defaults: those of a store on its
 * own page, all others in the tables of {@code docs/reference/properties.md}.
 */
class PropertiesPageTests {

	private static final Path DOCS = Path.of("../..", "docs");

	private static final Pattern ROW = Pattern
		.compile("^\\| `((?:distributed-lock|management)\\.\\S+)` \\|(.*?)\\| .+ \\|$", Pattern.MULTILINE);

	private static final Pattern STORE = Pattern.compile("distributed-lock\\.([a-z]+)\\.([a-z.-]+)");

	@Test
	void tablesHaveAllPropertiesWithTheirDefaults() throws IOException {
		Map<String, String> rows = ROW.matcher(Files.readString(DOCS.resolve("reference/properties.md")))
			.results()
			.collect(Collectors.toMap((row) -> row.group(1), (row) -> row.group(2).trim(), (one, other) -> one,
					TreeMap::new));
		Map<String, String> properties = properties();
		properties.keySet().removeIf((name) -> page(name) != null || name.equals("distributed-lock.locks"));
		assertThat(rows.keySet()).containsExactlyElementsOf(properties.keySet());
		properties.values().removeIf(String::isEmpty);
		properties.replaceAll((name, value) -> "`" + value + "`");
		assertThat(rows).containsAllEntriesOf(properties);
	}

	@Test
	void storeGuideListsItsProperties() throws IOException {
		int named = 0;
		for (String name : properties().keySet()) {
			Path page = page(name);
			if (page != null) {
				String last = Pattern.quote(STORE.matcher(name).replaceFirst("$2"));
				assertThat(Files.readString(page)).as("property %s in %s", name, page)
					.containsPattern("(?m)[`.]" + last + "[`.]|^[ #]*" + last + ":");
				named++;
			}
		}
		assertThat(named).isGreaterThan(30);
	}

	private static Path page(String property) {
		var store = STORE.matcher(property);
		Path page = store.matches() ? DOCS.resolve("reference/stores").resolve(store.group(1) + ".md") : null;
		return (page != null && Files.exists(page)) ? page : null;
	}

	/** Returns the defaults by property name, empty if there is none. */
	private static Map<String, String> properties() throws IOException {
		Map<String, String> properties = new TreeMap<>();
		for (URL metadata : Collections.list(PropertiesPageTests.class.getClassLoader()
			.getResources("META-INF/spring-configuration-metadata.json"))) {
			Map<String, Object> groups = JsonParserFactory.getJsonParser()
				.parseMap(new UrlResource(metadata).getContentAsString(StandardCharsets.UTF_8));
			for (Object each : (List<?>) Objects.requireNonNull(groups.get("properties"))) {
				Map<?, ?> property = (Map<?, ?>) each;
				String name = String.valueOf(property.get("name"));
				// The location of Redis has Spring Boot's names and documentation.
				if (metadata.getPath().contains("lock-") && !name.startsWith("spring.data.redis.")) {
					properties.put(name, Objects.toString(property.get("defaultValue"), ""));
				}
			}
		}
		return properties;
	}

}
