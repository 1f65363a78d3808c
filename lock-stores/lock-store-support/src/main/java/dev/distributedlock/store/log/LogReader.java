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

import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a log on a separate thread and starts over after any failure. If a failure
 * requires operator action, all commands fail with it until it is resolved.
 */
public final class LogReader implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(LogReader.class);

	/** Short, because no lock is granted until the log of a new leader can be read. */
	private static final long PAUSE_MILLIS = 200;

	private static final long REJECTED_PAUSE_MILLIS = 5_000;

	private static final long CLOSE_MILLIS = 1_000;

	private final String log;

	private final EntrySender<?> sender;

	private final Source source;

	private final CountDownLatch closed = new CountDownLatch(1);

	private final Thread thread;

	private @Nullable String lastFailure;

	private int failures;

	/**
	 * Creates a reader.
	 * @param log the name of the technology, for messages
	 * @param sender sends entries while the log can be read
	 * @param source reads the log
	 */
	public LogReader(String log, EntrySender<?> sender, Source source) {
		this.log = log;
		this.sender = sender;
		this.source = source;
		this.thread = new DaemonThreads("distributed-lock-" + log.toLowerCase(Locale.ROOT) + "-reader")
			.newThread(this::run);
	}

	/** Starts to read the log. */
	public void start() {
		this.thread.start();
	}

	private void run() {
		try {
			while (!isClosed()) {
				long pause = PAUSE_MILLIS;
				try {
					pause = readUntilFailure();
				}
				catch (InterruptedException ex) {
					throw ex;
				}
				catch (Throwable ex) {
					// An OutOfMemoryError or an undeclared checked exception, as thrown
					// by Kotlin code, must not end this thread: the store would be
					// unusable until the next restart.
					logger.warn("Reading the lock log in {} failed, restarting the reader", this.log, ex);
				}
				if (pause > 0 && this.closed.await(pause, TimeUnit.MILLISECONDS)) {
					return;
				}
			}
		}
		catch (InterruptedException ex) {
			// The reader was closed.
		}
	}

	/** Reads until a failure and returns how long to pause before the next start. */
	private long readUntilFailure() throws InterruptedException {
		try {
			this.source.read();
			return 0;
		}
		catch (LockStoreException ex) {
			return isClosed() ? 0 : rejected(ex);
		}
	}

	private long rejected(LockStoreException failure) {
		if (!failure.isRetryable()) {
			this.sender.reject(failure);
		}
		String message = String.valueOf(failure.getMessage());
		this.failures++;
		// Log each failure only once, and not the first retryable ones: a new log may not
		// be known to all servers yet.
		if ((!failure.isRetryable() || this.failures > 2) && !message.equals(this.lastFailure)) {
			this.lastFailure = message;
			logger.warn("Cannot read the lock log in {}, retrying: {}", this.log, message);
		}
		return failure.isRetryable() ? PAUSE_MILLIS : REJECTED_PAUSE_MILLIS;
	}

	/** Called by the source when it has restored its state and continues to read. */
	public void followed() {
		this.sender.open();
		this.failures = 0;
		if (this.lastFailure != null) {
			this.lastFailure = null;
			logger.info("The lock log in {} can be read again", this.log);
		}
	}

	/** Called by the source when its log has been replaced. */
	public void replaced() {
		logger.warn("The lock log in {} was recreated or has lost entries: locks are lost", this.log);
	}

	/**
	 * Returns whether the source must stop reading.
	 * @return {@code true} after {@link #close()}
	 */
	public boolean isClosed() {
		return this.closed.getCount() == 0;
	}

	@Override
	public void close() {
		this.closed.countDown();
		this.thread.interrupt();
		try {
			this.thread.join(CLOSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Reads the log.
	 */
	@FunctionalInterface
	public interface Source {

		/**
		 * Restores a snapshot, calls {@link LogReader#followed()}, and reads until the
		 * reader is closed.
		 * @throws LockStoreException if the log cannot be read any further
		 * @throws InterruptedException if the reader was closed
		 */
		void read() throws InterruptedException;

	}

}
