package dev.distributedlock.store.jdbc;

/**
 * The contract on PostgreSQL.
 */
class PostgreSqlLockStoreIntegrationTests extends JdbcLockStoreContract {

	PostgreSqlLockStoreIntegrationTests() {
		super(Database.POSTGRESQL);
	}

}
