package dev.distributedlock.store.jdbc;

import org.junit.jupiter.api.Tag;

/**
 * The contract on MySQL.
 */
@Tag("proof")
class MySqlLockBackendIntegrationTests extends JdbcLockBackendContract {

	MySqlLockBackendIntegrationTests() {
		super(Database.MYSQL);
	}

}
