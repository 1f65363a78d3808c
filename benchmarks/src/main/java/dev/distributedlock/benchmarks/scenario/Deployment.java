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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.benchmarks.rival.RedisAddress;
import dev.distributedlock.benchmarks.rival.RedisAddress.Mode;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;

/**
 * Redis servers whose master can fail. Replicas and sentinels reach the master through a
 * proxy, so that they can be partitioned from it.
 */
final class Deployment implements AutoCloseable {

	/** The number of application instances of each rival. */
	static final int INSTANCES = 3;

	private static final String HOST = "127.0.0.1";

	private static final String DETECTION_MILLIS = "3000";

	private final Mode mode;

	private final List<RedisServer> servers = new ArrayList<>();

	private final List<RedisServer> replicas = new ArrayList<>();

	/** The sentinels, or the masters of the cluster that do not fail. */
	private final List<RedisServer> seeds = new ArrayList<>();

	/** The standalone address, which each instance resolves on its own, as with DNS. */
	private final List<TcpProxy> endpoints;

	private final RedisServer master;

	private final TcpProxy front;

	private Deployment(Mode mode, RedisServer master) {
		this.mode = mode;
		this.master = master;
		this.servers.add(master);
		this.front = new TcpProxy(master.port());
		this.endpoints = Stream.generate(() -> new TcpProxy(master.port())).limit(INSTANCES).toList();
	}

	/** Starts a master and its replicas behind a single address. */
	static Deployment standalone(int replicas, String... options) {
		return replicated(Mode.STANDALONE, replicas, options);
	}

	/** Starts a master, two replicas and three sentinels. */
	static Deployment sentinel() {
		Deployment deployment = replicated(Mode.SENTINEL, 2);
		String port = Integer.toString(deployment.front.port());
		deployment.master.send("CONFIG", "SET", "replica-announce-port", port);
		String configuration = String.join("\n",
				"sentinel monitor " + RedisAddress.MASTER + " " + HOST + " " + port + " 2",
				"sentinel down-after-milliseconds " + RedisAddress.MASTER + " " + DETECTION_MILLIS,
				"sentinel failover-timeout " + RedisAddress.MASTER + " 5000", "");
		for (int i = 0; i < 3; i++) {
			deployment.seeds.add(RedisServer.startWithFile(RedisServer.freePort(), configuration, "--sentinel"));
		}
		deployment.servers.addAll(deployment.seeds);
		deployment.seeds.forEach((sentinel) -> awaitReply(sentinel, "slaves=2,sentinels=3", "INFO", "sentinel"));
		return deployment;
	}

	/**
	 * Starts three masters with one replica each. The first master is the one that fails.
	 */
	static Deployment cluster() {
		List<RedisServer> masters = RedisCluster
			.start(RedisVersion.REDIS_6, 3, "--cluster-node-timeout", DETECTION_MILLIS)
			.masters();
		Deployment deployment = new Deployment(Mode.CLUSTER, masters.get(0));
		deployment.seeds.addAll(masters.subList(1, 3));
		deployment.servers.addAll(deployment.seeds);
		String port = Integer.toString(deployment.front.port());
		deployment.master.send("CONFIG", "SET", "cluster-announce-bus-port",
				Integer.toString(deployment.master.port() + 10_000));
		deployment.master.send("CONFIG", "SET", "cluster-announce-port", port);
		for (RedisServer master : masters) {
			master.send("CONFIG", "SET", "repl-diskless-sync-delay", "0");
			RedisServer replica = deployment.startServer("--cluster-enabled", "yes", "--cluster-node-timeout",
					DETECTION_MILLIS);
			deployment.replicas.add(replica);
			masters.forEach((other) -> replica.send("CLUSTER", "MEET", HOST, Integer.toString(other.port())));
			awaitReply(replica, ":" + port + "@", "CLUSTER", "NODES");
			awaitReply(replica, "OK", "CLUSTER", "REPLICATE", String.valueOf(master.send("CLUSTER", "MYID")));
		}
		masters.forEach((master) -> awaitReplicas(master, 1));
		deployment.servers.forEach((node) -> await("three replicas in the cluster",
				() -> String.valueOf(node.send("CLUSTER", "NODES")).split("slave").length == 4));
		return deployment;
	}

