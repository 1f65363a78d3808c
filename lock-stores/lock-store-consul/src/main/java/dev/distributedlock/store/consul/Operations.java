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

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The operations of a transaction, as JSON. Names and Base64 contain nothing that JSON
 * escapes.
 */
final class Operations {

	private Operations() {
	}

	static String transaction(List<String> operations) {
		return '[' + String.join(",", operations) + ']';
	}

	/** Reads a key, and fails the transaction if it does not exist. */
	static String get(String name) {
		return operation("get", name, "");
	}

	static String getTree(String start) {
		return operation("get-tree", start, "");
	}

	/** Requires the modify index of a key, or with 0 that the key does not exist. */
	static String check(String name, long index) {
		return (index != 0) ? operation("check-index", name, ",\"Index\":" + index)
				: operation("check-not-exists", name, "");
	}

	/**
	 * Uses random flags, because a write that changes nothing does not advance the modify
	 * index.
	 */
	static String set(String name, String value) {
		return operation("set", name,
				",\"Flags\":" + ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) + value(value));
	}

	static String compareAndSet(String name, long index, String value) {
		return operation("cas", name, ",\"Index\":" + index + value(value));
	}

	static String delete(String name) {
		return operation("delete", name, "");
	}

	static String deleteTree(String start) {
		return operation("delete-tree", start, "");
	}

	private static String value(String value) {
		return ",\"Value\":\"" + Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)) + '"';
	}

	private static String operation(String verb, String name, String fields) {
		return "{\"KV\":{\"Verb\":\"" + verb + "\",\"Key\":\"" + name + '"' + fields + "}}";
	}

}
