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
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Release;
import dev.distributedlock.store.jdbc.LockCommand.ReleaseAndAttempt;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.jdbc.PostgresQueue.Outcome;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordDecision.Granted;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;
import dev.distributedlock.store.state.RecordWaiter;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link PostgresQueue}: its statements write what {@link LockRecord} would,
 * and a contended lock needs few of them.
 */
@Tag("merge")
class PostgresQueueIntegrationTests extends RandomRecords {

	private final String name = Database.newTable();

	private final LockTable table = new LockTable(JdbcDialect.POSTGRESQL, this.name, Duration.ofMinutes(2));

	private final LockRows lockRows = new LockRows(this.table, "dl_one");

	private final LockRows other = new LockRows(this.table, "dl_two");

	private HikariDataSource pool;

	private Connection connection;

	private int statements;

	@BeforeEach
	void createTable() throws SQLException {
		this.pool = Database.POSTGRESQL.pool(4, (config) -> config.setConnectionInitSql("set synchronous_commit=off"));
		Database.execute(this.pool, SchemaScript.statement(JdbcDialect.POSTGRESQL, this.name));
		this.connection = this.pool.getConnection();
		this.table.insertFree(this.connection, KEY, ID);
		try (Statement statement = this.connection.createStatement()) {
			statement.execute("listen dl_one; listen dl_two; listen \"" + ADDRESSES.get(2) + '"');
		}
	}

	@AfterEach
	void dropTable() throws SQLException {
		if (this.pool != null) {
			this.connection.close();
			Database.execute(this.pool, "drop table " + this.name);
			this.pool.close();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "dl_one", LockTable.NOWHERE + "polls" })
	void contendedSectionTakesTwoStatements(String address) throws SQLException {
		List<LockRows> instances = IntStream.range(0, 16).mapToObj((i) -> new LockRows(this.table, address)).toList();
		for (int i = 0; i < instances.size(); i++) {
			acquire(instances.get(i), this.connection, waiting(i + "-first"), false);
		}
		Connection counted = before(() -> null);
		int sections = 160;
		for (int section = 0; section < sections; section++) {
			LockRow row = read().row();
			int instance = Integer.parseInt(row.owner().substring(0, row.owner().indexOf('-')));
			release(instances.get(instance), counted, row.owner(), row.firstToken());
			acquire(instances.get(instance), counted, waiting(instance + "-" + section), false);
		}
		// A pause of this JVM makes waiters look dead, which takes further statements.
		assertThat(this.statements).isBetween(2 * sections, 2 * sections + sections / 4);
	}

	@Test
	void releaseWithTheNextAttemptTakesOneStatement() throws SQLException {
		put(heldWith("first"));
		assertThat(execute(this.lockRows, before(() -> null), new ReleaseAndAttempt("holder", 1, waiting("next")))
			.released()).isTrue();
		assertThat(this.statements).isOne();
		assertThat(owners()).containsExactly("first", "next");
	}

	@Test
	void lockThatIsNoLongerContendedTakesOneStatementForEachCommand() throws SQLException {
		put(heldWith());
		acquire(this.lockRows, this.connection, waiting("waiter"), false);
		put(heldWith());
		Connection counted = before(() -> null);
		assertThat(release(this.lockRows, counted, "holder", 1)).isTrue();
		assertThat(acquire(this.lockRows, counted, waiting("next"), false)).isInstanceOf(Acquired.class);
		assertThat(release(this.lockRows, counted, "next", LockStore.ANY_GRANT)).isTrue();
		assertThat(this.statements).isEqualTo(3);
	}

	@Test
	void waitersJoinRetryAndLeaveAlthoughTheRowChangesBeforeEachStatement() throws SQLException {
		put(heldWith("first"));
		Connection busy = before(() -> this.connection.createStatement()
			.executeUpdate("update " + this.name + " set version=version+1"));
		this.lockRows.execute(busy, List.of(new Attempt(reading("reader"), false),
				new Attempt(reading("second-reader"), false), new Attempt(waiting("writer"), false)));
		assertThat(acquire(this.lockRows, busy, waiting("forgotten"), true)).isInstanceOf(Denied.class);
		assertThat(release(this.lockRows, busy, "second-reader", LockStore.ANY_GRANT)).isFalse();
		assertThat(owners()).containsExactly("holder", "first", "reader", "writer", "forgotten");
		assertThat(this.statements).isEqualTo(6);
	}