	private static Deployment replicated(Mode mode, int replicas, String... options) {
		Deployment deployment = new Deployment(mode, launch(options));
		for (int i = 0; i < replicas; i++) {
			RedisServer replica = deployment.startServer(options);
			deployment.replicas.add(replica);
			replica.send("REPLICAOF", HOST, Integer.toString(deployment.front.port()));
		}
		awaitReplicas(deployment.master, replicas);
		return deployment;
	}

	/** Starts an empty server that is closed with this deployment. */
	RedisServer startServer(String... options) {
		RedisServer server = launch(options);
		this.servers.add(server);
		return server;
	}

	private static RedisServer launch(String... options) {
		RedisServer server = RedisServer.start(options);
		server.send("CONFIG", "SET", "repl-diskless-sync-delay", "0");
		return server;
	}

	RedisAddress address(int instance) {
		return new RedisAddress(this.mode, (this.mode == Mode.STANDALONE) ? List.of(this.endpoints.get(instance).port())
				: this.seeds.stream().map(RedisServer::port).toList());
	}

	/** Returns the original master. */
	RedisServer master() {
		return this.master;
	}

	/** Asks the sentinels or the cluster for a failover. */
	void requestFailover() {
		if (this.mode == Mode.SENTINEL) {
			awaitReply(this.seeds.get(0), "OK", "SENTINEL", "FAILOVER", RedisAddress.MASTER);
		}
		else {
			this.replicas.get(0).send("CLUSTER", "FAILOVER");
		}
	}

	/** Partitions the master from replicas and sentinels, but not from its clients. */
	void partitionMaster() {
		this.front.partition("REPLCONF");
		this.front.partition("sentinel-");
	}

	/**
	 * Kills the master half a second after its replicas have received their last write.
	 */
	void killMasterWithLag() {
		this.front.partition("REPLCONF");
		Stage.sleep(Duration.ofMillis(500));
		this.master.kill();
		this.front.close();
	}

	void restartMaster() {
		this.master.kill();
		Stage.sleep(Duration.ofSeconds(1));
		this.master.launch();
	}

	/** Promotes the first replica, makes the others replicate from it, and returns it. */
	RedisServer promoteReplica() {
		RedisServer promoted = this.replicas.get(0);
		promoted.send("REPLICAOF", "NO", "ONE");
		this.replicas.stream()
			.skip(1)
			.forEach((other) -> other.send("REPLICAOF", HOST, Integer.toString(promoted.port())));
		return promoted;
	}

	/** Moves the endpoints of the first instances to a server, each after its delay. */
	void moveEndpoints(RedisServer target, int... delaysMillis) {
		IntStream.range(0, delaysMillis.length).forEach((instance) -> {
			Stage.sleep(Duration.ofMillis(delaysMillis[instance]));
			this.endpoints.get(instance).leadTo(target.port());
			this.endpoints.get(instance).cut();
		});
	}

	void disconnectLastInstance() {
		this.endpoints.get(INSTANCES - 1).close();
	}

	void awaitPromotion() {
		await("a promotion", () -> this.replicas.stream()
			.anyMatch((replica) -> String.valueOf(replica.send("INFO", "replication")).contains("role:master")));
	}

	private static void awaitReplicas(RedisServer master, int count) {
		await("the replicas",
				() -> String.valueOf(master.send("INFO", "replication")).split("state=online").length > count);
	}

	private static void awaitReply(RedisServer server, String expected, String... command) {
		await(String.join(" ", command), () -> String.valueOf(server.send(command)).contains(expected));
	}

	private static void await(String description, Callable<Boolean> condition) {
		Awaitility.await(description)
			.atMost(Duration.ofMinutes(1))
			.dontCatchUncaughtExceptions()
			.ignoreExceptions()
			.until(condition);
	}

	@Override
	public void close() {
		this.front.close();
		this.endpoints.forEach(TcpProxy::close);
		this.servers.forEach(RedisServer::close);
	}

}
