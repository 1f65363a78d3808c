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
package dev.distributedlock.model;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plants bugs in the text of a TLC configuration.
 */
final class Configurations {

	private Configurations() {
	}

	static String plant(String configuration, String bugs) throws IOException {
		String names = Stream.of(bugs.split(" ")).map((bug) -> '"' + bug + '"').collect(Collectors.joining(", "));
		return replace(ModelChecker.configuration(configuration), "Bugs = {}", "Bugs = {" + names + "}");
	}

	// Checks only the given property, so that no other violation hides it.
	static String single(String configuration, String kind, String property) {
		int properties = configuration.indexOf(kind.equals("PROPERTY") ? "PROPERTIES" : "INVARIANTS");
		assertThat(configuration.substring(properties)).contains(property);
		return configuration.substring(0, properties) + kind + " " + property + "\n";
	}

	static String replace(String text, String target, String replacement) {
		assertThat(text).contains(target);
		return text.replace(target, replacement);
	}

}
