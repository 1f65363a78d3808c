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

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.CallContext;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Rolls back a transaction that is about to commit if its thread has lost a lock.
 */
// This is a transaction manager listener, because the transaction begins inside
// the lock, where the advice does not see it. The listener runs last before the commit,
// after everything that the commit causes to be flushed. If it throws an exception, the
// manager rolls back the transaction.
//
// A lease that was acquired programmatically and lost before the transaction began does
// not count.
// Earlier, unrelated work on the thread may have forgotten to close it.
//
// A savepoint commits nothing, and its transaction is checked later. A batch with a
// savepoint for each item would otherwise check all of its locks for each of them.
final class CommitCheck implements TransactionExecutionListener {

	private final LossCheck losses;

	private final Map<TransactionExecution, Began> began = Collections.synchronizedMap(new WeakHashMap<>());

	CommitCheck(LossCheck losses) {
		this.losses = losses;
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		List<LockLease> leases = transaction.isNested() ? List.of() : LockContext.leases();
		if (!leases.isEmpty()) {
			this.began.put(transaction, new Began(leases, CallContext.checkedAtCommit()));
		}
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		if (transaction.isNested()) {
			return;
		}
		Began before = this.began.remove(transaction);
		Collection<LockLease> leases = (before != null) ? before.countedOf(LockContext.leases()) : LockContext.leases();
		this.losses.check(leases, leases, transaction.getTransactionName());
		// Determined now, because after-commit callbacks may begin other transactions.
		if (!transaction.isReadOnly()) {
			this.losses.committed(leases);
		}
	}

	/**
	 * The leases of the thread at the beginning of a transaction.
	 *
	 * @param leases all leases
	 * @param counted the leases whose loss prevents the commit
	 */
	private record Began(List<LockLease> leases, List<LockLease> counted) {

		/** Returns the leases whose loss prevents the commit, given the current ones. */
		Collection<LockLease> countedOf(List<LockLease> current) {
			if (current.equals(this.leases)) {
				return this.counted;
			}
			Set<LockLease> all = new LinkedHashSet<>(current);
			this.leases.forEach(all::remove);
			all.addAll(this.counted);
			return all;
		}

	}

}
