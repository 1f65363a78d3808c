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
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.internal.call.LeaseHooks;
import org.jspecify.annotations.Nullable;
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

	/** The leases that the subscriber already had for the requested keys. */
	private final List<LockLease> outer;

	private final CompletableFuture<LeaseGroup> acquisition;

	private final AtomicBoolean decided = new AtomicBoolean();

	private volatile @Nullable LeaseGroup taken;

	LocksOfSubscription(List<LockLease> outer, CompletableFuture<LeaseGroup> acquisition) {
		this.outer = outer;
		this.acquisition = acquisition;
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
			return (here && !notReentered(held).isEmpty()) ? onNewThread(held) : Mono.just(held);
		});
		return Mono.fromDirect((locks) -> {
			granted.subscribe(locks);
			subscribing[0] = false;
		});
	}

	/** Returns the leases for locks that the subscriber did not hold, innermost first. */
	List<LockLease> notReentered(LeaseGroup held) {
		Set<Map.Entry<LockKey, Long>> grants = this.outer.stream()
			.map(LocksOfSubscription::grant)
			.collect(Collectors.toSet());
		return held.innermostFirst().stream().filter((lease) -> !grants.contains(grant(lease))).toList();
	}

	private static Map.Entry<LockKey, Long> grant(LockLease lease) {
		return Map.entry(lease.key(), lease.token());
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
	 * @param joining converts them first, for example so that a transaction keeps them
	 * @return the locks, or {@code null} if the subscriber has already canceled
	 */
	@Nullable LeaseGroup take(LeaseGroup held, UnaryOperator<LeaseGroup> joining) {
		if (!this.decided.compareAndSet(false, true)) {
			return null;
		}
		LeaseGroup joined = joining.apply(held);
		this.taken = joined;
		return joined;
	}

	/** Returns whether the subscriber canceled before the work took over the locks. */
	boolean areGivenUp() {
		return this.decided.get() && this.taken == null;
	}

	/** Returns the locks in the form in which they must be released. */
	LeaseGroup current(LeaseGroup held) {
		LeaseGroup joined = this.taken;
		return (joined != null) ? joined : held;
	}

	/**
	 * Releases the unused locks, now or when they are granted. If the work has taken them
	 * over, it holds them until it ends.
	 * @param end completes when the canceled work has ended
	 */
	void giveUp(Mono<Void> end) {
		LeaseGroup inUse = this.taken;
		if (inUse != null) {
			// A transaction that is rolled back now would release its locks while the
			// work still runs.
			List<Runnable> holds = inUse.all().stream().map(LeaseHooks::of).map(LeaseHooks::retain).toList();
			end.doFinally((signal) -> holds.forEach(Runnable::run)).subscribe();
		}
		giveUp();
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
