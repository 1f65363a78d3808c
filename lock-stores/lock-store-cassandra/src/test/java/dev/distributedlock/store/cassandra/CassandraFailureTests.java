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

import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.DefaultWriteType;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.cassandra.CassandraLockStore.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests how driver exceptions are translated.
 */
class CassandraFailureTests {

	private static final Node NODE = mock(Node.class);

	static Stream<Arguments> failures() {
		return Stream.of(
				Arguments.of(new InvalidQueryException(NODE, "table shop.distributed_lock does not exist"),
						Problem.NO_TABLE),
				Arguments.of(new InvalidQueryException(NODE, "unconfigured table distributed_lock"), Problem.NO_TABLE),
				Arguments.of(new InvalidQueryException(NODE, "Undefined column name fence in table shop.orders"),
						Problem.OTHER_TABLE),
				Arguments.of(new InvalidQueryException(NODE, "No keyspace has been specified."), Problem.NO_KEYSPACE),
				Arguments.of(new InvalidQueryException(NODE, "keyspace shop does not exist"), Problem.NO_KEYSPACE),
				Arguments.of(new UnauthorizedException(NODE, "User app has no MODIFY permission"),
						Problem.NO_PERMISSION),
				Arguments.of(new UnsupportedOperationException("too old"), Problem.UNFIT_SERVER),
				Arguments.of(new UnavailableException(NODE, DefaultConsistencyLevel.SERIAL, 2, 1), Problem.PASSING),
				Arguments.of(new DriverTimeoutException("late"), Problem.PASSING));
	}

	@ParameterizedTest
	@MethodSource("failures")
	void onlyTransientFailuresAreRetryable(Throwable failure, Problem problem) {
		LockStoreException translated = CassandraFailure.of(new CompletionException(failure),
				CassandraLockStoreOptions.defaults());
		assertThat(CassandraLockStore.problem(translated)).isEqualTo(problem);
		assertThat(translated.isRetryable()).isEqualTo(problem == Problem.PASSING);
		assertThat(translated).hasMessageContaining("distributed_lock").hasMessageContaining(failure.getMessage());
	}

	@Test
	void statementMayHaveBeenAppliedUnlessItNeverBegan() {
		assertThat(
				isDoubtful(new WriteTimeoutException(NODE, DefaultConsistencyLevel.SERIAL, 1, 2, DefaultWriteType.CAS)))
			.isTrue();
		assertThat(isDoubtful(new ClosedConnectionException("reset"))).isTrue();
		assertThat(isDoubtful(new UnavailableException(NODE, DefaultConsistencyLevel.SERIAL, 2, 1))).isFalse();
	}

	private static boolean isDoubtful(Throwable failure) {
		return CassandraFailure
			.isDoubtful(new CompletionException(CassandraFailure.of(failure, CassandraLockStoreOptions.defaults())));
	}

}
