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
package dev.distributedlock.test;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockStoreException;
import org.jspecify.annotations.Nullable;

/**
 * The faults injected between the application and the store.
 */
final class StoreFaults {

	@GuardedBy("this")
	private final Map<StoreOperation, Deque<Kind>> planned = new EnumMap<>(StoreOperation.class);

	@GuardedBy("this")
	private boolean cutOff;

	synchronized void next(StoreOperation operation, Kind kind, int times) {
		for (int i = 0; i < times; i++) {
			this.planned.computeIfAbsent(operation, (key) -> new ArrayDeque<>()).add(kind);
		}
	}

	synchronized void cutOff(boolean cutOff) {
		this.cutOff = cutOff;
	}

	synchronized boolean isCutOff() {
		return this.cutOff;
	}

	synchronized void clear() {
		this.planned.clear();
		this.cutOff = false;
	}

	/** Runs a store command, injecting the faults that are planned for it. */
	<T> CompletionStage<T> around(Supplier<CompletionStage<T>> command, StoreOperation... operations) {
		if (isCutOff()) {
			return failed("The store cannot be reached: the test disconnected it", true);
		}
		for (StoreOperation operation : operations) {
			Kind kind = poll(operation);
			if (kind == Kind.REJECTED) {
				return failed("The store rejected " + operation + ", as requested by the test", false);
			}
			if (kind == Kind.REPLY_LOST) {
				return command.get()
					.thenCompose((done) -> failed(
							"The response to " + operation + " was lost after execution, as requested by the test",
							true));
			}
		}
		return command.get();
	}

	private synchronized @Nullable Kind poll(StoreOperation operation) {
		Deque<Kind> kinds = this.planned.get(operation);
		return (kinds != null) ? kinds.poll() : null;
	}

	private static <T> CompletionStage<T> failed(String message, boolean retryable) {
		return CompletableFuture.failedStage(new LockStoreException(message, null, retryable));
	}

	/** How an operation fails. */
	enum Kind {

		/** The store does not run the operation, and retrying it would not help. */
		REJECTED,

		/** The store runs the operation, but its response is lost. */
		REPLY_LOST

	}

}
