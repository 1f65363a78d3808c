package dev.distributedlock.store.jdbc;

import org.junit.jupiter.api.Tag;

/**
 * The contract on MariaDB.
 */
@Tag("proof")
class MariaDbLockBackendIntegrationTests extends JdbcLockBackendContract {

	MariaDbLockBackendIntegrationTests() {
		super(Database.MARIADB);
	}

}
