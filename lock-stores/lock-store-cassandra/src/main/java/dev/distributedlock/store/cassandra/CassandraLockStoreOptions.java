package dev.distributedlock.store.cassandra;

import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Options of a {@link CassandraLockStore}.
 *
 * @param table the table, with its keyspace and {@code '.'} before it if that is not the
 * keyspace of the session
 * @param localDatacenter whether a quorum of the session's data center decides instead of
 * one of all data centers; instances in other data centers are not excluded then. Must be
 * the same for all instances
 * @param commandTimeout how long to wait for an answer; must be longer than the timeouts
 * of the servers
 */
public record CassandraLockStoreOptions(String table, boolean localDatacenter, Duration commandTimeout) {

	/** The default table. */
	public static final String DEFAULT_TABLE = "distributed_lock";

	private static final Pattern TABLE = Pattern.compile("((\\w+|\"\\w+\")\\.)?\\w+");

	public CassandraLockStoreOptions {
		if (!TABLE.matcher(table).matches()) {
			throw new IllegalArgumentException(
					"'table' must consist of letters, digits and '_', optionally after a keyspace and '.', but was "
							+ "'" + table + "'");
		}
		if (commandTimeout.isNegative() || commandTimeout.isZero()) {
			throw new IllegalArgumentException("'commandTimeout' must be positive but was " + commandTimeout);
		}
	}

	/**
	 * Returns the default options: the table {@value #DEFAULT_TABLE} in the keyspace of
	 * the session, a quorum of all data centers, 5 s for an answer.
	 * @return the options
	 */
	public static CassandraLockStoreOptions defaults() {
		return new CassandraLockStoreOptions(DEFAULT_TABLE, false, Duration.ofSeconds(5));
	}

	/**
	 * Returns options with another table.
	 * @param table the table, optionally with its keyspace
	 * @return the options
	 */
	public CassandraLockStoreOptions withTable(String table) {
		return new CassandraLockStoreOptions(table, this.localDatacenter, this.commandTimeout);
	}

	/**
	 * Returns options with another quorum.
	 * @param localDatacenter whether a quorum of the session's data center decides
	 * @return the options
	 */
	public CassandraLockStoreOptions withLocalDatacenter(boolean localDatacenter) {
		return new CassandraLockStoreOptions(this.table, localDatacenter, this.commandTimeout);
	}

	/**
	 * Returns options with another time limit for answers.
	 * @param commandTimeout how long to wait for an answer
	 * @return the options
	 */
	public CassandraLockStoreOptions withCommandTimeout(Duration commandTimeout) {
		return new CassandraLockStoreOptions(this.table, this.localDatacenter, commandTimeout);
	}

}
