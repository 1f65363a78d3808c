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

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.StoreListeners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners for grants and revocation requests, and the parser for these messages.
 */
final class GrantListeners {

	private static final Logger logger = LoggerFactory.getLogger(GrantListeners.class);

	private static final int PARTS = 6;

	private final StoreListeners listeners = new StoreListeners();

	private final Set<String> failing = ConcurrentHashMap.newKeySet();

	private final boolean replicated;

	/**
	 * Creates an empty list of listeners.
	 * @param replicated whether grants count only when replicas have them. A grant may
	 * not have been replicated yet when its message arrives, so the message is only a
	 * hint. The owner then requests the lock, and gets a response once the replicas have
	 * the grant
	 */
	GrantListeners(boolean replicated) {
		this.replicated = replicated;
	}

	/** Adds a listener. Use the result to remove it. */
	Subscription add(StoreListener listener) {
		// The messages contain no timestamps, so its clock does not matter.
		return this.listeners.add(listener);
	}

	void clear() {
		this.listeners.clear();
	}

	boolean isEmpty() {
		return this.listeners.isEmpty();
	}

	/** Handles a message. */
	void onMessage(String message) {
		Consumer<StoreListener> news;
		try {
			news = parse(message);
		}
		catch (IllegalArgumentException | InvalidLockKeyException ex) {
			logger.debug("Ignoring a message that is not a grant");
			return;
		}
		this.listeners.publish(news);
	}

	/** Reports that messages on a channel may have been missed until now. */
	void resumed(String channel) {
		this.failing.remove(channel);
		this.listeners.publish(StoreListener::resumed);
	}

	/**
	 * Reports that subscribing to a channel failed. Logged only once until all channels
	 * are subscribed again.
	 */
	void failed(String channel, LockStoreException failure) {
		String message = failure.getMessage();
		boolean first = this.failing.isEmpty();
		this.failing.add(channel);
		if (first) {
			logger.warn("{}. Waiting for locks continues by polling", message);
		}
		else {
			logger.debug("{}", message);
		}
	}

	private Consumer<StoreListener> parse(String message) {
		if (message.startsWith("-")) {
			int end = message.indexOf('\n');
			String owner = message.substring(1, Math.max(1, end));
			LockKey revoked = LockKey.parse(message.substring(end + 1));
			return (listener) -> listener.revoked(revoked, owner);
		}
		String[] lines = message.split("\n", PARTS);
		if (lines.length != PARTS) {
			throw new IllegalArgumentException("Not a grant");
		}
		Acquired acquired = new Acquired(Long.parseLong(lines[1]), Long.parseLong(lines[2]), lines[4].equals("1"));
		Grant grant = new Grant(LockKey.parse(lines[5]), lines[0], acquired,
				Duration.ofMillis(Long.parseLong(lines[3])));
		return this.replicated ? (listener) -> listener.mayBeFree(grant.key()) : (listener) -> listener.granted(grant);
	}

}
