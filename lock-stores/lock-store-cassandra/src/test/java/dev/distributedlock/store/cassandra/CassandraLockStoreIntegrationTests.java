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

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.testsupport.CassandraServer;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RecordLayoutContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the store contract tests on a real server.
 */
@Tag("proof")
class CassandraLockStoreIntegrationTests extends RecordStoreContract implements RecordLayoutContract {

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	/** Thousands of renewals at a time are thousands of consensus rounds on two cores. */
	private static final CassandraLockStoreOptions OPTIONS = CassandraLockStoreOptions.defaults()
		.withCommandTimeout(PATIENCE);

	private static CqlSession session;

	private static CqlSession closed;

	@BeforeAll
	static void connect() {
		CassandraServer.SHARED.assumePresent();
		List<String> urls = List.of(CassandraServer.SHARED.url());
		session = Sessions.open(urls);
		session.execute(SimpleStatement.newInstance(CassandraLockStore.schema(OPTIONS.table())).setTimeout(PATIENCE));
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
	protected RecordStore open(int instance) {
		if (instance == 0) {
			// Not TRUNCATE, which takes a second.
			session.execute("SELECT name, value FROM distributed_lock")
				.all()
				.stream()
				.filter((row) -> !row.isNull("value"))
				.forEach((row) -> session.execute("DELETE FROM distributed_lock WHERE name = ? IF EXISTS",
						row.getString("name")));
		}
		return new CassandraRecords(session, OPTIONS);
	}

	@Override
	protected LossyConnection<RecordStore> openLossy() {
		TcpProxy proxy = new TcpProxy(URI.create("cql://" + CassandraServer.SHARED.url()).getPort());
		CqlSession proxied = Sessions.connect(List.of("127.0.0.1:" + proxy.port()), Sessions.KEYSPACE);
		return proxy.lossy(new CassandraRecords(proxied, OPTIONS), proxied::close);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		int port = network.route(URI.create("cql://" + CassandraServer.SHARED.url()).getPort());
		CqlSession proxied = Sessions.connect(List.of("127.0.0.1:" + port), Sessions.KEYSPACE);
		return network.connect(lockStoreOn(new CassandraRecords(proxied, OPTIONS)), proxied::close);
	}

	@Override
	protected RecordStore openUnreachable() {
		return new CassandraRecords(closed, OPTIONS);
	}

	@Override
	public Map<String, String> sample() {
		return Map.of("orders:ä/1", """
				{"name": "orders:ä/1", "value": "a value", "version": 1700000000000}""");
	}

	@Override
	public Map<String, String> sampleOfFreeLock() {
		return Map.of("orders:ä/1", """
				{"name": "orders:ä/1", "value": null, "version": 1700000000000}""");
	}

	@Override
	public String sampleName() {
		return "cassandra";
	}

	@Override
	public String asInSample(String text) {
		return text.replaceFirst("\\d{13}", "1700000000000");
	}

	@Override
	public Map<String, String> readFromServer() {
		String json = session.execute("SELECT JSON * FROM distributed_lock WHERE name = 'orders:ä/1'")
			.one()
			.getString(0);
		return Map.of("orders:ä/1", json);
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		sample.forEach((name, json) -> {
			session.execute("DELETE FROM distributed_lock WHERE name = ? IF EXISTS", name);
			session.execute("INSERT INTO distributed_lock JSON ? IF NOT EXISTS", json);
		});
	}

	/** The first write after the restore is the grant, as with an old backup. */
	@Test
	void tokensIncreaseAfterABackupWithAHeldLockIsRestored() {
		LockKey key = newKey();
		acquire(key, "first", Duration.ofMillis(1_500));
		Row backup = session.execute("SELECT version, value FROM distributed_lock WHERE name = ?", key.value()).one();
		await(store().release(key, "first"));
		long last = acquire(key, "second", LONG);
		await(store().release(key, "second"));
		session.execute("UPDATE distributed_lock SET version = ?, value = ? WHERE name = ? IF EXISTS",
				backup.getLong("version"), backup.getString("value"), key.value());
		AcquireResult next = Awaitility.await()
			.atMost(awaitTimeout())
			.until(() -> attempt(key, "third", LONG), Acquired.class::isInstance);
		assertThat(((Acquired) next).token()).isGreaterThan(last);
	}

}
