package dev.distributedlock.store.jdbc;

/**
 * The contract on PostgreSQL.
 */
class PostgreSqlLockBackendIntegrationTests extends JdbcLockBackendContract {

	PostgreSqlLockBackendIntegrationTests() {
		super(Database.POSTGRESQL);
	}

}
