package com.example.shop.recipes;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.CannotCreateTransactionException;

final class Failures {

	private Failures() {
	}

	// tag::temporary[]
	/** Returns whether a lock or a key was busy, or the store or the database has failed. */
	static boolean isTemporary(Throwable failure) {
		return DistributedLockException.hasTemporaryCause(failure) || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.anyMatch((cause) -> cause instanceof CannotCreateTransactionException || cause instanceof TransientDataAccessException
					|| cause instanceof RecoverableDataAccessException || cause instanceof DataAccessResourceFailureException
					// The connection has failed, or the pool has closed it.
					|| (cause instanceof SQLException sql && (sql.getSQLState() == null || sql.getSQLState().startsWith("08"))));
	}
	// end::temporary[]

}
