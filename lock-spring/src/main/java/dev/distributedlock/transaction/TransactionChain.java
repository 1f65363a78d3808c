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

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.CallTransaction;

import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;

/**
 * The locks of a reactive transaction and of those that it has suspended. A call may have
 * a turn under any of them, as it may on a thread.
 */
final class TransactionChain implements CallTransaction {

	private final List<KeptLocks> transactions = new CopyOnWriteArrayList<>();

	/**
	 * Returns the locks that the running transaction keeps, and registers their release
	 * if necessary. Parallel calls get the same instance.
	 * @param callbacks the synchronizations of the transaction
	 */
	synchronized KeptLocks ofCurrentTransaction(TransactionContext context, Set<TransactionSynchronization> callbacks,
			LossCheck losses) {
		// The manager would copy and sort the synchronizations for each call.
		for (TransactionSynchronization known : callbacks) {
			if (known instanceof ReactiveKeptLocks kept) {
				return kept.locks();
			}
		}
		KeptLocks locks = new KeptLocks(losses, context.getCurrentTransactionName(), this);
		callbacks.add(new ReactiveKeptLocks(locks, context, () -> this.transactions.remove(locks)));
		this.transactions.add(locks);
		return locks;
	}

	@Override
	public List<LockLease> leasesOf(LockKey key) {
		return this.transactions.stream().flatMap((locks) -> locks.leases(key).stream()).toList();
	}

	@Override
	public List<LockLease> leases() {
		return this.transactions.stream().flatMap((locks) -> locks.leases().stream()).toList();
	}

}