	@Test
	void waiterThatIsGrantedTheLockWhileItLeavesPassesItOn() throws SQLException {
		put(heldWith("first", "second"));
		Connection racing = before(() -> (this.statements == 3) && release(this.other, this.connection, "holder", 1));
		assertThat(release(this.lockRows, racing, "first", LockStore.ANY_GRANT)).isTrue();
		assertThat(owners()).doesNotContain("holder", "first");
	}

	@Test
	void waiterThatIsGrantedTheLockWhileItRetriesDoesNotJoinAgain() throws SQLException {
		put(held(waiter("first", "dl_one", read().now() - 2 * SECOND)));
		Connection racing = before(() -> (this.statements == 2) && release(this.other, this.connection, "holder", 1));
		assertThat(acquire(this.lockRows, racing, waiting("first"), true)).isInstanceOf(Acquired.class);
		assertThat(owners()).containsExactly("first");
	}

	@Test
	void waitersBehindALongHolderKeepTheirPlacesWithoutWriting() throws SQLException {
		put(heldForAnHourUntil(HOUR));
		long version = read().row().version();

		acquire(this.lockRows, this.connection, waiting("second"), true);
		assertThat(read().row().version()).isEqualTo(version);

		assertThat(release(this.lockRows, this.connection, "holder", 1)).isTrue();
		assertThat(owners()).containsExactly("first", "second");
	}

	@Test
	void waiterThatStaysSilentAtTheEndOfALongLeaseLosesItsPlace() throws SQLException {
		put(heldForAnHourUntil(-1));

		assertThat(acquire(this.lockRows, this.connection, waiting("second"), true)).isInstanceOf(Acquired.class);
	}

	private LockRecord heldForAnHourUntil(long left) throws SQLException {
		long now = read().now();
		return new LockRecord(List.of(new RecordHolder("holder", "shop", "", 1, 1, now - HOUR, now + left, 1)),
				List.of(waiter("first", "dl_two", now - HOUR), waiter("second", "dl_one", now - HOUR)), 1);
	}

	@Test
	void silentWaitersAreRemovedUnlessTheyAskInTheMeantime() throws SQLException {
		long now = read().now();
		put(held(waiter("late", "dl_two", now - HOUR), waiter("dead", "dl_dead", now - HOUR)));
		PostgresQueue queue = new PostgresQueue(this.table, "dl_two");
		Connection racing = before(
				() -> (this.statements == 2) ? queue.join(this.connection, ID, waiting("late")) : null);
		acquire(this.lockRows, racing, waiting("new"), true);
		assertThat(owners()).containsExactly("holder", "late", "new");
	}

	@Test
	void releaseThatWaitsForTheRowKeepsTheWaiterThatHasJoined() throws Exception {
		put(heldWith("first"));
		PostgresQueue queue = new PostgresQueue(this.table, "dl_one");
		Outcome outcome = behind((first) -> queue.join(first, ID, waiting("second")),
				(second) -> queue.passOn(second, ID, KEY, "holder", 1, null));
		assertThat(outcome.written()).isTrue();
		assertThat(owners()).containsExactly("first", "second");
	}

	@Test
	void releaseThatWaitsForTheRowSkipsTheWaiterThatHasLeft() throws Exception {
		put(heldWith("first", "second"));
		PostgresQueue queue = new PostgresQueue(this.table, "dl_one");
		behind((first) -> release(this.other, first, "first", LockStore.ANY_GRANT),
				(second) -> queue.passOn(second, ID, KEY, "holder", 1, null));
		assertThat(owners()).containsExactly("second");
	}

	@Test
	void releaseThatWaitsForTheRowDoesNotEndTheGrantOfAnotherOwner() throws Exception {
		put(heldWith("first", "second"));
		PostgresQueue queue = new PostgresQueue(this.table, "dl_one");
		Outcome outcome = behind((first) -> this.other.revoke(first, KEY, 1),
				(second) -> queue.passOn(second, ID, KEY, "holder", 1, null));
		assertThat(outcome.written()).isFalse();
		assertThat(owners()).containsExactly("first", "second");
	}

