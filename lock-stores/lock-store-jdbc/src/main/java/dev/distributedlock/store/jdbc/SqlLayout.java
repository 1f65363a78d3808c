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
package dev.distributedlock.store.jdbc;

import java.util.regex.Pattern;

/**
 * Removes the layout of SQL, because many drivers send the whole statement with each
 * execution.
 */
final class SqlLayout {

	/** A string literal, or a sequence of white space and line comments. */
	private static final Pattern LITERAL_OR_GAP = Pattern.compile("('[^']*')|(?:\\s+|--.*)+");

	private static final String OPERATORS = "=<>+-|";

	private SqlLayout() {
	}

	/**
	 * Returns a statement without line comments, indentation and optional spaces. String
	 * literals are kept, and must not escape a quote with a backslash.
	 */
	static String compact(String sql) {
		return LITERAL_OR_GAP.matcher(sql).replaceAll((match) -> {
			if (match.group(1) != null) {
				return "$1";
			}
			boolean inside = match.start() > 0 && match.end() < sql.length();
			return (inside && needsSpace(sql.charAt(match.start() - 1), sql.charAt(match.end()))) ? " " : "";
		});
	}

	private static boolean needsSpace(char before, char after) {
		if (before == '(' || before == ',' || after == ')') {
			return false;
		}
		// Two operators would merge like two words: "1 - -1" would begin a comment.
		return (OPERATORS.indexOf(before) >= 0) == (OPERATORS.indexOf(after) >= 0);
	}

}
