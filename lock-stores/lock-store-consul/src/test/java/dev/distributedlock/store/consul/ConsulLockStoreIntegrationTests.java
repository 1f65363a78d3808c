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
package dev.distributedlock.store.consul;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import dev.distributedlock.store.tck.BatchedWritesContract;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.WaitingRoomContract;
import dev.distributedlock.testsupport.ConsulServer;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RecordLayoutContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the store contract tests on a single server.
 */
class ConsulLockStoreIntegrationTests extends RecordStoreContract
		implements WaitingRoomContract, BatchedWritesContract, RecordLayoutContract {

	private final String prefix = "t-" + UUID.randomUUID();

	@BeforeAll
	static void assumePresent() {
		ConsulServer.SHARED.assumePresent();
	}

	static RecordStore open(String url, String prefix) {
		return new ConsulRecords(new ConsulCalls(URI.create(url), "", HttpClient.newBuilder(), Duration.ofSeconds(30)),
				prefix);
	}

	@Override
	protected RecordStore open(int instance) {
		return open(ConsulServer.SHARED.url(), this.prefix);
	}

	@Override
	protected LossyConnection<RecordStore> openLossy() {
		TcpProxy proxy = new TcpProxy(URI.create(ConsulServer.SHARED.url()).getPort());
		return proxy.lossy(open("http://127.0.0.1:" + proxy.port(), this.prefix), proxy::cut);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		int port = network.route(URI.create(ConsulServer.SHARED.url()).getPort());
		return network.connect(lockStoreOn(open("http://127.0.0.1:" + port, this.prefix)));
	}

	@Override
	protected RecordStore openUnreachable() {
		return open("http://127.0.0.1:1", this.prefix);
	}

	@Override
	public Map<String, String> sample() {
		String room = "/waiters/orders,=c3=a4=2f1/";
		return Map.of("/locks/orders,=c3=a4=2f1", "a value", room + "open", "", room + "ticket/o=2f1", "a ticket",
				room + "for/a1", "a value");
	}

	@Override
	public String sampleName() {
		return "consul";
	}

	@Override
	public Map<String, String> readFromServer() {
		ConsulKeys keys = new ConsulKeys(ConsulServer.SHARED.url());
		return keys.of(this.prefix)
			.stream()
			.collect(Collectors.toMap((name) -> name.substring(this.prefix.length()),
					(name) -> keys.call("GET", "/v1/kv/" + name + "?raw", "").body()));
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		ConsulKeys keys = new ConsulKeys(ConsulServer.SHARED.url());
		sample.forEach((name, value) -> keys.call("PUT", "/v1/kv/" + this.prefix + name, value));
	}

	/** A query that the server has overlooked returns only after 20 seconds. */
	@ParameterizedTest
	@ValueSource(strings = { "opening", "closing", "removal" })
	void watchOutlastsAChangeOfTheRoom(String step) {
		LockKey key = newKey();
		WaitingRoom room = records().waitingRoom().orElseThrow();
		Transition first = step.equals("opening") ? Transition.NONE : Transition.OPEN;
		Stored before = write(key, Stored.NONE, "before", change(first, "", "a", "b"));
		Queue<Stored> reported = new ConcurrentLinkedQueue<>();
		try (Subscription watch = room.watch(key, "a", reported::add)) {
			// The next query must have reached the server.
			Awaitility.await().during(Duration.ofMillis(300)).until(() -> reported.contains(before));
			String view = await(room.visit(new Visit(key, Map.of(), Set.of(), 1))).tag();
			Stored changed = switch (step) {
				case "opening" -> write(key, before, "open", change(Transition.OPEN, "", "c"));
				case "closing" -> write(key, before, "closed", change(Transition.CLOSE, view, "c"));
				default -> write(key, before, null, Change.NONE);
			};
			Stored granted = write(key, changed, "granted", change(Transition.NONE, "", "a"));
			Awaitility.await().atMost(Duration.ofSeconds(15)).until(() -> reported.contains(granted));
		}
	}

	private Stored write(LockKey key, Stored seen, @Nullable String value, Change change) {
		Outcome outcome = await(records().waitingRoom().orElseThrow().swap(new Swap(key, seen, value), change));
		assertThat(outcome.written()).isTrue();
		return outcome.stored();
	}

	private static Change change(Transition transition, String view, String... notified) {
		return new Change(transition, view, List.of(), Map.of(), Set.of(notified));
	}

	@Test
	void renewalsUseIdleConnections() {
		ConsulKeys keys = new ConsulKeys(ConsulServer.SHARED.url());
		try (TcpProxy proxy = new TcpProxy(URI.create(ConsulServer.SHARED.url()).getPort())) {
			ConsulCalls calls = new ConsulCalls(URI.create(proxy.url("http")), "", HttpClient.newBuilder(),
					Duration.ofMinutes(1));
			proxy.holdReplies();
			for (int i = 0; i < 8; i++) {
				calls.sendRenewals("/v1/kv/" + this.prefix + "-renewed/" + i, "value");
			}
			calls.close();
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(keys.of(this.prefix + "-renewed")).hasSize(8));
		}
	}

	@Test
	void keyOfAnotherClientBlocksTheLockAndIsNotListed() {
		ConsulKeys keys = new ConsulKeys(ConsulServer.SHARED.url());
		LockKey key = LockKey.of("orders", 42);
		keys.call("PUT", "/v1/kv/" + this.prefix + "/locks/orders,42", "{\"Key\":\"");
		keys.call("PUT", "/v1/kv/" + this.prefix + "/locks/%7b%22/x", "");
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> attempt(key, newOwner(), LONG));
		assertThat(await(store().list(null, 10))).isEmpty();
		keys.delete(this.prefix + "/locks/orders,42");
		acquire(key, newOwner(), LONG);
		assertThat(await(store().list(null, 10))).hasSize(1);
	}

}
