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
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordPoll;
import dev.distributedlock.store.record.RecordStore;
import org.jspecify.annotations.Nullable;

/**
 * One row for each lock. A released lock keeps its last version, because Cassandra
 * provides no increasing revision number.
 */
final class CassandraRecords implements RecordStore {

	/*-
	 * Every write is a lightweight transaction. A plain write would be ordered by clocks,
	 * and could overwrite one or be overwritten by it. Reads do not take part in the
	 * consensus rounds, so they cause no contention.
	 *
	 * The exception is the first read after a write has failed. If its coordinator died
	 * before the commit, only a serial read shows the write, and the next transaction
	 * completes it. A release would find no grant to end, and the lock would then be held
	 * for nobody until its lease expires.
	 */

	static final String SCHEMA = """
			CREATE TABLE IF NOT EXISTS %s (
			  name text PRIMARY KEY,
			  version bigint,
			  value text
			) WITH gc_grace_seconds = 3600""";

	/**
	 * Rows live for two days, twice the longest lease. A rejected write returns both
	 * columns.
	 */
	private static final String WRITE = "UPDATE %s USING TTL 172800 SET version = ?, value = ? WHERE name = ? "
			+ "IF version = ? AND value != ''";

	private static final String READ = "SELECT version, value FROM %s WHERE name = ?";

	private static final String LIST = "SELECT name, version, value FROM %s";

	private static final int IN_FLIGHT = 128;

	private static final long CLOCK_STEP_MILLIS = 1_000;

	/** An outage can leave keys behind that are never read again. */
	private static final int MAX_UNSETTLED = 10_000;

	private final CqlSession session;

	private final CassandraLockStoreOptions options;

	private final ConsistencyLevel quorum;

	private final ConsistencyLevel serial;

	/**
	 * Reserved for updates of existing values, so that other requests do not delay
	 * renewals.
	 */
	private final InFlight changes = new InFlight(IN_FLIGHT);

	private final InFlight others = new InFlight(IN_FLIGHT);

	private final RecordPoll poll = new RecordPoll(this::readAll);

	/** The keys whose latest failed write may still be completed, oldest first. */
	private final Set<LockKey> unsettled = Collections.synchronizedSet(Collections.newSetFromMap(new LinkedHashMap<>() {
		@Override
		protected boolean removeEldestEntry(Map.Entry<LockKey, Boolean> eldest) {
			return size() > MAX_UNSETTLED;
		}
	}));

	CassandraRecords(CqlSession session, CassandraLockStoreOptions options) {
		this.session = session;
		this.options = options;
		this.quorum = options.localDatacenter() ? ConsistencyLevel.LOCAL_QUORUM : ConsistencyLevel.QUORUM;
		this.serial = options.localDatacenter() ? ConsistencyLevel.LOCAL_SERIAL : ConsistencyLevel.SERIAL;
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		if (swap.seen().exists()) {
			return write(this.changes, swap, swap.seen().version(), versionAfter(swap.seen().version()));
		}
		// The clock keeps versions increasing if the row has expired.
		return row(swap.key().value(), this.quorum).thenCompose((row) -> (row.value() != null)
				? CompletableFuture.completedStage(Outcome.rejected(row.stored())) : write(this.others, swap,
						row.version(), Math.max(row.version() + 1, InstantSource.system().millis())));
	}

	/**
	 * Follows the clock, so that tokens keep increasing after a row was restored from a
	 * backup. It does so in steps: competing writes then mostly have the same version,
	 * which lets {@link #settle} tell which of them was applied.
	 */
	private static long versionAfter(long seen) {
		long clock = InstantSource.system().millis();
		return (clock - seen > CLOCK_STEP_MILLIS) ? clock : seen + 1;
	}

	private CompletionStage<Outcome> write(InFlight lane, Swap swap, long seen, long version) {
		return send(lane, WRITE, this.quorum, version, swap.next(), swap.key().value(), (seen != 0) ? seen : null)
			.thenApply((result) -> result.wasApplied() ? swap.written(version)
					: Outcome.rejected(Columns.of(result.one()).stored()))
			.exceptionallyCompose((failure) -> CassandraFailure.isDoubtful(failure)
					? settle(swap, seen, version, failure) : CompletableFuture.failedStage(failure))
			.whenComplete((outcome, failure) -> {
				if (failure != null) {
					this.unsettled.add(swap.key());
				}
			});
	}

