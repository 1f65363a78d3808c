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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.internal.concurrent.EventQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls listeners in isolation from the engine, so that engine threads never wait for
 * them.
 */
final class EventDispatcher {

	/*-
	 * A caller publishes the events that it causes on its own thread, because waking
	 * another thread would take longer than a hand-over. The event thread publishes the
	 * rest: renewals, losses, and log messages, whose appenders may block. The holder of
	 * a lost lock is notified on a dedicated thread, because it must stop its work
	 * regardless of what other listeners do.
	 */

	private static final Logger logger = LoggerFactory.getLogger(EventDispatcher.class);

	private final List<LockListener> registered;

	private final EventQueue events;

	private final Executor threads;

	/** The holder notifications that are in progress, keyed by their task. */
	private final Map<Runnable, CompletableFuture<Void>> losses = new ConcurrentHashMap<>();

	/**
	 * Creates the listeners.
	 * @param events calls them on behalf of threads that must not wait
	 * @param threads runs code that may block, each task on its own thread
	 */
	EventDispatcher(List<LockListener> registered, EventQueue events, Executor threads) {
		this.registered = List.copyOf(registered);
		this.events = events;
		this.threads = threads;
	}

	/** Calls all registered listeners on the current thread, which must be a caller's. */
	void publishHere(Consumer<LockListener> event) {
		for (LockListener listener : this.registered) {
			runSafely(event, listener);
		}
	}

	/** Calls all registered listeners later, on the event thread. */
	void publish(Consumer<LockListener> event) {
		later(() -> publishHere(event));
	}

	/**
	 * Notifies listeners that a caller is waiting, unless they already were notified or
	 * the wait has ended.
	 */
	void publishWait(Waiter waiter) {
		if (waiter.markWaitPublished()) {
			publishHere((listener) -> listener.waitStarted(waiter.request()));
		}
	}

	/**
	 * Runs a notification about an acquisition on the current thread, which must be a
	 * caller's. If earlier notifications about it are still queued for the event thread,
	 * this one is queued behind them.
	 */
	void reportHere(Waiter subject, Runnable report) {
		if (!subject.hasQueuedEvents() || !report(subject, report)) {
			report.run();
		}
	}

	/**
	 * Runs a notification about an acquisition later, on the event thread.
	 * @return {@code false} if it was dropped because the queue is full
	 */
	boolean report(Waiter subject, Runnable report) {
		subject.eventQueued();
		boolean waits = later(() -> {
			report.run();
			subject.eventDequeued();
		});
		if (!waits) {
			subject.eventDequeued();
		}
		return waits;
	}

	/**
	 * Runs a task that may block, such as one that writes to the log, after earlier
	 * events.
	 * @return {@code false} if it was dropped because the queue is full
	 */
	boolean later(Runnable task) {
		return this.events.add(task);
	}

	/** Notifies a holder that its lock was lost, on a dedicated thread. */
	void publishLoss(DefaultLockLease lease, Consumer<LockLostEvent> listener, LockLostEvent loss) {
		Runnable notification = () -> {
			if (!lease.isClosed()) {
				runSafely(listener, loss);
			}
		};
		try {
			CompletionStage<Void> published = CompletableFuture.runAsync(notification, this.threads);
			this.losses.put(notification, published.toCompletableFuture());
			published.thenRun(() -> this.losses.remove(notification));
		}
		// If no thread can be created, a late notification is better than none.
		catch (Error ex) {
			later(notification);
		}
	}

	private static <T> void runSafely(Consumer<T> call, T subject) {
		try {
			call.accept(subject);
		}
		// Kotlin listeners may also throw undeclared checked exceptions.
		catch (Throwable ex) {
			logger.warn("A lock listener failed; the lock is not affected", ex);
			if (ex instanceof InterruptedException) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** Waits until all events have been delivered or the timeout has elapsed. */
	void await(Duration atMost) {
		CompletableFuture<?>[] inFlight = this.losses.values().toArray(CompletableFuture[]::new);
		if (inFlight.length > 0) {
			later(() -> CompletableFuture.allOf(inFlight).join());
		}
		if (!this.events.await(atMost)) {
			logger.warn("A lock listener has not returned within {}: the shutdown continues without it",
					LockMessages.duration(atMost));
		}
	}

}
