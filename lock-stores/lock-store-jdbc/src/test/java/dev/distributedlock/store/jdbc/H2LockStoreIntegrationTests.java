package dev.distributedlock.store.jdbc;

import org.junit.jupiter.api.Tag;

/**
 * The contract on H2.
 */
@Tag("merge")
class H2LockStoreIntegrationTests extends JdbcLockStoreContract {

	H2LockStoreIntegrationTests() {
		super(Database.H2);
	}

}