	@Test
	void attemptThatWaitsForTheRowDoesNotRestoreTheWaiterThatWasGranted() throws Exception {
		put(heldWith("first", "second"));
		PostgresQueue queue = new PostgresQueue(this.table, "dl_one");
		behind((first) -> release(this.other, first, "holder", 1),
				(second) -> queue.join(second, ID, waiting("third")));
		assertThat(owners()).containsExactly("first", "second", "third");
	}

	/** The waiter counts its lease from that attempt. */
	@Test
	void leaseDoesNotBeginBeforeTheLastAttemptOfTheWaiter() throws SQLException {
		long seen = read().now() + HOUR;
		put(held(waiter("first", "dl_two", seen)));
		release(this.lockRows, this.connection, "holder", 1);
		assertThat(read().row().until()).isEqualTo(seen + LockRecord.CLAIM);
	}

	@Test
	void rowOfALaterVersionIsNotChanged() throws SQLException {
		put(heldWith());
		Database.execute(this.pool, "update " + this.name + " set state=E'2\\nW\\ta\\tb\\tc\\td\\te\\t1\\tg\\n'");
		LockRow before = read().row();
		assertThatIllegalStateException().isThrownBy(() -> release(this.lockRows, this.connection, "holder", 1))
			.withMessageContaining("another version");
		assertThatIllegalStateException()
			.isThrownBy(() -> acquire(this.lockRows, this.connection, waiting("new"), false))
			.withMessageContaining("another version");
		assertThat(read().row()).isEqualTo(before);
	}

	@Test
	void releaseWritesAndSendsWhatTheRecordDecides() throws SQLException {
		int written = 0;
		for (int seed = 0; seed < SEEDS; seed++) {
			RandomGenerator random = new SplittableRandom(seed);
			LockRow before = put(anyLock(random, read().now()));
			String address = any(random, ADDRESSES);
			String owner = any(random, List.of("holder", "holder", "holder", "holder", "holder", "w0", "hold"));
			long token = any(random, List.of(before.firstToken(), before.firstToken(), LockStore.ANY_GRANT, 7L));
			AcquireCommand next = (random.nextInt(3) == 0) ? anyAttempt(random) : null;
			Outcome outcome = new PostgresQueue(this.table, address).passOn(this.connection, ID, KEY, owner, token,
					next);
			Reading after = Objects.requireNonNull(outcome.reading());
			List<String> sent = notifications();
			assertThat(after.row()).as("seed %d", seed).isEqualTo(read().row());
			if (!outcome.written()) {
				assertThat(after.row()).as("seed %d", seed).isEqualTo(before);
				assertThat(sent).as("seed %d", seed).isEmpty();
				continue;
			}
			written++;
			LockRecord expected = RowCodec.record(before);
			List<Granted> granted = release(expected, owner, token, next, address, after, seed);
			assertSameLock(after, expected, before, seed);
			// The statement does not know whether the remaining waiters are alive.
			boolean contested = after.row().state() != null;
			assertThat(sent).as("seed %d", seed)
				.isEqualTo(granted.stream()
					.filter((grant) -> !grant.holder().address().startsWith(LockTable.NOWHERE))
					.map((grant) -> grant.holder().address() + ' '
							+ GrantMessage.granted(KEY, new Granted(grant.holder(), grant.lease(), contested)))
					.toList());
		}
		assertThat(written).isBetween(SEEDS / 10, SEEDS / 2);
	}

	private static List<Granted> release(LockRecord lock, String owner, long token, @Nullable AcquireCommand next,
			String address, Reading after, int seed) {
		RecordTime time = new RecordTime(after.now());
		if (next == null) {
			Ended ended = lock.release(owner, token, time);
			assertThat(ended.released()).as("seed %d", seed).isTrue();
			return ended.granted();
		}
		RecordDecision decision = lock.exchange(owner, token, next, address, time);
		assertThat(decision.released()).as("seed %d", seed).isTrue();
		assertThat(decision.result()).as("seed %d", seed).isInstanceOf(Denied.class);
		return decision.granted();
	}

