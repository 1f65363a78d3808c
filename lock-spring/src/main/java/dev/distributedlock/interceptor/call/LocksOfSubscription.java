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

import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.LeaseAccess;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.internal.call.LeaseOrigin;
import dev.distributedlock.internal.call.LockSequence;
import reactor.core.publisher.Mono;

import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * The locks that one subscription has requested, until its work takes them over or the
 * subscriber cancels.
 */
// Reactor silently drops a value if the subscriber cancels after the value is available
// but before it is requested. The lock would then stay held with nobody to release it.
// This class therefore decides atomically who takes over the locks: the work, or the code
// that releases them unused.
final class LocksOfSubscription {

	private static final Executor NEW_THREADS = new SimpleAsyncTaskExecutor("distributed-lock-call-");

	private final Map<LockKey, LeaseAccess> access;

	private final CompletableFuture<LeaseGroup> acquisition;

	private final AtomicBoolean decided = new AtomicBoolean();

	/**
	 * Requests locks.
	 * @param access what the subscriber may use instead of a new grant, for each key
	 */
	LocksOfSubscription(LockSequence sequence, Map<LockKey, LeaseAccess> access) {
		this.access = access;
		this.acquisition = sequence.acquireForCall(this::access, Runnable::run);
	}

	private LeaseAccess access(LockKey key) {
		return this.access.getOrDefault(key, LeaseAccess.NONE);
	}

	/**
	 * Returns the locks, for a subscription by the current thread. Canceling the
	 * publisher ends the wait for them.
	 */
	// If the locks are granted before this thread has registered its callback, the
	// callback runs on this thread, which may have a transaction. The method's writes
	// would then join that transaction, but the locks would be released before the
	// commit.
	Mono<LeaseGroup> granted() {
		Thread subscriber = Thread.currentThread();
		boolean[] subscribing = { true };
		Mono<LeaseGroup> granted = Mono.fromFuture(this.acquisition).flatMap((held) -> {
			// Only the subscriber reads the array.
			boolean here = Thread.currentThread() == subscriber && subscribing[0];
			return (here && held.all().stream().anyMatch(this::isNewGrant)) ? onNewThread(held) : Mono.just(held);
		});
		return Mono.fromDirect((locks) -> {
			granted.subscribe(locks);
			subscribing[0] = false;
		});
	}

	private boolean isNewGrant(LockLease lease) {
		return !isShared(lease)
				&& access(lease.key()).kept(lease.key()).stream().noneMatch((kept) -> kept.token() == lease.token());
	}

	/** Returns whether a lease is nested in a running call of the subscriber. */
	private boolean isShared(LockLease lease) {
		return access(lease.key()).usable()
			.stream()
			.anyMatch((outer) -> outer.state() != LeaseOrigin.KEPT && outer.lease().token() == lease.token());
	}

	/** Returns the leases for locks that the subscriber does not share. */
	List<LockLease> notShared(LeaseGroup held) {
		return held.all().stream().filter((lease) -> !isShared(lease)).toList();
	}

	private static Mono<LeaseGroup> onNewThread(LeaseGroup held) {
		return Mono.create((sink) -> {
			try {
				NEW_THREADS.execute(() -> sink.success(held));
			}
			// If no thread can be created, fall back to the current one.
			catch (RuntimeException | Error ex) {
				sink.success(held);
			}
		});
	}

	/**
	 * Takes over the locks.
	 * @return {@code false} if the subscriber has already canceled
	 */
	boolean take() {
		return this.decided.compareAndSet(false, true);
	}

	/**
	 * Releases the unused locks, now or when they are granted, unless the work has taken
	 * them over.
	 * @return whether the work will never begin
	 */
	boolean giveUp() {
		if (!this.decided.compareAndSet(false, true)) {
			return false;
		}
		CompletionStage<LeaseGroup> grant = this.acquisition;
		grant.whenComplete((held, failure) -> {
			if (held != null) {
				held.releaseUnusedAsync(new CancellationException());
			}
		});
		return true;
	}

}
