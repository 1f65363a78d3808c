package dev.distributedlock.store.jdbc;

import org.junit.jupiter.api.Tag;

/**
 * The contract on MySQL.
 */
@Tag("proof")
class MySqlLockStoreIntegrationTests extends JdbcLockStoreContract {

	MySqlLockStoreIntegrationTests() {
		super(Database.MYSQL);
	}

}