	@Test
	void joiningWritesWhatTheRecordDecides() throws SQLException {
		int written = 0;
		for (int seed = 0; seed < SEEDS; seed++) {
			RandomGenerator random = new SplittableRandom(seed);
			LockRow before = put(anyLock(random, read().now()));
			String address = any(random, ADDRESSES);
			AcquireCommand attempt = anyAttempt(random);
			Reading after = Objects
				.requireNonNull(new PostgresQueue(this.table, address).join(this.connection, ID, attempt));
			assertThat(after.row()).as("seed %d", seed).isEqualTo(read().row());
			if (!after.row().equals(before)) {
				written++;
				LockRecord expected = RowCodec.record(before);
				assertThat(expected.acquire(attempt, address, new RecordTime(after.now())).result()).as("seed %d", seed)
					.isInstanceOf(Denied.class);
				assertSameLock(after, expected, before, seed);
			}
		}
		assertThat(written).isBetween(SEEDS / 2, SEEDS * 9 / 10);
	}

	/** Returns a held lock whose waiters do not look dead, however slow the test is. */
	private LockRecord heldWith(String... waiters) throws SQLException {
		long seen = read().now() + HOUR;
		return held(Arrays.stream(waiters).map((owner) -> waiter(owner, "dl_two", seen)).toArray(RecordWaiter[]::new));
	}

	private LockRecord held(RecordWaiter... waiters) throws SQLException {
		long now = read().now();
		return new LockRecord(List.of(new RecordHolder("holder", "shop", "", 1, 1, now, now + HOUR, 1)),
				List.of(waiters), 1);
	}

	private static RecordWaiter waiter(String owner, String address, long seen) {
		return new RecordWaiter(owner, "shop", address, HOUR, 1, 1, seen);
	}

	private static AcquireCommand waiting(String owner) {
		return new AcquireCommand(KEY, owner, "shop", Duration.ofHours(1), /* waiting= */ true);
	}

	private static AcquireCommand reading(String owner) {
		return new AcquireCommand(KEY, owner, "shop", Duration.ofHours(1), /* waiting= */ true, 1, LockRequest.SHARED);
	}

	private static AcquireResult acquire(LockRows lockRows, Connection connection, AcquireCommand command,
			boolean again) throws SQLException {
		return execute(lockRows, connection, new Attempt(command, again));
	}

	private static boolean release(LockRows lockRows, Connection connection, String owner, long token)
			throws SQLException {
		return execute(lockRows, connection, new Release(KEY, owner, token));
	}

	private static <T> T execute(LockRows lockRows, Connection connection, LockCommand<T> command) throws SQLException {
		lockRows.execute(connection, List.of(command));
		return command.result();
	}

	private Reading read() throws SQLException {
		return Objects.requireNonNull(this.table.read(this.connection, ID));
	}

	private LockRow put(LockRecord lock) throws SQLException {
		this.table.write(this.connection, ID, RowCodec.row(lock, read().row().version()), List.of());
		return read().row();
	}

	/** Returns the holders, followed by the waiters. */
	private List<String> owners() throws SQLException {
		LockRecord lock = RowCodec.record(read().row());
		List<String> owners = new ArrayList<>();
		lock.holders().forEach((holder) -> owners.add(holder.owner()));
		lock.waiters().forEach((waiter) -> owners.add(waiter.owner()));
		return owners;
	}

	private List<String> notifications() throws SQLException {
		return Arrays.stream(this.connection.unwrap(PGConnection.class).getNotifications())
			.map((message) -> message.getName() + ' ' + message.getParameter())
			.toList();
	}

	/** Returns a connection that counts each statement, and runs an action before it. */
	private Connection before(Callable<?> action) {
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> {
					if (method.getName().endsWith("Statement")) {
						this.statements++;
						action.call();
					}
					try {
						return method.invoke(this.connection, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
	}

	/** Begins the second piece of work before the first one is committed. */
	private <T> T behind(SqlWork<?> first, SqlWork<T> second) throws Exception {
		try (Connection ahead = this.pool.getConnection(); Connection blocked = this.pool.getConnection()) {
			ahead.setAutoCommit(false);
			first.run(ahead);
			int process = blocked.unwrap(PGConnection.class).getBackendPID();
			FutureTask<T> result = new FutureTask<>(() -> second.run(blocked));
			new Thread(result).start();
			Awaitility.await("the wait for the row").atMost(1, TimeUnit.MINUTES).until(() -> isBlocked(process));
			ahead.commit();
			return result.get(1, TimeUnit.MINUTES);
		}
	}

	private boolean isBlocked(int process) throws SQLException {
		try (Statement statement = this.connection.createStatement();
				ResultSet row = statement.executeQuery("select 1 from pg_locks where not granted and pid=" + process)) {
			return row.next();
		}
	}

}
