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
package dev.distributedlock.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;

/**
 * RabbitMQ with its stream plugin, Debian's package {@code rabbitmq-server}. An installed
 * server runs on the loopback interface with empty folders of its own. Can also run as a
 * cluster whose nodes can be killed.
 */
public final class RabbitServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final RabbitServer SHARED = new RabbitServer();

	private static final int CONNECT_MILLIS = 1_000;

	private RabbitServer() {
		// Not the command of the package, which switches to another user.
		super("rabbitmq", "/usr/lib/rabbitmq/bin/rabbitmq-server");
	}

	@Override
	protected String startLocal() {
		return new Cluster(1).urls().get(0);
	}

	@Override
	protected void awaitResponse(String address) {
		awaitPort(URI.create(address).getPort(), URI.create(address).getHost());
	}

	@Override
	protected String remedy() {
		return "no /usr/lib/rabbitmq/bin/rabbitmq-server. apt-get install --no-install-recommends rabbitmq-server";
	}

	/** Returns Erlang's name server, which conda-forge has beside the server. */
	private static Path names() {
		return installed(SHARED.program().resolveSibling("epmd").toString(), "epmd").orElseThrow();
	}

	private static void awaitPort(int port, String host) {
		Awaitility.await("RabbitMQ answers on " + host + ':' + port)
			.atMost(Duration.ofMinutes(5))
			.pollInterval(LOOK)
			.until(() -> isOpen(port, host));
	}

	private static boolean isOpen(int port, String host) {
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * A cluster of nodes. Skips the test if RabbitMQ is not installed.
	 */
	public static final class Cluster implements AutoCloseable {

		private final int names = RedisServer.freePort();

		private final GuardedProcess nameServer = new GuardedProcess("epmd");

		private final List<Node> nodes = new ArrayList<>();

		/**
		 * Starts a cluster and waits until it responds.
		 * @param size the number of its nodes
		 */
		public Cluster(int size) {
			SHARED.assumeInstalled();
			// In a separate process, because a node would leave it behind.
			this.nameServer.start(List.of("/usr/bin/env", "-i", names().toString(), "-port", String.valueOf(this.names),
					"-address", "127.0.0.1"));
			awaitPort(this.names, "127.0.0.1");
			for (int i = 0; i < size; i++) {
				this.nodes.add(new Node(this.names + "-" + i));
			}
			try {
				for (Node node : this.nodes) {
					node.configure(this.nodes);
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			// The others join the first one.
			start(0);
			IntStream.range(1, size).forEach(this::launch);
			IntStream.range(1, size).forEach(this::awaitNode);
		}

		/**
		 * Returns the addresses for stream clients.
		 * @return an address for each node
		 */
		public List<String> urls() {
			return this.nodes.stream().map((node) -> "rabbitmq-stream://127.0.0.1:" + node.streams).toList();
		}

		/**
		 * Returns the port for AMQP clients.
		 * @param node the number of the node
		 * @return its AMQP port
		 */
		public int amqpPort(int node) {
			return this.nodes.get(node).amqp;
		}

		/**
		 * Starts a node that was stopped, with the data on its disk.
		 * @param node its number
		 */
		public void start(int node) {
			launch(node);
			awaitNode(node);
		}

		private void launch(int node) {
			this.nodes.get(node).launch(this.names);
		}

		private void awaitNode(int node) {
			awaitPort(this.nodes.get(node).streams, "127.0.0.1");
		}

		/**
		 * Sends a signal to a node.
		 * @param node its number
		 * @param signal such as {@code -STOP}
		 */
		public void signal(int node, String signal) {
			this.nodes.get(node).process.signal(signal);
		}

		/**
		 * Kills a node.
		 * @param node its number
		 */
		public void kill(int node) {
			this.nodes.get(node).process.kill();
		}

		@Override
		public void close() {
			this.nodes.forEach((node) -> node.process.close());
			this.nameServer.close();
		}

	}

	/** A node with its folder and its ports. */
	private static final class Node {

		private final String name;

		private final GuardedProcess process = new GuardedProcess("rabbitmq");

		private final Path folder = this.process.folder();

		private final int streams = RedisServer.freePort();

		private final int amqp = RedisServer.freePort();

		private final int peers = RedisServer.freePort();

		private Node(String name) {
			this.name = "test-" + name + "@localhost";
		}

		private void configure(List<Node> cluster) throws IOException {
			String members = IntStream.range(0, cluster.size())
				.mapToObj((i) -> "cluster_formation.classic_config.nodes." + (i + 1) + " = " + cluster.get(i).name)
				.collect(Collectors.joining("\n"));
			Files.writeString(this.folder.resolve("rabbitmq.conf"), """
					listeners.tcp.1 = 127.0.0.1:%s
					stream.listeners.tcp.1 = 127.0.0.1:%s
					stream.advertised_host = 127.0.0.1
					stream.advertised_port = %s
					%s
					""".formatted(this.amqp, this.streams, this.streams, (cluster.size() > 1) ? members : ""));
			Files.writeString(this.folder.resolve("plugins"), "[rabbitmq_stream].");
			Path cookie = Files.writeString(this.folder.resolve(".erlang.cookie"), "distributedlocktests");
			cookie.toFile().setReadable(false, false);
			cookie.toFile().setWritable(false, false);
			cookie.toFile().setReadable(true, true);
		}

		private void launch(int names) {
			// Ignores the machine's environment variables. In
			// systemd mode the started process is the server itself, which receives the
			// signals.
			this.process.start(List.of("/usr/bin/env", "-i",
					"PATH=" + names().getParent() + ":/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C.UTF-8",
					"HOME=" + this.folder, "RUNNING_UNDER_SYSTEMD=true", "ERL_EPMD_PORT=" + names,
					"ERL_EPMD_ADDRESS=127.0.0.1", "RABBITMQ_NODENAME=" + this.name, "RABBITMQ_DIST_PORT=" + this.peers,
					"RABBITMQ_MNESIA_BASE=" + this.folder.resolve("data"), "RABBITMQ_LOG_BASE=" + this.folder,
					"RABBITMQ_LOGS=-", "RABBITMQ_PID_FILE=" + this.folder.resolve("rabbitmq.pid"),
					"RABBITMQ_SCHEMA_DIR=" + this.folder.resolve("schema"),
					"RABBITMQ_GENERATED_CONFIG_DIR=" + this.folder.resolve("config"),
					"RABBITMQ_CONFIG_FILE=" + this.folder.resolve("rabbitmq.conf"),
					"RABBITMQ_CONF_ENV_FILE=" + this.folder.resolve("none"),
					"RABBITMQ_ENABLED_PLUGINS_FILE=" + this.folder.resolve("plugins"),
					"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-kernel inet_dist_use_interface {127,0,0,1} +S 1:1 +sbwt none",
					SHARED.program().toString()));
		}

	}

}
