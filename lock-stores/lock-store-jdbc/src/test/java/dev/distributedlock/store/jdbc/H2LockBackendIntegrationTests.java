package dev.distributedlock.store.jdbc;

import org.junit.jupiter.api.Tag;

/**
 * The contract on H2.
 */
@Tag("merge")
class H2LockBackendIntegrationTests extends JdbcLockBackendContract {

	H2LockBackendIntegrationTests() {
		super(Database.H2);
	}

}
