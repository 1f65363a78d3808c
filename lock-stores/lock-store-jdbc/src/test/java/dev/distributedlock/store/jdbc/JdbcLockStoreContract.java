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
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.tck.AdministrationContract;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.SharedQueueContract;
import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.store.tck.StoreProbeContract;
import dev.distributedlock.store.tck.StoreView;
import dev.distributedlock.testsupport.LaterFormatContract;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.StoredSampleContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract on a real database.
 */
abstract class JdbcLockStoreContract extends LockStoreContract implements SharedQueueContract, SilentWaitersContract,
		HolderLookupContract, AdministrationContract, StoreProbeContract, LaterFormatContract, StoredSampleContract {

	private static final String SAMPLE_ID = "d11aef3978d13fbe69e9c4020835067b46b0910c768942d08735dbf250f5c864";

	private final String table = Database.newTable();

	private final Database database;

	private final HikariDataSource dataSource;

	private final HikariDataSource nowhere;

	private final JdbcDialect dialect;

	private final JdbcLockStore first;

	private final JdbcLockStore second;

	JdbcLockStoreContract(Database database) {
		this.database = database;
		this.dialect = JdbcDialect.valueOf(database.name());
		this.dataSource = database.pool(30);
		this.nowhere = database.nowhere();
		this.first = new JdbcLockStore(this.dataSource, options().build());
		this.first.createTable();
		this.second = new JdbcLockStore(this.dataSource, options().build());
	}

	private JdbcLockStoreOptions.Builder options() {
		return JdbcLockStoreOptions.builder()
			.table(this.table)
			.commandTimeout(Duration.ofSeconds(15))
			.pollInterval(Duration.ofMillis(20));
	}

	@AfterEach
	void closeStores() {
		this.first.close();
		this.second.close();
		Database.execute(this.dataSource, "drop table " + this.table);
		this.dataSource.close();
		this.nowhere.close();
	}

	@Override
	public LockStore store() {
		return this.first;
	}

	@Override
	public LockStore otherInstance() {
		return this.second;
	}

	@Override
	public RemoteStore openRemoteStore() {
		if (!Set.of(Database.POSTGRESQL, Database.MYSQL, Database.MARIADB).contains(this.database)) {
			return super.openRemoteStore();
		}
		ProxiedNetwork network = new ProxiedNetwork();
		URI server = URI.create(this.database.url().substring("jdbc:".length()));
		int port = network.route(new TcpProxy(server.getHost(), server.getPort()));
		String url = this.database.url().replace(server.getAuthority(), "127.0.0.1:" + port);
		HikariDataSource pool = this.database.pool(10, (config) -> config.setJdbcUrl(url));
		// Three workers are what a store borrows from a pool of ten.
		return network.connect(new JdbcLockStore(pool, options().workers(3).build()), pool::close);
	}

	@Override
	public StoreView storeView() {
		return new JdbcStoreView(this.dataSource, this.table, this.first.table());
	}

	@Override
	public LockStore unreachable() {
		return new JdbcLockStore(this.nowhere, options().dialect(this.dialect.id()).build());
	}

	/** A later format may keep its holders and their leases in the state alone. */
	@Override
	public void rewriteInLaterFormat(LockKey key) {
		Database.execute(this.dataSource, "update " + this.table + " set state='2\nH\tlater\n',owner=null,held_until=1,"
				+ "last_token=1,version=version+1 where id='" + NameCodec.id(key) + "'");
	}

	/** SQL Server and Oracle have no sample of their own. */
	@Override
	public String sampleName() {
		return "jdbc-" + switch (this.database) {
			case H2, MYSQL, MARIADB -> this.database.name().toLowerCase(Locale.ROOT);
			default -> "postgresql";
		};
	}

	@Override
	public Map<String, String> readFromServer() throws SQLException {
		Map<String, String> columns = new TreeMap<>();
		try (Connection connection = this.dataSource.getConnection();
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select * from " + this.table)) {
			assertThat(row.next()).isTrue();
			for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
				if (row.getString(i) != null) {
					columns.put(row.getMetaData().getColumnName(i).toLowerCase(Locale.ROOT), row.getString(i));
				}
			}
		}
		return columns;
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		Database.execute(this.dataSource, "insert into " + this.table + "(" + String.join(",", sample.keySet())
				+ ") values('" + String.join("','", sample.values()) + "')");
	}

	@Test
	void rowInALaterFormatIsNotPurged() throws SQLException {
		LockKey key = newKey();
		acquire(key, newOwner(), LONG);
		rewriteInLaterFormat(key);
		try (Connection connection = this.dataSource.getConnection()) {
			assertThat(new BatchRows(this.first.table(), this.first.lockRows()).purge(connection, Duration.ZERO,
					LockTable.BEGIN, "g"))
				.isZero();
		}
	}

	/**
	 * {@link RowCodecTests} has samples for what statements do not compute themselves.
	 */
	@Test
	void sampleIsWrittenInTheSameWayAndRead() throws SQLException {
		LockKey key = LockKey.of("orders", "ä/1");
		await(this.first.acquire(new AcquireCommand(key, "one", "pod ä", LONG, false, 3, 1)));
		await(this.second.acquire(new AcquireCommand(key, "two", "pod 2", LONG, true, 4, LockRequest.SHARED)));
		String state = "1\nW\ttwo\tpod 2\tADDRESS\t60000000\t4\t2147483647\tTIME\n";
		try (Connection connection = this.dataSource.getConnection();
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select id,lock_name,owner,instance,last_token-first_token,"
						+ "held_until-held_since,state from " + this.table)) {
			assertThat(row.next()).isTrue();
			assertThat(List.of(row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getLong(5),
					row.getLong(6) / 1_000_000,
					row.getString(7).replaceFirst("(pod 2\t)[^\t]*", "$1ADDRESS").replaceFirst("\\d{16}\n", "TIME\n")))
				.as("%s", RowCodecTests.FORMAT_IS_FIXED)
				.isEqualTo(List.of(SAMPLE_ID, "orders:%C3%A4/1", "one", "pod %C3%A4", 2L, 60L, state));
		}
		Database.execute(this.dataSource, "delete from " + this.table);
		Database.execute(this.dataSource,
				"insert into " + this.table + "(id,lock_name,version,owner,instance,first_token,last_token,held_since,"
						+ "held_until,state) values('" + SAMPLE_ID + "','orders:%C3%A4/1',9,'one','pod %C3%A4',5,7,1,"
						+ "9000000000000000,'" + state.replace("TIME", "9000000000000000") + "')");
		assertThat(await(this.first.list(key, 1))).singleElement().satisfies((lock) -> {
			assertThat(lock.holders()).map(LockHolder::instance).containsExactly("pod ä");
			assertThat(lock.waiters()).containsExactly("pod 2");
		});
		assertThat(await(this.first.renew(key, "one", 5, LONG))).isTrue();
	}

	@Test
	void overlappingBatchesExcludeEachOther() {
		new Bursts(/* faults= */ false, this.first, this.second).run(15);
	}

	@Test
	void namesWithWildcardsAndEscapesAreListed() {
		LockKey within = LockKey.of("50% [a_b]!", "grö\u0085ße 😀€");
		LockKey key = within.with("%C3 {}");
		acquire(key, "owner", LONG);
		acquire(LockKey.of("50% [aXb]!", "grö\u0085ße 😀€", 1), "owner", LONG);
		assertThat(await(this.second.list(within, 10))).extracting(StoredLock::key).containsExactly(key);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3, LockRequest.SHARED })
	void holderThatLosesEveryConflictStillRenews(int maxHolders) {
		LockKey key = LockKey.of("busy", maxHolders);
		long token = ((AcquireResult.Acquired) await(this.first.acquire(attempt(key, "far", maxHolders)))).token();
		try (JdbcLockStore far = distantInstance(() -> true)) {
			List<CompletionStage<Boolean>> renewals = far
				.renewAll(List.of(new RenewCommand(key, "far", token, Duration.ofHours(2)),
						new RenewCommand(key, "far", token, Duration.ofHours(1))));
			assertThat(renewals).allSatisfy((renewal) -> assertThat(await(renewal)).isTrue());
		}
		LockHolder holder = await(this.second.holder(key)).orElseThrow();
		assertThat(holder.token()).isEqualTo(token);
		assertThat(holder.remaining()).isBetween(Duration.ofMinutes(110), Duration.ofHours(2));
	}

	@Test
	void renewalDoesNotWaitForAnAttemptThatKeepsLosingConflicts() {
		LockKey key = LockKey.of("busy", 1);
		long token = ((AcquireResult.Acquired) await(this.first.acquire(attempt(key, "far", 3)))).token();
		AtomicInteger conflicts = new AtomicInteger();
		CompletableFuture<JdbcLockStore> started = new CompletableFuture<>();
		CompletableFuture<Integer> conflictsUntilRenewed = new CompletableFuture<>();
		try (JdbcLockStore far = distantInstance(() -> {
			if (conflicts.incrementAndGet() == 1) {
				started.join()
					.renew(key, "far", token, Duration.ofHours(1))
					.thenAccept((renewed) -> conflictsUntilRenewed.complete(renewed ? conflicts.get() : -1));
			}
			return !conflictsUntilRenewed.isDone();
		})) {
			started.complete(far);
			CompletionStage<AcquireResult> starved = far.acquire(attempt(key, "starved", 3));
			assertThat(await(conflictsUntilRenewed)).isBetween(1, LockRows.MAX_CONFLICTS - 1);
			// An unfinished attempt would go on borrowing from the pool, and Hikari lets
			// such a thread wait for 30 seconds if it is closed at that moment.
			assertThat(await(starved)).isInstanceOf(AcquireResult.Acquired.class);
		}
	}

	@Test
	void renewalThatLosesEveryConflictDoesNotRestoreAReleasedLock() {
		LockKey key = LockKey.of("busy", 1);
		await(this.first.acquire(attempt(key, "near", 3)));
		long token = ((AcquireResult.Acquired) await(this.first.acquire(attempt(key, "far", 3)))).token();
		AtomicInteger conflicts = new AtomicInteger();
		String inPlace = this.first.table().statements().renewInState.text();
		try (JdbcLockStore far = new JdbcLockStore(new ObservedDataSource(this.dataSource, (sql) -> {
			if (sql.equals(inPlace)) {
				await(this.first.release(key, "far", token));
			}
			else if (isConditionalWrite(sql) && conflicts.incrementAndGet() <= LockRows.SEVERAL_CONFLICTS) {
				changeAllRows();
			}
		}), options().build())) {
			assertThat(await(far.renew(key, "far", token, Duration.ofHours(1)))).isFalse();
		}
	}

	/**
	 * Returns an instance for which the row changes between a read and a write.
	 * @param conflict decides for each write whether that happens
	 */
	private JdbcLockStore distantInstance(BooleanSupplier conflict) {
		return new JdbcLockStore(new ObservedDataSource(this.dataSource, (sql) -> {
			if (isConditionalWrite(sql) && conflict.getAsBoolean()) {
				changeAllRows();
			}
		}), options().build());
	}

	private boolean isConditionalWrite(String sql) {
		return sql.contains(this.first.table().statements().write);
	}

	private void changeAllRows() {
		Database.execute(this.dataSource, "update " + this.table + " set version=version+1");
	}

	private static AcquireCommand attempt(LockKey key, String owner, int maxHolders) {
		return new AcquireCommand(key, owner, "shop", Duration.ofMinutes(1),
				/* waiting= */ false, 1, maxHolders);
	}

	@Override
	public long messagesSent() {
		return this.first.lockRows().messages() + this.second.lockRows().messages();
	}

}
