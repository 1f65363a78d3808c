package dev.distributedlock.backend.cassandra;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import dev.distributedlock.LockKey;
import dev.distributedlock.backend.LockBackend;
import dev.distributedlock.backend.tck.AdministrationContract;
import dev.distributedlock.backend.tck.BackendProbeContract;
import dev.distributedlock.backend.tck.HolderLookupContract;
import dev.distributedlock.backend.tck.LockBackendContract;
import dev.distributedlock.backend.tck.StoreView;
import dev.distributedlock.testsupport.CassandraServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * The contract of stores on a real server.
 */
@Tag("proof")
class CassandraLockBackendIntegrationTests extends LockBackendContract
		implements HolderLookupContract, AdministrationContract, BackendProbeContract {

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	/** Thousands of renewals at a time are thousands of agreements on two cores. */
	private static final CassandraLockBackendOptions OPTIONS = CassandraLockBackendOptions.defaults()
		.withCommandTimeout(PATIENCE);

	private static CqlSession session;

	private static CqlSession closed;

	private final LockBackend backend = new CassandraLockBackend(session, OPTIONS);

	private final LockBackend other = new CassandraLockBackend(session, OPTIONS);

	/** Leases of earlier tests that have not ended yet. */
	private final Set<String> before = locks();

	@BeforeAll
	static void connect() {
		CassandraServer.SHARED.assumePresent();
		List<String> urls = List.of(CassandraServer.SHARED.url());
		session = Sessions.open(urls);
		new CassandraLockBackend(session).createTable();
		closed = Sessions.connect(urls, Sessions.KEYSPACE);
		closed.close();
	}

	@AfterAll
	static void disconnect() {
		if (session != null) {
			session.close();
		}
	}

	@Override
	public LockBackend backend() {
		return this.backend;
	}

	@Override
	public LockBackend otherInstance() {
		return this.other;
	}

	@Override
	public LockBackend unreachable() {
		return new CassandraLockBackend(closed);
	}

	@Override
	public Duration patience() {
		return PATIENCE;
	}

	@Override
	public StoreView store() {
		return new Table();
	}

	private static Set<String> locks() {
		return StreamSupport.stream(session.execute("SELECT name, owner FROM distributed_lock").spliterator(), false)
			.filter((row) -> !row.isNull("owner"))
			.map((row) -> row.getString("name"))
			.collect(Collectors.toSet());
	}

	/** What is written for a lease is longer, by what the options say. */
	private final class Table implements StoreView {

		@Override
		public Optional<Duration> remaining(LockKey key) {
			Row row = session.execute("SELECT TTL(owner) FROM distributed_lock WHERE name = ?", key.value()).one();
			return (row == null || row.isNull(0)) ? Optional.empty()
					: Optional.of(Duration.ofSeconds(row.getInt(0) - OPTIONS.margin()));
		}

		@Override
		public Set<String> entries() {
			Set<String> all = locks();
			all.removeAll(CassandraLockBackendIntegrationTests.this.before);
			return all;
		}

	}

}
