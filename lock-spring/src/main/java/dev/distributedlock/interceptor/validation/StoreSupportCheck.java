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
package dev.distributedlock.interceptor.validation;

import java.util.Arrays;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.call.RowLocks;
import dev.distributedlock.interceptor.call.TransactionLocking;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.PropertyResolver;

/**
 * Rejects locks that require features which the store does not support, or a store that
 * the application does not have. Without this check, the first call would fail.
 */
final class StoreSupportCheck implements StartupCheck {

	private final LockedMethodSource operations;

	private final ObjectProvider<LockRegistry> registry;

	private final ObjectProvider<TransactionLocking> transactions;

	private final ConfigurableListableBeanFactory beans;

	private final PropertyResolver properties;

	StoreSupportCheck(LockedMethodSource operations, ObjectProvider<LockRegistry> registry,
			ObjectProvider<TransactionLocking> transactions, ConfigurableListableBeanFactory beans,
			PropertyResolver properties) {
		this.operations = operations;
		this.registry = registry;
		this.transactions = transactions;
		this.beans = beans;
		this.properties = properties;
	}

	@Override
	public void check(DeclarationErrors mistakes) {
		// Nearly every store supports plain locks, so a lazy registry is not created just
		// to check them.
		String[] registries = this.beans.getBeanNamesForType(LockRegistry.class, true,
				/* allowEagerInit= */ false);
		boolean created = Arrays.stream(registries).anyMatch(this.beans::containsSingleton);
		mistakes.collect(this.operations.locks().filter((lock) -> created || hasNoStore() || !isPlain(lock)),
				this::check);
	}

	private void check(DeclaredLock lock) {
		if (lock.inTransaction()) {
			requireTransactions(lock);
			return;
		}
		LockRegistry granting = this.registry.getIfAvailable();
		if (granting == null) {
			if (hasNoStore()) {
				throw lock.declaration()
					.invalid("the lock '" + lock.definition().name() + "'",
							"has a lease, but 'distributed-lock.store' is 'none'", "Set that property to a store"
									+ (lock.declaration().isJob() ? "." : ", or add inTransaction = true."));
			}
			return;
		}
		try {
			granting.requireSupport(lock.request(LockKey.of(lock.definition().name())));
		}
		catch (UnsupportedOperationException ex) {
			throw unsupported(lock, ex);
		}
		catch (IllegalArgumentException ex) {
			// The durations contradict each other, which LockTimesCheck reports.
		}
	}

	private void requireTransactions(DeclaredLock lock) {
		RowLocks rows = this.beans.getBeanProvider(RowLocks.class).getIfAvailable(() -> RowLocks.NONE);
		if (!rows.replaces(lock) && this.transactions.getIfAvailable() == null) {
			throw lock.declaration()
				.invalid(lock.kind(), "needs a relational database and the JDBC store module",
						"Add a dependency on dev.distributedlock:lock-store-jdbc, and define a DataSource.");
		}
	}

	private boolean hasNoStore() {
		return this.properties.getProperty("distributed-lock.store", "").trim().equalsIgnoreCase("none");
	}

	private static boolean isPlain(DeclaredLock lock) {
		return !lock.fair() && lock.maxHolders() == 1 && !lock.inTransaction();
	}

	private static InvalidLockDeclarationException unsupported(DeclaredLock lock, UnsupportedOperationException cause) {
		return lock.declaration()
			.invalid(isPlain(lock) ? "the lock '" + lock.definition().name() + "'" : lock.kind(),
					"is not supported: " + cause.getMessage(),
					"Choose a store that supports it in " + "'distributed-lock.store', or "
							+ (isPlain(lock) ? "change its durations." : "remove the attribute."));
	}

}
