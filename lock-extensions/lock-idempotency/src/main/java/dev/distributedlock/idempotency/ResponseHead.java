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
 * @param status the status code
 * @param headers the headers without cookies, which may contain a session
 * @param problem whether the body is a {@link ProblemDetail}, whose class determines the
 * content type
 */
record ResponseHead(int status, Map<String, List<String>> headers, boolean problem) {

	/** Returns the head of a result, empty if it is not an entity. */
	static Optional<ResponseHead> of(@Nullable Object result) {
		if (!(result instanceof ResponseEntity<?> entity)) {
			return Optional.empty();
		}
		Map<String, List<String>> headers = new LinkedHashMap<>();
		entity.getHeaders().forEach(headers::put);
		headers.keySet()
			.removeIf((name) -> name.equalsIgnoreCase(HttpHeaders.SET_COOKIE)
					|| name.equalsIgnoreCase(HttpHeaders.SET_COOKIE2));
		return Optional
			.of(new ResponseHead(entity.getStatusCode().value(), headers, entity.getBody() instanceof ProblemDetail));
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
		return new ResponseHead(head.get("status").asInt(), headers, head.get("problem").asBoolean());
	}

	/** Returns one line, regardless of the application's settings. */
	String toJson() {
		return JsonMapper.shared()
			.writeValueAsString(Map.of("status", this.status, "headers", this.headers, "problem", this.problem));
	}

	/** {@link ResponseEntity#of(ProblemDetail)} builds an entity of any declared type. */
	Type bodyType(Type declared) {
		return (this.problem && !ProblemDetail.class.isAssignableFrom(ResolvableType.forType(declared).toClass()))
				? ProblemDetail.class : declared;
	}

	Object withBody(@Nullable Object body) {
		return ResponseEntity.status(this.status).headers((copy) -> this.headers.forEach(copy::put)).body(body);
	}

}
