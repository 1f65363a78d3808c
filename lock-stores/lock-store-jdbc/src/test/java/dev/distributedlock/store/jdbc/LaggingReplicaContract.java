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

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a store behind a proxy that sends queries to a replica, which has stopped
 * applying changes. Most run once with single statements, and once with batches.
 */
abstract class LaggingReplicaContract {

	static final Duration LEASE = Duration.ofMinutes(5);

	final String table = Database.newTable();

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private PausingDataSource proxy;

	private JdbcLockStore store;

	private int locks = 1;

	/** Returns connections to the proxy. */
	abstract DataSource proxy();

	/** Lets the replica catch up, and then keeps it at that state. */
	abstract void freezeReplica() throws SQLException;

	@BeforeEach
	void createStore() {
		this.proxy = new PausingDataSource(proxy());
		this.store = closing(new JdbcLockStore(this.proxy,
				JdbcLockStoreOptions.builder().table(this.table).workers(1).commandTimeout(LEASE).build()));
		this.store.createTable();
	}

	@Test
	void queriesAreStale() throws SQLException {
		freezeReplica();
		assertThat(each((key) -> acquire(key, "mine", 1))).containsOnly(true);
		assertThat(Database.await(this.store.holder(key(0)))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "1,1,false", "1,1,true", "1,3,false", "1,3,true", "5,1,false", "5,1,true", "5,3,false", "5,3,true" })
	void heldLockIsNeverReportedAsLost(int locks, int maxHolders, boolean replicaHasEarlierHolder) throws SQLException {
		this.locks = locks;
		if (replicaHasEarlierHolder) {
			each((key) -> acquire(key, "earlier", 1));
		}
		freezeReplica();
		assertThat(each((key) -> release(key, "earlier"))).containsOnly(replicaHasEarlierHolder);
		assertThat(each((key) -> acquire(key, "mine", maxHolders))).as("acquired").containsOnly(true);
		assertThat(each((key) -> renew(key, "mine"))).as("renewed").containsOnly(true);
		assertThat(each((key) -> this.store.shorten(key(key), "mine", Duration.ofMinutes(1)))).as("shortened")
			.containsOnly(true);
		assertThat(each((key) -> this.store.exchange("mine", LockStore.ANY_GRANT, command(key, "next", maxHolders))
			.thenApply((exchange) -> exchange.released() && exchange.next() instanceof Acquired))).as("exchanged")
			.containsOnly(true);
		assertThat(each((key) -> release(key, "next"))).as("released").containsOnly(true);
		assertThat(each((key) -> acquire(key, "theirs", 1))).as("free afterwards").containsOnly(true);
	}

	@ParameterizedTest
	@CsvSource({ "1,1", "1,3", "5,1", "5,3" })
	void lostLockIsNeverReportedAsHeld(int locks, int maxHolders) throws SQLException {
		this.locks = locks;
		each((key) -> acquire(key, "mine", maxHolders));
		freezeReplica();
		each((key) -> release(key, "mine"));
		assertThat(each((key) -> renew(key, "mine"))).as("renewed").containsOnly(false);
		assertThat(each((key) -> this.store.shorten(key(key), "mine", LEASE))).as("shortened").containsOnly(false);
		assertThat(each((key) -> release(key, "mine"))).as("released").containsOnly(false);
	}

	/** The lease on the replica is short enough already. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 5 })
	void minimumHoldTimeShortensALeaseThatTheReplicaHasNotSeen(int locks) throws SQLException {
		this.locks = locks;
		each((key) -> acquire(key, "mine", 1));
		freezeReplica();
		each((key) -> this.store.renew(key(key), "mine", LockStore.ANY_GRANT, Duration.ofHours(5)));
		each((key) -> this.store.shorten(key(key), "mine", Duration.ofHours(1)));
		freezeReplica();
		assertThat(each((key) -> this.store.holder(key(key))
			.thenApply((holder) -> holder.orElseThrow().remaining().toHours() <= 1))).containsOnly(true);
	}

	@Test
	void revocationAndDenialSeeTheCurrentHolder() throws SQLException {
		each((key) -> acquire(key, "earlier", 1));
		AcquireCommand waiting = new AcquireCommand(key(0), "waiter", "here", LEASE,
				/* waiting= */ true);
		freezeReplica();
		each((key) -> release(key, "earlier"));
		Acquired grant = (Acquired) Database.await(this.store.acquire(command(0, "mine", 1)));
		for (int attempt = 0; attempt < 2; attempt++) {
			assertThat(Database.await(this.store.acquire(waiting))).isInstanceOfSatisfying(Denied.class,
					(denied) -> assertThat(denied.holder().token()).isEqualTo(grant.token()));
		}
		assertThat(Database.await(this.store.revoke(key(0), grant.token()))).isTrue();
	}

	@Test
	void callWithSeveralKeysEndsNormally() throws SQLException {
		freezeReplica();
		List<LockRequest> requests = IntStream.range(0, 10).mapToObj((key) -> LockRequest.of("orders", key)).toList();
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build()) {
			for (int call = 0; call < 3; call++) {
				try (LockLeases leases = registry.acquireAll(requests)) {
					leases.all().forEach((lease) -> lease.extend(LEASE));
				}
			}
		}
	}

	/** Sends a command for each lock while the only worker is paused. */
	List<Boolean> each(IntFunction<CompletionStage<Boolean>> command) {
		this.proxy.pauseFirstStatementOf(() -> this.store.holder(key(-1)));
		List<CompletionStage<Boolean>> responses = IntStream.range(0, this.locks).mapToObj(command).toList();
		this.proxy.resume();
		return responses.stream().map(Database::await).toList();
	}

	void useBatches() {
		this.locks = 5;
	}

	CompletionStage<Boolean> acquire(int key, String owner, int maxHolders) {
		return this.store.acquire(command(key, owner, maxHolders)).thenApply(Acquired.class::isInstance);
	}

	/** Shorter than the lease, so that the row need not change. */
	CompletionStage<Boolean> renew(int key, String owner) {
		return this.store.renew(key(key), owner, LockStore.ANY_GRANT, Duration.ofMinutes(1));
	}

	CompletionStage<Boolean> release(int key, String owner) {
		return this.store.release(key(key), owner);
	}

	private static AcquireCommand command(int key, String owner, int maxHolders) {
		return new AcquireCommand(key(key), owner, "here", LEASE, /* waiting= */ false, 1, maxHolders);
	}

	private static LockKey key(int key) {
		return LockKey.of("orders", key);
	}

	<T extends AutoCloseable> T closing(T resource) {
		this.opened.push(resource);
		return resource;
	}

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable resource : this.opened) {
			resource.close();
		}
	}

}
