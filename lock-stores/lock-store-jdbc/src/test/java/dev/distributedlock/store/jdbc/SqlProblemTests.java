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
package dev.distributedlock.store.jdbc;

import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLTransientConnectionException;

import dev.distributedlock.LockStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SqlProblemTests {

	@ParameterizedTest
	@CsvSource({ "08006, 0, PASSING", "40001, 0, PASSING", "57P01, 0, PASSING", "53300, 0, NO_CONNECTION",
			"08004, 1040, NO_CONNECTION", "55P03, 0, PASSING", "25006, 0, READ_ONLY", "HY000, 1290, READ_ONLY",
			"90097, 90097, READ_ONLY", "42P01, 0, NO_TABLE", "42S02, 1146, NO_TABLE", "42S04, 42104, NO_TABLE",
			"42501, 0, NO_PERMISSION", "42000, 1142, NO_PERMISSION", "28P01, 0, NO_LOGIN", "42703, 0, OTHER_TABLE",
			"42S22, 1054, OTHER_TABLE", "42601, 0, UNFIT_SERVER", "42883, 0, UNFIT_SERVER", "0A000, 0, UNFIT_SERVER",
			"42000, 1049, OTHER", "22001, 0, OTHER", "S0002, 9002, OTHER" })
	void sqlStateOrErrorCodeIdentifiesTheProblem(String state, int code, SqlProblem problem) {
		assertThat(SqlProblem.of(new SQLException("text", state, code))).isEqualTo(problem);
	}

	/** The state of most errors is only "S" and a number that has no general meaning. */
	@ParameterizedTest
	@CsvSource({ "208, NO_TABLE", "3906, READ_ONLY", "1222, PASSING", "40613, PASSING" })
	void sqlServerFailuresAreClassifiedByErrorCode(int code, SqlProblem problem) {
		assertThat(SqlProblem.ofDatabase(new SQLException("text", "S0002", code),
				"com.microsoft.sqlserver.jdbc.SQLServerException"))
			.isEqualTo(problem);
	}

	@Test
	void oracleFailuresAreClassifiedByErrorCode() {
		assertThat(SqlProblem.of(new SQLException("ORA-00942: table or view does not exist", "42000", 942)))
			.isEqualTo(SqlProblem.NO_TABLE);
		assertThat(SqlProblem.of(new SQLException("ORA-01031: insufficient privileges", "72000", 1031)))
			.isEqualTo(SqlProblem.NO_PERMISSION);
	}

	@Test
	void reasonBehindAPoolThatHasNoConnectionCounts() {
		SQLException refused = new SQLInvalidAuthorizationSpecException("password authentication failed", "28P01");
		SQLException failure = new SQLTransientConnectionException("Connection is not available", refused);
		LockStoreException told = SqlProblem.exception(failure, "locks", "idle");
		assertThat(SqlProblem.of(told)).isEqualTo(SqlProblem.NO_LOGIN);
		assertThat(told.isRetryable()).isFalse();
		assertThat(told).hasMessageContaining("'locks'").hasMessageContaining("password authentication failed");
	}

	@Test
	void onlyTransientFailuresAreRetryable() {
		assertThat(SqlProblem.exception(new SQLException("gone", "08006"), "locks", "idle").isRetryable()).isTrue();
		assertThat(SqlProblem.exception(new SQLException("read-only", "25006"), "locks", "idle").isRetryable())
			.isTrue();
		assertThat(SqlProblem.exception(new SQLException("no table", "42P01"), "locks", "idle").isRetryable())
			.isFalse();
		assertThat(SqlProblem.exception(new IllegalStateException("bug"), "locks", "idle").isRetryable()).isFalse();
	}

}
