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
package dev.distributedlock.store.kafka;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.common.MetadataVersion;
import org.awaitility.Awaitility;

/**
 * A Kafka cluster whose nodes are separate processes, each a broker and a controller.
 * Clients can connect directly or through a proxy for each node.
 */
final class KafkaNodes implements AutoCloseable {

	private static final int HEAP = 400;

	private final Path directory;

	private final List<Map<String, String>> settings = new ArrayList<>();

	private final List<TcpProxy> proxies = new ArrayList<>();

	private final List<JavaProcess> running = new ArrayList<>();

	private final List<Integer> direct;

	private final Admin admin;

	private int starts;

	KafkaNodes(int size, Path directory) {
		this.directory = directory;
		this.direct = ports(size);
		List<Integer> proxied = ports(size);
		List<Integer> controllers = ports(size);
		String voters = IntStream.range(0, size)
			.mapToObj((node) -> node + "@127.0.0.1:" + controllers.get(node))
			.collect(Collectors.joining(","));
		for (int node = 0; node < size; node++) {
			TcpProxy proxy = new TcpProxy(proxied.get(node));
			this.proxies.add(proxy);
			Map<String, String> its = new HashMap<>();
			its.put("process.roles", "broker,controller");
			its.put("node.id", Integer.toString(node));
			its.put("controller.quorum.voters", voters);
			its.put("listeners", "DIRECT://127.0.0.1:" + this.direct.get(node) + ",PROXIED://127.0.0.1:"
					+ proxied.get(node) + ",CONTROLLER://127.0.0.1:" + controllers.get(node));
			its.put("advertised.listeners",
					"DIRECT://127.0.0.1:" + this.direct.get(node) + ",PROXIED://127.0.0.1:" + proxy.port());
			its.put("listener.security.protocol.map", "DIRECT:PLAINTEXT,PROXIED:PLAINTEXT,CONTROLLER:PLAINTEXT");
			its.put("inter.broker.listener.name", "DIRECT");
			its.put("controller.listener.names", "CONTROLLER");
			its.put("log.dirs", directory.resolve("kafka-" + node).toString());
			its.put("broker.session.timeout.ms", "6000");
			its.put("broker.heartbeat.interval.ms", "500");
			its.put("log.cleaner.dedupe.buffer.size", "4194304");
			this.settings.add(its);
		}
		IntStream.range(0, size).forEach((node) -> this.running.add(launch(node)));
		this.running.forEach((node) -> node.await("READY"));
		this.admin = Admin.create(Map.of("bootstrap.servers", servers()));
	}

	private static List<Integer> ports(int count) {
		return IntStream.range(0, count).mapToObj((node) -> RedisServer.freePort()).toList();
	}

	private JavaProcess launch(int node) {
		List<String> arguments = this.settings.get(node)
			.entrySet()
			.stream()
			.map((setting) -> setting.getKey() + "=" + setting.getValue())
			.toList();
		return JavaProcess.start(this.directory, "node-" + node + "-" + this.starts++, HEAP, KafkaNodes.class,
				arguments);
	}

	/** Returns the addresses for clients that no fault affects. */
	String servers() {
		return this.direct.stream().map((port) -> "127.0.0.1:" + port).collect(Collectors.joining(","));
	}

	/** Returns the addresses for clients behind the proxies. */
	String proxiedServers() {
		return this.proxies.stream().map((proxy) -> "127.0.0.1:" + proxy.port()).collect(Collectors.joining(","));
	}

	List<TcpProxy> proxies() {
		return this.proxies;
	}

	void signal(int node, String signal) {
		this.running.get(node).signal(signal);
	}

	void kill(int node) {
		this.running.get(node).close();
	}

	void start(int node) {
		this.running.set(node, launch(node));
		this.running.get(node).await("READY");
	}

	int leader(String topic) {
		return Awaitility.await("a leader of " + topic)
			.atMost(2, TimeUnit.MINUTES)
			.until(() -> describe(topic).partitions().get(0).leader(), (leader) -> leader != null && !leader.isEmpty())
			.id();
	}

	void awaitReplicas(String topic) {
		Awaitility.await("all replicas of " + topic)
			.atMost(2, TimeUnit.MINUTES)
			.until(() -> describe(topic).partitions()
				.stream()
				.allMatch((partition) -> partition.isr().size() == this.running.size()));
	}

	/** Sets a property of a topic. Each node applies it independently, a little later. */
	void set(String topic, String name, String value) throws Exception {
		AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
		this.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(set)))
			.all()
			.get(1, TimeUnit.MINUTES);
	}

	private TopicDescription describe(String topic) throws Exception {
		return this.admin.describeTopics(List.of(topic)).allTopicNames().get(1, TimeUnit.MINUTES).get(topic);
	}

	@Override
	public void close() {
		this.admin.close();
		this.running.forEach(JavaProcess::close);
		this.proxies.forEach(TcpProxy::close);
	}

	/** Runs a node until the input ends. The arguments are its settings. */
	public static void main(String[] arguments) throws Exception {
		Map<String, String> settings = new HashMap<>();
		for (String argument : arguments) {
			String[] parts = argument.split("=", 2);
			settings.put(parts[0], parts[1]);
		}
		JavaProcess.endWithInput();
		String directory = settings.get("log.dirs");
		new Formatter().setClusterId("distributedlocktest-01")
			.setNodeId(Integer.parseInt(settings.get("node.id")))
			.setControllerListenerName("CONTROLLER")
			.setReleaseVersion(MetadataVersion.latestProduction())
			.setDirectories(List.of(directory))
			.setMetadataLogDirectory(directory)
			.setIgnoreFormatted(true)
			.run();
		KafkaRaftServer server = new KafkaRaftServer(new KafkaConfig(settings), Time.SYSTEM);
		server.startup();
		System.out.println("READY");
		server.awaitShutdown();
	}

}
