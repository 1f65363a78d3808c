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
package dev.distributedlock.store.rabbitmq;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import com.rabbitmq.stream.Address;
import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.EnvironmentBuilder;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.ContendedFaults;
import dev.distributedlock.testsupport.ContendedRun;
import dev.distributedlock.testsupport.KeptLock;
import dev.distributedlock.testsupport.PausedHolder;
import dev.distributedlock.testsupport.RabbitServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests locks under RabbitMQ, client and network faults.
 */
@Tag("proof")
class RabbitFaultsIntegrationTests {

	static final Duration LEASE = Duration.ofSeconds(4);

	private final RabbitLockStoreOptions options = RabbitLockStoreOptions.defaults()
		.withStream("faults-" + UUID.randomUUID());

	@BeforeAll
	static void assumePresent() {
		RabbitServer.SHARED.assumePresent();
	}

	@ParameterizedTest
	@ValueSource(strings = { "-STOP", "-KILL" })
	void silentHolderIsReplacedWhenItsLeaseHasEnded(String signal) throws Exception {
		String url = RabbitServer.SHARED.url();
		try (PausedHolder holder = PausedHolder.start(RabbitHolderProcess.class, url, this.options.stream());
				RabbitLockStore store = open(url);
				DefaultLockRegistry registry = DefaultLockRegistry.builder(store).build()) {
			holder.assertReplaced(signal, LEASE, registry);
		}
	}

	@Test
	void contendedLocksSurviveAPauseAStallAndAKilledWaiter(@TempDir Path directory) throws Exception {
		String url = RabbitServer.SHARED.url();
		try (TcpProxy proxy = new TcpProxy(URI.create(url).getPort());
				RabbitLockStore store = open(Environment.builder()
					.host("127.0.0.1")
					.port(proxy.port())
					.addressResolver((address) -> new Address("127.0.0.1", proxy.port())))) {
			ContendedFaults.check(store, proxy::stall, directory, Contender.class, url, this.options.stream());
		}
	}

	@Test
	void connectionsThatAreCutLoseNoLock() throws Exception {
		String url = RabbitServer.SHARED.url();
		try (TcpProxy proxy = new TcpProxy(URI.create(url).getPort());
				RabbitLockStore cut = open(Environment.builder()
					.host("127.0.0.1")
					.port(proxy.port())
					.addressResolver((address) -> new Address("127.0.0.1", proxy.port())));
				RabbitLockStore other = open(url)) {
			KeptLock kept = new KeptLock(cut);
			ContendedRun seen = ContendedRun.of(cut, other, () -> {
				for (int i = 0; i < 5; i++) {
					LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(800));
					proxy.cut();
				}
				return null;
			});
			System.out.println("rabbitmq, connections cut: " + seen);
			seen.assertSafe();
			kept.assertHeld(other);
		}
	}

	@Test
	void killingAndRestartingANodeLosesNoLock() throws Exception {
		try (RabbitServer.Cluster cluster = new RabbitServer.Cluster(1);
				RabbitLockStore one = open(cluster.urls().get(0));
				RabbitLockStore two = open(cluster.urls().get(0))) {
			KeptLock kept = new KeptLock(one);
			ContendedRun seen = ContendedRun.of(one, two, () -> {
				// Killed right after its first stream was created, it forgets that it had
				// any.
				LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(10));
				cluster.kill(0);
				cluster.start(0);
				return null;
			});
			System.out.println("rabbitmq, node restarted: " + seen);
			seen.assertSafe();
			kept.assertHeld(two);
		}
	}

	@Test
	void eachNodeOfAClusterIsKilledUnderLoad() throws Exception {
		try (RabbitServer.Cluster cluster = new RabbitServer.Cluster(3);
				RabbitLockStore one = open(Environment.builder().uris(cluster.urls()));
				RabbitLockStore two = open(Environment.builder().uris(cluster.urls()))) {
			KeptLock kept = new KeptLock(one);
			ContendedRun seen = ContendedRun.of(one, two, () -> {
				for (int node : List.of(0, 1, 2)) {
					LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
					cluster.kill(node);
					LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));
					cluster.start(node);
				}
				return null;
			});
			System.out.println("rabbitmq, nodes killed: " + seen);
			seen.assertSafe();
			kept.assertHeld(two);
		}
	}

	@Test
	void minorityGrantsNothingAndForgetsNothing() {
		try (RabbitServer.Cluster cluster = new RabbitServer.Cluster(3);
				RabbitLockStore one = open(Environment.builder().uris(cluster.urls()));
				RabbitLockStore two = open(Environment.builder().uris(cluster.urls()))) {
			KeptLock kept = new KeptLock(one);
			// As above: nodes that are killed right after the first stream was created
			// forget it.
			LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(10));
			cluster.kill(1);
			cluster.kill(2);
			KeptLock.assertNothingIsGranted(two);
			cluster.start(1);
			cluster.start(2);
			kept.assertHeld(two);
		}
	}

	private RabbitLockStore open(String url) {
		return open(Environment.builder().uri(url));
	}

	private RabbitLockStore open(EnvironmentBuilder client) {
		return new RabbitLockStore(client, this.options);
	}

	/** The other process of {@link ContendedFaults}. */
	static final class Contender {

		private Contender() {
		}

		public static void main(String[] arguments) throws Exception {
			ContendedFaults.contend(new RabbitLockStore(Environment.builder().uri(arguments[0]),
					RabbitLockStoreOptions.defaults().withStream(arguments[1])));
		}

	}

}
