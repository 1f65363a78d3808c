package dev.distributedlock.store.jdbc.autoconfigure;

import java.time.Duration;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.store.jdbc.JdbcLockStoreOptions;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * Configuration properties for the store in a relational database. By default, locks are
 * in the database of the application's data source.
 *
 * @param failFast whether the application fails to start if the database cannot be used.
 * When disabled, it starts and reports the store as down, and locks work as soon as the
 * database does.
 * @param dataSource name of the DataSource bean, for an application that has several
 * @param url JDBC URL of a separate database for the store, or of the database of an
 * application that has no DataSource bean, for example because it uses R2DBC
 * @param username login username for that URL
 * @param password login password for that URL
 * @param connections where the connections of the store come from
 * @param schema database schema of all tables of the library (in MySQL and MariaDB, the
 * database). Defaults to that of the connection.
 * @param table name of the table of locks. A schema in this name takes precedence.
 * @param initializeSchema whether the table of locks is created at start-up: never, in
 * embedded databases only, or always
 * @param dialect type of the database: postgresql, mysql, mariadb, h2, sqlserver or
 * oracle. Detected from the database if not set.
 * @param workers maximum number of commands that run at the same time, each on a
 * connection of its own
 * @param pollInterval time between two checks for new grants, in databases that cannot
 * send notifications between instances
 * @param notifications whether instances notify each other of grants through the
 * database, if it supports notifications (PostgreSQL)
 * @param purgeAfter time after which the row of an unused lock is deleted, zero for never
 */
@ConfigurationProperties("distributed-lock.jdbc")
public record JdbcLockStoreProperties(@DefaultValue("true") boolean failFast, @Nullable String dataSource,
		@Nullable String url, @Nullable String username, @Nullable String password,
		@DefaultValue("own") Connections connections, @Nullable String schema,
		@DefaultValue(JdbcLockStoreOptions.DEFAULT_TABLE) String table,
		@DefaultValue("embedded") DatabaseInitializationMode initializeSchema, @Nullable String dialect,
		@DefaultValue("6") int workers, @DefaultValue("25ms") Duration pollInterval,
		@DefaultValue("true") boolean notifications, @DefaultValue("1d") Duration purgeAfter) {

	/**
	 * Returns whether tables are created at start-up in a database.
	 * @param database the database
	 * @return whether they are
	 */
	public boolean createsTables(DataSource database) {
		return this.initializeSchema == DatabaseInitializationMode.ALWAYS
				|| (this.initializeSchema == DatabaseInitializationMode.EMBEDDED
						&& EmbeddedDatabaseConnection.isEmbedded(database));
	}

	/**
	 * Returns the name by which statements refer to a table.
	 * @param name the name of the table
	 * @return the name, with the configured schema
	 */
	public String qualified(String name) {
		return DatabaseSchema.qualify(this.schema, name);
	}

	/** Omits the URL and the credentials. */
	@Override
	public String toString() {
		return "JdbcLockStoreProperties[table=" + this.table + "]";
	}

	/** Where the connections of the store come from. */
	public enum Connections {

		/**
		 * The store opens its own connections in the same way as the application's pool,
		 * so that threads that have taken every connection of the pool cannot delay a
		 * release.
		 */
		OWN,

		/**
		 * The store borrows up to a third of the connections of the application's pool.
		 */
		APPLICATION

	}

}
