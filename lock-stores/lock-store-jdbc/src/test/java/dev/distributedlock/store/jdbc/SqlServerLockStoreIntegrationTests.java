package dev.distributedlock.store.jdbc;

import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The contract on SQL Server, if an address is configured.
 */
@ParameterizedClass(allowZeroInvocations = true)
@MethodSource("database")
class SqlServerLockStoreIntegrationTests extends JdbcLockStoreContract {

	SqlServerLockStoreIntegrationTests(Database database) {
		super(database);
	}

	static Stream<Database> database() {
		return Stream.of(Database.SQLSERVER).filter(Database::isTested);
	}

}
