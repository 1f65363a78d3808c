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

import java.util.Set;

import dev.distributedlock.LockStoreException;

/**
 * A response of the API server.
 *
 * @param status the HTTP status
 * @param json the body
 * @param authorizedBefore whether an earlier request of this store has succeeded
 */
record ApiResponse(int status, Json json, boolean authorizedBefore) {

	static final int UNAUTHORIZED = 401;

	static final int FORBIDDEN = 403;

	static final int NOT_FOUND = 404;

	static final int CONFLICT = 409;

	static final int TOO_MANY_REQUESTS = 429;

	/**
	 * A gateway or an API server that cannot route a request also responds with a Status
	 * of 404, which names another resource or none.
	 */
	private static final Set<String> OWN_RESOURCES = Set.of("leases", "namespaces");

	private static final int MAX_MESSAGE = 400;

	/** Returns whether the status comes from Kubernetes, and not from a proxy. */
	boolean is(int expected) {
		return this.status == expected && isStatusObject()
				&& (expected != NOT_FOUND || OWN_RESOURCES.contains(this.json.text("details", "kind")));
	}

	private boolean isStatusObject() {
		return this.json.text("kind").equals("Status");
	}

	boolean isSuccess() {
		return this.status / 100 == 2;
	}

	/** Returns the body of a successful response, and throws for any other. */
	Json body() {
		if (isSuccess() && !this.json.text("kind").isEmpty()) {
			return this.json;
		}
		// An API server that has just started denies requests until it has loaded the
		// roles, and an expired token is replaced.
		boolean denied = this.status == UNAUTHORIZED || this.status == FORBIDDEN;
		boolean retryable = this.status == TOO_MANY_REQUESTS || this.status >= 500
				|| (this.authorizedBefore && (denied || !is(this.status)));
		throw new LockStoreException("The Kubernetes API server responded with " + this.status + message(), null,
				retryable);
	}

	private String message() {
		if (!isStatusObject()) {
			// The error page of a proxy may quote the request with its token.
			return " and a body that is not a Kubernetes object";
		}
		// Removes the digest in the Lease name, which could be used to confirm a guessed
		// key.
		String message = this.json.text("message").replaceAll("[0-9a-f]{32}", "...").replaceAll("\\s+", " ");
		return " (" + message.substring(0, Math.min(message.length(), MAX_MESSAGE)) + ')';
	}

}
