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
package dev.distributedlock.support;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.internal.call.LockSequence;

/**
 * Adapts one lock of a {@link LockRegistry} to {@link Lock}, for code that requires that
 * interface. It is re-entrant and belongs to the thread that has locked it. Thread-safe.
 * Instances for the same lock of the same registry are interchangeable: a thread may lock
 * one of them and unlock another.
 * <p>
 * A {@code Lock} cannot report that it was lost and has no fencing token, so prefer
 * {@link LockLease}s in your own code. {@link #unlock()} reports a loss only after the
 * work is done, when a rollback is the only remedy left. A thread that has lost this lock
 * cannot lock it again until it has unlocked it: the attempt also fails with a
 * {@link LockLostException}.
 */
public final class LockAdapter implements Lock {

	private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	// Entries are removed on unlock, so that pooled threads retain nothing.
	private static final ThreadLocal<Map<Locked, Deque<LockLease>>> LEASES = ThreadLocal.withInitial(HashMap::new);

	private final LockRegistry registry;

	private final LockRequest request;

	private final Locked locked;

	/**
	 * Creates an adapter.
	 * @param registry grants the lock
	 * @param request what to lock; its wait time is ignored, since each method defines
	 * its own. A wait time that is configured for the lock's name can only shorten that
	 * of {@link #tryLock(long, TimeUnit)}
	 */
	public LockAdapter(LockRegistry registry, LockRequest request) {
		this.registry = Objects.requireNonNull(registry, "'registry' must not be null");
		this.request = Objects.requireNonNull(request, "'request' must not be null");
		this.locked = new Locked(registry, request.key(), request.maxHolders());
	}

	/**
	 * {@inheritDoc} Waits indefinitely, even while the store does not respond. Fails
	 * immediately only if a store failure requires operator action.
	 * @throws LockShutdownException if the registry is closed, or is closed while waiting
	 */
	@Override
	public void lock() {
		boolean interrupted = false;
		try {
			while (true) {
				try {
					lockInterruptibly();
					return;
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** {@inheritDoc} Waits as {@link #lock()} does. */
	@Override
	public void lockInterruptibly() throws InterruptedException {
		// A wait time that is configured for the name ends an attempt early.
		while (!tryLockWithoutTimeout()) {
			LockSupport.parkNanos(this, PAUSE_NANOS);
		}
	}

	private boolean tryLockWithoutTimeout() throws InterruptedException {
		try {
			return tryLock(FOREVER);
		}
		catch (LockStoreException ex) {
			if (ex.isRetryable()) {
				return false;
			}
			throw ex;
		}
	}

	/**
	 * {@inheritDoc}
	 * @throws LockStoreException if the store failed or did not respond
	 */
	@Override
	public boolean tryLock() {
		boolean interrupted = Thread.interrupted();
		try {
			return tryLock(Duration.ZERO);
		}
		catch (InterruptedException ex) {
			interrupted = true;
			return false;
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/**
	 * {@inheritDoc}
	 * @throws LockStoreException if the store failed or did not respond
	 */
	@Override
	public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
		return tryLock(Duration.ofNanos(Math.max(0, unit.toNanos(time))));
	}

	private boolean tryLock(Duration waitTime) throws InterruptedException {
		if (Thread.interrupted()) {
			// The registry does not check this if the thread already holds the lock.
			throw new InterruptedException();
		}
		LockLease outer = held().peekLast();
		if (outer != null) {
			// The registry would grant the lock again, and the outer caller would not
			// notice that it was free in between.
			outer.ensureValid();
		}
		try {
			LockLease lease = this.registry.acquire(this.request.waitTime(waitTime), waitTime);
			if (lease == null) {
				throw LockSequence.nullFromRegistry(this.request);
			}
			// The lock may also have been lost since the check above.
			if (outer != null) {
				ensureValid(outer, lease);
			}
			add(lease);
			return true;
		}
		catch (LockBusyException ex) {
			if (outer != null) {
				// After "false", a caller would not know that it still has to unlock.
				outer.ensureValid();
			}
			return false;
		}
		catch (LockInterruptedException ex) {
			Thread.interrupted();
			InterruptedException interruption = new InterruptedException(ex.getMessage());
			interruption.initCause(ex);
			throw interruption;
		}
	}

	private static void ensureValid(LockLease outer, LockLease nested) {
		try {
			outer.ensureValid();
		}
		catch (RuntimeException | Error ex) {
			LeaseEnding.of(nested).releaseUnused();
			throw ex;
		}
	}

	private void add(LockLease lease) {
		try {
			LEASES.get().computeIfAbsent(this.locked, (key) -> new ArrayDeque<>()).add(lease);
		}
		catch (Error ex) {
			// The caller cannot unlock it.
			lease.close();
			throw ex;
		}
	}

	/**
	 * {@inheritDoc}
	 * @throws IllegalMonitorStateException if the current thread does not hold this lock
	 * @throws LockLostException if the lock was lost meanwhile: other callers may have
	 * held it
	 */
	@Override
	public void unlock() {
		Deque<LockLease> leases = held();
		LockLease last = leases.pollLast();
		if (last == null) {
			throw new IllegalMonitorStateException("Thread '" + Thread.currentThread().getName()
					+ "' does not hold the lock '" + this.request.name() + "'");
		}
		if (leases.isEmpty()) {
			LEASES.get().remove(this.locked);
			removeIfEmpty();
		}
		last.close();
	}

	/**
	 * Returns the number of times that the current thread must unlock this lock to
	 * release it.
	 * @return the number, zero if the thread does not hold this lock
	 */
	public int getHoldCount() {
		return held().size();
	}

	private Deque<LockLease> held() {
		Deque<LockLease> leases = LEASES.get().getOrDefault(this.locked, new ArrayDeque<>());
		removeIfEmpty();
		return leases;
	}

	private static void removeIfEmpty() {
		if (LEASES.get().isEmpty()) {
			LEASES.remove();
		}
	}

	/**
	 * Not supported, because stores have no conditions.
	 * @throws UnsupportedOperationException always
	 */
	@Override
	public Condition newCondition() {
		throw new UnsupportedOperationException("A distributed lock does not support conditions");
	}

	/**
	 * Identifies a lock that a thread holds, regardless of which adapter instance it
	 * used.
	 */
	private record Locked(LockRegistry registry, LockKey key, int maxHolders) {

	}

}
