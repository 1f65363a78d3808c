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

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * The result of an acquisition that ends the span of its wait before it completes. If a
 * dependent action ended the span, it could run after the caller's actions, and the span
 * would then include the work under the lock.
 *
 * @param <T> the type of the result
 */
final class TracedFuture<T> extends CompletableFuture<T> {

	private final Consumer<@Nullable Throwable> end;

	TracedFuture(Consumer<@Nullable Throwable> end) {
		this.end = end;
	}

	@Override
	public boolean complete(@Nullable T value) {
		this.end.accept((value != null) ? null : new CancellationException());
		return super.complete(value);
	}

	@Override
	public boolean completeExceptionally(Throwable failure) {
		this.end.accept(failure);
		return super.completeExceptionally(failure);
	}

	@Override
	public boolean cancel(boolean mayInterruptIfRunning) {
		if (!isDone()) {
			this.end.accept(new CancellationException());
		}
		return super.cancel(mayInterruptIfRunning);
	}

}
