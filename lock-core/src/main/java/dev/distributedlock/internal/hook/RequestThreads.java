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
package dev.distributedlock.internal.hook;

import java.util.HashMap;
import java.util.Map;

import dev.distributedlock.LockKey;
import org.jspecify.annotations.Nullable;

/**
 * The thread pool of a web server. Counts the threads that busy locks occupy, so that
 * some remain for other requests. Thread-safe.
 */
public final class RequestThreads {

	/*-
	 * Busy locks may occupy three quarters of the pool. Another eighth is open to lock names
	 * with few waiters, so that a flood on one name does not reject every other contended lock.
	 *
	 * A holder occupies a thread too, which matters in a small pool. It is counted through its
	 * waiters, so that an uncontended lock costs nothing. Holders without waiters are not
	 * seen, so a small pool keeps up to half of its threads in reserve.
	 */

	private static final int MIN_RESERVE = 6;

	private final int size;

	/** How many threads busy locks may occupy. */
	private final int limit;

	private final Map<String, Integer> waitersByName = new HashMap<>();

	/** The number of waiters per key, for keys that another request thread holds. */
	private final Map<LockKey, Integer> waitersByHolder = new HashMap<>();

	private int waiters;

	/** The holders that waiters cannot see: those of fair, shared and permit locks. */
	private int holders;

	/**
	 * Creates an instance.
	 * @param size the maximum number of threads that serve requests
	 */
	public RequestThreads(int size) {
		this.size = size;
		this.limit = size - Math.max(size / 4, Math.min(MIN_RESERVE, size / 2));
	}

	/**
	 * Counts a thread of this pool that begins to wait for a lock.
	 * @param name the name of the lock
	 * @param heldHere the key of the lock if its holder may be a thread of this pool,
	 * otherwise {@code null}
	 * @param limited whether the thread may be rejected
	 * @return the action to run once when the wait ends, or {@code null} if the thread
	 * must not wait
	 */
	public synchronized @Nullable Runnable enter(String name, @Nullable LockKey heldHere, boolean limited) {
		boolean newHolder = heldHere != null && !this.waitersByHolder.containsKey(heldHere);
		long occupied = this.waiters + 1L + this.holders + this.waitersByHolder.size() + (newHolder ? 1 : 0);
		int extra = (this.waitersByName.getOrDefault(name, 0) <= this.size / 16) ? this.size / 8 : 0;
		if (limited && this.waiters > 0 && occupied - extra > this.limit) {
			return null;
		}
		count(name, heldHere, 1);
		return () -> count(name, heldHere, -1);
	}

	/**
	 * Counts a thread of this pool that holds a lock for which each caller sends its own
	 * request to the store.
	 * @return the action to run once when the lock is released
	 */
	public Runnable hold() {
		countHolder(1);
		return () -> countHolder(-1);
	}

	private synchronized void countHolder(int change) {
		this.holders += change;
	}

	private synchronized void count(String name, @Nullable LockKey heldHere, int change) {
		this.waiters += change;
		this.waitersByName.merge(name, change, RequestThreads::sum);
		if (heldHere != null) {
			this.waitersByHolder.merge(heldHere, change, RequestThreads::sum);
		}
	}

	private static @Nullable Integer sum(int count, int change) {
		return (count + change != 0) ? count + change : null;
	}

	/**
	 * Explains why a thread was rejected.
	 * @param name the name of the lock
	 * @return the reason and the remedy
	 */
	public String rejection(String name) {
		return "it is busy, and busy locks already occupy " + this.limit + " of the web server's " + this.size
				+ " request threads. Next step: do less under the lock, give the server more threads or virtual "
				+ "threads, or replace this limit with distributed-lock.locks." + name
				+ ".max-waiting (0 for no limit)";
	}

	/** Finds the pool to which a thread belongs. */
	@FunctionalInterface
	public interface Lookup {

		/** The lookup of an application without a web server. */
		Lookup NONE = (thread) -> null;

		/**
		 * Returns the pool of a thread, without blocking. Called on any thread.
		 * @param thread the thread
		 * @return its pool, {@code null} unless it is a platform thread of a web server
		 */
		@Nullable RequestThreads of(Thread thread);

	}

}
