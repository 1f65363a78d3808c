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
package dev.distributedlock.benchmarks.harness;

/**
 * A way to lock that is compared with others.
 *
 * @param name its name in tables and in {@code -Drivals}
 * @param client the Redis client that it uses
 * @param lock how it locks
 */
public record Rival(String name, Client client, Lock lock) {

	@Override
	public String toString() {
		return this.name;
	}

	/**
	 * Clients of Redis. Rivals with the same client share its connections and threads.
	 */
	public enum Client {

		/** The small Redisson client that the auto-configuration creates for locks. */
		LOCK,

		/**
		 * A Redisson client with Redisson's own defaults, as in a typical application.
		 */
		REDISSON,

		/**
		 * Lettuce, directly or below Spring Data Redis, with one connection for commands.
		 */
		LETTUCE,

		/** No client. */
		NONE;

		@Override
		public String toString() {
			return switch (this) {
				case LOCK -> "Redisson, small";
				case REDISSON -> "Redisson";
				case LETTUCE -> "Lettuce";
				case NONE -> "-";
			};
		}

	}

	/** Locks a key, waiting for it. */
	@FunctionalInterface
	public interface Lock {

		/**
		 * Locks a key.
		 * @param key the key
		 * @return the hold, to be released by the same thread
		 * @throws InterruptedException if interrupted while waiting
		 */
		Hold acquire(String key) throws InterruptedException;

	}

	/** A lock that is held. */
	@FunctionalInterface
	public interface Hold {

		/**
		 * Releases the lock, and returns when the release is confirmed. Returns
		 * immediately if the rival is meant not to wait for that.
		 */
		void release();

	}

}
