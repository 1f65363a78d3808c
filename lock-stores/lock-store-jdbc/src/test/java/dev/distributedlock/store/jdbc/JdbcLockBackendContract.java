package dev.distributedlock.store.jdbc;

import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.tck.AdministrationContract;
import dev.distributedlock.store.tck.BackendProbeContract;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockBackendContract;
import dev.distributedlock.store.tck.SharedQueueContract;
import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.store.tck.StoreView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract on a real database.
 */
abstract class JdbcLockBackendContract extends LockBackendContract implements SharedQueueContract,
		SilentWaitersContract, HolderLookupContract, AdministrationContract, BackendProbeContract {

	private final String table = Database.newTable();

	private final HikariDataSource dataSource;

	private final HikariDataSource nowhere;

	private final JdbcDialect dialect;

	private final JdbcLockBackend first;

	private final JdbcLockBackend second;

	JdbcLockBackendContract(Database database) {
		this.dialect = JdbcDialect.valueOf(database.name());
		this.dataSource = database.pool(30);
		this.nowhere = database.nowhere();
		this.first = new JdbcLockBackend(this.dataSource, options().build());
		this.first.createTable();
		this.second = new JdbcLockBackend(this.dataSource, options().build());
	}

	private JdbcLockBackendOptions.Builder options() {
		return JdbcLockBackendOptions.builder()
			.table(this.table)
			.commandTimeout(Duration.ofSeconds(15))
			.pollInterval(Duration.ofMillis(20));
	}

	@AfterEach
	void closeBackends() {
		this.first.close();
		this.second.close();
		Database.execute(this.dataSource, "drop table " + this.table);
		this.dataSource.close();
		this.nowhere.close();
	}

	@Override
	public LockBackend backend() {
		return this.first;
	}

	@Override
	public LockBackend otherInstance() {
		return this.second;
	}

	@Override
	public StoreView store() {
		return new JdbcStoreView(this.dataSource, this.table, this.first.table());
	}

	@Override
	public LockBackend unreachable() {
		return new JdbcLockBackend(this.nowhere, options().dialect(this.dialect.id()).build());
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
		return this.first.store().messages() + this.second.store().messages();
	}

}
