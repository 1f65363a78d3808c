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
package dev.distributedlock.store;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.LockStore.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners of a store. A failure of one does not affect the others. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class StoreListeners {

	private static final Logger logger = LoggerFactory.getLogger(StoreListeners.class);

	private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();

	/**
	 * Adds a listener.
	 * @param listener the listener
	 * @return the subscription, which removes the listener when it is closed
	 */
	public Subscription add(StoreListener listener) {
		Subscriber subscriber = new Subscriber(listener);
		this.subscribers.add(subscriber);
		return () -> this.subscribers.remove(subscriber);
	}

	/** Removes all listeners. */
	public void clear() {
		this.subscribers.clear();
	}

	/**
	 * Returns whether there is no listener.
	 * @return whether messages would reach nobody
	 */
	public boolean isEmpty() {
		return this.subscribers.isEmpty();
	}

	/**
	 * Passes a message to all listeners.
	 * @param message calls a method of a listener
	 */
	public void publish(Consumer<StoreListener> message) {
		this.subscribers.forEach((subscriber) -> publish(subscriber.listener, message));
	}

	/**
	 * Passes a message to one listener. If that fails, only logs the failure.
	 * @param listener the listener
	 * @param message calls a method of the listener
	 */
	public static void publish(StoreListener listener, Consumer<StoreListener> message) {
		try {
			message.accept(listener);
		}
		catch (RuntimeException | Error ex) {
			logger.warn("A listener of a lock store failed", ex);
		}
	}

	/** Compared by identity, because a listener may subscribe twice. */
	private static final class Subscriber {

		private final StoreListener listener;

		Subscriber(StoreListener listener) {
			this.listener = listener;
		}

	}

}
