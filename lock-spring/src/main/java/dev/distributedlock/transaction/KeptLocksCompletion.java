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

import dev.distributedlock.LockContext;
import dev.distributedlock.internal.call.CallTransaction;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Releases the locks that a thread-bound transaction keeps, when the transaction ends.
 */
// Spring removes the synchronizations from the thread while a transaction is suspended.
// The locks therefore belong to the transaction that was active when they were acquired.
final class KeptLocksCompletion implements TransactionSynchronization {

	// Spring copies and sorts the synchronizations for each lookup, and a transaction may
	// register one for each of its calls, for example for an event.
	private static final ThreadLocal<KeptLocksCompletion> CURRENT = new ThreadLocal<>();

	private final KeptLocks locks;

	// Accessed only by the thread that completes the transaction.
	private boolean handedOn;

	private KeptLocksCompletion(KeptLocks locks) {
		this.locks = locks;
	}

	/** Returns the locks that the current transaction keeps. */
	static KeptLocks ofCurrentTransaction(LossCheck losses) {
		KeptLocksCompletion current = CURRENT.get();
		if (current != null && !current.locks.isOver()) {
			// Has no effect, unless the synchronizations were cleared without completion.
			TransactionSynchronizationManager.registerSynchronization(current);
			return current.locks;
		}
		for (TransactionSynchronization known : TransactionSynchronizationManager.getSynchronizations()) {
			if (known instanceof KeptLocksCompletion completion) {
				return completion.locks;
			}
		}
		KeptLocks locks = new KeptLocks(losses, TransactionSynchronizationManager.getCurrentTransactionName(),
				CallTransaction.NONE);
		KeptLocksCompletion completion = new KeptLocksCompletion(locks);
		TransactionSynchronizationManager.registerSynchronization(completion);
		CURRENT.set(completion);
		return locks;
	}

	@Override
	public void suspend() {
		this.locks.setSuspended(true);
		leaveThread();
	}

	@Override
	public void resume() {
		this.locks.setSuspended(false);
		if (!this.handedOn) {
			CURRENT.set(this);
		}
	}

	private void leaveThread() {
		if (CURRENT.get() == this) {
			CURRENT.remove();
		}
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		this.locks.check(LockContext.leases());
	}

	/**
	 * Defers the release to a synchronization that is registered last. Others with the
	 * same order that were registered in the meantime, such as transactional event
	 * listeners, must still run under the lock.
	 */
	@Override
	public void beforeCompletion() {
		leaveThread();
		TransactionSynchronizationManager.registerSynchronization(new Last(this.locks));
		this.handedOn = true;
	}

	@Override
	public void afterCompletion(int status) {
		leaveThread();
		if (!this.handedOn) {
			this.locks.release(status == STATUS_ROLLED_BACK);
		}
	}

	private static final class Last implements TransactionSynchronization {

		private final KeptLocks locks;

		Last(KeptLocks locks) {
			this.locks = locks;
		}

		@Override
		public void afterCompletion(int status) {
			this.locks.release(status == STATUS_ROLLED_BACK);
		}

	}

}
