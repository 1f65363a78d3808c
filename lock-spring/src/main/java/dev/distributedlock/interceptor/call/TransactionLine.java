package dev.distributedlock.interceptor.call;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.TooManyWaitersException;

/**
 * The calls of this JVM that wait for a lock in a transaction before their transaction
 * begins, while another call has a transaction with the same key.
 */
final class TransactionLine {

	/*-
	 * A call that waits in its transaction keeps a connection, so that the callers of a
	 * few busy locks would take all connections of the pool.
	 *
	 * The line only keeps calls from asking the database in vain. Who holds a lock is
	 * decided there, and a call that hangs may have lost its connection, and the lock with
	 * it. So a call whose time has ended here is not refused: it asks the database once.
	 */

	// Waiting on a monitor would block the carrier of a virtual thread.
	private final ReentrantLock access = new ReentrantLock(/* fair= */ true);

	private final Condition moved = this.access.newCondition();

	/** The call that has a transaction with this key, or is about to begin it. */
	private final Map<LockKey, Call> begun = new HashMap<>();

	/** The name of the lock of each waiting call. */
	private final List<String> waiting = new ArrayList<>();

	/** Waits until no other call has one of its keys, or its time has elapsed. */
	void enter(Call call) throws InterruptedException {
		this.access.lockInterruptibly();
		try {
			if (!call.left().isZero() && isBusy(call)) {
				await(call);
			}
			call.keys().forEach((key) -> this.begun.putIfAbsent(key, call));
		}
		finally {
			this.access.unlock();
		}
	}

	private boolean isBusy(Call call) {
		return call.keys().stream().anyMatch(this.begun::containsKey);
	}

	private void await(Call call) throws InterruptedException {
		String name = call.name();
		if (call.maxWaiting != 0 && Collections.frequency(this.waiting, name) >= call.maxWaiting) {
			throw new TooManyWaitersException("Lock '" + name + "' not acquired: " + call.maxWaiting
					+ " callers of this instance already wait for locks of this name. Next step: do less under the "
					+ "lock, or raise distributed-lock.locks." + name + ".max-waiting", name);
		}
		this.waiting.add(name);
		try {
			// Unlike toNanos(), this accepts an endless wait.
			long left = TimeUnit.NANOSECONDS.convert(call.left());
			while (left > 0 && isBusy(call)) {
				left = this.moved.awaitNanos(left);
			}
		}
		finally {
			this.waiting.remove(name);
		}
	}

	/** Notes that the database has given its locks to a call, and so to no other one. */
	void locked(Call call) {
		change(() -> call.keys().forEach((key) -> this.begun.put(key, call)));
	}

	/** Lets others follow a call whose transaction has ended. */
	void leave(Call call) {
		change(() -> call.keys().forEach((key) -> this.begun.remove(key, call)));
	}

	private void change(Runnable change) {
		this.access.lock();
		try {
			change.run();
			this.moved.signalAll();
		}
		finally {
			this.access.unlock();
		}
	}

	/**
	 * What a call locks.
	 *
	 * @param requests its locks; it counts for the name of the first one
	 * @param waitTime how long it waits for all of them together
	 * @param maxWaiting how many calls of this JVM may wait, zero for no limit
	 * @param waited returns the time since it began to wait, in nanoseconds
	 */
	record Call(List<LockRequest> requests, Duration waitTime, int maxWaiting, LongSupplier waited) {

		String name() {
			return this.requests.get(0).name();
		}

		List<LockKey> keys() {
			return this.requests.stream().map(LockRequest::key).toList();
		}

		/** Returns the rest of its wait time, at least zero. */
		Duration left() {
			Duration left = this.waitTime.minusNanos(this.waited.getAsLong());
			return (left.isNegative()) ? Duration.ZERO : left;
		}

	}

}