	/**
	 * A serial read completes or invalidates a write on which the servers did not agree.
	 */
	private CompletionStage<Outcome> settle(Swap swap, long seen, long version, Throwable failure) {
		return row(swap.key().value(), this.serial).thenCompose((row) -> {
			if (row.equals(new Columns(version, swap.next()))) {
				return CompletableFuture.completedStage(swap.written(version));
			}
			// A later version may follow this write or another one.
			return (seen <= row.version() && row.version() <= version)
					? CompletableFuture.completedStage(Outcome.rejected(row.stored()))
					: CompletableFuture.failedStage(failure);
		});
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		if (!this.unsettled.contains(key)) {
			return row(key.value(), this.quorum).thenApply(Columns::stored);
		}
		return row(key.value(), this.serial).thenApply((row) -> {
			this.unsettled.remove(key);
			return row.stored();
		});
	}

	private CompletionStage<Columns> row(String key, ConsistencyLevel consistency) {
		return send(this.others, READ, consistency, key).thenApply((result) -> Columns.of(result.one()));
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		return this.poll.watch(key, changed);
	}

	private CompletionStage<Map<String, Stored>> readAll(Set<String> keys) {
		CompletionStage<Map<String, Stored>> all = CompletableFuture.completedStage(new HashMap<>());
		for (String key : keys) {
			all = all.thenCombine(row(key, this.quorum), (found, row) -> {
				found.put(key, row.stored());
				return found;
			});
		}
		return all;
	}

	/** {@inheritDoc} Reads the whole table, page by page, until it has enough. */
	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return send(this.others, LIST, this.quorum).thenCompose((page) -> list(page, start, limit, new HashMap<>()))
			.exceptionallyCompose(this::failed);
	}

	private static CompletionStage<Map<String, Stored>> list(AsyncResultSet page, String start, int limit,
			Map<String, Stored> found) {
		for (Row row : page.currentPage()) {
			String key = Objects.requireNonNull(row.getString("name"));
			if (found.size() < limit && key.startsWith(start) && !row.isNull("value")) {
				found.put(key, Columns.of(row).stored());
			}
		}
		return (found.size() < limit && page.hasMorePages())
				? page.fetchNextPage().thenCompose((next) -> list(next, start, limit, found))
				: CompletableFuture.completedStage(found);
	}

	@Override
	public boolean expiresValues() {
		return true;
	}

	/** {@inheritDoc} A majority must agree that a version does not exist. */
	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return send(this.others, WRITE, this.quorum, 0L, null, "probe", -1L)
			.thenApply((rejected) -> ClusterCheck.details(this.session, this.options))
			.exceptionallyCompose(this::failed);
	}

	/**
	 * Starts the timeout now, so that a queued request is not sent after it has timed
	 * out.
	 */
	private CompletionStage<AsyncResultSet> send(InFlight lane, String cql, ConsistencyLevel consistency,
			@Nullable Object... values) {
		Duration timeout = this.options.commandTimeout();
		long deadline = Ticker.system().nanos() + timeout.toNanos();
		return lane.send(() -> this.session
			// The driver caches prepared statements.
			.prepareAsync(SimpleStatement.newInstance(cql.formatted(this.options.table())).setTimeout(timeout))
			.thenCompose((prepared) -> {
				long left = deadline - Ticker.system().nanos();
				if (left <= 0) {
					throw CassandraFailure.late(timeout);
				}
				return this.session.executeAsync(prepared.bind(values)
					.setConsistencyLevel(consistency)
					.setSerialConsistencyLevel(this.serial)
					// A write that the driver retries would be rejected.
					.setIdempotent(!cql.equals(WRITE))
					.setTimeout(Duration.ofNanos(left)));
			})).exceptionallyCompose(this::failed);
	}

	private <T> CompletionStage<T> failed(Throwable failure) {
		return CompletableFuture.failedStage(CassandraFailure.of(failure, this.options));
	}

	/**
	 * The row of a lock.
	 *
	 * @param version the version of its last write, 0 if there is no row
	 * @param value its value, {@code null} if the lock is free
	 */
	private record Columns(long version, @Nullable String value) {

		/** If the row is missing, the result of a rejected write has no columns. */
		static Columns of(@Nullable Row row) {
			return (row != null && row.getColumnDefinitions().contains("version"))
					? new Columns(row.getLong("version"), row.getString("value")) : new Columns(0, null);
		}

		Stored stored() {
			return (this.value != null) ? new Stored(this.version, this.value) : Stored.NONE;
		}

	}

}
