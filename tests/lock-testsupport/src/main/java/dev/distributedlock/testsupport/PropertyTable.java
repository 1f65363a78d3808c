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
package dev.distributedlock.testsupport;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A table that shows each configuration property of a module to take effect. A row
 * observes a running application with and without its property. A property without a row
 * fails the table.
 *
 * @param <C> the type of the application context
 */
public final class PropertyTable<C> {

	private static final Pattern NAME = Pattern.compile("\"name\": \"distributed-lock\\.([^\"]+)\"");

	private final BiConsumer<String[], Consumer<C>> runner;

	private final List<DynamicTest> rows = new ArrayList<>();

	/**
	 * Creates an empty table.
	 * @param runner starts an application with properties, of which later ones take
	 * precedence
	 */
	public PropertyTable(BiConsumer<String[], Consumer<C>> runner) {
		this.runner = runner;
	}

	/**
	 * Adds a row.
	 * @param property the name below {@code distributed-lock}, and the value
	 * @param observation reads the effect
	 * @param expected the string form of the effect, which must be different without the
	 * property
	 * @param others further properties of both applications
	 */
	public void row(String property, Function<C, ?> observation, Object expected, String... others) {
		this.rows.add(DynamicTest.dynamicTest(property, () -> {
			assertThat(observe(observation, Stream.concat(Stream.of(others), Stream.of(property)))).as(property)
				.isEqualTo(expected.toString());
			assertThat(observe(observation, Stream.of(others))).as("without " + property)
				.isNotEqualTo(expected.toString());
		}));
	}

	private String observe(Function<C, ?> observation, Stream<String> properties) {
		StringBuilder effect = new StringBuilder();
		this.runner.accept(properties.map("distributed-lock."::concat).toArray(String[]::new),
				(context) -> effect.append(observation.apply(context)));
		return effect.toString();
	}

	/**
	 * Returns the rows, and the test that they cover the metadata of the module in the
	 * working directory.
	 * @return the tests
	 */
	public Stream<DynamicTest> tests() {
		return Stream.concat(this.rows.stream(), Stream.of(DynamicTest.dynamicTest("each property has a row", () -> {
			String metadata = Files.readString(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));
			assertThat(NAME.matcher(metadata.substring(metadata.indexOf("\"properties\":")))
				.results()
				.map((name) -> name.group(1))).isNotEmpty()
				.allMatch(
						(name) -> this.rows.stream()
							.anyMatch((row) -> row.getDisplayName().matches(Pattern.quote(name) + "[=.].*")),
						"has a row");
		})));
	}

}
