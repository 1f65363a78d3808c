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
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the engine through the methods of {@link LockRegistry}, so that a decorator
 * sees each acquisition.
 */
// These methods have no parameter for the call or the sequence, and a decorator may not
// pass on the wait limit. It must delegate on the calling thread, so the thread carries
// the missing arguments.
public final class DecoratedRegistry implements LockSource {

	private static final ThreadLocal<@Nullable Arguments> FORWARDED = new ThreadLocal<>();

	private final LockRegistry registry;

	private final LockSequence sequence;

	DecoratedRegistry(LockRegistry registry, LockSequence sequence) {
		this.registry = Objects.requireNonNull(registry, "'registry' must not be null");
		this.sequence = sequence;
	}

	@Override
	public LockLease acquire(LockRequest request, @Nullable Duration waitLimit) {
		return forward(new Arguments(null, this.sequence, null),
				() -> (waitLimit != null) ? this.registry.acquire(request, waitLimit) : this.registry.acquire(request));
	}

	@Override
	public CompletionStage<LockLease> acquireAsync(LockRequest request, @Nullable Duration waitLimit, Call call) {
		// A decorator may change the key, or look at the LockContext.
		try (LockContext.Scope scope = CallContext.attachAll(call.parent.leases())) {
			return forward(new Arguments(call, this.sequence, null), () -> (waitLimit != null)
					? this.registry.acquireAsync(request, waitLimit) : this.registry.acquireAsync(request));
		}
	}

	/**
	 * Acquires one lock for a call.
	 * @param registry any registry
	 * @param request what to lock
	 * @param call the call
	 * @return the stage of the registry
	 */
	public static CompletionStage<LockLease> acquireAsync(LockRegistry registry, LockRequest request, Call call) {
		return forward(new Arguments(call, null, null), () -> registry.acquireAsync(request));
	}

	/**
	 * Makes a request with an upper limit for its wait time, which properties do not
	 * override.
	 * @param <T> the type of the result
	 * @param waitLimit the limit
	 * @param request calls the decorator
	 * @return the result of that call
	 */
	public static <T> T within(Duration waitLimit, Supplier<T> request) {
		Arguments outer = Objects.requireNonNullElse(FORWARDED.get(), Arguments.NONE);
		return forward(new Arguments(outer.call, outer.sequence, waitLimit), request);
	}

	private static <T> T forward(Arguments arguments, Supplier<T> request) {
		Arguments outer = FORWARDED.get();
		FORWARDED.set(arguments);
		try {
			return request.get();
		}
		finally {
			FORWARDED.set(outer);
		}
	}

	/**
	 * Called by the registry that a request has reached, before it acquires anything.
	 * @param settings the settings for the request's sequence, if that has none yet
	 * @param clock measures the wait times of that sequence
	 * @return the arguments that were forwarded
	 * @throws dev.distributedlock.InvalidLockKeyException if the sequence has too many
	 * locks
	 */
	public static Arguments arrive(LockSettings settings, LongSupplier clock) {
		Arguments arrived = FORWARDED.get();
		if (arrived == null) {
			return Arguments.NONE;
		}
		// Listeners may make further requests on this thread, which have their own
		// limits.
		FORWARDED.set(new Arguments(arrived.call, null, null));
		if (arrived.sequence != null && !arrived.sequence.hasLimits()) {
			KeyLimit.check(arrived.sequence.requests(), settings);
			arrived.sequence.limitedBy(settings, clock);
		}
		return arrived;
	}

	/**
	 * The arguments that a decorator does not see. Each is {@code null} if it was not
	 * given.
	 *
	 * @param call the asynchronous call
	 * @param sequence the sequence to which the request belongs
	 * @param waitLimit the upper limit for the wait time
	 */
	public record Arguments(@Nullable Call call, @Nullable LockSequence sequence, @Nullable Duration waitLimit) {

		private static final Arguments NONE = new Arguments(null, null, null);

	}

}
