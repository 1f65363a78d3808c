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
package dev.distributedlock.interceptor.call;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;
import reactor.core.Scannable;
import reactor.core.Scannable.Attr;

/**
 * Finds the locked streams whose element a call processes, even if its caller has
 * switched threads since. A call that would be skipped because of one of them fails
 * instead. Other calls fail anyway, so they are spared the search. So is a call whose
 * keys no running stream has.
 */
// Such a call is subscribed to by an operator, such as concatMap, whose source leads to
// the stream. A stream that is only another inner publisher of that operator is
// unrelated.
final class OwnStreams {

	/** The attribute of a locked stream's subscription. */
	static final Attr<CallerBoundary> BOUNDARY = new Attr<>(null) {
	};

	/** How many running streams have each key. */
	private static final Map<LockKey, Integer> STREAMS = new ConcurrentHashMap<>();

	private OwnStreams() {
	}

	/**
	 * Records that a stream has begun.
	 * @param leases the leases that it does not share with its caller
	 * @return the action to run once, when it has ended
	 */
	static Runnable begin(List<LockLease> leases) {
		leases.forEach((lease) -> STREAMS.merge(lease.key(), 1, Integer::sum));
		return () -> leases
			.forEach((lease) -> STREAMS.computeIfPresent(lease.key(), (key, count) -> (count > 1) ? count - 1 : null));
	}

	/**
	 * Returns the running streams that lead to a subscriber, if any has a requested key.
	 */
	static List<CallerBoundary> blocking(List<LockRequest> requests, Scannable subscriber) {
		return requests.stream().anyMatch((request) -> STREAMS.containsKey(request.key())) ? feeding(subscriber)
				: List.of();
	}

	/** Runs code as if within a signal of each stream. */
	static <T> T within(List<CallerBoundary> streams, Supplier<T> code) {
		if (streams.isEmpty()) {
			return code.get();
		}
		try (LockContext.Scope scope = streams.get(0).enterCaller()) {
			return within(streams.subList(1, streams.size()), code);
		}
	}

	private static List<CallerBoundary> feeding(Scannable subscriber) {
		List<CallerBoundary> streams = new ArrayList<>();
		Set<Scannable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		// The search ends at an enclosing locked call, whose locks this one shares.
		for (Scannable operator = subscriber; operator != null && operator.scan(BOUNDARY) == null
				&& seen.add(operator); operator = operator.scan(Attr.ACTUAL)) {
			addSources(operator.scan(Attr.PARENT), seen, streams);
		}
		return streams;
	}

	private static void addSources(@Nullable Scannable first, Set<Scannable> seen, List<CallerBoundary> streams) {
		for (Scannable source = first; source != null && seen.add(source); source = source.scan(Attr.PARENT)) {
			CallerBoundary stream = source.scan(BOUNDARY);
			if (stream != null && stream.isRunning()) {
				streams.add(stream);
			}
			source.inners().forEach((inner) -> addSources(inner, seen, streams));
		}
	}

}
