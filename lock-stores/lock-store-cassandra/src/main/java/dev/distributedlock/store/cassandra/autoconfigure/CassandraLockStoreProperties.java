package dev.distributedlock.store.cassandra.autoconfigure;

import dev.distributedlock.store.cassandra.CassandraLockStoreOptions;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the store on Cassandra. The location of Cassandra and the
 * credentials are configured with {@code spring.cassandra.*}.
 *
 * @param table name of the table of locks, prefixed with its keyspace and '.' if that
 * differs from 'spring.cassandra.keyspace-name'
 * @param createTable whether to create the table if it does not exist. For tests and
 * first steps only: Cassandra does not support concurrent creation by several instances.
 * @param localDatacenterOnly whether a quorum of the local data center is sufficient,
 * instead of a quorum across all data centers. This is faster, but does not exclude
 * instances in other data centers. Must be the same for all instances.
 * @param failFast whether the application fails to start if the table cannot be used or
 * no majority of replicas answers. When disabled, it starts and reports the store as
 * down, and locks work as soon as Cassandra does.
 */
@ConfigurationProperties("distributed-lock.cassandra")
record CassandraLockStoreProperties(@DefaultValue(CassandraLockStoreOptions.DEFAULT_TABLE) String table,
		boolean createTable, boolean localDatacenterOnly, @DefaultValue("true") boolean failFast) {

}
