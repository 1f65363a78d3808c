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
package dev.distributedlock.store.jdbc.autoconfigure;

import java.util.Objects;

import javax.sql.DataSource;

import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.HikariDataSourcePoolMetadata;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.ClassUtils;

/**
 * What is known about the connections that a data source keeps open.
 */
enum PoolState {

	EMPTY, CONNECTED, UNKNOWN;

	private static final boolean HIKARI = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			PoolState.class.getClassLoader());

	/** Returns whether a data source is known to close all of its idle connections. */
	static boolean canBecomeEmpty(DataSource source, DataSourcePoolMetadataProvider pools) {
		DataSourcePoolMetadata pool = pools.getDataSourcePoolMetadata(source);
		return (pool != null) ? Objects.equals(pool.getMin(), 0) : isUnpooled(source);
	}

	/** Returns the current state, without opening a connection. */
	static PoolState of(DataSource source, DataSourcePoolMetadataProvider pools) {
		try {
			DataSourcePoolMetadata pool = pools.getDataSourcePoolMetadata(source);
			if (pool == null) {
				return isUnpooled(source) ? EMPTY : UNKNOWN;
			}
			Integer active = pool.getActive();
			Integer idle = pool.getIdle();
			if (active == null || idle == null) {
				// Hikari has no counts before its first connection.
				return (HIKARI && pool instanceof HikariDataSourcePoolMetadata) ? EMPTY : UNKNOWN;
			}
			return (active + idle == 0) ? EMPTY : CONNECTED;
		}
		catch (RuntimeException ex) {
			// For example, a pool that was refreshed with invalid properties.
			return UNKNOWN;
		}
	}

	private static boolean isUnpooled(DataSource source) {
		return source instanceof AbstractDriverBasedDataSource && !(source instanceof SingleConnectionDataSource);
	}

}
