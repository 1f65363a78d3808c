package dev.distributedlock.backend.jdbc;

/**
 * The contract on PostgreSQL.
 */
class PostgreSqlLockBackendIntegrationTests extends JdbcLockBackendContract {

	PostgreSqlLockBackendIntegrationTests() {
		super(Database.POSTGRESQL);
	}

}
