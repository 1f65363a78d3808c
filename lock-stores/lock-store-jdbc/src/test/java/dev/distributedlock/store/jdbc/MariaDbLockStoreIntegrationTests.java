package dev.distributedlock.store.jdbc;

import org.junit.jupiter.api.Tag;

/**
 * The contract on MariaDB.
 */
@Tag("proof")
class MariaDbLockStoreIntegrationTests extends JdbcLockStoreContract {

	MariaDbLockStoreIntegrationTests() {
		super(Database.MARIADB);
	}

}
