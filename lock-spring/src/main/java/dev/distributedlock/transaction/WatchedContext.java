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
package dev.distributedlock.transaction;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import dev.distributedlock.internal.call.CallWork;
import reactor.util.context.Context;

import org.springframework.transaction.reactive.TransactionContext;

/**
 * The Reactor context of a locked publisher, which notices the transactions that its work
 * begins on any thread: Spring puts each of them into the context.
 */
// It only makes a failed call wait for more commits. If the work replaces or copies its
// context, the call still waits for them after a cancellation or a timeout.
final class WatchedContext implements Context {

	private final Context entries;

	/** Weak, because a stream may begin any number of them. Guarded by itself. */
	private final Set<TransactionContext> begun;

	private WatchedContext(Context entries, Set<TransactionContext> begun) {
		this.entries = entries;
		this.begun = begun;
	}

	static Context of(Context entries, CallWork work) {
		WatchedContext watched = new WatchedContext(entries, Collections.newSetFromMap(new WeakHashMap<>(2)));
		work.inTransactionIf(watched::isAnyActive);
		return watched;
	}

	private boolean isAnyActive() {
		synchronized (this.begun) {
			return this.begun.stream().anyMatch(TransactionContext::isActualTransactionActive);
		}
	}

	@Override
	public Context put(Object key, Object value) {
		// A method that joins the transaction of its caller puts the same value again.
		if (value instanceof TransactionContext transaction && !value.equals(this.entries.getOrDefault(key, null))) {
			synchronized (this.begun) {
				this.begun.add(transaction);
			}
		}
		return new WatchedContext(this.entries.put(key, value), this.begun);
	}

	@Override
	public Context delete(Object key) {
		return new WatchedContext(this.entries.delete(key), this.begun);
	}

	@Override
	@SuppressWarnings("TypeParameterUnusedInFormals")
	public <T> T get(Object key) {
		return this.entries.get(key);
	}

	@Override
	public boolean hasKey(Object key) {
		return this.entries.hasKey(key);
	}

	@Override
	public int size() {
		return this.entries.size();
	}

	@Override
	public Stream<Map.Entry<Object, Object>> stream() {
		return this.entries.stream();
	}

	@Override
	public String toString() {
		return this.entries.toString();
	}

}
