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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.StreamException;
import com.rabbitmq.stream.impl.Client;
import com.rabbitmq.stream.impl.Client.ClientParameters;
import com.rabbitmq.stream.impl.Client.StreamMetadata;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ClusterChaosContract;
import dev.distributedlock.testsupport.RabbitServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * RabbitMQ with three nodes.
 */
@Tag("proof")
class ChaosRabbitTests extends ClusterChaosContract {

	private static final RabbitLockStoreOptions OPTIONS = RabbitLockStoreOptions.defaults().withStream("chaos");

	private final List<Integer> ports = new ArrayList<>();

	private final List<TcpProxy> proxies = new ArrayList<>();

	private RabbitServer.Cluster cluster;

	@BeforeEach
	void start() {
		this.cluster = new RabbitServer.Cluster(SIZE);
		this.cluster.urls().forEach((url) -> this.ports.add(URI.create(url).getPort()));
		this.ports.forEach((port) -> this.proxies.add(new TcpProxy(port)));
	}

	@AfterEach
	void stop() {
		this.proxies.forEach(TcpProxy::close);
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Override
	protected Class<?> worker() {
		return RabbitChaosProcess.class;
	}

	@Override
	protected List<String> arguments(int number) {
		List<String> arguments = new ArrayList<>(List.of(OPTIONS.stream()));
		for (int node = 0; node < SIZE; node++) {
			arguments.add(this.ports.get(node) + "=" + this.proxies.get(node).port());
		}
		return arguments;
	}

	@Override
	protected LockStore open() {
		return new RabbitLockStore(Environment.builder().uris(this.cluster.urls()), OPTIONS);
	}

	@Override
	protected int leader() {
		for (int node = 0; node < SIZE; node++) {
			try {
				return this.ports.indexOf(describe(node, OPTIONS.stream()).getLeader().getPort());
			}
			catch (StreamException ex) {
				// This node was killed.
			}
		}
		return -1;
	}

	@Override
	protected void kill(int node) {
		this.cluster.kill(node);
	}

	@Override
	protected void restart(int node) {
		this.cluster.start(node);
		for (String stream : List.of(OPTIONS.stream(), OPTIONS.snapshotStream())) {
			Awaitility.await("all replicas of " + stream)
				.atMost(2, TimeUnit.MINUTES)
				.ignoreExceptionsInstanceOf(StreamException.class)
				.until(() -> describe(node, stream).getReplicas().size() == SIZE - 1);
		}
	}

	private StreamMetadata describe(int node, String stream) {
		try (Client client = new Client(new ClientParameters().host("127.0.0.1").port(this.ports.get(node)))) {
			return client.metadata(stream).get(stream);
		}
	}

	@Override
	protected void signal(int node, String signal) {
		this.cluster.signal(node, signal);
	}

	@Override
	protected List<TcpProxy> proxies() {
		return this.proxies;
	}

}
