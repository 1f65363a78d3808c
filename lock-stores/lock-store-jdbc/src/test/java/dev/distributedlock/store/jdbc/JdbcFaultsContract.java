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

import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.FaultsContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Faults of a database and its connections.
 */
abstract class JdbcFaultsContract extends FaultsContract {

	private static final String TABLE = "dl_faults";

	private final Database database;

	/** Selects the sessions of the stores, and ends one. */
	private final String sessions;

	private final String kill;

	private HikariDataSource operator;

	private JdbcStoreView view;

	private boolean byServer;

	JdbcFaultsContract(Database database, String sessions, String kill) {
		this.database = database;
		this.sessions = sessions;
		this.kill = kill;
	}

	@BeforeEach
	void start() {
		this.operator = closing(this.database.pool(8));
		JdbcLockStore store = closing(store(this.operator));
		store.createTable();
		this.view = new JdbcStoreView(this.operator, TABLE, store.table());
	}

	@Test
	void overlappingBatchesExcludeEachOtherWhileConnectionsAreCut() {
		TcpProxy proxy = closing(new TcpProxy(ports().get(0)));
		Bursts bursts = new Bursts(/* faults= */ true, closing(open(List.of(proxy.port()))), closing(open(ports())),
				closing(open(ports())));
		for (int round = 0; round < 20; round++) {
			CompletableFuture<Void> running = bursts.start();
			Database.await(CompletableFuture.runAsync(proxy::cut,
					CompletableFuture.delayedExecutor(2L * round, TimeUnit.MILLISECONDS)));
			Database.await(running);
		}
		bursts.verify();
		// An attempt on a cut connection may have run late, which the engine would clean
		// up.
		Database.execute(this.operator, "delete from " + TABLE);
	}

	private static JdbcLockStore store(HikariDataSource pool) {
		return new JdbcLockStore(pool, JdbcLockStoreOptions.builder().table(TABLE).workers(4).build());
	}

	@Override
	protected List<Integer> ports() {
		return List.of(URI.create(this.database.url().substring("jdbc:".length())).getPort());
	}

	@Override
	protected LockStore open(List<Integer> ports) {
		return store(closing(this.database.pool(30, (config) -> config.setJdbcUrl(this.database.url(ports.get(0))))));
	}

	@Override
	protected Collection<String> entries() {
		return this.view.entries();
	}

	/** By the network and by the server, in turn. */
	@Override
	protected void killConnections() throws Exception {
		this.byServer = !this.byServer;
		if (!this.byServer) {
			super.killConnections();
			return;
		}
		try (Connection connection = this.operator.getConnection();
				Statement statement = connection.createStatement()) {
			List<Long> found = new ArrayList<>();
			try (ResultSet session = statement.executeQuery(this.sessions)) {
				while (session.next()) {
					found.add(session.getLong(1));
				}
			}
			for (long session : found) {
				try {
					statement.execute(this.kill.formatted(session));
				}
				catch (SQLException ex) {
					// It has ended by itself.
				}
			}
		}
	}

	@Override
	protected void kill(int node) {
		this.database.server().signal("-QUIT");
	}

	@Override
	protected void restart(int node) {
		this.database.server().restart();
	}

	@Override
	protected void signal(int node, String signal) {
		this.database.server().signal(signal);
	}

}
