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

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.jdbc.LockTable.Message;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

class LockTableTests {

	private static final Duration LEASE = Duration.ofSeconds(10);

	/**
	 * An OUTPUT clause "will return rows to the client even if the statement encounters
	 * errors and is rolled back".
	 */
	@Test
	void grantThatSqlServerHasRolledBackFails() throws SQLException {
		ResultSet token = mock(ResultSet.class);
		given(token.next()).willReturn(true).willThrow(new SQLException("The transaction log is full"));
		PreparedStatement statement = mock(PreparedStatement.class);
		given(statement.executeQuery()).willReturn(token);
		Connection connection = mock(Connection.class);
		given(connection.prepareStatement(anyString())).willReturn(statement);
		LockTable table = new LockTable(JdbcDialect.SQLSERVER, "locks", LEASE);
		AcquireCommand command = new AcquireCommand(LockKey.of("orders", 42), "owner", "instance", LEASE, false);
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> table.grant(connection, command, NameCodec.id(command.key())))
			.withMessageContaining("log is full");
	}

	/** Each notification delays the commits of all other sessions that notify. */
	@Test
	void instanceWithoutNotificationsIsSentNone() throws SQLException {
		PreparedStatement statement = mock(PreparedStatement.class);
		Connection connection = mock(Connection.class);
		given(connection.prepareStatement(anyString())).willReturn(statement);
		LockTable table = new LockTable(JdbcDialect.POSTGRESQL, "locks", LEASE);
		Message message = new Message(LockTable.NOWHERE, "granted");
		table.write(connection, "id", new LockRow(1, null, null, 0, 0, 0, 0, null), List.of(message));
		table.publish(connection, message);
		then(statement).should(never()).executeQuery();
		then(statement).should(never()).execute();
		then(statement).should().executeUpdate();
	}

}
