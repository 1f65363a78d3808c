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

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.tck.StoreView;

/**
 * The rows of a table.
 */
final class JdbcStoreView implements StoreView {

	private final DataSource dataSource;

	private final String table;

	private final LockTable locks;

	JdbcStoreView(DataSource dataSource, String table, LockTable locks) {
		this.dataSource = dataSource;
		this.table = table;
		this.locks = locks;
	}

	@Override
	public Optional<Duration> remaining(LockKey key) {
		try (Connection connection = this.dataSource.getConnection()) {
			Reading reading = this.locks.read(connection, NameCodec.id(key));
			return (reading != null)
					? RowCodec.record(reading.row())
						.holders()
						.stream()
						.map(RecordHolder::until)
						.filter((until) -> until > reading.now())
						.max(Comparator.naturalOrder())
						.map((until) -> Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(until - reading.now())))
					: Optional.empty();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public Set<String> entries() {
		Set<String> found = new TreeSet<>();
		try (Connection connection = this.dataSource.getConnection();
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(
						"select lock_name from " + this.table + " where owner is not null or state is not null")) {
			while (row.next()) {
				found.add(row.getString(1));
			}
			return found;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
