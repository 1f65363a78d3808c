package dev.distributedlock.store.jdbc;

/**
 * Faults of PostgreSQL.
 */
class PostgreSqlFaultsIntegrationTests extends JdbcFaultsContract {

	PostgreSqlFaultsIntegrationTests() {
		super(Database.POSTGRESQL,
				"select pid from pg_stat_activity" + " where pid<>pg_backend_pid() and backend_type='client backend'",
				"select pg_terminate_backend(%d)");
	}

}
