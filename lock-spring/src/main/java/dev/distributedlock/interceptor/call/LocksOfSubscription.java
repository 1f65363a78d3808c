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
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.internal.call.LeaseThreads;
import dev.distributedlock.internal.call.LockSequence;
import reactor.core.publisher.Mono;

/**
 * The locks that one subscription has requested, until its work takes them over or the
 * subscriber cancels.
 */
// Reactor silently drops a value if the subscriber cancels after the value is available
// but before it is requested. The lock would then stay held with nobody to release it.
// The state of the Call therefore decides who takes over the locks: the work, or the
// code that releases them unused.
final class LocksOfSubscription {

	private final Call call;

	private final CompletableFuture<LeaseGroup> acquisition;

	/** Requests the locks of a call. */
	LocksOfSubscription(LockSequence sequence, Call call) {
		this.call = call;
		this.acquisition = sequence.acquireFor(call);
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
			return (here && hasNewGrant(held)) ? onOtherThread(held) : Mono.just(held);
		});
		return Mono.fromDirect((locks) -> {
			granted.subscribe(locks);
			subscribing[0] = false;
		});
	}

	/** Returns the leases for locks that the subscriber does not share. */
	List<LockLease> notShared(LeaseGroup held) {
		return held.all().stream().filter((lease) -> !this.call.access(lease.key()).isShared(lease)).toList();
	}

	private boolean hasNewGrant(LeaseGroup held) {
		return held.all().stream().anyMatch((lease) -> this.call.access(lease.key()).isNewGrant(lease));
	}

	private static Mono<LeaseGroup> onOtherThread(LeaseGroup held) {
		return Mono.create((sink) -> {
			try {
				LeaseThreads.of(held.all().get(0)).start(() -> sink.success(held));
			}
			// If no thread can be created, fall back to the current one.
			catch (RuntimeException | Error ex) {
				sink.success(held);
			}
		});
	}

	/**
	 * Releases the unused locks, now or when they are granted, unless the work has taken
	 * them over.
	 * @return whether the work will never begin
	 */
	boolean giveUp() {
		if (!this.call.withdraw()) {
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
