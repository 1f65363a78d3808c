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
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Release;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an instance that is far from the database. Before each of its statements, a
 * close instance uses the lock, until it has finished or the database makes it wait.
 */
@Tag("proof")
class DistantInstanceIntegrationTests {

	private static final LockKey KEY = LockKey.of("catalog");

	private static final String ID = NameCodec.id(KEY);

	private final String name = Database.newTable();

	private Database database;

	private HikariDataSource pool;

	private LockTable table;

	private LockRows close;

	private Connection closeConnection;

	private Connection distantConnection;

	private Future<?> closeCommands = CompletableFuture.completedFuture(true);

	private int round;

	private void start(Database database) throws SQLException {
		JdbcDialect dialect = JdbcDialect.of(database.name());
		this.database = database;
		this.pool = database.pool(3);
		Database.execute(this.pool, SchemaScript.statement(dialect, this.name));
		this.table = new LockTable(dialect, this.name, Duration.ofMinutes(1));
		this.close = new LockRows(this.table, LockTable.NOWHERE + "close");
		this.closeConnection = this.pool.getConnection();
		this.distantConnection = this.pool.getConnection();
	}

	@AfterEach
	void closePool() {
		if (this.pool != null) {
			this.pool.close();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void writerJoinsTheQueueOfABusyReadLock(Database database) throws Exception {
		start(database);
		sendClose(attempt("lasting", LockRequest.SHARED));
		sendDistant(this::read, List.of(waiter("writer")));
		assertThat(lock().waiters()).extracting(RecordWaiter::owner).containsExactly("writer");
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void permitOfABusySemaphoreIsReturned(Database database) throws Exception {
		start(database);
		sendClose(attempt("distant", 100));
		Release release = release("distant");
		sendDistant(this::read, List.of(release));
		assertThat(release.result()).isTrue();
		assertThat(lock().holders()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void readerIsAdmittedAlthoughTheRivalWritesInBatches(Database database) throws Exception {
		start(database);
		sendClose(attempt("lasting", LockRequest.SHARED));
		Attempt reader = attempt("distant", LockRequest.SHARED);
		sendDistant(() -> {
			sendCloseInBatch(attempt("close", LockRequest.SHARED));
			sendCloseInBatch(release("close"));
		}, List.of(reader));
		assertThat(reader.result()).isInstanceOf(Acquired.class);
		assertThat(lock().holders()).extracting(RecordHolder::owner).containsExactly("lasting", "distant");
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void fairCallersJoinAQueueThatMovesWithSingleStatements(Database database) throws Exception {
		start(database);
		sendClose(waiter("close0"));
		List<String> owners = IntStream.range(0, 4).mapToObj((i) -> "distant" + i).toList();
		sendDistant(() -> {
			sendClose(waiter("close" + (this.round + 1)));
			sendClose(release("close" + this.round++));
		}, owners.stream().<LockCommand<?>>map(DistantInstanceIntegrationTests::waiter).toList());
		LockRecord lock = lock();
		assertThat(owners).allMatch((owner) -> lock.isHeldBy(owner)
				|| lock.waiters().stream().anyMatch((waiter) -> waiter.owner().equals(owner)));
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void callersGetALockThatIsFreeAtEachReadButUsedInBetween(Database database) throws Exception {
		start(database);
		sendDistant(() -> {
			sendClose(attempt("close", 1));
			sendClose(release("close"));
		}, List.of(waiter("first"), waiter("second")));
		assertThat(lock().holders()).extracting(RecordHolder::owner).containsExactly("first");
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void waiterLeavesAQueueThatOthersKeepJoiningAndLeaving(Database database) throws Exception {
		start(database);
		sendClose(waiter("lasting"));
		sendClose(waiter("distant"));
		sendDistant(() -> {
			sendClose(waiter("close"));
			sendClose(release("close"));
		}, List.of(release("distant")));
		assertThat(lock().waiters()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void commandThatKeepsMakingWayForRenewalsIsServed(Database database) throws Exception {
		start(database);
		sendClose(attempt("distant", 100));
		Release release = release("distant");
		LockRows distant = new LockRows(this.table, LockTable.NOWHERE + "distant");
		Connection connection = ObservedDataSource.observe(this.distantConnection, (sql) -> interpose(this::read));
		for (int i = 0; i < 20 && release.isPending(); i++) {
			distant.execute(connection, List.of(release), /* renewalWaits= */ () -> true);
		}
		this.closeCommands.get();
		assertThat(release.isPending()).isFalse();
	}

	private void read() throws SQLException {
		sendClose(attempt("close", LockRequest.SHARED));
		sendClose(release("close"));
	}

	private void sendClose(LockCommand<?> command) throws SQLException {
		this.close.execute(this.closeConnection, List.of(command));
	}

	private void sendCloseInBatch(LockCommand<?> command) throws SQLException {
		new BatchRows(this.table, this.close).execute(this.closeConnection, List.of(List.of(command)));
		if (command.isPending()) {
			sendClose(command);
		}
	}

	private void sendDistant(Rival rival, List<LockCommand<?>> commands) throws Exception {
		new LockRows(this.table, LockTable.NOWHERE + "distant")
			.execute(ObservedDataSource.observe(this.distantConnection, (sql) -> interpose(rival)), commands);
		this.closeCommands.get();
		assertThat(commands).noneMatch(LockCommand::isPending);
		assertThat(RowCodec.reservation(this.table.read(this.distantConnection, ID).row())).isNull();
	}

	private void interpose(Rival rival) {
		awaitRival();
		if (this.closeCommands.isDone()) {
			assertThat(this.closeCommands).succeedsWithin(Duration.ZERO);
			FutureTask<Boolean> next = new FutureTask<>(() -> {
				rival.useTheLock();
				return true;
			});
			this.closeCommands = next;
			new Thread(next).start();
			awaitRival();
		}
	}

	private void awaitRival() {
		String waitsForTurn = (this.database == Database.POSTGRESQL)
				? "select 1 from pg_locks where locktype = 'advisory' and not granted"
				: "select 1 from information_schema.processlist where state = 'User lock'";
		Awaitility.await("the close instance")
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(2))
			.atMost(Duration.ofMinutes(1))
			.until(() -> this.closeCommands.isDone()
					|| !new JdbcTemplate(this.pool).queryForList(waitsForTurn).isEmpty());
	}

	private LockRecord lock() throws SQLException {
		return this.table.readFromPrimary(this.distantConnection, ID).lock();
	}

	private static Attempt attempt(String owner, int maxHolders) {
		return new Attempt(new AcquireCommand(KEY, owner, "shop", Duration.ofMinutes(5),
				/* waiting= */ false, 1, maxHolders), /* again= */ false);
	}

	private static Attempt waiter(String owner) {
		return new Attempt(new AcquireCommand(KEY, owner, "shop", Duration.ofMinutes(5),
				/* waiting= */ true), /* again= */ false);
	}

	private static Release release(String owner) {
		return new Release(KEY, owner, LockStore.ANY_GRANT);
	}

	@FunctionalInterface
	private interface Rival {

		void useTheLock() throws SQLException;

	}

}
