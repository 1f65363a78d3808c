package dev.distributedlock.store.jdbc;

/**
 * Faults of MariaDB.
 */
class MariaDbFaultsIntegrationTests extends JdbcFaultsContract {

	MariaDbFaultsIntegrationTests() {
		super(Database.MARIADB,
				"select id from information_schema.processlist where id<>connection_id() and user='root'", "kill %d");
	}

}
