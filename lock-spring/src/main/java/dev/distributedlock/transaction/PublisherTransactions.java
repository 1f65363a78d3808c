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

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockLease;
import reactor.core.publisher.Mono;

import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * The transactions that the work of a locked publisher has begun, on any thread. They are
 * rolled back if the call has lost a lock. Thread-safe.
 *
 * @see WatchedContext
 */
final class PublisherTransactions implements TransactionSynchronization {

	private final List<LockLease> leases;

	private final LossCheck losses;

	/** Weak, because a stream may begin any number of them. */
	@GuardedBy("this")
	private final Set<TransactionContext> begun = Collections.newSetFromMap(new WeakHashMap<>(2));

	PublisherTransactions(List<LockLease> leases, LossCheck losses) {
		this.leases = leases;
		this.losses = losses;
	}

	synchronized void add(TransactionContext transaction) {
		this.begun.add(transaction);
	}

	synchronized boolean isAnyActive() {
		return this.begun.stream().anyMatch(TransactionContext::isActualTransactionActive);
	}

	/**
	 * Registers the check with a transaction, if that is active and was begun by the
	 * work. Further calls have no effect.
	 */
	synchronized void checkAtCommit(TransactionContext transaction) {
		Set<TransactionSynchronization> callbacks = transaction.getSynchronizations();
		if (callbacks != null && transaction.isActualTransactionActive() && this.begun.contains(transaction)) {
			callbacks.add(this);
		}
	}

	@Override
	public Mono<Void> beforeCommit(boolean readOnly) {
		return TransactionSynchronizationManager.forCurrentTransaction()
			.flatMap((transaction) -> Mono.fromRunnable(() -> this.losses.beforeCommit(this.leases,
					Objects.requireNonNullElse(transaction.getCurrentTransactionName(), ""), readOnly)));
	}

}
