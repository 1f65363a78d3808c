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

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListeners;

/**
 * The listeners of this instance, and its waiting owners. Thread-safe.
 */
final class Subscribers {

	private final StoreListeners listeners = new StoreListeners();

	private final ConcurrentMap<String, LockKey> waiting = new ConcurrentHashMap<>();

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

	/**
	 * Adds a listener.
	 * @param listener the listener
	 * @return the subscription, which removes the listener when it is closed
	 */
	Subscription add(StoreListener listener) {
		return this.listeners.add(listener);
	}

	/**
	 * Adds a waiting owner.
	 * @param owner the owner
	 * @param key the lock
	 * @return whether it was already waiting
	 */
	boolean waits(String owner, LockKey key) {
		return this.waiting.put(owner, key) != null;
	}

	/**
	 * Removes a waiting owner.
	 * @param owner the owner
	 * @return whether it was waiting
	 */
	boolean waitsNoLonger(String owner) {
		return this.waiting.remove(owner) != null;
	}

	boolean isWaiting(String owner) {
		return this.waiting.containsKey(owner);
	}

	boolean isAnybodyWaiting() {
		return !this.waiting.isEmpty() && !this.listeners.isEmpty();
	}

	/** Returns a copy of the locks with waiting owners. */
	Set<LockKey> wanted() {
		return Set.copyOf(this.waiting.values());
	}

	/**
	 * Passes a message to all listeners.
	 * @param message calls a method of a listener
	 */
	void publish(Consumer<StoreListener> message) {
		message.accept(this.granted);
		this.listeners.publish(message);
	}

}
