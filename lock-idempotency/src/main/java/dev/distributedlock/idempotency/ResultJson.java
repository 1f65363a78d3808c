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
package dev.distributedlock.idempotency;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import dev.distributedlock.idempotency.ObjectGraph.UnreadableException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;

/**
 * Converts results to JSON and back. A result is accepted only if the copy that a
 * repeated call would get has the same {@link ObjectGraph data}.
 */
final class ResultJson {

	private final JsonMapper mapper;

	ResultJson(JsonMapper application) {
		this.mapper = StorageMapper.from(application);
	}

	/** Rejects a return type, or a type of its elements, that Jackson cannot create. */
	void checkType(IdempotentMethod method) {
		JavaType type = type(method);
		while (DataFields.isJdk(type.getRawClass()) || type.isArrayType()) {
			type = type.getContentType();
			if (type == null) {
				return;
			}
		}
		try {
			this.mapper.readValue("{}", type);
		}
		catch (InvalidDefinitionException ex) {
			throw method.lock()
				.declaration()
				.invalid("returns a " + type.getRawClass().getName()
						+ ", which cannot be restored from JSON for a repeated call: " + ex.getOriginalMessage(),
						"Return a record or a class with a constructor that Jackson can use, or add @JsonTypeInfo.");
		}
		catch (RuntimeException ex) {
			// Jackson can create the type, just not from an empty object.
		}
	}

	/**
	 * Returns the JSON of a result.
	 * @throws IllegalStateException if the result cannot be restored from it
	 */
	String write(IdempotentMethod method, @Nullable Object result) {
		try {
			String written = this.mapper.writerFor(type(method)).writeValueAsString(result);
			// As the database returns it: without unpaired surrogates.
			String json = new String(written.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
			ResolvableType declared = ResolvableType.forType(method.resultType());
			Map<String, String> restored = ObjectGraph.ofResult(declared, read(method, json));
			ObjectGraph.ofResult(declared, result).forEach((path, digest) -> {
				if (!digest.equals(restored.get(path))) {
					throw unkept(method, "a repeated call would get a different value or class for '" + path + "'",
							null);
				}
			});
			return json;
		}
		catch (JacksonException ex) {
			throw unkept(method, "Jackson cannot write it", ex);
		}
		catch (UnreadableException ex) {
			throw unkept(method, String.valueOf(ex.getMessage()), ex.getCause());
		}
	}

	/**
	 * Restores a result, possibly stored by another version of the application.
	 * @throws IllegalStateException if that version uses different names for its content
	 */
	@Nullable Object read(IdempotentMethod method, String json) {
		try {
			Object result = this.mapper.readValue(json, type(method));
			String again = this.mapper.writerFor(type(method)).writeValueAsString(result);
			if (RequestDigests.isExtended(names(json), names(again))) {
				return result;
			}
			throw unkept(method, "the copy has different properties", null);
		}
		catch (JacksonException ex) {
			throw unkept(method, "Jackson cannot read it", ex);
		}
	}

	private JavaType type(IdempotentMethod method) {
		return this.mapper.constructType(method.resultType());
	}

	private Set<String> names(String json) {
		Set<String> names = new HashSet<>();
		addNames("", this.mapper.readTree(json), names);
		return names;
	}

	private static void addNames(String path, JsonNode value, Set<String> names) {
		names.add(path);
		value.properties().forEach((part) -> addNames(path + "." + part.getKey(), part.getValue(), names));
		if (value.isArray()) {
			value.forEach((element) -> addNames(path, element, names));
		}
	}

	private static IllegalStateException unkept(IdempotentMethod method, String reason, @Nullable Throwable cause) {
		return new IllegalStateException("The result of '" + method.name() + "' cannot be stored as JSON and "
				+ "restored as " + method.resultType().getTypeName() + ", because " + reason
				+ ": return a record whose components are "
				+ "declared with their actual classes, without annotations that hide or mask them", cause);
	}

}
