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
import dev.distributedlock.store.EventQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls listeners in isolation from the engine, whose threads wait for none of them.
 */
final class Listeners {

	/*-
	 * A caller reports what it has caused on its own thread, because waking another one
	 * would take longer than handing a lock over. The thread of the queue reports the
	 * rest: renewals, losses, and lines of the log, whose appenders may block.
	 *
	 * The holder of a lost lock is notified on a thread of its own, because it must stop its
	 * work, whatever other listeners do.
	 */

	private static final Logger logger = LoggerFactory.getLogger(Listeners.class);

	private final List<LockListener> registered;

	private final EventQueue events;

	private final Executor threads;

	/** The notifications of holders that are under way, by their task. */
	private final Map<Runnable, CompletableFuture<Void>> losses = new ConcurrentHashMap<>();

	/**
	 * Creates listeners.
	 * @param events calls them for threads that must not wait
	 * @param threads run code that may block, each task on a thread of its own
	 */
	Listeners(List<LockListener> registered, EventQueue events, Executor threads) {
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

	/** Calls all registered listeners later, on the thread for events. */
	void publish(Consumer<LockListener> event) {
		later(() -> publishHere(event));
	}

	/**
	 * Tells listeners that a caller waits, unless they were told or it no longer does.
	 */
	void publishWait(Waiter waiter) {
		if (waiter.waitPublished.compareAndSet(false, true)) {
			publishHere((listener) -> listener.waitStarted(waiter.call.request()));
		}
	}

	/**
	 * Runs a report about an acquisition on the current thread, which must be a caller's.
	 * If earlier reports about it are waiting for the thread for events, this one follows
	 * them there.
	 */
	void reportHere(Waiter subject, Runnable report) {
		if (subject.pendingEvents.get() == 0 || !report(subject, report)) {
			report.run();
		}
	}

	/**
	 * Runs a report about an acquisition later, on the thread for events.
	 * @return {@code false} if too many reports are waiting, so that it was dropped
	 */
	boolean report(Waiter subject, Runnable report) {
		subject.pendingEvents.incrementAndGet();
		boolean waits = later(() -> {
			report.run();
			subject.pendingEvents.decrementAndGet();
		});
		if (!waits) {
			subject.pendingEvents.decrementAndGet();
		}
		return waits;
	}

	/**
	 * Runs a task that may block, such as one that writes to the log, after earlier
	 * events.
	 * @return {@code false} if too many tasks are waiting, so that it was dropped
	 */
	boolean later(Runnable task) {
		return this.events.add(task);
	}

	/** Notifies a holder of the loss of its lock, on a thread of its own. */
	void publishLoss(Section.LossListener listener, LockLostEvent loss) {
		Runnable notification = () -> {
			if (!listener.lease().isClosed()) {
				runSafely(listener.listener(), loss);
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
		// In Kotlin, also undeclared checked exceptions.
		catch (Throwable ex) {
			logger.warn("A lock listener failed; the lock is not affected", ex);
			if (ex instanceof InterruptedException) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** Waits until all events were delivered or the time has passed. */
	void await(Duration atMost) {
		CompletableFuture<?>[] underWay = this.losses.values().toArray(CompletableFuture[]::new);
		if (underWay.length > 0) {
			later(() -> CompletableFuture.allOf(underWay).join());
		}
		if (!this.events.await(atMost)) {
			logger.warn("A lock listener has not returned within {}: the shutdown continues without it",
					LockMessages.duration(atMost));
		}
	}

}
