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
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for batches, with faults between their statements.
 */
abstract class GroupCommitContract {

	private static final Duration LEASE = Duration.ofMinutes(5);

	/** More than the parts of a split batch. */
	private static final int LOCKS = 20;

	private static final int WRITE = 2;

	private final String table = Database.newTable();

	private final AtomicInteger statements = new AtomicInteger(1_000);

	/** What happens before the statement with a number. */
	private final Map<Integer, Executable> before = new ConcurrentHashMap<>();

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private final Database database;

	private final HikariDataSource pool;

	private final JdbcTemplate jdbc;

	private final TcpProxy proxy;

	private final JdbcLockStore other;

	private JdbcLockStore store;

	private final Properties driver = new Properties();

	private volatile UnaryOperator<String> rewrite = UnaryOperator.identity();

	GroupCommitContract(Database database) {
		this.database = database;
		this.pool = closing(database.pool(12));
		this.jdbc = new JdbcTemplate(this.pool);
		URI server = URI.create(database.url().substring("jdbc:".length()));
		this.proxy = closing(new TcpProxy(server.getHost(), server.getPort()));
		this.other = closing(new JdbcLockStore(this.pool, options().build()));
		this.other.createTable();
		this.store = intercepted(options().workers(1));
	}

	@Test
	void batchTakesTwoStatements() {
		List<IntFunction<CompletionStage<Boolean>>> steps = List.of(this::acquire, this::renew, this::release,
				this::acquire, this::exchange, (key) -> this.store.shorten(key(key), "next", Duration.ofMinutes(1)));
		for (IntFunction<CompletionStage<Boolean>> step : steps) {
			assertThat(refused(step)).isEmpty();
			assertThat(this.statements).hasValue(2);
		}
	}

	@Test
	void batchTakesTwoStatementsWithUnusualDriverOptions() {
		this.driver.putAll(Map.of("preferQueryMode", "simple", "sessionVariables", "sql_safe_updates=1",
				"useAffectedRows", "true", "useServerPrepStmts", "true"));
		this.store = intercepted(options().workers(1));
		batchTakesTwoStatements();
	}

	@Test
	void lockThatIsLostBetweenReadAndWriteIsNotReportedAsReleased() {
		refused(this::acquire);
		this.before.put(WRITE, () -> Database.await(this.other.release(key(1), "mine")));
		assertThat(refused(this::release)).containsExactly(1);
	}

	@Test
	void renewalThatConflictsWithAWaiterDoesNotQueueBehindLockedRows() throws SQLException {
		refused(this::acquire);
		lockRow(transaction(), 0);
		this.before.put(WRITE, () -> take(1, /* waiting= */ true));
		assertThat(batch(this::renew).subList(1, LOCKS)).allMatch(Database::await);
	}

	@Test
	void readersOfNewKeysShareTheirStatements() {
		assertThat(refused((i) -> this.store
			.acquire(new AcquireCommand(key(i / 2), "reader" + i, "here", LEASE, false, 1, LockRequest.SHARED))
			.thenApply(Acquired.class::isInstance))).isEmpty();
		assertThat(this.statements).hasValue(4);
		assertThat(take(1, /* waiting= */ false)).isInstanceOf(Denied.class);
	}

	@Test
	void singleCallerTakesTwoStatementsForNewAndKnownKeys() {
		for (int key : List.of(1, 1, 2, 1, 3, 4, 2)) {
			this.statements.set(0);
			assertThat(Database.await(acquire(key)) && Database.await(release(key))).isTrue();
			assertThat(this.statements).hasValue(2);
		}
	}

	@Test
	void lockThatIsTakenBetweenReadAndWriteIsDenied() {
		this.before.put(WRITE, () -> take(1, /* waiting= */ false));
		assertThat(refused(this::acquire)).as("new rows").containsExactly(1);
		assertThat(refused(this::release)).containsExactly(1);
		this.before.put(WRITE, () -> take(2, /* waiting= */ false));
		assertThat(refused(this::acquire)).as("existing rows").containsExactly(1, 2);
	}

	@Test
	void plantedBugInTheVersionCheckIsDetected() {
		this.rewrite = (sql) -> sql.replace("l.version=n.version", "l.version>=n.version");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(this::lockThatIsTakenBetweenReadAndWriteIsDenied)
			.withMessageContaining("existing rows");
	}

