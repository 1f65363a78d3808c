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
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.internal.Safeguard;
import jakarta.persistence.PersistenceException;
import org.hibernate.JDBCException;
import org.hibernate.StaleStateException;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.transaction.spi.TransactionStatus;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A Hibernate session that Spring has bound to the current thread.
 *
 * @param factory the key under which it is bound
 * @param holder the bound resource
 * @param session the session
 */
record BoundSession(Object factory, EntityManagerHolder holder, SessionImplementor session) {

	/** Returns the sessions of the current thread, one for each persistence unit. */
	static List<BoundSession> all() {
		List<BoundSession> all = new ArrayList<>(1);
		TransactionSynchronizationManager.getResourceMap().forEach((factory, resource) -> {
			if (resource instanceof EntityManagerHolder holder) {
				try {
					all.add(new BoundSession(factory, holder,
							holder.getEntityManager().unwrap(SessionImplementor.class)));
				}
				catch (PersistenceException | IllegalStateException ex) {
					// Another provider, a closed context, or only a StatelessSession.
				}
			}
		});
		return all;
	}

	PersistenceContext context() {
		return this.session.getPersistenceContextInternal();
	}

	/** Returns whether the session has a transaction that can still commit. */
	boolean isInTransaction() {
		return this.session.isTransactionInProgress() && !this.session.getTransactionCoordinator()
			.getTransactionDriverControl()
			.getStatus()
			.isOneOf(TransactionStatus.MARKED_ROLLBACK);
	}

	/**
	 * Returns whether a query would return the latest data of the session, without taking
	 * a connection or beginning a transaction.
	 */
	// During a flush, a JDBC batch may still hold the session's updates. A read-only
	// transaction may run on a replica that is behind.
	boolean canQuery() {
		if (context().isFlushing()) {
			return false;
		}
		// After a commit, only Spring still reports a transaction.
		if (TransactionSynchronizationManager.isActualTransactionActive()) {
			return isInTransaction() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
		}
		return isConnected() && ask(Connection::getAutoCommit);
	}

	/** Returns whether earlier queries may belong to an open database transaction. */
	boolean hasOpenTransaction() {
		return isInTransaction() || (isConnected() && !ask(Connection::getAutoCommit));
	}

	private boolean isConnected() {
		return ManagedEntities.connectedSource(this.factory, this.holder) != null;
	}

	int isolationLevel() {
		return ask(Connection::getTransactionIsolation);
	}

	private <T> T ask(Question<T> question) {
		try {
			return question.ask(this.session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection());
		}
		catch (SQLException ex) {
			throw failure(ex);
		}
	}

	JDBCException failure(SQLException cause) {
		return this.session.getJdbcServices()
			.getSqlExceptionHelper()
			.convert(cause, "An entity that was read before its lock could not be compared with its row");
	}

	/**
	 * Runs code that inspects the session. Its failure reaches the caller only if it is a
	 * conflict, or has ended the transaction.
	 * @return whether the code has completed
	 */
	boolean inspect(Safeguard safeguard, Runnable inspection) {
		try {
			inspection.run();
			return true;
		}
		catch (RuntimeException | LinkageError ex) {
			if (ex instanceof StaleStateException || isRolledBackBy(ex)) {
				// Otherwise, the commit could succeed and store nothing.
				this.session.markForRollbackOnly();
				throw ex;
			}
			safeguard.failed(ex);
			return false;
		}
	}

	private boolean isRolledBackBy(Throwable failure) {
		if (!(failure instanceof JDBCException ex) || !this.session.isTransactionInProgress()) {
			return false;
		}
		String state = String.valueOf(ex.getSQLState());
		// With 25P02, an earlier statement has ended it.
		return state.startsWith("40")
				|| (this.session.getJdbcServices().getDialect() instanceof PostgreSQLDialect && !state.equals("25P02"));
	}

	@FunctionalInterface
	private interface Question<T> {

		T ask(Connection connection) throws SQLException;

	}

}
