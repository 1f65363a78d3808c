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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The servers and applications of one test, which are closed in reverse order.
 */
final class Deployment implements AfterEachCallback {

	static final Duration PATIENCE = Duration.ofSeconds(40);

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private int applications;

	<T extends AutoCloseable> T own(T resource) {
		this.opened.push(resource);
		return resource;
	}

	RedisServer server(String... options) {
		return own(RedisServer.start(Stream.concat(Stream.of("--repl-diskless-sync-delay", "0"), Stream.of(options))
			.toArray(String[]::new)));
	}

	/** Starts a replica that is connected through a proxy. */
	RedisServer replica(TcpProxy link) {
		RedisServer replica = server("--replicaof", "127.0.0.1", Integer.toString(link.port()));
		await().until(() -> String.valueOf(replica.send("INFO", "replication")).contains("master_link_status:up"));
		return replica;
	}

	/** Adds a replica of the first master. */
	RedisServer replica(RedisCluster cluster, String... options) {
		RedisServer replica = server(
				Stream.concat(Stream.of("--cluster-enabled", "yes"), Stream.of(options)).toArray(String[]::new));
		cluster.first().send("CONFIG", "SET", "repl-diskless-sync-delay", "0");
		cluster.masters()
			.forEach((master) -> replica.send("CLUSTER", "MEET", master.host(), Integer.toString(master.port())));
		await().until(() -> "OK"
			.equals(replica.send("CLUSTER", "REPLICATE", String.valueOf(cluster.first().send("CLUSTER", "MYID")))));
		await().until(() -> String.valueOf(replica.send("INFO", "replication")).contains("master_link_status:up"));
		cluster.masters()
			.forEach(
					(master) -> await().until(() -> String.valueOf(master.send("CLUSTER", "NODES")).contains("slave")));
		return replica;
	}

	TcpProxy proxy(RedisServer server) {
		return own(new TcpProxy(server.host(), server.port()));
	}

	Application application(RedisServer server, String... properties) {
		return application(proxy(server), List.of(), properties);
	}

	/** Starts an application named {@code shop-1} and so on; the clients alternate. */
	Application application(TcpProxy proxy, List<Class<?>> beans, String... properties) {
		List<String> all = new ArrayList<>(List.of(properties));
		all.add("instance-name=shop-" + ++this.applications);
		if (all.stream().noneMatch((property) -> property.startsWith("redis.client"))) {
			all.add("redis.client=" + ((this.applications % 2 == 1) ? "redisson" : "lettuce"));
		}
		return own(Application.start(proxy, beans, all.toArray(String[]::new)));
	}

	static void restart(RedisServer server) {
		server.kill();
		server.launch();
	}

	/** Waits until each instance has seen the current roster. */
	static void awaitHeartbeats(RedisServer server) {
		long later = (System.currentTimeMillis() + 1_200) * 1_000;
		await().until(() -> server.send("ZCOUNT", "lock:{b00}:roster", "0", Long.toString(later)).equals(0L));
	}

	static ConditionFactory await() {
		return Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(50)).ignoreExceptions();
	}

	/** Returns a request that outlasts a failover on a busy machine. */
	static LockRequest patient(Object key) {
		return LockRequest.of("orders", key).waitTime(PATIENCE);
	}

	static LockRequest once(Object key) {
		return LockRequest.of("orders", key).waitTime(Duration.ZERO);
	}

	@Override
	public void afterEach(ExtensionContext context) throws Exception {
		while (!this.opened.isEmpty()) {
			this.opened.pop().close();
		}
	}

}
