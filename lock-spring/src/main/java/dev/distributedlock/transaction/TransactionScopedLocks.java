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

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The locks that the database holds for one transaction.
 */
// A synchronization is suspended and discarded together with its transaction.
final class TransactionScopedLocks implements TransactionSynchronization {

	private final Set<LockKey> keys = new HashSet<>();

	private TransactionScopedLocks() {
	}

	static TransactionScopedLocks ofCurrentTransaction() {
		TransactionScopedLocks locks = TransactionSynchronizationManager.getSynchronizations()
			.stream()
			.filter(TransactionScopedLocks.class::isInstance)
			.map(TransactionScopedLocks.class::cast)
			.findFirst()
			.orElseGet(TransactionScopedLocks::new);
		TransactionSynchronizationManager.registerSynchronization(locks);
		return locks;
	}

	/**
	 * Records acquired locks.
	 * @return those that are new, so that earlier reads were not protected by them
	 */
	List<LockRequest> add(List<LockRequest> requests) {
		List<LockRequest> added = new ArrayList<>();
		for (LockRequest request : requests) {
			if (this.keys.add(request.key())) {
				added.add(request);
			}
		}
		return added;
	}

	boolean areHeld() {
		return !this.keys.isEmpty();
	}

	@Override
	public void afterCompletion(int status) {
		this.keys.clear();
	}

}
