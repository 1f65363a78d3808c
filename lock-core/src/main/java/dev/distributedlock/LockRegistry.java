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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.internal.call.DecoratedRegistry;
import dev.distributedlock.internal.call.LockSequence;

/**
 * Grants distributed locks.
 * <p>
 * Acquisition is re-entrant within a call context: a thread that already holds a key gets
 * a nested lease with the same token, without a request to the store. The store is
 * contacted only if the current lease is not renewed and the nested request asks for more
 * time than remains. The lock is released when the last lease of the grant is closed.
 * <p>
 * <strong>Mutual exclusion.</strong> Calls from different contexts exclude each other.
 * Nested calls under one outer lock share its grant and do not exclude each other, even
 * if they run in parallel on threads that the lease was
 * {@linkplain LockContext#attach(LockLease) attached} to. A lease from {@code acquire}
 * makes its thread the call context until it is closed. If another thread is to work
 * under the lease and close it, {@linkplain LockLease#detach() detach} it first.
 * {@code acquireAsync} ignores what its thread has acquired and re-enters only attached
 * leases.
 * <p>
 * <strong>After a loss.</strong> Once an annotated method or a {@link LockOperations}
 * call has lost a lock, nested acquisitions of that lock fail with a
 * {@link LockLostException} whose {@link LockLostException#workMayHaveTakenEffect()} is
 * {@code false}, because their body did not run. A lost lease that was acquired manually
 * does not prevent a new acquisition, since it may have been forgotten; this is logged
 * once if the lease is not closed soon.
 * <p>
 * Threads of one instance that request the same key wait in one queue, first come, first
 * served, and only the first of them contacts the store. The order between instances is
 * undefined.
 * <p>
 * A call context is a thread, not a coroutine or an event loop. A thread that has
 * acquired a lease must not do unrelated work before the lease is closed. Do not hold a
 * lease across a suspension point of a Kotlin coroutine (use {@code withLock} from the
 * artifact {@code lock-kotlin}) or in a reactive chain (use {@link #acquireAsync}).
 * Otherwise, unrelated tasks that run on that thread are treated as the holder. Waiting
 * for a future can also run such tasks, on a thread of a
 * {@link java.util.concurrent.ForkJoinPool}: use {@link LockContext#join} there.
 * <p>
 * <strong>Decorators.</strong> A registry may delegate to another one. It must do so on
 * the calling thread, and return the leases unchanged. A call with several locks keeps
 * its limits and its deadline, but passes each lock through the decorator separately,
 * which takes one round trip for each. In Spring, decorate the bean in a
 * {@code BeanPostProcessor}. The decorator must also implement {@link LockMonitor}, as
 * the proxy of a {@code ProxyFactory} does.
 * <p>
 * A lock is released when its caller closes the lease, whether or not a transaction is
 * active. Code that acquires a lock in a transaction must close the lease after the
 * transaction has completed, or use {@link LockOperations}. A transaction that is about
 * to commit on a thread whose {@link LockContext} contains a lost lease is rolled back,
 * unless that lease was acquired manually and lost before the transaction began.
 *
 * <pre>{@code
 * try (LockLease lease = locks.acquire(LockRequest.of("orders", order.id()))) {
 *     ...
 * }
 * }</pre>
 */
public interface LockRegistry {

	/**
	 * Acquires a lock, waiting up to the wait time.
	 * @param request what to lock
	 * @return the lease, to be closed by the caller
	 * @throws LockBusyException if another holder kept the lock for the whole wait time
	 * @throws LockInterruptedException if the thread was interrupted before or while
	 * waiting; its interrupt flag stays set and no lock is left behind
	 * @throws LockStoreException if the store failed or did not respond in time; nothing
	 * stays locked for longer than the lease time
	 * @throws LockShutdownException if the registry is closed, or is closed while waiting
	 * @throws LockDeadlockException if the caller holds a shared lock and requests it
	 * exclusively or with fewer holders, or if it was chosen to break a deadlock
	 * @throws LockLostException if an enclosing annotated method or
	 * {@link LockOperations} call has lost this lock
	 * @throws UnsupportedOperationException if the store does not support the request
	 * @throws IllegalArgumentException if the durations of the request, some of which may
	 * be configured, contradict each other
	 */
	LockLease acquire(LockRequest request);

