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
import java.util.Objects;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.engine.WaitOutcome.Rejected;
import dev.distributedlock.internal.call.LeaseAccess.Relation;
import dev.distributedlock.internal.hook.HeldPool;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * Creates the rejections and exceptions of acquisitions that end without a grant.
 */
final class Rejections {

	private final LockKeyDisplay keys;

	private final String store;

	private final Duration timeout;

	private final Supplier<@Nullable String> load;

	/**
	 * Creates rejections.
	 * @param keys how keys are shown
	 * @param store the name of the store
	 * @param timeout how long to wait for a response from the store
	 * @param load describes what the store's client is doing
	 */
	Rejections(LockKeyDisplay keys, String store, Duration timeout, Supplier<@Nullable String> load) {
		this.keys = keys;
		this.store = store;
		this.timeout = timeout;
		this.load = load;
	}

	/**
	 * Returns the rejection if another holder kept the lock for the whole wait time.
	 * @param thread the holding thread of this instance, {@code null} if it is not known
	 * @param drained the caller's connection pool if waiting callers hold most of it
	 */
	Rejected busy(ResolvedRequest call, @Nullable LockHolder holder, @Nullable String thread,
			@Nullable HeldPool drained) {
		LockRequest request = call.request();
		Duration waitTime = call.waitTime();
		String tried = waitTime.isZero() ? "immediately" : "within " + LockMessages.duration(waitTime);
		String pool = (drained != null) ? ". Callers that wait for locks hold more than half of the " + drained.size()
				+ " connections of a database pool, which deadlocks if the holder needs another one. "
				+ PoolDeadlockDetector.REMEDY : "";
		return new Rejected(() -> {
			LockBusyException busy = new LockBusyException(lock(request) + " not acquired " + tried + " (" + this.store
					+ LockMessages.held(holder, thread != null) + ")" + pool, request.name(), waitTime, holder);
			if (holder != null) {
				busy.addSuppressed(new HeldBy(LockMessages.heldBy(holder, thread)));
			}
			return busy;
		});
	}

	/**
	 * Returns the rejection if the lock is busy and too many callers are already waiting.
	 * @param reason which callers wait, and what to do about it
	 */
	Rejected tooManyWaiters(LockRequest request, String reason) {
		return new Rejected(
				() -> new TooManyWaitersException(lock(request) + " not acquired: " + reason, request.name()));
	}

	/** Returns the exception if the lease expired before the paused caller could run. */
	LockBusyException expired(LockRequest request) {
		return new LockBusyException(
				lock(request) + " was granted, but its lease expired before the caller could run; it was released",
				request.name(), null, null);
	}

	/**
	 * Returns the rejection if the store failed or, with a {@code null} cause, did not
	 * respond.
	 */
	Rejected storeFailure(Waiter waiter, long now, @Nullable Throwable cause) {
		LockRequest request = waiter.request();
		boolean retryable = !(cause instanceof LockStoreException known) || known.isRetryable();
		String what = (cause != null) ? "failed: " + cause.getMessage() : "did not answer";
		String load = (cause != null) ? "" : load();
		return new Rejected(
				() -> new LockStoreException(
						lock(request) + " not acquired: the store '" + this.store + "' " + what + " (waited "
								+ LockMessages.duration(waiter.waited(now)) + ")" + load,
						cause, retryable, request.name()));
	}

	/** Returns the rejection if the caller was interrupted or canceled its future. */
	Rejected interrupted(LockRequest request) {
		return new Rejected(() -> new LockInterruptedException("Interrupted while waiting for lock "
				+ this.keys.describe(request.name(), request.key()) + "; it was not acquired", null, request.name()));
	}

	/**
	 * Returns the exception for a caller that shares a lock and now requests it
	 * exclusively or with fewer holders.
	 */
	LockDeadlockException upgrade(LockRequest request) {
		return new LockDeadlockException(lock(request) + " is shared by this caller, which now requests it "
				+ ((request.maxHolders() == 1) ? "exclusively" : "with at most " + request.maxHolders() + " holders")
				+ ": it would wait for itself. Acquire it in that mode in the first place, or release the shared lock first");
	}

