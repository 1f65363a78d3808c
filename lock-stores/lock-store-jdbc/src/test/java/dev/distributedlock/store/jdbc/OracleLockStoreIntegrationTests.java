package dev.distributedlock.store.jdbc;

import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The contract on Oracle, if an address is configured.
 */
@ParameterizedClass(allowZeroInvocations = true)
@MethodSource("database")
class OracleLockStoreIntegrationTests extends JdbcLockStoreContract {

	OracleLockStoreIntegrationTests(Database database) {
		super(database);
	}

	static Stream<Database> database() {
		return Stream.of(Database.ORACLE).filter(Database::isTested);
	}

}
