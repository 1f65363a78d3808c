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

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A statement with named parameters such as {@code :owner}, each of which may occur
 * several times. The store cannot use those of Spring JDBC, which is optional.
 *
 * @param text the statement for the driver, with question marks
 * @param names the name of each question mark
 */
record NamedSql(String text, List<String> names) {

	/** String literals and PostgreSQL's casts contain no parameters. */
	private static final Pattern PARAMETER = Pattern.compile("'[^']*'|::|:(\\w+)");

	/** Parses a statement that has no comments. */
	static NamedSql parse(String sql) {
		List<String> names = new ArrayList<>();
		String text = PARAMETER.matcher(sql).replaceAll((match) -> {
			if (match.group(1) == null) {
				return "$0";
			}
			names.add(match.group(1));
			return "?";
		});
		return new NamedSql(text, List.copyOf(names));
	}

	/** Returns the parameters of a statement that was prepared from the text. */
	Parameters parameters(PreparedStatement statement) {
		return new Parameters(statement, this.names);
	}

	/**
	 * Sets parameters by name. A misspelled name leaves a parameter without a value,
	 * which the driver rejects.
	 */
	static final class Parameters {

		private final PreparedStatement statement;

		private final List<String> names;

		private Parameters(PreparedStatement statement, List<String> names) {
			this.statement = statement;
			this.names = names;
		}

		Parameters set(String name, @Nullable String value) throws SQLException {
			for (int i = 0; i < this.names.size(); i++) {
				if (this.names.get(i).equals(name)) {
					this.statement.setString(i + 1, value);
				}
			}
			return this;
		}

		Parameters set(String name, long value) throws SQLException {
			for (int i = 0; i < this.names.size(); i++) {
				if (this.names.get(i).equals(name)) {
					this.statement.setLong(i + 1, value);
				}
			}
			return this;
		}

	}

}
