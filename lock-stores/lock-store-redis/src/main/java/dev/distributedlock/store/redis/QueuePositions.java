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
package dev.distributedlock.store.redis;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;

/**
 * The queue positions of this instance's recent attempts. An owner that gives up can
 * specify its position; otherwise the server has to scan the whole queue, which blocks it
 * for seconds when thousands of waiters give up at once.
 */
// A waiter retries within a second. A position is discarded after ten to twenty seconds
// without an attempt; the server then has to search for it.
final class QueuePositions {

	private static final long ROTATE_AFTER = TimeUnit.SECONDS.toNanos(10);

	private final Ticker ticker;

	private volatile Generation current;

	QueuePositions(Ticker ticker) {
		this.ticker = ticker;
		this.current = new Generation(Map.of(), ticker.nanos());
	}

	/**
	 * Records the position that an owner may have after its attempt was denied or the
	 * response was lost.
	 */
	void seen(String owner, String place) {
		Generation generation = this.current;
		long now = this.ticker.nanos();
		if (now - generation.since > ROTATE_AFTER) {
			// If two threads rotate at the same time, one generation is lost; the server
			// then searches.
			generation = new Generation(generation.recent, now);
			this.current = generation;
		}
		generation.recent.put(owner, place);
	}

	/** Returns the position of an owner, or an empty string if it is not known. */
	String of(String owner) {
		Generation generation = this.current;
		if (generation.recent.isEmpty() && generation.old.isEmpty()) {
			// No attempt of this instance has ever been denied.
			return "";
		}
		String place = generation.recent.get(owner);
		return (place != null) ? place : generation.old.getOrDefault(owner, "");
	}

	private static final class Generation {

		private final Map<String, String> recent = new ConcurrentHashMap<>();

		private final Map<String, String> old;

		private final long since;

		private Generation(Map<String, String> old, long since) {
			this.old = old;
			this.since = since;
		}

	}

}
