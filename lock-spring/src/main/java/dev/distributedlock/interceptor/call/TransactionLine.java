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
package dev.distributedlock.interceptor.call;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.internal.hook.RequestThreads;
import org.jspecify.annotations.Nullable;

/**
 * Queues the calls in this JVM that need a transaction-scoped lock, before their
 * transaction begins, while another call has a transaction with the same key.
 */
final class TransactionLine {

	/*-
	 * A call that waits in its transaction holds a connection, so the callers of a few
	 * contended locks would exhaust the connection pool.
	 *
	 * The line only avoids pointless database requests. The database still decides who
	 * holds a lock, and a call that hangs may have lost its connection, and the lock with
	 * it. So a call that times out here is not rejected: it tries the database once.
	 */

	// Waiting on a monitor would pin a virtual thread's carrier thread. With a fair lock,
	// calls for different keys would wake each other all the time.
	private final ReentrantLock access = new ReentrantLock();

	/** Calls wait separately for each key, so that a release wakes only one of them. */
	private final Map<LockKey, Condition> lines = new HashMap<>();

	/** The call that has a transaction with this key, or is about to begin it. */
	private final Map<LockKey, Entry> begun = new HashMap<>();

	/** The number of waiting calls by lock name. */
	private final Map<String, Integer> waiting = new HashMap<>();

	private final Supplier<RequestThreads.Lookup> servers;

	TransactionLine(Supplier<RequestThreads.Lookup> servers) {
		this.servers = servers;
	}

	/**
	 * Waits until no other call has one of its keys, or its wait time has elapsed.
	 * @return {@code false} if another call still has one
	 */
	boolean enter(Entry call) throws InterruptedException {
		// May create a bean, which must not happen under the lock.
		RequestThreads.Lookup lookup = this.servers.get();
		this.access.lockInterruptibly();
		try {
			// A call that was woken is still in its line, and must not be overtaken.
			LockKey busy = firstKey(call, (key) -> this.begun.containsKey(key) || this.lines.containsKey(key));
			if (busy != null && !call.left().isZero()) {
				await(call, busy, lookup);
			}
			boolean free = busyKey(call) == null;
			call.keys().forEach((key) -> this.begun.putIfAbsent(key, call));
			return free;
		}
		finally {
			this.access.unlock();
		}
	}

	private @Nullable LockKey busyKey(Entry call) {
		return firstKey(call, this.begun::containsKey);
	}

	private static @Nullable LockKey firstKey(Entry call, Predicate<LockKey> condition) {
		for (LockKey key : call.keys()) {
			if (condition.test(key)) {
				return key;
			}
		}
		return null;
	}

	private void await(Entry call, LockKey first, RequestThreads.Lookup lookup) throws InterruptedException {
		String name = call.name();
		Runnable leaveServer = admit(call, first, lookup.of(Thread.currentThread()));
		this.waiting.merge(name, 1, Integer::sum);
		try {
			// Unlike toNanos(), this accepts an unbounded wait.
			long left = TimeUnit.NANOSECONDS.convert(call.left());
			LockKey key = first;
			while (left > 0 && key != null) {
				left = awaitRelease(call, key, left);
				key = busyKey(call);
			}
		}
		finally {
			this.waiting.computeIfPresent(name, (key, number) -> (number == 1) ? null : number - 1);
			leaveServer.run();
		}
	}

	/** Applies the limits on waiting callers. Returns the action that ends the wait. */
	private Runnable admit(Entry call, LockKey busy, @Nullable RequestThreads server) {
		String name = call.name();
		Integer max = call.maxWaiting;
		if (max != null && max != 0 && this.waiting.getOrDefault(name, 0) >= max) {
			throw tooMany(name, max + " callers on this instance are already waiting for locks of this name. Next "
					+ "step: do less work under the lock, or raise distributed-lock.locks." + name + ".max-waiting");
		}
		if (server == null) {
			return () -> {
			};
		}
		Runnable leave = server.enter(name, busy, /* limited= */ max == null);
		if (leave == null) {
			throw tooMany(name, server.rejection(name));
		}
		return leave;
	}

	private static TooManyWaitersException tooMany(String name, String reason) {
		return new TooManyWaitersException("Lock '" + name + "' not acquired: " + reason, name);
	}

	// The loop is in the caller, because the next wait may be for another key.
	@SuppressWarnings("WaitNotInLoop")
	private long awaitRelease(Entry call, LockKey key, long nanos) throws InterruptedException {
		Condition line = this.lines.computeIfAbsent(key, (missing) -> this.access.newCondition());
		boolean takesKey = false;
		try {
			long left = line.awaitNanos(nanos);
			takesKey = busyKey(call) == null;
			return left;
		}
		finally {
			if (!this.access.hasWaiters(line)) {
				this.lines.remove(key, line);
			}
			// A call that is interrupted, or waits for another key, passes this one on.
			if (!takesKey) {
				wakeIfFree(key);
			}
		}
	}

	private void wakeIfFree(LockKey key) {
		Condition line = this.lines.get(key);
		if (line != null && !this.begun.containsKey(key)) {
			line.signal();
		}
	}

	/**
	 * Records that the database has granted the locks to this call, and therefore to no
	 * other.
	 */
	void locked(Entry call) {
		change(call, (key) -> this.begun.put(key, call));
	}

	/** Lets other calls proceed after a call's transaction has ended. */
	void leave(Entry call) {
		change(call, (key) -> {
			if (this.begun.remove(key, call)) {
				wakeIfFree(key);
			}
		});
	}

	private void change(Entry call, Consumer<LockKey> change) {
		this.access.lock();
		try {
			call.keys().forEach(change);
		}
		finally {
			this.access.unlock();
		}
	}

	/**
	 * What a call locks.
	 *
	 * @param requests its locks; the call is counted under the name of the first one
	 * @param keys their keys
	 * @param waitTime how long it waits for all of them together
	 * @param maxWaiting how many calls of this JVM may wait, zero for no limit,
	 * {@code null} for the default limits
	 * @param waited returns the time since it began to wait, in nanoseconds
	 */
	record Entry(List<LockRequest> requests, List<LockKey> keys, Duration waitTime, @Nullable Integer maxWaiting,
			LongSupplier waited) {

		Entry(List<LockRequest> requests, Duration waitTime, @Nullable Integer maxWaiting, LongSupplier waited) {
			this(requests, requests.stream().map(LockRequest::key).toList(), waitTime, maxWaiting, waited);
		}

		String name() {
			return this.requests.get(0).name();
		}

		/** Returns the remaining wait time, at least zero. */
		Duration left() {
			Duration left = this.waitTime.minusNanos(this.waited.getAsLong());
			return (left.isNegative()) ? Duration.ZERO : left;
		}

	}

}
