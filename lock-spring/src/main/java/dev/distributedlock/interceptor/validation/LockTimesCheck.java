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

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects locks whose durations contradict each other when annotation and configuration
 * are combined, and properties that cannot apply to a transaction-scoped lock. Warns
 * about leases that are too short to be reliable.
 */
final class LockTimesCheck implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(LockTimesCheck.class);

	private static final Duration SHORT = Duration.ofMillis(100);

	private final LockedMethodSource operations;

	private final Supplier<LockSettings> settings;

	LockTimesCheck(LockedMethodSource operations, Supplier<LockSettings> settings) {
		this.operations = operations;
		this.settings = settings;
	}

	@Override
	public void check(DeclarationErrors mistakes) {
		LockSettings settings = this.settings.get();
		mistakes.collect(this.operations.locks(), (lock) -> {
			if (lock.inTransaction()) {
				rejectLeaseProperties(lock, settings);
				rejectKeyLimitOfRow(lock, settings);
			}
			else {
				check(lock, settings);
			}
		});
	}

	private void rejectLeaseProperties(DeclaredLock lock, LockSettings settings) {
		String name = lock.definition().name();
		List<String> properties = lock.leaseProperties(settings);
		if (!properties.isEmpty() && !sharesPropertiesWithLease(name)) {
			throw lock.declaration()
				.invalid("the lock '" + name + "'",
						"is held by a database transaction and has no lease, so " + properties + " cannot apply",
						"Remove these properties. To limit the transaction, use @Transactional(timeout). If they are "
								+ "meant for a lock that code acquires under the same name, set them on its LockRequest.");
		}
	}

	private void rejectKeyLimitOfRow(DeclaredLock lock, LockSettings settings) {
		String name = lock.definition().name();
		if (settings.configured(name).maxKeys() != null
				&& withPropertiesOf(name).allMatch((other) -> other.declaration().annotation().equals("@Idempotent"))) {
			throw lock.declaration()
				.invalid("the lock '" + name + "'",
						"is one row, however many values its key has, so distributed-lock.locks." + name
								+ ".max-keys cannot apply",
						"Remove this property.");
		}
	}

	private boolean sharesPropertiesWithLease(String name) {
		return withPropertiesOf(name).anyMatch((lock) -> !lock.inTransaction());
	}

	private Stream<DeclaredLock> withPropertiesOf(String name) {
		String canonical = LockSettings.canonicalName(name);
		return this.operations.locks()
			.filter((lock) -> LockSettings.canonicalName(lock.definition().name()).equals(canonical));
	}

	private void check(DeclaredLock lock, LockSettings settings) {
		String name = lock.definition().name();
		if (Objects.requireNonNullElse(settings.permits(name), 1) > 1 && this.operations.locks()
			.noneMatch((other) -> other.definition().name().equals(name) && other.maxHolders() > 1
					&& other.maxHolders() != LockRequest.SHARED)) {
			logger.warn(
					"distributed-lock.locks.{}.permits does not apply to {}, which does not declare a semaphore. {}",
					name, lock.definition().location(),
					lock.canBeShared() ? "If it may run concurrently, give its annotation permits = 2 or more"
							: "Remove the property");
		}
		try {
			LockOptions options = settings.resolve(name, lock.definition().options());
			Duration leaseTime = options.leaseTime();
			if (leaseTime != null && leaseTime.compareTo(SHORT) < 0) {
				logger.warn("The lock '{}' of {} has a lease of {} ms. JVM, network or store pauses are often "
						+ "longer than that, and the lock is then lost; use at least one second. The duration of "
						+ "the method does not matter: the lease is renewed.", name, lock.definition().location(),
						leaseTime.toMillis());
			}
		}
		catch (IllegalArgumentException ex) {
			throw lock.declaration()
				.invalid("the lock '" + name + "'", "cannot be held as declared and configured: " + ex.getMessage(),
						"Change the annotation, distributed-lock.locks." + name + " or distributed-lock.defaults.");
		}
	}

}
