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
package dev.distributedlock.sample.demo;

import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;

import dev.distributedlock.web.LockExceptionHandler;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * What became of a request to an instance.
 *
 * @param kind the kind of outcome
 * @param body the body of the response, a missing node if there is none
 * @param description completes a sentence about the buyer, in the past tense
 * @param took how long the request took
 */
record Reply(Kind kind, JsonNode body, String description, Duration took) {

	static Reply of(HttpResponse<String> response, Duration took) {
		JsonNode body = parse(response.body());
		if (response.statusCode() < 300) {
			return new Reply(Kind.DONE, body, "was served", took);
		}
		// A busy lock is a 409 just like "sold out", so the status says too little.
		String title = body.path("title").asString("");
		if (title.equals("Sold out")) {
			return new Reply(Kind.SOLD_OUT, body, "found the product sold out", took);
		}
		if (body.path("leaseLost").asBoolean(false)) {
			return body.path("written").asBoolean(true)
					? new Reply(Kind.FAILED, body, "lost the lock, but the sale was written", took)
					: new Reply(Kind.FENCED, body, "lost the lock, and nothing was written", took);
		}
		String description = switch (body.path("type").asString("").replace(LockExceptionHandler.TYPES, "")) {
			case "busy" -> "did not get the lock: the wait time ran out, or too many were waiting";
			case "store-unavailable" -> "got an error because the lock store did not respond";
			default -> "got status " + response.statusCode() + (title.isEmpty() ? "" : " (" + title + ")");
		};
		return new Reply(Kind.FAILED, body, description, took);
	}

	static Reply missing(URI address, Throwable failure, Duration took) {
		String instance = "the instance at " + address.getAuthority();
		return (failure.getCause() instanceof HttpTimeoutException)
				? new Reply(Kind.FAILED, MissingNode.getInstance(), "got no response in time from " + instance, took)
				: new Reply(Kind.DISCONNECTED, MissingNode.getInstance(), "lost the connection to " + instance, took);
	}

	private static JsonNode parse(String body) {
		try {
			return JsonMapper.shared().readTree(body);
		}
		catch (JacksonException ex) {
			return MissingNode.getInstance();
		}
	}

	boolean is(Kind expected) {
		return this.kind == expected;
	}

	/** The kinds of outcome that the scenarios distinguish. */
	enum Kind {

		/** The request succeeded. */
		DONE,

		/** The product is sold out. */
		SOLD_OUT,

		/** The database has rejected the write of a holder that had lost its lock. */
		FENCED,

		/** The connection ended without a response. */
		DISCONNECTED,

		/** Any other failure. */
		FAILED

	}

}
