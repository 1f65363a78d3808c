package dev.distributedlock.store.jdbc;

/**
 * Faults of MySQL.
 */
class MySqlFaultsIntegrationTests extends JdbcFaultsContract {

	MySqlFaultsIntegrationTests() {
		super(Database.MYSQL, "select id from information_schema.processlist where id<>connection_id() and user='root'",
				"kill %d");
	}

}
