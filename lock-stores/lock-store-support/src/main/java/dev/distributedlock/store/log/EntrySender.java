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
package dev.distributedlock.store.log;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends entries in order on a separate thread, because log clients sometimes block their
 * callers, which {@link ReplicatedLog#append} must not do. Thread-safe.
 *
 * @param <T> the type of the client's entries
 */
public final class EntrySender<T> implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(EntrySender.class);

	private static final int LIMIT = 10_000;

	private static final long POLL_MILLIS = 100;

	private static final long CLOSE_MILLIS = 500;

	private final String log;

	private final Client<T> client;

	private final Ticker ticker;

	private final long timeoutNanos;

	private final BlockingQueue<Outgoing<T>> queue = new ArrayBlockingQueue<>(LIMIT);

	private final Semaphore opened = new Semaphore(0);

	private final Thread thread;

	private volatile boolean open;

	private volatile boolean closed;

	private volatile @Nullable LockStoreException rejection;

	/**
	 * Creates a sender. It sends nothing until it is {@linkplain #open opened}.
	 * @param log the name of the technology, for messages
	 * @param client sends the entries; closed together with this sender
	 * @param ticker the clock
	 * @param responseTimeout how long callers wait for the response to an entry
	 */
	public EntrySender(String log, Client<T> client, Ticker ticker, Duration responseTimeout) {
		this.log = log;
		this.client = client;
		this.ticker = ticker;
		// Shorter, because the failure of an unsent entry is more specific.
		this.timeoutNanos = responseTimeout.multipliedBy(4).dividedBy(5).toNanos();
		this.thread = new DaemonThreads("distributed-lock-" + log.toLowerCase(Locale.ROOT) + "-sender")
			.newThread(this::run);
		this.thread.start();
	}

	/** Starts to send entries. */
	public void open() {
		this.rejection = null;
		this.open = true;
		this.opened.release();
	}

	/**
	 * Stops sending entries because the log is not usable.
	 * @param rejection the exception that fails all entries
	 */
	public void reject(LockStoreException rejection) {
		this.rejection = rejection;
		this.open = false;
	}

	/**
	 * Sends an entry after all earlier ones. Never blocks.
	 * @param message the entry
	 * @return a stage that completes when the log has accepted the entry
	 */
	public CompletionStage<?> send(T message) {
		CompletableFuture<Object> sent = new CompletableFuture<>();
		LockStoreException rejected = this.rejection;
		if (rejected != null) {
			sent.completeExceptionally(rejected);
		}
		else if (this.closed || !this.queue.offer(new Outgoing<>(message, sent, this.ticker.nanos()))) {
			sent.completeExceptionally(
					failure(this.closed ? "The store was closed" : LIMIT + " entries are waiting for " + this.log));
		}
		return sent;
	}

	private void run() {
		try {
			while (!this.closed || !this.queue.isEmpty()) {
				try {
					sendNext();
				}
				catch (Error ex) {
					// An OutOfMemoryError, for example, affects only the response to this
					// entry.
					logger.warn("An entry for {} was not sent", this.log, ex);
				}
			}
		}
		catch (InterruptedException ex) {
			// The sender was closed, and the time for the remaining entries has passed.
		}
		finally {
			this.closed = true;
			this.queue.forEach((left) -> left.fail(failure("The store was closed")));
			this.client.close();
		}
	}

	private void sendNext() throws InterruptedException {
		Outgoing<T> next = this.queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
		if (next != null && awaitOpen(next)) {
			send(next);
		}
	}

	private void send(Outgoing<T> next) {
		try {
			this.client.send(next.message()).whenComplete((taken, failure) -> {
				if (failure != null) {
					next.fail(failure);
				}
				else {
					next.sent().complete(next);
				}
			});
		}
		// Includes undeclared checked exceptions, such as those from Kotlin code that the
		// client calls.
		catch (Exception ex) {
			next.fail(ex);
		}
		catch (Error ex) {
			next.fail(ex);
			throw ex;
		}
	}

	/**
	 * Waits until the sender is open and returns whether to send an entry. Fails the
	 * entry if it has waited too long.
	 */
	private boolean awaitOpen(Outgoing<T> next) throws InterruptedException {
		while (!this.open && !this.closed && !isLate(next) && this.rejection == null) {
			this.opened.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS);
		}
		if (this.open && !isLate(next)) {
			return true;
		}
		LockStoreException rejected = this.rejection;
		next.fail((rejected != null) ? rejected : failure(
				this.log + " could not be reached within " + Duration.ofNanos(this.timeoutNanos).toMillis() + " ms"));
		return false;
	}

	private boolean isLate(Outgoing<T> next) {
		return this.ticker.nanos() - next.since() >= this.timeoutNanos;
	}

	private static LockStoreException failure(String message) {
		return LockStoreException.retryable(message);
	}

	/** Sends the remaining entries, if this does not take long, and closes the client. */
	@Override
	public void close() {
		this.closed = true;
		try {
			this.thread.join(3 * CLOSE_MILLIS);
			if (this.thread.isAlive()) {
				this.thread.interrupt();
				this.thread.join(CLOSE_MILLIS);
			}
		}
		catch (InterruptedException ex) {
			this.thread.interrupt();
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Sends the entries. Used only by the sender thread.
	 *
	 * @param <T> the type of the entries
	 */
	public interface Client<T> extends AutoCloseable {

		/**
		 * Sends an entry. May block for some time.
		 * @param message the entry
		 * @return a stage that completes when the log has accepted the entry, or fails
		 * with a {@link LockStoreException}
		 */
		CompletionStage<?> send(T message);

		/** Closes the client promptly and abandons entries that are still in flight. */
		@Override
		void close();

	}

	private record Outgoing<T>(T message, CompletableFuture<Object> sent, long since) {

		private void fail(Throwable failure) {
			this.sent.completeExceptionally(failure);
		}

	}

}