	/** Returns the exception for a caller that is run by the holder that it waits for. */
	LockDeadlockException ownHolder(LockRequest request, Relation relation) {
		return new LockDeadlockException(lock(request) + " is held by " + switch (relation) {
			case STREAM -> "the Flux or Flow whose element this caller is processing: it would wait for itself. "
					+ "Collect the elements first, with collectList() or toList(), or make both calls inside "
					+ "one method that has this lock";
			case RUN_BLOCKING -> "the code that has called runBlocking, which is a separate caller: it would wait for "
					+ "itself. Make the functions in between suspending, and remove runBlocking";
			case RESUMED -> "a call that runs this unconfined coroutine on its own thread: blocking that thread would "
					+ "stop the holder. Call a suspending function instead. If the holder does not wait for this "
					+ "coroutine, you can also make the call in withContext(Dispatchers.IO)";
		});
	}

	/** Returns the rejection for the caller that is chosen to break a deadlock. */
	Rejected deadlock(LockRequest request, String callers) {
		return new Rejected(() -> new LockDeadlockException(lock(request) + " not acquired because of a deadlock: "
				+ callers + ". This call fails so that the others can continue. Acquire these locks in the same order "
				+ "everywhere, or together"));
	}

	/** Returns the rejection for the caller that is chosen to free a connection. */
	Rejected poolDeadlock(LockRequest request, HeldPool pool) {
		return new Rejected(() -> new LockDeadlockException(lock(request) + " not acquired because a database "
				+ "connection pool is deadlocked: the holder waits for a connection, and all " + pool.size()
				+ " connections belong to it or to callers that wait for it. This call is rejected so that its connection is freed. "
				+ PoolDeadlockDetector.REMEDY));
	}

	UnsupportedOperationException unsupported(LockRequest request, String what) {
		return new UnsupportedOperationException("Lock '" + request.name() + "' " + what + ", which the store '"
				+ this.store + "' does not support: use a store that does, such as redis");
	}

	UnsupportedOperationException leaseOutOfRange(LockRequest request, Duration lease, StoreTraits traits) {
		return new UnsupportedOperationException(
				"Lock '" + request.name() + "' has a lease of " + LockMessages.duration(lease) + ", but the store '"
						+ this.store + "' grants leases " + range(traits) + ": set its lease-time accordingly");
	}

	private static String range(StoreTraits traits) {
		boolean limited = traits.maxLease().compareTo(StoreTraits.UNLIMITED) < 0;
		return "of at least " + LockMessages.duration(traits.minLease())
				+ (limited ? " and at most " + LockMessages.duration(traits.maxLease()) : "");
	}

	/** Returns the exception for an extension beyond the store's maximum lease time. */
	IllegalArgumentException leaseTooLong(Duration lease, Duration longest) {
		return new IllegalArgumentException("'leaseTime' must be at most " + LockMessages.duration(longest)
				+ ", the maximum lease time of the store '" + this.store + "', but was "
				+ LockMessages.duration(lease));
	}

	/** Returns the rejection if the registry is closed. */
	Rejected closed() {
		return new Rejected(() -> new LockShutdownException("The lock registry is closed"));
	}

	/** Returns the failure for a command that timed out. */
	LockStoreException noResponse() {
		return LockStoreException.retryable(
				"The store '" + this.store + "' did not answer within " + LockMessages.duration(this.timeout) + load());
	}

	/** Returns the failure of an attempt that could not be sent in time. */
	LockStoreException overloaded() {
		return LockStoreException
			.retryable("The store '" + this.store + "' is overloaded: it responds more slowly than "
					+ "locks are requested, so the request was not sent" + load());
	}

	private String load() {
		// A mock returns null.
		String state = Objects.requireNonNullElse(this.load.get(), "");
		return state.isEmpty() ? "" : "; " + state;
	}

	/** Returns the description of a lock for use in a sentence. */
	String describe(String name, LockKey key) {
		return this.keys.describe(name, key);
	}

	private String lock(LockRequest request) {
		return "Lock " + describe(request.name(), request.key());
	}

	/**
	 * Names the holder in a logged stack trace. The exception message must not name it,
	 * because frameworks such as MCP servers send it to remote clients.
	 */
	static final class HeldBy extends Exception {

		private static final long serialVersionUID = 1L;

		HeldBy(String holder) {
			super(holder, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
		}

	}

}
