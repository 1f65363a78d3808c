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

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListeners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers responses and messages on a separate thread, in the order of the decisions.
 * Thread-safe.
 */
final class Messages implements AutoCloseable {

	/*-
	 * A receiver may send its next command immediately, and a log may block senders. On
	 * the thread that applies the entries, this would be a deadlock: a prototype stopped
	 * permanently with 128 commands in flight.
	 *
	 * The thread lives as long as the store. If it were created on demand and that failed, the response that needs it would be lost.
	 */

	private static final Logger logger = LoggerFactory.getLogger(Messages.class);

	private final StoreListeners listeners = new StoreListeners();

	private final Executor thread;

	Messages(String name) {
		// The thread inherits no thread-locals, so listeners do not run as the user whose
		// call created the store.
		this(new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DaemonThreads(name)));
	}

	/**
	 * Creates an instance.
	 * @param thread runs tasks one at a time, in order
	 */
	Messages(Executor thread) {
		this.thread = thread;
	}

	Subscription subscribe(StoreListener listener) {
		Subscription subscription = this.listeners.add(listener);
		listener.resumed();
		return subscription;
	}

	/** Passes a message to all listeners. */
	void publish(Consumer<StoreListener> message) {
		run(() -> this.listeners.publish(message));
	}

	/** Runs a task after all earlier ones. */
	void run(Runnable task) {
		try {
			this.thread.execute(task);
		}
		catch (RejectedExecutionException ex) {
			logger.trace("There are no listeners anymore", ex);
		}
	}

	/** Stops the thread after all pending responses and messages have been delivered. */
	@Override
	public void close() {
		if (this.thread instanceof ExecutorService service) {
			service.shutdown();
		}
	}

}
