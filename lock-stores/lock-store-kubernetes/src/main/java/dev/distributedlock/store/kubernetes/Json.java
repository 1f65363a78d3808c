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
package dev.distributedlock.store.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.jr.ob.JSON;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value whose fields may be missing. Uses Jackson jr, which does not activate
 * Spring Boot's JSON support and is not affected by the application's JSON settings.
 *
 * @param value a map, a list, a string, a number, a boolean or {@code null}
 */
record Json(@Nullable Object value) {

	static final Json MISSING = new Json(null);

	/** Returns the value of a document, or {@link #MISSING} if it is not JSON. */
	static Json parse(String text) {
		try {
			return new Json(JSON.std.anyFrom(text));
		}
		catch (IOException ex) {
			return MISSING;
		}
	}

	/** Returns the document for nested maps of strings. */
	static String write(Map<String, ?> fields) {
		try {
			return JSON.std.asString(fields);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns a nested field, or {@link #MISSING}. */
	Json at(String... path) {
		Object found = this.value;
		for (String name : path) {
			found = (found instanceof Map<?, ?> fields) ? fields.get(name) : null;
		}
		return new Json(found);
	}

	/** Returns a nested string, number or boolean as a string, empty if there is none. */
	String text(String... path) {
		Object found = at(path).value;
		return (found == null || found instanceof Map || found instanceof List) ? "" : found.toString();
	}

	List<Json> elements() {
		return (this.value instanceof List<?> list) ? list.stream().map(Json::new).toList() : List.of();
	}

}
