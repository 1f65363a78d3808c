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
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class JdbcDialectTests {

	private static Connection database(String product, String version) throws SQLException {
		Connection connection = mock(Connection.class);
		DatabaseMetaData metadata = mock(DatabaseMetaData.class);
		given(connection.getMetaData()).willReturn(metadata);
		given(metadata.getDatabaseProductName()).willReturn(product);
		given(metadata.getDatabaseProductVersion()).willReturn(version);
		return connection;
	}

	@ParameterizedTest
	@CsvSource({ "PostgreSQL, 15.18, POSTGRESQL", "MySQL, 8.4.0, MYSQL", "MySQL, 5.5.5-10.11.6-MariaDB, MARIADB",
			"MariaDB, 10.11.6-MariaDB, MARIADB", "H2, 2.4.240, H2", "Microsoft SQL Server, 16.00.4105, SQLSERVER",
			"Oracle, Oracle Database 23ai, ORACLE" })
	void dialectIsDetectedFromTheDatabase(String product, String version, JdbcDialect dialect) throws SQLException {
		assertThat(JdbcDialect.of(database(product, version))).isEqualTo(dialect);
	}

	@Test
	void otherDatabaseIsReportedWithTheKnownOnes() throws SQLException {
		Connection hsql = database("HSQL Database Engine", "2.7");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> JdbcDialect.of(hsql))
			.withMessageContaining("HSQL Database Engine")
			.withMessageContaining("postgresql");
		assertThatIllegalArgumentException().isThrownBy(() -> JdbcDialect.of("hsqldb")).withMessageContaining("h2");
	}

	@ParameterizedTest
	@EnumSource(JdbcDialect.class)
	void statementsHaveTheParametersThatAreSet(JdbcDialect dialect) {
		int out = (dialect.tokenSource() == JdbcDialect.TokenSource.OUT_PARAMETER) ? 1 : 0;
		LockStatements statements = new LockStatements(dialect, "locks");
		int creating = dialect.isMySql() ? 10 : 6;
		assertThat(parameters(statements.grant.text()))
			.isEqualTo((statements.grant.text().startsWith("insert") ? creating : 5) + out);
		assertThat(parameters(statements.grantNew.text())).isEqualTo(creating + out);
		assertThat(statements.grantNew.names()).containsOnly("id", "name", "owner", "instance", "additionalTokens",
				"lease");
		assertThat(statements.grant.names()).isSubsetOf(statements.grantNew.names());
		assertThat(parameters(statements.insertFree)).isEqualTo(2);
		assertThat(parameters(statements.release.text())).isEqualTo(4);
		assertThat(parameters(statements.renew.text())).isEqualTo(6);
		assertThat(parameters(statements.read)).isEqualTo(1);
		assertThat(parameters(statements.readAll(4))).isEqualTo(4);
		assertThat(parameters(statements.list(true, 10))).isZero();
		assertThat(parameters(statements.list(false, 10))).isEqualTo(2);
		assertThat(parameters(statements.write)).isEqualTo(9);
		assertThat(parameters(statements.writeAndNotify(2))).isEqualTo(13);
		assertThat(parameters(statements.rangeEnd(10))).isEqualTo(1);
		assertThat(parameters(statements.findUnused(5))).isEqualTo(2);
		assertThat(parameters(statements.purge(5, 4))).isEqualTo(4);
		assertThat(parameters(statements.probe)).isZero();
	}

	private static int parameters(String statement) {
		return (int) statement.chars().filter((c) -> c == '?').count();
	}

	@Test
	void sqlServerReadsItsClockOnceAndOutputsTheToken() {
		assertThat(JdbcDialect.SQLSERVER.grant("locks"))
			.startsWith(
					"declare @n bigint = datediff_big(microsecond,'1970-01-01',sysutcdatetime()); update locks set ")
			.containsOnlyOnce("sysutcdatetime")
			.contains(" output inserted.first_token where id=:id");
		assertThat(JdbcDialect.SQLSERVER.grantNew("locks")).containsOnlyOnce("sysutcdatetime")
			.contains(" output inserted.first_token values(:owner");
		assertThat(new LockStatements(JdbcDialect.SQLSERVER, "locks").rangeEnd(10))
			.contains("(select top (10) id from locks");
	}

	@Test
	void oracleReadsItsClockOnceAndReturnsTheToken() {
		for (String statement : new String[] { JdbcDialect.ORACLE.grant("locks"),
				JdbcDialect.ORACLE.grantNew("locks") }) {
			assertThat(statement).startsWith("declare n number(19); f number(19); begin select (extract(day from ")
				.endsWith(" returning first_token into f; ? := case when sql%rowcount = 1 then f end; end;");
			assertThat(statement.substring(statement.indexOf("from dual"))).doesNotContain("systimestamp");
		}
		assertThat(new LockStatements(JdbcDialect.ORACLE, "locks").rangeEnd(10)).contains(" fetch first 10 rows only)");
	}

	@ParameterizedTest
	@CsvSource({ "H2, REGULAR", "ORACLE, Oracle", "POSTGRESQL, PostgreSQL" })
	void scriptCreatesTheTableInTheModeOfItsDatabase(JdbcDialect dialect, String mode) throws SQLException {
		String script = SchemaScript.statement(dialect, "other_name").replaceAll("\\) with \\(.*", ")");
		try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:;MODE=" + mode);
				Statement statement = connection.createStatement()) {
			statement.execute(script);
			statement
				.execute("insert into other_name(id,lock_name,version,first_token,last_token,held_since,held_until)"
						+ " values('a','b',1,0,0,0,0)");
		}
	}

	@ParameterizedTest
	@EnumSource(JdbcDialect.class)
	void everyDatabaseHasAScript(JdbcDialect dialect) {
		assertThat(SchemaScript.statement(dialect, "other_name")).startsWith("create table ")
			.contains("other_name", "lock_name", "held_until")
			.doesNotContain("distributed_lock", "--", ";");
	}

}
