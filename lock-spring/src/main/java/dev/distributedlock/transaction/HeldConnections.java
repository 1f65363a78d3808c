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
package dev.distributedlock.transaction;

import java.sql.Connection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.distributedlock.internal.Safeguard;
import dev.distributedlock.internal.hook.HeldPool;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Finds the pool from which the current thread holds a connection: in a transaction, or
 * in a persistence context that has already read something, as with Boot's open session
 * in view.
 */
// Not a Supplier: Spring Cloud Stream would publish what such a bean supplies.
public final class HeldConnections {

	static final boolean JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
			&& isPresent("org.hibernate.Session");

	private final Safeguard inspection = new Safeguard(
			"Callers that wait for a lock with a database connection are not recognized, so they can exhaust the connection pool");

	private final Function<DataSource, @Nullable Integer> sizes;

	/** The pools by data source; their size is 0 if it is not known. */
	private final Map<DataSource, HeldPool> pools = new ConcurrentHashMap<>();

	/**
	 * Creates an instance.
	 * @param sizes returns the maximum number of connections of a data source,
	 * {@code null} if it is not known
	 */
	public HeldConnections(Function<DataSource, @Nullable Integer> sizes) {
		this.sizes = sizes;
	}

	private static boolean isPresent(String type) {
		return ClassUtils.isPresent(type, HeldConnections.class.getClassLoader());
	}

	/**
	 * Returns the pool from which the current thread holds a connection.
	 * @return the pool, {@code null} if there is none or its size is not known
	 */
	public @Nullable HeldPool ofCurrentThread() {
		return this.inspection.get(this::find).orElse(null);
	}

	private @Nullable HeldPool find() {
		for (Map.Entry<Object, Object> resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
			DataSource source = sourceOf(resource.getKey(), resource.getValue());
			if (source != null) {
				HeldPool pool = this.pools.computeIfAbsent(source, this::poolOf);
				return (pool.size() > 0) ? pool : null;
			}
		}
		return null;
	}

	private static @Nullable DataSource sourceOf(Object key, Object resource) {
		if (key instanceof DataSource source && resource instanceof ConnectionHolder holder) {
			ConnectionHandle handle = holder.getConnectionHandle();
			return (handle != null && isFetched(source, handle::getConnection)) ? source : null;
		}
		return (JPA) ? ManagedEntities.connectedSource(key, resource) : null;
	}

	/**
	 * Returns whether a connection of a data source has actually been borrowed from the
	 * pool.
	 */
	// The string form of a lazy proxy is the only way to detect this without fetching a
	// connection.
	static boolean isFetched(@Nullable DataSource source, Supplier<Connection> connection) {
		return !(source instanceof LazyConnectionDataSourceProxy)
				|| !connection.get().toString().startsWith("Lazy Connection proxy");
	}

	private HeldPool poolOf(DataSource source) {
		Integer size = this.sizes.apply(source);
		return new HeldPool(source, (size != null) ? size : 0);
	}

}
