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
package dev.distributedlock.store.cassandra;

import java.time.Duration;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.connection.HeartbeatException;
import com.datastax.oss.driver.api.core.servererrors.CASWriteUnknownException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import com.datastax.oss.driver.api.core.servererrors.WriteFailureException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.store.cassandra.CassandraLockStore.Problem;

/**
 * Translates driver exceptions into this library's exceptions.
 */
final class CassandraFailure {

	private CassandraFailure() {
	}

	static LockStoreException of(Throwable failure, CassandraLockStoreOptions options) {
		Throwable cause = cause(failure);
		if (cause instanceof LockStoreException known) {
			return known;
		}
		Problem problem = problem(cause);
		return new LockStoreException(
				"Cassandra could not serve locks from the table '" + options.table() + "': "
						+ ((cause instanceof DriverException) ? cause.getMessage() : cause),
				cause, problem == Problem.PASSING);
	}

	static LockStoreException late(Duration timeout) {
		return LockStoreException.retryable("Cassandra was busy with other requests for " + timeout.toMillis() + "ms");
	}

	static Problem problem(Throwable failure) {
		for (Throwable t : Causes.of(failure)) {
			if (t instanceof UnsupportedOperationException) {
				return Problem.UNFIT_SERVER;
			}
			if (t instanceof UnauthorizedException || t instanceof AuthenticationException) {
				return Problem.NO_PERMISSION;
			}
			if (t instanceof QueryValidationException) {
				return ofText(String.valueOf(t.getMessage()));
			}
		}
		return Problem.PASSING;
	}

	private static Problem ofText(String message) {
		if (message.contains("No keyspace") || message.matches("(?i).*keyspace \\S+ does not exist.*")) {
			return Problem.NO_KEYSPACE;
		}
		return message.matches("(?i).*(table \\S+ does not exist|unconfigured table).*") ? Problem.NO_TABLE
				: Problem.OTHER_TABLE;
	}

	/**
	 * Returns whether a conditional statement may have been applied despite the failure.
	 */
	static boolean isDoubtful(Throwable failure) {
		Throwable cause = cause(failure);
		if (cause instanceof LockStoreException && cause.getCause() != null) {
			cause = cause.getCause();
		}
		return cause instanceof WriteTimeoutException || cause instanceof CASWriteUnknownException
				|| cause instanceof WriteFailureException || cause instanceof ClosedConnectionException
				|| cause instanceof HeartbeatException;
	}

	private static Throwable cause(Throwable failure) {
		return Futures.unwrap(failure);
	}

}
