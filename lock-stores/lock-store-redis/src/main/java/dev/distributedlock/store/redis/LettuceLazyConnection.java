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

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulConnection;
import org.jspecify.annotations.Nullable;

/**
 * A Lettuce connection that is opened on demand, and reopened after it is lost.
 *
 * @param <C> the type of the connection
 */
final class LettuceLazyConnection<C extends StatefulConnection<String, String>> {

	/*-
	 * 'current' is the connection or the attempt to open it, shared by all calls. A call
	 * that finds it missing, failed or closed replaces it and makes the next attempt. A
	 * connection that arrives after it was replaced, or after close(), is closed by the
	 * attempt that opened it.
	 */

	private final Supplier<? extends CompletionStage<? extends C>> connect;

	private final AtomicReference<@Nullable CompletableFuture<C>> current = new AtomicReference<>();

	private final Runnable onLoss;

	private volatile boolean closed;

	/**
	 * Creates a connection that is not open yet.
	 * @param connect opens the connection; may throw
	 */
	LettuceLazyConnection(Supplier<? extends CompletionStage<? extends C>> connect) {
		this(connect, () -> {
		});
	}

	/**
	 * Creates a connection that is not open yet.
	 * @param connect opens the connection; may throw
	 * @param onLoss runs when a lost connection is replaced, but not a dropped one
	 */
	LettuceLazyConnection(Supplier<? extends CompletionStage<? extends C>> connect, Runnable onLoss) {
		this.connect = connect;
		this.onLoss = onLoss;
	}

	/** Returns the connection, or the attempt to open it; fails once this is closed. */
	CompletableFuture<C> get() {
		while (!this.closed) {
			CompletableFuture<C> known = this.current.get();
			if (known != null && !isBroken(known)) {
				return known;
			}
			CompletableFuture<C> attempt = new CompletableFuture<>();
			if (this.current.compareAndSet(known, attempt)) {
				connect(attempt);
				// Otherwise the client would keep its state for the lost connection.
				CompletionStage<Void> ignored = end(known);
				if (known != null && !known.isCompletedExceptionally()) {
					this.onLoss.run();
				}
				return attempt;
			}
		}
		return CompletableFuture.failedFuture(new RedisException("The store has been closed"));
	}

	private void connect(CompletableFuture<C> attempt) {
		try {
			this.connect.get().whenComplete((connection, failure) -> {
				if (failure != null) {
					attempt.completeExceptionally(failure);
				}
				else {
					attempt.complete(connection);
					if (this.closed || this.current.get() != attempt) {
						CompletionStage<?> ignored = connection.closeAsync();
					}
				}
			});
		}
		catch (RuntimeException | Error ex) {
			attempt.completeExceptionally(ex);
		}
	}

	private boolean isBroken(CompletableFuture<C> known) {
		return known.isDone() && (known.isCompletedExceptionally() || isLost(known.join()));
	}

	/**
	 * A cluster connection reports that it is not open while one of its channels is lost.
	 * It restores that channel automatically and uses the others in the meantime.
	 */
	private boolean isLost(C connection) {
		return !connection.isOpen() && !connection.getOptions().isAutoReconnect();
	}

	/** Returns whether there is a connection that is open or reconnects automatically. */
	boolean isOpen() {
		CompletableFuture<C> known = this.current.get();
		return known != null && known.isDone() && !isBroken(known);
	}

	/**
	 * Closes a connection that is no longer usable; the next call opens another one.
	 * @return whether this call has replaced it
	 */
	boolean drop(C connection) {
		CompletableFuture<C> known = this.current.get();
		boolean replaced = known != null && known.isDone() && !known.isCompletedExceptionally()
				&& known.join() == connection && this.current.compareAndSet(known, null);
		CompletionStage<?> ignored = connection.closeAsync();
		return replaced;
	}

	/** Closes the connection if there is one; the next call opens another one. */
	CompletionStage<Void> drop() {
		return end(this.current.getAndSet(null));
	}

	private CompletionStage<Void> end(@Nullable CompletableFuture<C> known) {
		if (known == null || known.isCompletedExceptionally()) {
			return CompletableFuture.completedStage(null);
		}
		return known.thenCompose(StatefulConnection::closeAsync);
	}

	/** Closes the connection permanently. */
	CompletionStage<Void> close() {
		this.closed = true;
		return drop();
	}

}
