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
package dev.distributedlock.store.consul;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.record.RecordStore.Stored;

/**
 * A response from Consul.
 *
 * @param status the HTTP status: 404 if nothing was found, 409 if a transaction had no
 * effect
 * @param body usually JSON
 * @param index the index of the data that was read, 0 if the response does not have one
 */
record ConsulResponse(int status, String body, long index) {

	/** Reads a response, and throws an exception if it reports a failure. */
	static ConsulResponse of(HttpResponse<String> response) {
		ConsulResponse reply = new ConsulResponse(response.statusCode(), response.body(),
				response.headers().firstValueAsLong("X-Consul-Index").orElse(0));
		if (!reply.mayBeFromConsul()) {
			// Without the body, which may quote the key or the token.
			throw LockStoreException.retryable("The response with the status " + reply.status
					+ " did not come from Consul, or a proxy has removed its header X-Consul-Index");
		}
		boolean denied = reply.status == 403 || reply.problem().startsWith("Permission denied");
		if (reply.isDone() || (!denied && (reply.status == 404 || reply.status == 409))) {
			return reply;
		}
		throw new LockStoreException(
				"Consul responded with " + reply.status + " (" + reply.reason() + ')'
						+ (denied ? ": check the ACL token and its rules" : ""),
				null, /* retryable= */ !denied && reply.status >= 429);
	}

	/**
	 * The page of a proxy must count neither as a missing key nor as a write. Consul
	 * sends an index with each read, even of a missing key, and results with each
	 * transaction.
	 */
	private boolean mayBeFromConsul() {
		return this.index != 0 || (isDone() ? this.body.contains("\"Results\"") : this.status != 404);
	}

	/**
	 * Returns the reason for a failure. Newer servers quote the key, which is removed.
	 */
	String reason() {
		String text = problem().isEmpty() ? this.body : problem();
		return text.substring(0, Math.min(text.length(), 200))
			.replaceAll("( on \"(?:[^\"]*/)?)[^\"]*", "$1...")
			.strip();
	}

	boolean isDone() {
		return this.status < 300;
	}

	/** Returns why a transaction had no effect, or an empty string if it succeeded. */
	String problem() {
		return (this.status == 409) ? objects().stream().findFirst().map((error) -> error.get("What")).orElse("") : "";
	}

	/** Returns the positions of the operations that made a transaction fail. */
	Stream<Integer> failedOperations() {
		return objects().stream().map((error) -> error.get("OpIndex")).filter(Objects::nonNull).map(Integer::valueOf);
	}

	/** Returns the keys in the response, with their values if it has them. */
	Map<String, Stored> pairs() {
		Map<String, Stored> pairs = new TreeMap<>();
		for (Map<String, String> object : objects()) {
			String key = object.get("Key");
			if (key != null) {
				byte[] value = Base64.getDecoder().decode(object.getOrDefault("Value", ""));
				pairs.put(key, new Stored(Long.parseLong(object.getOrDefault("ModifyIndex", "0")),
						new String(value, StandardCharsets.UTF_8)));
			}
		}
		return pairs;
	}

	/** Returns the indexes at which the keys in the response were created. */
	Map<String, Long> creations() {
		Map<String, Long> creations = new HashMap<>();
		objects().forEach((object) -> creations.put(object.getOrDefault("Key", ""),
				Long.parseLong(object.getOrDefault("CreateIndex", "0"))));
		return creations;
	}

	/**
	 * Returns the strings and numbers of each innermost object. Keys written by other
	 * clients may contain quotes and brackets.
	 */
	private List<Map<String, String>> objects() {
		List<Map<String, String>> objects = new ArrayList<>();
		Map<String, String> fields = new HashMap<>();
		String name = "";
		String last = "";
		StreamTokenizer tokens = new StreamTokenizer(new StringReader(this.body));
		try {
			while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
				switch (tokens.ttype) {
					case '{' -> fields = new HashMap<>();
					case '}' -> objects.add(fields);
					case ':' -> name = last;
					case StreamTokenizer.TT_NUMBER -> fields.put(name, Long.toString((long) tokens.nval));
					case '"' -> {
						last = tokens.sval;
						fields.put(name, last);
					}
					default -> name = "";
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return objects;
	}

}
