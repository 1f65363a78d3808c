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

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Safeguard;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What the library keeps for one session factory, until that is closed. Requires
 * Hibernate.
 */
// Not a bean: a factory accepts one listener of a class, whichever application contexts
// use it, and it need not be a bean itself.
final class PersistenceUnit {

	static final Safeguard INSPECTION = new Safeguard(
			"An entity that was read before its lock may stay stale, and its update may not be rejected");

	private static final Map<SessionFactoryImplementor, PersistenceUnit> units = new ConcurrentHashMap<>();

	private final IdentifiedEntities identified;

	private final EntityEvents events;

	/** Cached, because most drivers ask the database for it. */
	private volatile @Nullable Integer defaultIsolation;

	private PersistenceUnit(SessionFactoryImplementor factory) {
		this.identified = new IdentifiedEntities(factory);
		this.events = EntityEvents.register(factory, INSPECTION);
		factory.addObserver(new SessionFactoryObserver() {

			@Override
			public void sessionFactoryClosed(SessionFactory closed) {
				units.remove(factory);
			}

		});
	}

	static PersistenceUnit of(BoundSession bound) {
		SessionFactoryImplementor factory = bound.session().getFactory();
		PersistenceUnit unit = units.get(factory);
		return (unit != null) ? unit : units.computeIfAbsent(factory, PersistenceUnit::new);
	}

	List<Object> identifiedBy(BoundSession bound, List<LockKey> keys) {
		return this.identified.find(bound, keys);
	}

	EntityAges agesOf(BoundSession bound) {
		return this.events.agesOf(bound.session());
	}

	/**
	 * Returns whether the session has an open transaction whose queries all see the data
	 * as of the first one.
	 */
	boolean hasSnapshot(BoundSession bound) {
		if (!bound.hasOpenTransaction()) {
			return false;
		}
		Integer level = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
		level = (level != null) ? level : this.defaultIsolation;
		if (level == null) {
			level = bound.isolationLevel();
			this.defaultIsolation = level;
		}
		return level > Connection.TRANSACTION_READ_COMMITTED;
	}

	/**
	 * Finds a unit in its first transaction, because inserts before a lock matter too.
	 */
	static final class Discovery implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
			INSPECTION.get(BoundSession::all)
				.ifPresent((all) -> all.forEach((bound) -> bound.inspect(INSPECTION, () -> of(bound))));
		}

	}

}
