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
package dev.distributedlock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A granted lock. It is held until the lease is closed or lost.
 * <p>
 * <strong>Guarantee.</strong> While {@link #isValid()} is {@code true}, no other lease of
 * the same key is valid on any instance, provided that the store keeps its data and that
 * clock rates differ by no more than 1&nbsp;%. Validity is measured on this process's
 * monotonic clock from a moment before the store granted or renewed the lease, so the
 * lease expires locally before it expires in the store. The leases of a
 * {@linkplain LockRequest#shared() shared} lock or a {@linkplain LockRequest#permits(int)
 * semaphore} are valid together, up to the number of holders that the requests allow.
 * <p>
 * <strong>Not guaranteed.</strong> A thread can be paused (garbage collection, a stopped
 * process, a slow disk) after it called {@code isValid()} and before its next write takes
 * effect. No lock service can prevent that. Where such a write would do harm, pass the
 * {@link #token() fencing token} to the resource and let it reject smaller tokens.
 * <p>
 * Leases are thread-safe. A lease from {@link LockRegistry#acquire} belongs to the thread
 * that acquired it: that thread holds the lock re-entrantly, and the lease is renewed
 * only while the thread is alive. Call {@link #detach()} before passing such a lease to
 * another thread that works under it and closes it.
 * <p>
 * This interface can be mocked in tests, but is not intended to be decorated. A
 * {@link LockRegistry} that delegates to another one must return its leases unchanged,
 * because re-entrant acquisition, asynchronous methods and minimum hold times depend on
 * the original object. To observe leases, use a {@link LockListener}.
 */
public interface LockLease extends AutoCloseable {

	/**
	 * Returns the identity of the lock.
	 * @return the key
	 */
	LockKey key();

	/**
	 * Returns the name of the lock.
	 * @return the name, as in the request
	 */
	String name();

	/**
	 * Returns the fencing token. It is larger than that of every earlier grant of this
	 * key. Some stores rely on their clock to keep this guarantee after they have lost
	 * data; see the guide of the store. All nested acquisitions of one grant have the
	 * same token.
	 * @return the token
	 */
	long token();

	/**
	 * Returns whether this lease is still held. Checks the clock, not the store.
	 * @return {@code false} once closed, lost or expired
	 */
	boolean isValid();

	/**
	 * Checks that this lease is still held.
	 * @throws LockLostException if it was lost
	 * @throws IllegalStateException if it was closed
	 */
	void ensureValid();

	/**
	 * Returns how long this lease stays valid without further confirmation by the store.
	 * This is less than the lease time if the store ties locks to a session, which covers
	 * only part of a lease at a time.
	 * @return the time, zero if the lease is not valid
	 */
	Duration remaining();

	/**
	 * Extends this lease so that it stays valid for at least the given time, with one
	 * round trip to the store. A lease is never shortened.
	 * @param leaseTime the minimum time from now
	 * @throws IllegalArgumentException if the store does not support leases of that
	 * length
	 * @throws LockLostException if the lease was lost
	 * @throws LockStoreException if the store did not respond; the lease is either
	 * unchanged or extended
	 * @throws IllegalStateException if it was closed
	 */
	void extend(Duration leaseTime);

	/**
	 * Registers a listener for the loss of this lease. A lease is lost when it expires
	 * without a successful renewal, when the store reports that this holder no longer
	 * holds the lock, or when the registry is closed before the holder has finished. The
	 * listener is called once, on a separate thread, so it may block. It is called
	 * immediately if the lease is already lost, and never after {@link #close()}.
	 * @param listener the listener
	 */
	void onLost(Consumer<LockLostEvent> listener);

	/**
	 * Detaches this lease from the thread that acquired it. The thread no longer holds
	 * the lock re-entrantly, and the lease is renewed until any thread closes it.
	 *
	 * <pre>{@code
	 * LockLease lease = locks.acquire(request).detach();
	 * executor.execute(() -> {
	 *     try (lease) {
	 *         ...
	 *     }
	 * });
	 * }</pre>
	 *
	 * Without this call, the acquiring thread still counts as the holder when it moves on
	 * to its next task. If it acquires the same key again, that acquisition is nested and
	 * runs in parallel with the work of the other thread, with the same token. The
	 * registry cannot detect this, but it does detect that another thread closes the
	 * lease, and logs a warning once per lock.
	 * @return this lease
	 */
	default LockLease detach() {
		return this;
	}

	/**
	 * Keeps the lock held for at least the given time from now, even if this lease is
	 * closed earlier. Blocks for one round trip if the remaining lease is shorter.
	 * @param time the minimum time
	 * @throws IllegalArgumentException if it exceeds the maximum lease time; nothing
	 * changes
	 * @throws LockLostException if the lock is no longer held
	 * @throws LockStoreException if the store did not confirm the time. Later renewals
	 * request it again; if this lease is closed before one succeeds, the lock is held
	 * only for the rest of its lease
	 * @see LockRequest#holdAtLeast(Duration)
	 */
	default void holdAtLeast(Duration time) {
		extend(time);
	}

	/**
	 * Releases the lock, or ends this nested acquisition of it. Further calls have no
	 * effect. An interrupt does not stop the release and the interrupt flag is preserved.
	 * If the store cannot be reached, the release is retried in the background until the
	 * lease expires.
	 * @throws LockLostException if the lease was already lost: the work done under it may
	 * have run in parallel with that of another holder
	 */
	@Override
	void close();

	/**
	 * Closes this lease as {@link #close()} does, without blocking a thread.
	 * @return a stage that completes when {@code close()} would have returned, or
	 * exceptionally with what it would have thrown; dependent actions may block
	 */
	default CompletionStage<Void> closeAsync() {
		try {
			close();
			return CompletableFuture.completedFuture(null);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

}
