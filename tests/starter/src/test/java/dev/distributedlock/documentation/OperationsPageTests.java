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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code docs/reference/observability.md} names the log markers that users'
 * alerts depend on.
 */
class OperationsPageTests {

	private static final Pattern MARKER = Pattern.compile("getMarker\\(\"(.+)\"\\)");

	private static final Path LOG = Path.of("../..", "lock-core", "src", "main", "java", "dev", "distributedlock",
			"engine", "LoggingListener.java");

	@Test
	void allMarkersAreDocumented() throws IOException {
		String page = Files.readString(Path.of("../..", "docs", "reference/observability.md"));
		assertThat(MARKER.matcher(Files.readString(LOG)).results().map(MatchResult::group)).hasSizeGreaterThan(10);
		assertThat(MARKER.matcher(Files.readString(LOG)).results().map((marker) -> '`' + marker.group(1) + '`'))
			.allSatisfy((marker) -> assertThat(page).contains(marker));
	}

}
