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

import java.util.Objects;

import dev.distributedlock.reactive.ReactiveLockContext;
import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * Releases the locks that a reactive transaction keeps, when the transaction ends.
 */
final class ReactiveKeptLocks implements TransactionSynchronization, Ordered {

	private final KeptLocks locks;

	private ReactiveKeptLocks(KeptLocks locks) {
		this.locks = locks;
	}

	/**
	 * Returns the locks that a transaction keeps, and registers their release if
	 * necessary.
	 */
	static KeptLocks of(TransactionContext context, LossCheck losses) {
		// The manager would copy and sort the synchronizations for each call.
		for (TransactionSynchronization known : Objects.requireNonNull(context.getSynchronizations())) {
			if (known instanceof ReactiveKeptLocks kept) {
				return kept.locks;
			}
		}
		TransactionSynchronizationManager transaction = new TransactionSynchronizationManager(context);
		KeptLocks locks = new KeptLocks(losses, transaction.getCurrentTransactionName());
		transaction.registerSynchronization(new ReactiveKeptLocks(locks));
		return locks;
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
		});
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
		return Mono.fromCompletionStage(() -> this.locks.releaseAsync(status == STATUS_ROLLED_BACK));
	}

}
