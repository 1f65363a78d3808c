package com.example.shop.recipes;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;

import org.springframework.transaction.CannotCreateTransactionException;

final class Failures {

	private Failures() {
	}

	// tag::temporary[]
	/** Returns whether a lock or a key was busy, or the store or the database is unavailable. */
	static boolean isTemporary(Throwable failure) {
		return DistributedLockException.hasTemporaryCause(failure) || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.anyMatch((cause) -> cause instanceof CannotCreateTransactionException || (cause instanceof SQLException sql && isTemporary(sql.getSQLState())));
	}

	/** A connection that the pool has closed (no state), a failed connection, a deadlock, a lack of resources, or a shutdown. */
	private static boolean isTemporary(String sqlState) {
		return sqlState == null || sqlState.matches("(08|40|53|57P).*");
	}
	// end::temporary[]

}
