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
package dev.distributedlock.autoconfigure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.InvalidLockDeclarationException.Mistake;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Failure analyzer for invalid lock declarations.
 */
final class InvalidLockDeclarationFailureAnalyzer extends AbstractFailureAnalyzer<InvalidLockDeclarationException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidLockDeclarationException cause) {
		List<Mistake> mistakes = cause.mistakes();
		if (mistakes.size() == 1) {
			Mistake mistake = mistakes.get(0);
			return new FailureAnalysis(describe(mistake), mistake.action(), cause);
		}
		long methods = mistakes.stream().map(Mistake::location).distinct().count();
		String description = "%s %s cannot be locked:%n%n".formatted(methods, (methods == 1) ? "method" : "methods")
				+ numbers(mistakes).mapToObj((i) -> i + ". " + describe(mistakes.get(i - 1)))
					.collect(Collectors.joining("%n%n".formatted()));
		return new FailureAnalysis(description, actions(mistakes), cause);
	}

	private static String describe(Mistake mistake) {
		return "%s on %s cannot work:%n%n    %s %s".formatted(mistake.annotation(), mistake.location(),
				mistake.subject(), mistake.reason());
	}

	/**
	 * Returns each action once, prefixed with the numbers of the errors that it fixes.
	 */
	private static String actions(List<Mistake> mistakes) {
		Map<String, String> numbers = numbers(mistakes).boxed()
			.collect(Collectors.groupingBy((i) -> mistakes.get(i - 1).action(), LinkedHashMap::new,
					Collectors.mapping(String::valueOf, Collectors.joining(", "))));
		return numbers.entrySet()
			.stream()
			.map((action) -> action.getValue() + ". " + action.getKey())
			.collect(Collectors.joining("%n".formatted()));
	}

	private static IntStream numbers(List<Mistake> mistakes) {
		return IntStream.rangeClosed(1, mistakes.size());
	}

}
