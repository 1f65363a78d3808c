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

import java.util.IdentityHashMap;
import java.util.function.Function;

/**
 * Remembers the results of a function during one traversal, by the identity of their
 * keys. Not thread-safe.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the results
 */
final class Memo<K, V> {

	/** A recursive type can have another key for each object. */
	private static final int MAX_SIZE = 2000;

	private final IdentityHashMap<K, V> results = new IdentityHashMap<>(2);

	private final Function<K, V> function;

	Memo(Function<K, V> function) {
		this.function = function;
	}

	V get(K key) {
		if (this.results.size() >= MAX_SIZE) {
			this.results.clear();
		}
		return this.results.computeIfAbsent(key, this.function);
	}

}
