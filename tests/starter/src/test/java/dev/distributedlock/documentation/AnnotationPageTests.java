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
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code docs/reference/annotation.md} and its translation begin with a table
 * of all attributes and their defaults.
 */
class AnnotationPageTests {

	private static final Pattern ROW = Pattern.compile("(?m)^\\| (`\\w+`(?:(?:, |、)`\\w+`)*) \\| .+ \\| (.*)\\|$");

	@ParameterizedTest
	@ValueSource(strings = { "reference/annotation.md", "reference/annotation.zh-CN.md" })
	void tableHasAllAttributesWithTheirDefaults(String page) throws IOException {
		Map<String, String> defaults = new TreeMap<>();
		ROW.matcher(Files.readString(Path.of("../..", "docs", page)).split("\n## ")[0])
			.results()
			.forEach((row) -> Pattern.compile("\\w+")
				.matcher(row.group(1))
				.results()
				.forEach((name) -> defaults.put(name.group(), row.group(2))));
		assertThat(DistributedLock.class.getDeclaredMethods()).extracting(Method::getName)
			.containsExactlyInAnyOrderElementsOf(defaults.keySet());
		for (Method attribute : DistributedLock.class.getDeclaredMethods()) {
			String value = String.valueOf(attribute.getDefaultValue());
			// Others are read from the configuration.
			if (value.matches("\\d+|true|false|EXCLUSIVE")) {
				assertThat(defaults.get(attribute.getName())).startsWith("`" + value + "`");
			}
		}
	}

}
