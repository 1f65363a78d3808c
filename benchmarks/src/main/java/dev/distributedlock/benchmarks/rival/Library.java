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
package dev.distributedlock.benchmarks.rival;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * A library whose behavior is compared, configured as its documentation recommends for
 * locks that are renewed.
 */
public enum Library {

	OURS("this library"),

	REDISSON("Redisson"),

	SPRING_INTEGRATION("Spring Integration"),

	SHEDLOCK("ShedLock");

	private final String title;

	Library(String title) {
		this.title = title;
	}

	/**
	 * Starts an instance of an application that uses this library.
	 * @param url the address of Redis
	 * @param lease how long an unresponsive holder keeps a lock
	 */
	public Instance open(String url, Duration lease) {
		return switch (this) {
			case OURS -> new OurInstance(url, lease);
			case REDISSON -> new RedissonInstance(url, lease);
			case SPRING_INTEGRATION -> new SpringIntegrationInstance(url, lease);
			case SHEDLOCK -> new ShedLockInstance(url, lease);
		};
	}

	@Override
	public String toString() {
		return this.title;
	}

	/** An instance of an application. */
	public interface Instance extends AutoCloseable {

		/**
		 * Locks a key.
		 * @param key the key
		 * @param wait how long to wait; zero tries once
		 * @return the lock, or {@code null} if it is busy
		 * @throws InterruptedException if interrupted, for libraries that report it with
		 * this exception
		 */
		@Nullable Held lock(String key, Duration wait) throws InterruptedException;

		/**
		 * Locks a key in the order of arrival.
		 * @param key the key
		 * @param wait how long to wait
		 * @return the lock, or {@code null} if it is busy
		 * @throws InterruptedException as for {@link #lock}
		 * @throws UnsupportedOperationException if the library has no such lock
		 */
		default @Nullable Held lockFairly(String key, Duration wait) throws InterruptedException {
			throw new UnsupportedOperationException("no fair lock");
		}

		/**
		 * Locks and unlocks a key and returns the fencing token of that time.
		 * @param key the key
		 * @return the token
		 * @throws UnsupportedOperationException if the library has none
		 */
		default long token(String key) {
			throw new UnsupportedOperationException("no token");
		}

		/** Returns whether a call can wait for a busy lock. */
		default boolean waits() {
			return true;
		}

		@Override
		void close();

	}

	/** A lock that is held. */
	public interface Held {

		/** Returns whether the lock is still held, as reported by the library. */
		boolean look();

		/**
		 * Returns whether the holder knows, without asking the server, that the lock is
		 * no longer valid.
		 */
		default boolean isKnownInvalid() {
			return false;
		}

		/**
		 * Registers a listener for the loss of the lock.
		 * @param listener the listener
		 * @return whether the library has such listeners
		 */
		default boolean onLost(Runnable listener) {
			return false;
		}

		void unlock();

	}

}
