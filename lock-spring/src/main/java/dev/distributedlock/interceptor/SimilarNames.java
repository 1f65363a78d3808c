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
package dev.distributedlock.interceptor;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Suggests the intended name for a misspelled one.
 */
public final class SimilarNames {

	private static final int MAX_EDITS = 2;

	private SimilarNames() {
	}

	/**
	 * Returns the suggestion to append to a message.
	 * @param name the unknown name
	 * @param known the known names
	 * @return {@code (did you mean 'orders'?)} with a leading space, or an empty string
	 * if no known name is similar
	 */
	public static String didYouMean(String name, Collection<String> known) {
		return find(name, known).map((other) -> " (did you mean '" + other + "'?)").orElse("");
	}

	/**
	 * Returns the most similar known name.
	 * @param name the unknown name
	 * @param known the known names
	 * @return the name with the fewest edits, or empty if all names differ too much
	 */
	public static Optional<String> find(String name, Collection<String> known) {
		return known.stream()
			.filter((other) -> edits(name, other) <= MAX_EDITS)
			.min(Comparator.comparingInt((other) -> edits(name, other)));
	}

	private static int edits(String name, String other) {
		String one = plain(name);
		String two = plain(other);
		if (one.equals(two)) {
			return 0;
		}
		// Too many short names are similar to each other.
		return (Math.min(one.length(), two.length()) > 3) ? distance(one, two) : Integer.MAX_VALUE;
	}

	private static String plain(String name) {
		return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
	}

	/**
	 * Returns the edit distance between two strings, using the Wagner-Fischer algorithm.
	 */
	private static int distance(String one, String two) {
		int[] costs = IntStream.rangeClosed(0, two.length()).toArray();
		for (int i = 1; i <= one.length(); i++) {
			int diagonal = costs[0];
			costs[0] = i;
			for (int j = 1; j <= two.length(); j++) {
				int replaced = diagonal + ((one.charAt(i - 1) != two.charAt(j - 1)) ? 1 : 0);
				diagonal = costs[j];
				costs[j] = Math.min(replaced, 1 + Math.min(costs[j], costs[j - 1]));
			}
		}
		return costs[two.length()];
	}

}
