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

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockListener;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;

/**
 * Records the wait for locks in the trace of the caller. Unlike a {@link LockListener},
 * it is called once for all locks of a call, and on the thread that starts the call,
 * because only that thread knows the trace.
 */
@FunctionalInterface
public interface LockTracer {

	/** Records nothing. */
	LockTracer NONE = (requests) -> null;

	/**
	 * Starts to record a wait. Neither this method nor its result may throw.
	 * @param requests the locks of the call, at least one
	 * @return receives the failure, or {@code null} if the locks were granted; it may be
	 * called by any thread and more than once, and only the first call counts. The result
	 * is {@code null} if the caller is not traced
	 */
	@Nullable Consumer<@Nullable Throwable> start(List<LockRequest> requests);

	/**
	 * Starts to record a wait for locks that live in a transaction and not in the store.
	 * @param requests the locks of the call, at least one
	 * @return the same as {@link #start}
	 */
	default @Nullable Consumer<@Nullable Throwable> startInTransaction(List<LockRequest> requests) {
		return start(requests);
	}

	/**
	 * Records a blocking acquisition.
	 * @param <T> the type of its result
	 * @param requests the locks of the call
	 * @param acquisition acquires them
	 * @return the result of the acquisition
	 */
	default <T> T trace(List<LockRequest> requests, Supplier<T> acquisition) {
		Consumer<@Nullable Throwable> end = start(requests);
		if (end == null) {
			return acquisition.get();
		}
		try {
			T granted = acquisition.get();
			end.accept(null);
			return granted;
		}
		catch (Throwable ex) {
			end.accept(ex);
			throw ex;
		}
	}

	/**
	 * Starts to record an asynchronous acquisition.
	 * @param <T> the type of its result
	 * @param requests the locks of the call
	 * @return the future for the result, whose completion ends the wait
	 */
	default <T> CompletableFuture<T> traceAsync(List<LockRequest> requests) {
		Consumer<@Nullable Throwable> end = start(requests);
		return (end != null) ? new TracedFuture<>(end) : new CompletableFuture<>();
	}

}
