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
package dev.distributedlock.store.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import dev.distributedlock.LockStoreException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The store on MySQL behind the usual rule of a proxy: a select without
 * {@code for update} goes to a replica. The snapshot of an open transaction stands in for
 * that replica.
 */
@Tag("proof")
class MySqlLaggingReplicaIntegrationTests extends LaggingReplicaContract {

	private Connection replica;

	private volatile boolean everySelectIsStale;

	@Test
	void proxyThatSendsEverySelectToTheReplicaCausesFailuresButNoFalseLoss() throws SQLException {
		useBatches();
		each((key) -> acquire(key, "earlier", 1));
		each((key) -> release(key, "earlier"));
		freezeReplica();
		each((key) -> acquire(key, "mine", (key == 0) ? 3 : 1));
		this.everySelectIsStale = true;
		assertThat(each((key) -> renew(key, "mine").exceptionally(this::isRetryable))).containsOnly(true);
		assertThat(each((key) -> release(key, "mine").exceptionally(this::isRetryable))).containsOnly(true);
	}

	private boolean isRetryable(Throwable failure) {
		return failure instanceof LockStoreException known && known.isRetryable();
	}

	@Override
	DataSource proxy() {
		DataSource primary = new DriverManagerDataSource(Database.MYSQL.url(), Database.MYSQL.server().user(), "");
		try {
			this.replica = closing(primary.getConnection());
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
		return new DelegatingDataSource(primary) {

			@Override
			public Connection getConnection() throws SQLException {
				return splitting(super.getConnection());
			}

		};
	}

	private Connection splitting(Connection primary) {
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> {
					if (method.getName().equals("prepareStatement") && arguments[0] instanceof String sql
							&& sql.startsWith("select") && (this.everySelectIsStale || !sql.contains("for update"))) {
						return this.replica.prepareStatement(sql.replaceAll("for update( skip locked)?", ""));
					}
					try {
						return method.invoke(primary, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
	}

	@Override
	void freezeReplica() throws SQLException {
		this.replica.createStatement().execute("start transaction with consistent snapshot");
	}

}
