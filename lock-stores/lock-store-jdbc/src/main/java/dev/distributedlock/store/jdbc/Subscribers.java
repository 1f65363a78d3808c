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
package dev.distributedlock.store.jdbc;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListeners;
import dev.distributedlock.store.state.RecordQueue;

/**
 * The listeners of this instance, and its waiting owners. Thread-safe.
 */
final class Subscribers {

	/**
	 * A waiting owner retries about once a second. One that has stopped is forgotten, as
	 * it is in the row, because the engine may drop its release during an outage.
	 */
	private static final long FORGET_NANOS = TimeUnit.MICROSECONDS.toNanos(RecordQueue.FORGET_AFTER);

	private final StoreListeners listeners = new StoreListeners();

	private final Ticker clock;

	/** The last attempt of each owner, the oldest first. */
	@GuardedBy("this")
	private final Map<String, LastAttempt> waiting = new LinkedHashMap<>();

	/**
	 * Removes an owner once it is granted the lock: if the lock is lost later, no release
	 * would remove it.
	 */
	private final StoreListener granted = new StoreListener() {

		@Override
		public void granted(Grant grant) {
			waitsNoLonger(grant.owner());
		}

	};

	Subscribers(Ticker clock) {
		this.clock = clock;
	}

	/**
	 * Adds a listener.
	 * @param listener the listener
	 * @return the subscription, which removes the listener when it is closed
	 */
	Subscription add(StoreListener listener) {
		return this.listeners.add(listener);
	}

	/**
	 * Records an attempt of a waiting owner.
	 * @param owner the owner
	 * @param key the lock
	 * @return whether it was already waiting
	 */
	synchronized boolean waits(String owner, LockKey key) {
		boolean known = waitsNoLonger(owner);
		forgetSilentOwners();
		this.waiting.put(owner, new LastAttempt(key, this.clock.nanos()));
		return known;
	}

	@GuardedBy("this")
	private void forgetSilentOwners() {
		long now = this.clock.nanos();
		Iterator<LastAttempt> attempts = this.waiting.values().iterator();
		while (attempts.hasNext() && now - attempts.next().at() > FORGET_NANOS) {
			attempts.remove();
		}
	}

	/**
	 * Removes a waiting owner.
	 * @param owner the owner
	 * @return whether it was waiting
	 */
	synchronized boolean waitsNoLonger(String owner) {
		return this.waiting.remove(owner) != null;
	}

	synchronized boolean isWaiting(String owner) {
		return this.waiting.containsKey(owner);
	}

	synchronized boolean isAnybodyWaiting() {
		return !this.waiting.isEmpty() && !this.listeners.isEmpty();
	}

	/** Returns the locks with waiting owners, after forgetting the silent owners. */
	synchronized Set<LockKey> wanted() {
		forgetSilentOwners();
		return this.waiting.values().stream().map(LastAttempt::key).collect(Collectors.toSet());
	}

	/**
	 * Passes a message to all listeners.
	 * @param message calls a method of a listener
	 */
	void publish(Consumer<StoreListener> message) {
		message.accept(this.granted);
		this.listeners.publish(message);
	}

	private record LastAttempt(LockKey key, long at) {
	}

}
