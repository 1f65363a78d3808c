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
package dev.distributedlock.store.cassandra;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests the options of statements, and writes with an unknown outcome. A single server
 * shows neither.
 */
class CassandraRecordsTests {

	private static final LockKey KEY = LockKey.of("orders", 1);

	/** Ahead of the clock, so that the next version is the next number. */
	private static final long SEEN = 1L << 60;

	private static final Swap RENEWAL = new Swap(KEY, new Stored(SEEN, "seen"), "next");

	private final List<String> statements = new ArrayList<>();

	private final Queue<CompletionStage<AsyncResultSet>> responses = new ArrayDeque<>();

	@ParameterizedTest
	@CsvSource({ "false, QUORUM, SERIAL", "true, LOCAL_QUORUM, LOCAL_SERIAL" })
	void everyStatementNeedsAMajorityAndTheDriverRepeatsNoWrite(boolean local, String quorum, String serial) {
		CassandraRecords records = records(local);
		this.responses.addAll(List.of(row(SEEN, null), row(0, null), row(0, null), row(0, null)));
		assertThat(records.swap(new Swap(KEY, Stored.NONE, "first"))).isCompleted();
		assertThat(records.swap(RENEWAL)).isCompleted();
		assertThat(records.list("", 10)).isCompleted();
		String write = "UPDATE " + quorum + ' ' + serial + " false";
		String read = "SELECT " + quorum + ' ' + serial + " true";
		assertThat(this.statements).containsExactly(read, write, write, read);
	}

	@Test
	void writeInDoubtThatASerialReadFindsWasWritten() {
		assertThat(writeInDoubt(SEEN + 1, "next")).isCompletedWithValue(RENEWAL.written(SEEN + 1));
		assertThat(this.statements).last().asString().startsWith("SELECT SERIAL");
	}

	@ParameterizedTest
	@CsvSource({ "0, seen", "1, other" })
	void writeInDoubtThatCannotHaveHappenedWasRejected(int later, String value) {
		assertThat(writeInDoubt(SEEN + later, value))
			.isCompletedWithValue(Outcome.rejected(new Stored(SEEN + later, value)));
	}

	/** An earlier version means that the row has expired, or was restored. */
	@ParameterizedTest
	@ValueSource(ints = { 2, -1 })
	void writeInDoubtThatAnotherWriteMayHaveReplacedFails(int later) {
		assertThat(writeInDoubt(SEEN + later, "other")).isCompletedExceptionally();
	}

	@Test
	void readsAfterAFailedWriteAreSerialUntilOneSucceeds() {
		CassandraRecords records = records(/* local= */ false);
		CompletionStage<AsyncResultSet> timeout = CompletableFuture
			.failedStage(new DriverTimeoutException("planned by test"));
		this.responses.addAll(List.of(timeout, row(0, null), timeout, row(SEEN + 1, "next"), row(SEEN + 1, "next")));
		assertThat(records.swap(RENEWAL)).isCompletedExceptionally();
		assertThat(records.read(KEY.with("other"))).isCompleted();
		assertThat(records.read(KEY)).isCompletedExceptionally();
		assertThat(records.read(KEY)).isCompletedWithValue(new Stored(SEEN + 1, "next"));
		assertThat(records.read(KEY)).isCompleted();
		assertThat(this.statements).map((statement) -> statement.split(" ", 3)[1])
			.containsExactly("QUORUM", "QUORUM", "SERIAL", "SERIAL", "QUORUM");
	}

	private CompletionStage<Outcome> writeInDoubt(long version, String value) {
		this.responses.add(CompletableFuture.failedStage(new ClosedConnectionException("planned by test")));
		this.responses.add(row(version, value));
		return records(/* local= */ false).swap(RENEWAL);
	}

	private CassandraRecords records(boolean local) {
		CqlSession session = mock();
		given(session.prepareAsync(any(SimpleStatement.class)))
			.willAnswer((call) -> CompletableFuture.completedStage(prepared(call.getArgument(0))));
		given(session.executeAsync(any(BoundStatement.class))).willAnswer((call) -> {
			this.statements.add(call.getArgument(0).toString());
			return this.responses.remove();
		});
		return new CassandraRecords(session,
				CassandraLockStoreOptions.defaults()
					.withCommandTimeout(Duration.ofMinutes(1))
					.withLocalDatacenter(local));
	}

	/**
	 * Its statements print their verb, their consistency levels and their idempotence.
	 */
	private static PreparedStatement prepared(SimpleStatement statement) {
		Map<String, Object> options = new HashMap<>();
		BoundStatement bound = mock(BoundStatement.class, (call) -> {
			if (call.getMethod().getName().equals("toString")) {
				return statement.getQuery().split(" ", 2)[0] + ' ' + options.get("setConsistencyLevel") + ' '
						+ options.get("setSerialConsistencyLevel") + ' ' + options.get("setIdempotent");
			}
			options.put(call.getMethod().getName(), call.getArgument(0));
			return call.getMock();
		});
		return mock(PreparedStatement.class, (call) -> bound);
	}

	private static CompletionStage<AsyncResultSet> row(long version, String value) {
		Row row = mock(RETURNS_DEEP_STUBS);
		given(row.getColumnDefinitions().contains("version")).willReturn(true);
		given(row.getLong("version")).willReturn(version);
		given(row.getString("value")).willReturn(value);
		AsyncResultSet result = mock();
		given(result.one()).willReturn(row);
		return CompletableFuture.completedStage(result);
	}

}