	@Test
	void lockThatIsLostBetweenReadAndWriteIsNotRenewed() {
		refused(this::acquire);
		this.before.put(WRITE, () -> Database.await(this.other.release(key(1), "mine")));
		assertThat(refused(this::renew)).containsExactly(1);
	}

	@Test
	void partlyWrittenReleaseReportsNoLossAndKeepsOtherOwners() {
		refused(this::acquire);
		take(0, /* waiting= */ true);
		this.before.put(WRITE, () -> take(1, /* waiting= */ true));
		this.before.put(WRITE + 1, () -> take(2, /* waiting= */ true));
		assertThat(refused(this::release)).isEmpty();
		assertThat(
				this.jdbc.queryForList("select lock_name from " + this.table + " where owner='theirs'", String.class))
			.containsExactlyInAnyOrder("orders:0", "orders:1", "orders:2");
	}

	/** A release by an owner that holds nothing changes only the version of the row. */
	@Test
	void partlyWrittenReleaseReportsNoLossIfAnotherInstanceHasMadeTheSameWrite() {
		refused(this::acquire);
		Database.await(this.other.release(key(1), "mine"));
		this.before.put(WRITE, () -> Database.await(this.other.release(key(1), "theirs")));
		this.before.put(WRITE + 1, () -> take(2, /* waiting= */ true));
		assertThat(refused(this::release)).containsExactly(1);
	}

	@ParameterizedTest
	@CsvSource({ "false,false", "false,true", "true,false", "true,true" })
	void tokenRisesAlthoughTheLockIsUsedAndPurgedBetweenReadAndWrite(boolean existed, boolean recreated) {
		if (existed) {
			refused(this::acquire);
			refused(this::release);
		}
		AtomicLong last = new AtomicLong();
		this.before.put(WRITE, () -> {
			last.set(use(1));
			assertThat(purge()).isPositive();
			last.set(recreated ? use(1) : last.get());
		});
		assertThat(refused(this::acquire)).isEmpty();
		assertThat(Database.await(this.other.holder(key(1))).orElseThrow().token()).isGreaterThan(last.get());
	}

	@Test
	void lockedRowDelaysNoOtherCommandOfItsBatch() throws SQLException {
		refused(this::acquire);
		for (IntFunction<CompletionStage<Boolean>> step : List.<IntFunction<CompletionStage<Boolean>>>of(this::renew,
				this::release, this::acquire)) {
			Connection operator = lockRow(transaction(), 0);
			List<CompletableFuture<Boolean>> responses = batch(step);
			assertThat(responses.subList(1, LOCKS)).allMatch(Database::await);
			assertThat(responses.get(0)).isNotDone();
			operator.rollback();
			assertThat(Database.await(responses.get(0))).isTrue();
		}
	}

	@Test
	void rowThatIsLockedAfterTheReadFailsOnlyItsOwnRenewal() {
		refused(this::acquire);
		this.store = intercepted(options().workers(1).commandTimeout(Duration.ofSeconds(2)));
		this.before.put(WRITE, () -> lockRow(transaction(), 0));
		assertOnlyTheFirstFails(batch(this::renew));
	}

	@Test
	void uncommittedInsertFailsOnlyItsOwnAttempt() throws SQLException {
		this.store = intercepted(options().workers(1).commandTimeout(Duration.ofSeconds(2)));
		this.other.table().insertFree(transaction(), key(0), id(0));
		assertOnlyTheFirstFails(batch(this::acquire));
	}

	@Test
	void commandsForALockedRowOccupyOneWorker() throws SQLException {
		refused(this::acquire);
		this.store = this.other;
		Connection operator = lockRow(transaction(), 0);
		List<CompletionStage<Boolean>> blocked = new ArrayList<>();
		for (int key = 1; key < LOCKS; key++) {
			blocked.add(renew(0));
			blocked.add(acquire(0));
			assertThat(Database.await(renew(key)) && Database.await(release(key)) && Database.await(acquire(key)))
				.isTrue();
		}
		operator.rollback();
		assertThat(blocked).allMatch(Database::await);
	}

	@Test
	void manyLockedRowsLeaveAWorkerForRenewals() throws SQLException {
		refused(this::acquire);
		Connection operator = transaction();
		for (int key = 1; key < LOCKS; key++) {
			lockRow(operator, key);
		}
		List<RenewCommand> all = IntStream.range(0, LOCKS)
			.mapToObj((key) -> new RenewCommand(key(key), "mine", LockStore.ANY_GRANT, LEASE))
			.toList();
		for (int i = 0; i < 50; i++) {
			assertThat(Database.await(this.other.renewAll(all).get(0))).isTrue();
		}
	}

