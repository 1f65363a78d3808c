/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.store.cassandra.autoconfigure;

import dev.distributedlock.store.cassandra.CassandraLockStoreOptions;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Cassandra lock store. The contact points and
 * credentials are configured with {@code spring.cassandra.*}.
 *
 * @param table name of the lock table, prefixed with its keyspace and '.' if that differs
 * from 'spring.cassandra.keyspace-name'
 * @param createTable whether to create the table if it does not exist. Intended only for
 * tests and for getting started: Cassandra does not support concurrent creation by
 * several instances.
 * @param localDatacenterOnly whether a quorum of the local data center is sufficient,
 * instead of a quorum across all data centers. This is faster, but provides no mutual
 * exclusion with instances in other data centers. Must be the same for all instances.
 * @param failFast whether the application fails to start if the table cannot be used or a
 * majority of the replicas does not respond. When disabled, the application starts and
 * reports the store as down, and locks work as soon as Cassandra is available.
 */
@ConfigurationProperties("distributed-lock.cassandra")
record CassandraLockStoreProperties(@DefaultValue(CassandraLockStoreOptions.DEFAULT_TABLE) String table,
		boolean createTable, boolean localDatacenterOnly, @DefaultValue("true") boolean failFast) {

}
