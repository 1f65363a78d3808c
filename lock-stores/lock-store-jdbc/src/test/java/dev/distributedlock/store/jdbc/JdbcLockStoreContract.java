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

import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.AdministrationContract;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockStoreContract;
import dev.distributedlock.store.tck.SharedQueueContract;
import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.store.tck.StoreProbeContract;
import dev.distributedlock.store.tck.StoreView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract on a real database.
 */
abstract class JdbcLockStoreContract extends LockStoreContract implements SharedQueueContract, SilentWaitersContract,
		HolderLookupContract, AdministrationContract, StoreProbeContract {

	private final String table = Database.newTable();

	private final HikariDataSource dataSource;

	private final HikariDataSource nowhere;

	private final JdbcDialect dialect;

	private final JdbcLockStore first;

	private final JdbcLockStore second;

	JdbcLockStoreContract(Database database) {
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
	public StoreView storeView() {
		return new JdbcStoreView(this.dataSource, this.table, this.first.table());
	}

	@Override
	public LockStore unreachable() {
		return new JdbcLockStore(this.nowhere, options().dialect(this.dialect.id()).build());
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

	@Override
	public long messagesSent() {
		return this.first.lockRows().messages() + this.second.lockRows().messages();
	}

}