	@Test
	void rejectedKeyFailsOnlyItsOwnAttempt() {
		this.jdbc.execute("alter table " + this.table + " add check (lock_name<>'orders:0')");
		assertOnlyTheFirstFails(batch(this::acquire));
	}

	@Test
	void rejectedOrUnreadableRowFailsOnlyItsOwnRenewal() {
		refused(this::acquire);
		Long version = this.jdbc.queryForObject("select version from " + this.table + " where id=?", Long.class, id(0));
		this.jdbc
			.execute("alter table " + this.table + " add check (lock_name<>'orders:0' or version=" + version + ")");
		assertOnlyTheFirstFails(batch(this::renew));
		this.jdbc.update("update " + this.table + " set owner=null,state='2' where id=?", id(0));
		assertOnlyTheFirstFails(batch(this::renew));
	}

	@Test
	void rejectedKeyOrSingleFailureDoesNotEndBatches() {
		this.before.put(WRITE, () -> {
			throw new SQLException("planned by test");
		});
		assertThat(refused(this::acquire)).isEmpty();
		Long version = this.jdbc.queryForObject("select version from " + this.table + " where id=?", Long.class, id(0));
		this.jdbc
			.execute("alter table " + this.table + " add check (lock_name<>'orders:0' or version=" + version + ")");
		assertOnlyTheFirstFails(batch(this::renew));
		assertThat(refused((key) -> acquire(LOCKS + key))).isEmpty();
		assertThat(this.statements).hasValue(2);
	}

	@Test
	void outageThatEndsWhileABatchIsSplitDoesNotEndBatches() {
		for (int statement = 1; statement <= 2; statement++) {
			this.before.put(statement, () -> {
				throw new SQLException("planned by test");
			});
		}
		assertThat(refused(this::acquire)).isEmpty();
		assertThat(refused(this::renew)).isEmpty();
		assertThat(this.statements).hasValue(2);
	}

	@Test
	void rejectedStatementEndsBatches() {
		AtomicInteger rejected = new AtomicInteger();
		this.rewrite = (sql) -> sql.contains("n.version") ? "rejected " + rejected.incrementAndGet() : sql;
		refused(this::acquire);
		assertThat(refused(this::release)).isEmpty();
		rejected.set(0);
		assertThat(refused(this::acquire)).isEmpty();
		assertThat(refused(this::renew)).isEmpty();
		assertThat(this.statements).as("each renewal on its own").hasValue(LOCKS);
		assertThat(refused(this::release)).isEmpty();
		assertThat(rejected).hasValue(0);
	}

	@Test
	void batchesOfAllSizesShareFewStatementTexts() {
		Set<String> texts = ConcurrentHashMap.newKeySet();
		this.rewrite = (sql) -> {
			texts.add(sql);
			return sql;
		};
		for (int size = 2; size <= CommandQueues.MAX_LOCKS; size += 3) {
			int first = size * 1_000;
			assertThat(batch(size, (key) -> acquire(first + key))).allMatch(Database::await);
			assertThat(batch(size, (key) -> release(first + key))).allMatch(Database::await);
		}
		assertThat(texts).hasSizeLessThan(25);
	}

	@Test
	void releasesOfLocksThatWereNeverGrantedShareTheirStatements() {
		assertThat(refused(this::release)).hasSize(LOCKS);
		assertThat(this.statements).hasValue(2);
	}

	@Test
	void victimOfADeadlockIsRepeated() throws SQLException {
		List<Integer> order = IntStream.range(0, LOCKS)
			.boxed()
			.sorted(Comparator.comparing(GroupCommitContract::id))
			.toList();
		boolean postgres = this.database == Database.POSTGRESQL;
		Connection operator = transaction();
		// PostgreSQL aborts the transaction that checks first, and InnoDB the smaller
		// one.
		operator.createStatement().execute(postgres ? "set local deadlock_timeout='1h'" : "select 1");
		for (int key = 100; key < 200; key++) {
			this.other.table().insertFree(operator, key(key), id(key));
		}
		this.other.table().insertFree(operator, key(order.get(LOCKS - 1)), id(order.get(LOCKS - 1)));
		List<CompletableFuture<Boolean>> responses = batch(this::acquire);
		String waits = postgres ? "select 1 from pg_locks where not granted"
				: "select 1 from information_schema.innodb_trx where trx_state='LOCK WAIT'";
		// InnoDB refreshes that table only if it has not been read for 100 ms.
		Awaitility.await().pollInterval(Duration.ofMillis(150)).until(() -> !this.jdbc.queryForList(waits).isEmpty());
		this.other.table().insertFree(operator, key(order.get(0)), id(order.get(0)));
		operator.commit();
		assertThat(responses).allMatch(Database::await);
		assertThat(this.statements).hasValueGreaterThan(WRITE);
	}

