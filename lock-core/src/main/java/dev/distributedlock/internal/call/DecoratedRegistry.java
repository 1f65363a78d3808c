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
package dev.distributedlock.internal.call;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.distributedlock.LockSettings;
import org.jspecify.annotations.Nullable;

/**
 * Carries the limits of a call past the decorators of a registry, on the calling thread.
 */
// A decorator may pass on nothing but the request. That tells the registry neither that
// the lock is one of several, nor a wait limit, because properties override its options.
public final class DecoratedRegistry {

	/** Saves applications without a decorator two lookups for each lock. */
	private static volatile boolean used;

	private DecoratedRegistry() {
	}

	/** Makes a request of a sequence that does not know the registry's settings yet. */
	static <T extends @Nullable Object> T of(LockSequence sequence, Supplier<T> request) {
		return with(Slots.SEQUENCE, sequence, request);
	}

	/**
	 * Makes a request with an upper limit for its wait time.
	 * @param <T> the type of the result
	 * @param waitLimit the limit
	 * @param request calls the decorator
	 * @return the result of that call
	 */
	public static <T> T within(Duration waitLimit, Supplier<T> request) {
		return with(Slots.WAIT_LIMIT, waitLimit, request);
	}

	private static <V, T extends @Nullable Object> T with(ThreadLocal<@Nullable V> slot, V value, Supplier<T> request) {
		used = true;
		slot.set(value);
		try {
			return request.get();
		}
		finally {
			slot.remove();
		}
	}

	/**
	 * Called by the registry that a request has reached, before it acquires anything.
	 * @param settings the settings for the request's sequence, if it has one
	 * @param clock measures the wait times of that sequence
	 * @return the wait limit of the request, or {@code null} if it has none
	 * @throws dev.distributedlock.InvalidLockKeyException if the sequence has too many
	 * locks
	 */
	public static @Nullable Duration arrive(LockSettings settings, LongSupplier clock) {
		if (!used) {
			return null;
		}
		LockSequence sequence = Slots.SEQUENCE.get();
		Duration waitLimit = Slots.WAIT_LIMIT.get();
		// Both are removed, because listeners may make further requests on this thread.
		if (waitLimit != null) {
			Slots.WAIT_LIMIT.remove();
		}
		if (sequence != null) {
			Slots.SEQUENCE.remove();
			sequence.limitedBy(settings, clock);
		}
		return waitLimit;
	}

	/** Created on first use. */
	private static final class Slots {

		static final ThreadLocal<@Nullable LockSequence> SEQUENCE = new ThreadLocal<>();

		static final ThreadLocal<@Nullable Duration> WAIT_LIMIT = new ThreadLocal<>();

	}

}
