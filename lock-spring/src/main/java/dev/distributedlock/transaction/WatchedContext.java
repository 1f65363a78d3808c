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

import java.util.Map;
import java.util.stream.Stream;

import reactor.util.context.Context;

import org.springframework.transaction.reactive.TransactionContext;

/**
 * The Reactor context of a locked publisher, which reports the transactions of its work
 * on any thread. Spring puts each of them into the context, and looks it up to commit it.
 */
// This only adds to ReactiveCommits, which still applies if the work replaces or copies
// its context.
final class WatchedContext implements Context {

	private final Context entries;

	private final PublisherTransactions transactions;

	WatchedContext(Context entries, PublisherTransactions transactions) {
		this.entries = entries;
		this.transactions = transactions;
	}

	@Override
	public Context put(Object key, Object value) {
		// A method that joins the transaction of its caller puts the same value again.
		if (value instanceof TransactionContext transaction && !value.equals(this.entries.getOrDefault(key, null))) {
			this.transactions.add(transaction);
		}
		return new WatchedContext(this.entries.put(key, value), this.transactions);
	}

	@Override
	public Context delete(Object key) {
		return new WatchedContext(this.entries.delete(key), this.transactions);
	}

	@Override
	@SuppressWarnings("TypeParameterUnusedInFormals")
	public <T> T get(Object key) {
		T value = this.entries.get(key);
		// Not in put(), because a transaction accepts no callback before it has begun.
		if (value instanceof TransactionContext transaction) {
			this.transactions.checkAtCommit(transaction);
		}
		return value;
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
