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
package dev.distributedlock.transaction;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.LeaseThreads;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.reactive.ReactiveLockContext;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.support.ResourceHolderSupport;

/**
 * Releases the locks that a reactive transaction keeps, when the transaction ends.
 */
/*-
 * If a subscriber cancels while this transaction is suspended, Spring rolls back both
 * transactions at the same time, in one context. It then does not find this synchronization, and
 * never calls it again. So once it has been suspended, it watches for the two remaining signs of the
 * end: its resources have been cleared, or nothing refers to the context any more.
 */
final class ReactiveKeptLocks implements TransactionSynchronization, Ordered {

	private static final Duration WATCH_PERIOD = Duration.ofSeconds(1);

	private final KeptLocks locks;

	private final WeakReference<TransactionContext> reachable;

	private final List<ResourceHolderSupport> resources;

	/** Cancels the next check; {@code null} until the transaction is watched. */
	private volatile @Nullable Runnable stopWatching;

	private final Runnable ended;

	/**
	 * Creates the synchronization.
	 * @param ended runs when the transaction has ended
	 */
	ReactiveKeptLocks(KeptLocks locks, TransactionContext context, Runnable ended) {
		this.reachable = new WeakReference<>(context);
		this.resources = context.getResources()
			.values()
			.stream()
			.filter(ResourceHolderSupport.class::isInstance)
			.map(ResourceHolderSupport.class::cast)
			.toList();
		this.locks = locks;
		this.ended = ended;
	}

	KeptLocks locks() {
		return this.locks;
	}

	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

	/** The other transaction is committed independently. */
	@Override
	public Mono<Void> suspend() {
		return Mono.fromRunnable(() -> {
			this.locks.setSuspended(true);
			this.locks.committedMeanwhile();
			if (this.stopWatching == null) {
				// R2dbcTransactionManager resets this flag without setting it.
				this.resources.forEach((resource) -> resource.setSynchronizedWithTransaction(true));
				watch();
			}
		});
	}

	private void watch() {
		LockLease any = this.locks.first();
		this.stopWatching = (any == null || this.locks.isOver()) ? null
				: LeaseThreads.of(any).schedule(WATCH_PERIOD, () -> {
					if (hasEnded()) {
						var ignored = release(STATUS_ROLLED_BACK);
					}
					else {
						watch();
					}
				});
	}

	private boolean hasEnded() {
		return this.reachable.get() == null || (!this.resources.isEmpty()
				&& this.resources.stream().noneMatch(ResourceHolderSupport::isSynchronizedWithTransaction));
	}

	@Override
	public Mono<Void> resume() {
		return Mono.fromRunnable(() -> this.locks.setSuspended(false));
	}

	@Override
	public Mono<Void> beforeCommit(boolean readOnly) {
		return Mono.deferContextual(
				(context) -> Mono.fromRunnable(() -> this.locks.check(ReactiveLockContext.leases(context))));
	}

	@Override
	public Mono<Void> afterCompletion(int status) {
		return Mono.fromCompletionStage(() -> release(status));
	}

	private CompletionStage<Void> release(int status) {
		this.ended.run();
		Objects.requireNonNullElse(this.stopWatching, Timeline.NO_TASK).run();
		return this.locks.releaseAsync(status == STATUS_ROLLED_BACK);
	}

}
