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

import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;

/**
 * The status and the headers of a {@link ResponseEntity}, which are stored apart from its
 * body. Used only if the application has Spring Web.
 *
 * @param status the status code, zero for a {@link ProblemDetail} that is returned
 * without an entity
 * @param headers the headers without cookies, which may contain a session
 * @param kind the kind of body
 */
record ResponseHead(int status, Map<String, List<String>> headers, Kind kind) {

	/** Returns the head of a result, empty if its JSON is enough. */
	static Optional<ResponseHead> of(@Nullable Object result, Type declared) {
		if (!(result instanceof ResponseEntity<?> entity)) {
			return (result instanceof ProblemDetail && declared.equals(Object.class))
					? Optional.of(new ResponseHead(0, Map.of(), Kind.PROBLEM)) : Optional.empty();
		}
		Map<String, List<String>> headers = new LinkedHashMap<>();
		entity.getHeaders().forEach(headers::put);
		headers.keySet()
			.removeIf((name) -> name.equalsIgnoreCase(HttpHeaders.SET_COOKIE)
					|| name.equalsIgnoreCase(HttpHeaders.SET_COOKIE2));
		Object body = entity.getBody();
		Kind kind = (body instanceof ProblemDetail) ? Kind.PROBLEM
				: (body instanceof String || !declared.equals(Object.class)) ? Kind.DECLARED : Kind.JSON;
		return Optional.of(new ResponseHead(entity.getStatusCode().value(), headers, kind));
	}

	static @Nullable Object bodyOf(@Nullable Object result) {
		return (result instanceof ResponseEntity<?> entity) ? entity.getBody() : result;
	}

	static ResponseHead parse(String json) {
		JsonNode head = JsonMapper.shared().readTree(json);
		Map<String, List<String>> headers = new LinkedHashMap<>();
		head.get("headers")
			.forEachEntry((name, values) -> headers.put(name,
					values.valueStream().filter(JsonNode::isString).map(JsonNode::asString).toList()));
		return new ResponseHead(head.get("status").asInt(), headers, Kind.valueOf(head.get("kind").asString()));
	}

	/** Returns one line, regardless of the application's settings. */
	String toJson() {
		return JsonMapper.shared()
			.writeValueAsString(Map.of("status", this.status, "headers", this.headers, "kind", this.kind.name()));
	}

	/** {@link ResponseEntity#of(ProblemDetail)} builds an entity of any declared type. */
	Type bodyType(Type declared) {
		return (this.kind == Kind.PROBLEM
				&& !ProblemDetail.class.isAssignableFrom(ResolvableType.forType(declared).toClass()))
						? ProblemDetail.class : declared;
	}

	@Nullable Object withBody(@Nullable Object copy) {
		Object body = (this.kind == Kind.JSON && copy instanceof String text) ? new JsonString(text) : copy;
		return (this.status != 0)
				? ResponseEntity.status(this.status).headers((all) -> this.headers.forEach(all::put)).body(body) : body;
	}

	/**
	 * The class of a body determines how Spring writes it, and its copy may have another
	 * one.
	 */
	enum Kind {

		/** A string, or a value of the declared type. */
		DECLARED,

		/** A problem, which has its own content type. */
		PROBLEM,

		/** Any other value that is declared as {@code Object}. */
		JSON

	}

	/**
	 * The copy of a value such as an enum. Spring would write a string without quotes.
	 */
	record JsonString(@JsonValue String value) {
	}

}
