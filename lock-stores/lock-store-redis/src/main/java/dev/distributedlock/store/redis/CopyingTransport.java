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

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.redis.ServerInfo.Copies;

/**
 * Protects locks from the volatile eviction policies, which may remove any key that has
 * an expiry. On such a server, it passes the scripts further keys, in which they keep
 * copies without an expiry. Other servers get each call unchanged. Thread-safe.
 */
final class CopyingTransport implements RedisTransport {

	/** The time between two lookups of the policy, while locks are in use. */
	private static final long LOOKUP_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final RedisTransport delegate;

	private final RedisKeys keys;

	private final ServerInfo facts;

	private final Ticker clock;

	private volatile long lookupDueAt;

	CopyingTransport(RedisTransport delegate, RedisKeys keys, ServerInfo facts, Ticker clock) {
		this.delegate = delegate;
		this.keys = keys;
		this.facts = facts;
		this.clock = clock;
		this.lookupDueAt = clock.nanos();
	}

	@Override
	public void send(ScriptCall call) {
		Copies copies = this.facts.copies();
		this.delegate.send((copies == Copies.USELESS) ? call : withCopies(call, copies));
		if (copies != Copies.NEEDED && this.clock.nanos() - this.lookupDueAt >= 0) {
			lookUpPolicy(call.keys().get(0), copies);
		}
	}

	/** Adds what {@code copies.lua} expects. */
	private ScriptCall withCopies(ScriptCall call, Copies copies) {
		List<String> own = call.keys();
		List<String> names = new ArrayList<>(own);
		StringBuilder argument = new StringBuilder((copies == Copies.UNKNOWN) ? "\u0002?" : "\u0002");
		String gate = own.get((call.script() == LockScript.HEARTBEAT) ? 0 : own.size() - 1);
		boolean gated = this.keys.isGate(gate);
		argument.append(gated ? "g" : "");
		for (int i = 0; i < own.size(); i++) {
			if (this.keys.isLock(own.get(i))) {
				int bucket = this.keys.bucketOf(own.get(i));
				names.add(this.keys.copies(bucket));
				names.add(this.keys.counter(bucket));
				argument.append(' ').append(i + 1);
			}
		}
		if (gated) {
			names.add(RedisKeys.copyOfGate(gate));
		}
		if (names.size() == own.size()) {
			return call;
		}
		String[] arguments = Arrays.copyOf(call.arguments(), call.arguments().length + 1);
		arguments[arguments.length - 1] = argument.toString();
		return new ScriptCall(call.script(), names, arguments, call.response());
	}

	/** An operator can change the policy, and a new master can have another one. */
	private void lookUpPolicy(String key, Copies copies) {
		// A probe reads the policy itself, and an idle instance does not need it again.
		boolean wanted = this.keys.isLock(key) || (copies == Copies.UNKNOWN && this.keys.isGate(key));
		if (wanted && claimLookup()) {
			CompletionStage<?> ignored = this.delegate.list(LockScript.POLICY, List.of(key))
				.thenAccept(this.facts::read);
		}
	}

	private synchronized boolean claimLookup() {
		long now = this.clock.nanos();
		boolean due = now - this.lookupDueAt >= 0;
		if (due) {
			this.lookupDueAt = now + LOOKUP_NANOS;
		}
		return due;
	}

	@Override
	public CompletionStage<Set<String>> keys(String pattern, int limit) {
		return this.delegate.keys(pattern, limit);
	}

	@Override
	public boolean batches() {
		return this.delegate.batches();
	}

	@Override
	public boolean isCluster() {
		return this.delegate.isCluster();
	}

	@Override
	public String countsListeners() {
		return this.delegate.countsListeners();
	}

	@Override
	public String channel() {
		return this.delegate.channel();
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		return this.delegate.subscribe(listener);
	}

	@Override
	public void reconnect(String key) {
		this.delegate.reconnect(key);
	}

	@Override
	public CompletionStage<Void> close() {
		return this.delegate.close();
	}

}
