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
package dev.distributedlock.test;

import java.util.List;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Revokes locks while the application holds them.
 */
final class Evictions {

	private static final Logger logger = LoggerFactory.getLogger(Evictions.class);

	private final TestLockStore store;

	private final LockHistory history;

	Evictions(TestLockStore store, LockHistory history) {
		this.store = store;
		this.history = history;
	}

	void evict(LockKey key) {
		List<LockLease> held = this.history.leases().stream().filter((lease) -> lease.key().equals(key)).toList();
		if (held.isEmpty()) {
			throw new IllegalStateException(
					"The application does not hold '" + key.value() + "', so it cannot be revoked; it holds "
							+ this.history.uses().stream().filter(LockUse::isHeld).toList());
		}
		held.forEach(this::takeAway);
	}

	/**
	 * Releases the locks that the current thread, or a thread that has ended, has not
	 * released.
	 */
	void evictForgotten() {
		for (LockLease lease : this.history.forgotten()) {
			logger.warn("Lock '{}' was not released by the test and is being revoked", lease.key().value());
			takeAway(lease);
			try {
				lease.detach().close();
			}
			catch (DistributedLockException ex) {
				logger.debug("Lock '{}' was released", lease.key(), ex);
			}
		}
	}

	private void takeAway(LockLease lease) {
		this.store.evict(lease.key(), lease.token());
		try {
			// Queries the store and therefore detects the loss immediately.
			lease.extend(LockOptions.MIN_LEASE);
		}
		catch (LockLostException | IllegalStateException ex) {
			logger.debug("Lock '{}' was revoked", lease.key(), ex);
		}
	}

}
