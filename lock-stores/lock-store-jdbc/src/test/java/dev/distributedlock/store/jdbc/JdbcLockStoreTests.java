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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for which owners {@link JdbcLockStore} polls after their attempts have failed.
 */
class JdbcLockStoreTests {

	private static final Predicate<String> POLLS = (sql) -> sql.contains("where id in (");

	private final CompletableFuture<String> firstPoll = new CompletableFuture<>();

	private final CompletableFuture<String> granted = new CompletableFuture<>();

	private volatile boolean failing;

	private final JdbcLockStore store = new JdbcLockStore(
			new ObservedDataSource(new DriverManagerDataSource(Database.H2.url()), (sql) -> {
				if (POLLS.test(sql)) {
					this.firstPoll.complete(sql);
				}
				else if (this.failing) {
					throw new SQLException("planned by test");
				}
			}), JdbcLockStoreOptions.builder().table(Database.newTable()).purgeAfter(Duration.ZERO).build());

	@BeforeEach
	void holdALock() {
		this.store.createTable();
		this.store.subscribe(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				JdbcLockStoreTests.this.granted.complete(grant.owner());
			}

		});
		Database.await(this.store.acquire(attempt("busy", "holder")));
	}

	@AfterEach
	void close() {
		this.store.close();
	}

	@Test
	void ownerWhoseOnlyAttemptsHaveFailedIsNotPolledFor() {
		this.failing = true;
		assertFails(this.store.acquire(attempt("one", "first")));
		assertFails(this.store.acquire(attempt("one", "first")));
		assertFails(this.store.exchange("previous", LockStore.ANY_GRANT, attempt("other", "second")));
		this.failing = false;
		Database.await(this.store.acquire(attempt("busy", "waiter")));
		assertThat(Database.await(this.firstPoll)).endsWith("where id in (?)");
	}

	@Test
	void queuedOwnerGetsItsGrantAlthoughItsLastAttemptHasFailed() {
		Database.await(this.store.acquire(attempt("busy", "waiter")));
		this.failing = true;
		assertFails(this.store.acquire(attempt("busy", "waiter")));
		this.failing = false;
		Database.await(this.store.release(LockKey.of("busy"), "holder"));
		assertThat(Database.await(this.granted)).isEqualTo("waiter");
	}

	private static void assertFails(CompletionStage<?> response) {
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> Database.await(response));
	}

	private static AcquireCommand attempt(String key, String owner) {
		return new AcquireCommand(LockKey.of(key), owner, "shop", Duration.ofMinutes(5),
				/* waiting= */ true);
	}

}