	/**
	 * Acquires a lock, waiting up to the wait time, and returns an empty result if
	 * another holder keeps it.
	 * @param request what to lock
	 * @return the lease, or empty if another holder kept the lock for the whole wait time
	 * @throws LockInterruptedException as for {@link #acquire}
	 * @throws LockStoreException as for {@link #acquire}
	 * @throws LockShutdownException as for {@link #acquire}
	 * @throws LockDeadlockException as for {@link #acquire}
	 * @throws LockLostException as for {@link #acquire}
	 */
	Optional<LockLease> tryAcquire(LockRequest request);

	/**
	 * Acquires a lock without blocking a thread. Canceling the returned future ends the
	 * wait; a grant that arrives after that is released.
	 * <p>
	 * The lease is not bound to a thread: it is renewed until it is closed, and it does
	 * not belong to any thread's {@link LockContext} unless
	 * {@linkplain LockContext#attach(LockLease) attached}. The call also waits for a lock
	 * that the calling thread itself holds, unless that lease was attached to the thread.
	 * <p>
	 * Actions that depend on the stage may block. If the outcome is not known
	 * immediately, they run on one of the library's threads. On Java 24 and later, each
	 * runs on its own virtual thread. On earlier versions, up to 128 run at a time and
	 * further ones are queued, while their locks are held and renewed. Threads are added,
	 * at most 20 per second, for as long as the queue makes no progress, so actions may
	 * wait for each other.
	 * @param request what to lock
	 * @return a stage that completes with the lease, or with the exceptions of
	 * {@link #acquire}
	 */
	CompletionStage<LockLease> acquireAsync(LockRequest request);

	/**
	 * Acquires a lock with an upper limit for the configured wait time.
	 * @param request what to lock
	 * @param waitLimit the upper limit for the wait time; zero tries once
	 * @return the lease, as for {@link #acquire(LockRequest)}
	 */
	default LockLease acquire(LockRequest request, Duration waitLimit) {
		return DecoratedRegistry.within(waitLimit,
				() -> acquire(request.withOptions(request.options().withWaitLimit(waitLimit))));
	}

	/**
	 * Acquires a lock as {@link #acquire(LockRequest, Duration)} does, without blocking a
	 * thread.
	 * @param request what to lock
	 * @param waitLimit the upper limit for the wait time; zero tries once
	 * @return a stage, as for {@link #acquireAsync(LockRequest)}
	 */
	default CompletionStage<LockLease> acquireAsync(LockRequest request, Duration waitLimit) {
		return DecoratedRegistry.within(waitLimit,
				() -> acquireAsync(request.withOptions(request.options().withWaitLimit(waitLimit))));
	}

	/**
	 * Acquires several locks, all or none. The call waits for locks in the same global
	 * order for all callers, regardless of the order of the requests, so that callers
	 * cannot deadlock. A key that is requested more than once is acquired once. All wait
	 * times count from the start of the call, so the call waits no longer than the
	 * longest of them.
	 * <p>
	 * Attempts for uncontended locks are sent to the store in one batch. If one lock is
	 * busy, those after it are released before the call waits, and listeners are not
	 * notified of them. A caller that does not wait may find such a lock busy in the
	 * meantime.
	 *
	 * <pre>{@code
	 * try (LockLeases leases = locks.acquireAll(List.of(LockRequest.of("accounts", from), LockRequest.of("accounts", to)))) {
	 *     ...
	 * }
	 * }</pre>
	 * @param requests what to lock, at least one
	 * @return the leases, to be closed by the caller
	 * @throws DistributedLockException as for {@link #acquire(LockRequest)}, for the
	 * first lock that is not granted; nothing stays locked
	 */
	default LockLeases acquireAll(List<LockRequest> requests) {
		return LockSequence.of(this, requests).acquire();
	}

	/**
	 * Acquires several locks as {@link #acquireAll(List)} does, without blocking a
	 * thread. Each lock is acquired as by {@link #acquireAsync(LockRequest)}. Canceling
	 * the returned future ends the wait; locks that were already granted are released.
	 * @param requests what to lock, at least one
	 * @return a stage that completes with the leases, or with the exceptions of
	 * {@code acquireAll}
	 */
	default CompletionStage<LockLeases> acquireAllAsync(List<LockRequest> requests) {
		return LockSequence.of(this, requests).acquireAsync();
	}

	/**
	 * Checks that the store supports a request, such as a shared or a fair lock. Every
	 * acquisition makes this check; call this method to find out beforehand.
	 * @param request what to lock; its key does not matter
	 * @throws UnsupportedOperationException if it does not; the message names the missing
	 * feature
	 */
	default void requireSupport(LockRequest request) {
	}

}