	@Test
	void batchWhoseReplyIsLostKeepsItsGrantsAndReportsNoLoss() {
		assertThat(withLostReply(this::acquire)).allMatch(Database::await);
		String tokens = "select first_token from " + this.table
				+ " where first_token=held_since and version=first_token+1";
		assertThat(this.jdbc.queryForList(tokens)).as("the grants of the first write").hasSize(LOCKS);
		assertThat(withLostReply(this::renew)).allMatch(Database::await);
		assertThat(withLostReply(this::release))
			.allSatisfy((response) -> assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> Database.await(response))
				.matches(LockStoreException::isRetryable));
		assertThat(Database.await(this.other.list(null, 1))).isEmpty();
	}

	private List<CompletableFuture<Boolean>> withLostReply(IntFunction<CompletionStage<Boolean>> command) {
		String versions = "select coalesce(sum(version),0) from " + this.table;
		Long start = this.jdbc.queryForObject(versions, Long.class);
		this.before.put(WRITE, this.proxy::holdReplies);
		List<CompletableFuture<Boolean>> responses = batch(command);
		Awaitility.await("the commit").until(() -> !start.equals(this.jdbc.queryForObject(versions, Long.class)));
		this.proxy.cut();
		this.proxy.pass();
		return responses;
	}

	@Test
	void purgeSkipsLockedRowsAndKeepsHeldOnes() throws SQLException {
		refused(this::acquire);
		IntStream.range(2, LOCKS).forEach((key) -> Database.await(release(key)));
		lockRow(lockRow(transaction(), 1), 2);
		assertThat(purge()).isEqualTo(LOCKS - 3);
	}

	@Test
	void batchesExcludeEachOtherWhileRowsArePurged() {
		Bursts bursts = new Bursts(/* faults= */ false, this.store, this.other);
		int purged = 0;
		for (int round = 0; round < 20; round++) {
			CompletableFuture<Void> running = bursts.start();
			try {
				purged += purge();
			}
			catch (SQLException ex) {
				assertThat(SqlProblem.isConflict(ex)).isTrue();
			}
			Database.await(running);
		}
		bursts.verify();
		assertThat(purged).isPositive();
	}

	/** Like an instance of a version without group commit. */
	@Test
	void batchesExcludeAnInstanceThatSendsSingleStatements() {
		LockStore single = new DelegatingLockStore(this.other) {

			private CompletionStage<?> last = CompletableFuture.completedStage(null);

			@Override
			public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
				CompletionStage<AcquireResult> next = this.last.thenCompose((done) -> super.acquire(command));
				this.last = next;
				return next;
			}

		};
		new Bursts(/* faults= */ false, this.store, single).run(10);
	}

	@Test
	void tenThousandLocksAreRenewedWithFewStatements() {
		this.store = intercepted(options());
		assertThat(IntStream.range(0, 10_000).mapToObj(this::acquire).toList()).allMatch(Database::await);
		this.statements.set(0);
		assertThat(this.store.renewAll(IntStream.range(0, 10_000)
			.mapToObj((key) -> new RenewCommand(key(key), "mine", LockStore.ANY_GRANT, LEASE))
			.toList())).allMatch(Database::await);
		assertThat(this.statements).hasValueLessThan(200);
	}

	private static void assertOnlyTheFirstFails(List<CompletableFuture<Boolean>> responses) {
		assertThat(responses.subList(1, LOCKS)).allMatch(Database::await);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> Database.await(responses.get(0)));
	}

	/** Runs a batch, and returns the keys whose result is {@code false}. */
	private List<Integer> refused(IntFunction<CompletionStage<Boolean>> command) {
		List<CompletableFuture<Boolean>> responses = batch(command);
		return IntStream.range(0, LOCKS).filter((key) -> !Database.await(responses.get(key))).boxed().toList();
	}

	private List<CompletableFuture<Boolean>> batch(IntFunction<CompletionStage<Boolean>> command) {
		return batch(LOCKS, command);
	}

	/** Sends a command for each lock while the only worker is busy. */
	private List<CompletableFuture<Boolean>> batch(int locks, IntFunction<CompletionStage<Boolean>> command) {
		CountDownLatch busy = new CountDownLatch(1);
		CountDownLatch sent = new CountDownLatch(1);
		this.statements.set(-1);
		this.before.put(0, () -> {
			busy.countDown();
			sent.await();
		});
		this.store.holder(key(-1));
		Database.await(busy);
		List<CompletableFuture<Boolean>> responses = IntStream.range(0, locks)
			.mapToObj(command)
			.map(CompletionStage::toCompletableFuture)
			.toList();
		sent.countDown();
		return responses;
	}

	private CompletionStage<Boolean> acquire(int key) {
		return this.store
			.acquire(new AcquireCommand(key(key), "mine", "here", LEASE, /* waiting= */ false))
			.thenApply(Acquired.class::isInstance);
	}

	private CompletionStage<Boolean> renew(int key) {
		return this.store.renew(key(key), "mine", LockStore.ANY_GRANT, LEASE);
	}

	private CompletionStage<Boolean> release(int key) {
		return this.store.release(key(key), "mine");
	}

	private CompletionStage<Boolean> exchange(int key) {
		return this.store.exchange("mine", LockStore.ANY_GRANT,
				new AcquireCommand(key(key), "next", "here", LEASE, /* waiting= */ true))
			.thenApply((exchange) -> exchange.released() && exchange.next() instanceof Acquired);
	}

	private AcquireResult take(int key, boolean waiting) {
		return Database.await(this.other.acquire(new AcquireCommand(key(key), "theirs", "there", LEASE, waiting)));
	}

	/** Acquires and releases a lock on the other instance, and returns its token. */
	private long use(int key) {
		Acquired grant = (Acquired) take(key, /* waiting= */ false);
		Database.await(this.other.release(key(key), "theirs"));
		return grant.lastToken();
	}

	private int purge() throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.database.url(), this.database.server().user(),
				"")) {
			if (this.database != Database.POSTGRESQL) {
				connection.createStatement().execute("set sql_safe_updates=1");
			}
			return new BatchRows(this.other.table(), this.other.lockRows()).purge(connection, Duration.ZERO,
					LockTable.BEGIN, "g");
		}
	}

	private Connection transaction() throws SQLException {
		Connection connection = closing(this.pool.getConnection());
		connection.setAutoCommit(false);
		return connection;
	}

	private Connection lockRow(Connection transaction, int key) throws SQLException {
		transaction.createStatement()
			.execute("select id from " + this.table + " where id='" + id(key) + "' for update");
		return transaction;
	}

	private static LockKey key(int key) {
		return LockKey.of("orders", key);
	}

	private static String id(int key) {
		return NameCodec.id(key(key));
	}

	/** The timeout is longer than a test, so a statement that waits fails the test. */
	private JdbcLockStoreOptions.Builder options() {
		return JdbcLockStoreOptions.builder().table(this.table).commandTimeout(LEASE).purgeAfter(Duration.ZERO);
	}

	private JdbcLockStore intercepted(JdbcLockStoreOptions.Builder options) {
		String url = this.database.url().replaceFirst("//[^/]*", "//127.0.0.1:" + this.proxy.port());
		JdbcLockStore created = closing(
				new JdbcLockStore(new DriverManagerDataSource(url, this.database.server().user(), "") {

					@Override
					public Connection getConnection() throws SQLException {
						setConnectionProperties(GroupCommitContract.this.driver);
						return intercepted(super.getConnection());
					}

				}, options.build()));
		// The first attempt also checks the table.
		Database.await(created.acquire(new AcquireCommand(LockKey.of("first"), "first", "here", LEASE, false)));
		this.jdbc.update("delete from " + this.table + " where id = ?", NameCodec.id(LockKey.of("first")));
		return created;
	}

	private Connection intercepted(Connection connection) {
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> {
					if (method.getName().equals("prepareStatement")) {
						arguments[0] = this.rewrite.apply((String) arguments[0]);
						Executable action = this.before.remove(this.statements.incrementAndGet());
						if (action != null) {
							action.execute();
						}
					}
					try {
						return method.invoke(connection, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
	}

	private <T extends AutoCloseable> T closing(T resource) {
		this.opened.push(resource);
		return resource;
	}

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable resource : this.opened) {
			resource.close();
		}
		assertThat(this.before).as("faults that were not injected").isEmpty();
	}

}
