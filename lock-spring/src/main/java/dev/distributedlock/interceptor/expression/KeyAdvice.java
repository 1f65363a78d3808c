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
package dev.distributedlock.interceptor.expression;

import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.DeclarationSite;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Suggests a declaration for a key that was written as plain text instead of an
 * expression, such as {@code order:#id} or {@code nightly-import}.
 */
final class KeyAdvice {

	/** A trailing underscore is a separator, as in {@code #region_#id}. */
	private static final String IDENTIFIER = "\\p{L}[\\p{L}\\d_]*(?<!_)";

	private static final String PATH = IDENTIFIER + "(?:\\." + IDENTIFIER + "(?:\\(\\))?)*";

	/** Matches {@code #order.id}, and the same path in braces. */
	private static final Pattern REFERENCE = Pattern.compile("#?\\{#?" + PATH + "}|#" + PATH);

	private static final String SEPARATORS = "[-_.:/ ]+";

	private final @Nullable LockKey name;

	private final LockVariables variables;

	private final DeclarationSite declaration;

	private final Function<String, Optional<Class<?>>> types;

	/**
	 * Creates an instance.
	 * @param name the declared name, which a suggestion keeps
	 * @param types returns the type of a path such as {@code #order.id}, if it exists
	 */
	KeyAdvice(@Nullable LockKey name, LockVariables variables, DeclarationSite declaration,
			Function<String, Optional<Class<?>>> types) {
		this.name = name;
		this.variables = variables;
		this.declaration = declaration;
		this.types = types;
	}

	/** Returns what to write instead, empty if it is unclear what the key means. */
	Optional<String> insteadOf(String source) {
		if (source.matches(PATH) && this.types.apply("#" + source).isPresent()) {
			return Optional
				.of("A parameter is written as #" + source.split("\\.", -1)[0] + ": write key = \"#" + source + "\".");
		}
		if (source.matches("[\\p{L}\\d/][-_.:/ \\p{L}\\d]*")) {
			return Optional.of(constant(source));
		}
		Matcher first = REFERENCE.matcher(source);
		if (!first.find() || !REFERENCE.matcher(source).replaceAll("x").matches("[-_.:/\\p{L}\\d]*[\\p{L}\\d]")) {
			return Optional.empty();
		}
		String prefix = source.substring(0, first.start()).replaceFirst(SEPARATORS + "$", "");
		String rest = source.substring(first.start());
		// In order:#id:region, the last part may be a constant or a parameter.
		if (parametersIn(REFERENCE.matcher(rest).replaceAll(":")).findAny().isPresent()) {
			return Optional.empty();
		}
		String newName = (this.name == null && !prefix.isEmpty()) ? "name = \"" + prefix + "\", " : "";
		return expression((this.name == null || this.name.value().equals(prefix)) ? rest : source)
			.map((key) -> "Write " + newName + "key = \"" + key + "\".");
	}

	private String constant(String text) {
		String parameter = Stream.concat(parametersIn(text), this.variables.names().stream())
			.findFirst()
			.map((variable) -> " A parameter is written as #" + variable + ".")
			.orElse("");
		if (isIdempotent()) {
			return "Use the parameter that identifies the request: with a constant key, every call would count as a "
					+ "repetition of the first one." + parameter;
		}
		return "For one lock that all calls share, write "
				+ ((this.name == null) ? "name = \"" + text + "\" instead, or a constant in quotes: " : "")
				+ "key = \"'" + text + "'\"." + parameter;
	}

	private Optional<String> expression(String text) {
		Matcher references = REFERENCE.matcher(text);
		if (references.matches()) {
			return this.types.apply(path(references)).map((type) -> path(references));
		}
		// A template cannot contain a collection.
		boolean usable = references.reset()
			.results()
			.allMatch((reference) -> this.types.apply(path(reference))
				.filter((type) -> !Collection.class.isAssignableFrom(type) && !LockKeyConversion.isSeveral(type))
				.isPresent());
		return usable ? Optional.of(references.replaceAll((reference) -> "#{" + path(reference) + "}"))
				: Optional.empty();
	}

	private static String path(MatchResult reference) {
		return "#" + reference.group().replaceAll("[#{}]", "");
	}

	private Stream<String> parametersIn(String text) {
		return Arrays.stream(text.split(SEPARATORS, -1)).filter(this.variables::contains);
	}

	/** An idempotent method may also have ordinary locks. */
	private boolean isIdempotent() {
		return !this.declaration.annotation().equals("@DistributedLock")
				&& MergedAnnotations.from(this.declaration.method(), SearchStrategy.TYPE_HIERARCHY)
					.isPresent("dev.distributedlock.idempotency.Idempotent");
	}

}
