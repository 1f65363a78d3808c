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
import java.util.Set;
import java.util.WeakHashMap;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.internal.call.LockLosses;

/**
 * Rejects the commit of a transaction that has lost a lock.
 */
public final class LossCheck {

	/** The leases under which a transaction may have been committed. */
	private final Set<LockLease> written = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	/** Records that a transaction is committed under leases. */
	void committed(Collection<LockLease> leases) {
		this.written.addAll(leases);
	}

	/** Returns whether a transaction may have been committed under one of the leases. */
	boolean hasCommitted(Collection<LockLease> leases) {
		return leases.stream().anyMatch(this.written::contains);
	}

	/**
	 * Checks all leases under which a transaction runs, and records its commit.
	 * @throws LockLostException if a lease was lost; the manager then rolls back
	 */
	void beforeCommit(Collection<LockLease> leases, String transaction, boolean readOnly) {
		check(leases, leases, transaction);
		if (!readOnly) {
			committed(leases);
		}
	}

	/**
	 * Checks leases before a commit.
	 * @param leases the leases
	 * @param around all leases under which the transaction runs
	 * @param transaction the name of the transaction, for the message
	 * @throws LockLostException if a lease was lost
	 */
	void check(Collection<LockLease> leases, Collection<LockLease> around, String transaction) {
		for (LockLease lease : leases) {
			try {
				LockLosses.ensureNotLost(lease);
			}
			catch (LockLostException ex) {
				String message = "Transaction " + TransactionNames.quoted(transaction)
						+ " is rolled back instead of being committed, so that nothing is written by a stale holder. ";
				throw hasCommitted(around)
						? new LockLostException(message
								+ "An earlier transaction under this lock, or under an enclosing lock, may have been "
								+ "committed. " + ex.getMessage(), ex, lease.name())
						: LockLosses.rolledBack(message + ex.getMessage(), ex);
			}
		}
	}

}
