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
package dev.distributedlock.store.etcd;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.tck.BatchedWritesContract;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.WaitingRoomContract;
import dev.distributedlock.testsupport.EtcdServer;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RecordLayoutContract;
import dev.distributedlock.testsupport.TcpProxy;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the store contract tests on a single server.
 */
class EtcdLockStoreIntegrationTests extends RecordStoreContract
		implements WaitingRoomContract, BatchedWritesContract, RecordLayoutContract {

	private static Client one;

	private static Client two;

	private static Client orphan;

	private final String prefix = "t-" + UUID.randomUUID();

	@BeforeAll
	static void start() {
		EtcdServer.SHARED.assumePresent();
		String url = EtcdServer.SHARED.url();
		one = Client.builder().endpoints(url).build();
		two = Client.builder().endpoints(url).build();
		orphan = Client.builder().endpoints("http://127.0.0.1:1").build();
	}

	@AfterAll
	static void stop() {
		if (one != null) {
			one.close();
			two.close();
			orphan.close();
		}
	}

	@Override
	protected RecordStore open(int instance) {
		return new EtcdRecords((instance == 0) ? one : two, this.prefix);
	}

	@Override
	protected LossyConnection<RecordStore> openLossy() {
		TcpProxy proxy = new TcpProxy(URI.create(EtcdServer.SHARED.url()).getPort());
		Client client = Client.builder().endpoints("http://127.0.0.1:" + proxy.port()).build();
		return proxy.lossy(new EtcdRecords(client, this.prefix), client::close);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		int port = network.route(URI.create(EtcdServer.SHARED.url()).getPort());
		Client client = Client.builder().endpoints("http://127.0.0.1:" + port).build();
		return network.connect(lockStoreOn(new EtcdRecords(client, this.prefix)), client::close);
	}

	@Override
	protected RecordStore openUnreachable() {
		return new EtcdRecords(orphan, this.prefix);
	}

	@Override
	public Map<String, String> sample() {
		String room = "/waiters/orders:%c3%a4%2f1/";
		return Map.of("/locks/orders:ä/1", "a value", room + "open", "", room + "ticket/o%2f1", "a ticket",
				room + "for/a1", "a value");
	}

	@Override
	public String sampleName() {
		return "etcd";
	}

	@Override
	public Map<String, String> readFromServer() {
		return await(one.getKVClient().get(utf8(this.prefix), GetOption.builder().isPrefix(true).build())).getKvs()
			.stream()
			.collect(Collectors.toMap(
					(pair) -> pair.getKey().toString(StandardCharsets.UTF_8).substring(this.prefix.length()),
					(pair) -> pair.getValue().toString(StandardCharsets.UTF_8)));
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		sample.forEach((name, value) -> await(one.getKVClient().put(utf8(this.prefix + name), utf8(value))));
	}

	private static ByteSequence utf8(String text) {
		return ByteSequence.from(text, StandardCharsets.UTF_8);
	}

	@Test
	void batchRespectsTheQuota() {
		try (EtcdServer.Cluster full = new EtcdServer.Cluster(1, "--quota-backend-bytes", "1000");
				Client client = Client.builder().endpoints(full.urls().get(0)).build()) {
			RecordStore records = new EtcdRecords(client, this.prefix);
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> await(records.swapAll(List.of(new Swap(newKey(), Stored.NONE, "value")))))
				.withMessageContaining("its database is full");
		}
	}

	@Test
	void batchStaysInTheNamespaceOfTheClient() {
		try (Client client = Client.builder()
			.endpoints(EtcdServer.SHARED.url())
			.namespace(ByteSequence.from(this.prefix, StandardCharsets.UTF_8))
			.build()) {
			RecordStore records = new EtcdRecords(client, "");
			Swap swap = new Swap(newKey(), Stored.NONE, "value");
			Stored written = await(records.swapAll(List.of(swap))).get(swap.key()).stored();
			assertThat(await(records().read(swap.key()))).isEqualTo(written);
			assertThat(await(records.swapAll(List.of(swap)))).containsEntry(swap.key(), Outcome.rejected(written));
		}
	}

	@Test
	void serverWithALowerLimitOfOperationsGrantsAllLocks() {
		try (EtcdServer.Cluster strict = new EtcdServer.Cluster(1, "--max-txn-ops", "4");
				Client client = Client.builder().endpoints(strict.urls().get(0)).build();
				LockStore store = new EtcdLockStore(client,
						EtcdLockStoreOptions.defaults().withCommandTimeout(awaitTimeout()))) {
			assertThat(
					Stream.generate(() -> store.acquire(new AcquireCommand(newKey(), "owner", "instance", LONG, false)))
						.limit(200)
						.toList())
				.allMatch((result) -> await(result) instanceof Acquired);
		}
	}

	@Test
	void storeThatIsReplacedByOneWithAnotherKeyPrefixIsClosed() {
		try (Client client = Client.builder().endpoints(EtcdServer.SHARED.url()).build()) {
			LockStore replaced = new EtcdLockStore(client);
			replaced.withKeyPrefix("shop").close();
			assertThat(replaced.probe()).failsWithin(awaitTimeout())
				.withThrowableThat()
				.withMessageContaining("closed");
		}
	}

}
