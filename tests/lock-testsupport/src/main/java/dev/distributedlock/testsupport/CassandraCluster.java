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
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.awaitility.Awaitility;

/**
 * A cluster of Cassandra servers that can be killed, restarted and paused. Skips the test
 * if they cannot be started on this machine. Each server needs about half a gigabyte.
 */
public final class CassandraCluster implements AutoCloseable {

	private static final Duration START = Duration.ofMinutes(3);

	// The options that the server's own scripts pass for Java 17.
	private static final List<String> OPENED = List.of("java.base/java.io", "java.base/java.lang",
			"java.base/java.lang.module", "java.base/java.lang.reflect", "java.base/java.nio", "java.base/java.util",
			"java.base/java.util.concurrent", "java.base/java.util.concurrent.atomic", "java.base/jdk.internal.loader",
			"java.base/jdk.internal.math", "java.base/jdk.internal.misc", "java.base/jdk.internal.module",
			"java.base/jdk.internal.ref", "java.base/jdk.internal.reflect", "java.base/jdk.internal.util.jar",
			"java.base/sun.nio.ch", "java.management/com.sun.jmx.remote.security", "java.rmi/sun.rmi.registry",
			"java.rmi/sun.rmi.server", "jdk.management/com.sun.management.internal");

	private static final String SETTINGS = """
			cluster_name: locks
			partitioner: org.apache.cassandra.dht.Murmur3Partitioner
			endpoint_snitch: SimpleSnitch
			num_tokens: 1
			initial_token: %s
			auto_bootstrap: false
			seed_provider:
			  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
			    parameters:
			      - seeds: "%s"
			listen_address: 127.0.0.1
			storage_port: %s
			rpc_address: 127.0.0.1
			native_transport_port: %s
			commitlog_segment_size: 4MiB
			tombstone_warn_threshold: 100000
			%s
			""";

	/** For tests without faults, on a machine that may stall for seconds. */
	private static final String PATIENT = """
			commitlog_sync: periodic
			commitlog_sync_period: 1000ms
			read_request_timeout: 10000ms
			write_request_timeout: 10000ms
			cas_contention_timeout: 10000ms
			""";

	private static final String LOGGING = """
			<configuration>
			  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
			    <encoder><pattern>%d %p %c{1} %m%n</pattern></encoder>
			  </appender>
			  <root level="WARN"><appender-ref ref="OUT"/></root>
			</configuration>
			""";

	private final List<String> urls = new ArrayList<>();

	private final List<GuardedProcess> members = new ArrayList<>();

	/**
	 * Starts servers that keep all confirmed writes after a crash, and waits until they
	 * respond.
	 * @param size the number of servers
	 * @param settings additional lines for {@code cassandra.yaml}
	 */
	public CassandraCluster(int size, String... settings) {
		this(/* durable= */ true, size, settings);
	}

	/**
	 * Starts servers.
	 * @param durable whether they write to disk before they respond, which is needed for
	 * servers that are killed; writing later is faster
	 */
	CassandraCluster(boolean durable, int size, String... settings) {
		CassandraServer.SHARED.assumeInstalled();
		String lines = (durable ? "commitlog_sync: batch\n" : PATIENT) + String.join("\n", settings);
		List<Integer> ports = Stream.generate(RedisServer::freePort).limit(size).toList();
		String seeds = ports.stream().map((port) -> "127.0.0.1:" + port).collect(Collectors.joining(","));
		for (int i = 0; i < size; i++) {
			int port = RedisServer.freePort();
			this.urls.add("127.0.0.1:" + port);
			long token = Long.MIN_VALUE + 1 + i * (Long.MAX_VALUE / size) * 2;
			try {
				GuardedProcess member = new GuardedProcess("cassandra");
				this.members.add(member);
				Path folder = member.folder();
				Files.writeString(folder.resolve("cassandra.yaml"),
						SETTINGS.formatted(token, seeds, ports.get(i), port, lines));
				Files.writeString(folder.resolve("logback.xml"), LOGGING);
				Files.writeString(folder.resolve("arguments"), arguments(folder));
				start(i);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
		awaitAll();
	}

	private static String arguments(Path folder) {
		String jars = Objects.requireNonNull(CassandraServer.classPath());
		String agent = Stream.of(jars.split(":")).filter((jar) -> jar.contains("/jamm-")).findFirst().orElseThrow();
		List<String> all = new ArrayList<>();
		OPENED.forEach((module) -> {
			all.add("--add-opens=" + module + "=ALL-UNNAMED");
			all.add("--add-exports=" + module + "=ALL-UNNAMED");
		});
		all.addAll(
				List.of("-javaagent:" + agent, "-Xms128m", "-Xmx400m", "-XX:+UseSerialGC", "-Djava.awt.headless=true",
						"-Djava.io.tmpdir=" + folder, "-Dcassandra.storagedir=" + folder.resolve("data"),
						"-Dcassandra.logdir=" + folder, "-Dcassandra.config=file://" + folder.resolve("cassandra.yaml"),
						"-Dlogback.configurationFile=" + folder.resolve("logback.xml"), "-Dcassandra-foreground=yes",
						"-Dcassandra.skip_wait_for_gossip_to_settle=0", "-Dcassandra.ring_delay_ms=1000", "-cp", jars,
						"org.apache.cassandra.service.CassandraDaemon"));
		return String.join("\n", all);
	}

	/** Waits until all servers respond. */
	public void awaitAll() {
		this.urls.forEach(CassandraCluster::awaitResponse);
	}

	/** Waits for the response to a protocol request that needs no login. */
	static void awaitResponse(String address) {
		Awaitility.await("Cassandra answers on " + address).atMost(START).until(() -> answers(address));
	}

	private static boolean answers(String address) {
		int colon = address.lastIndexOf(':');
		try (Socket socket = new Socket()) {
			socket.connect(
					new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
					1000);
			socket.setSoTimeout(2000);
			// Version 4, no flags, stream 0, OPTIONS, no body; the response is SUPPORTED.
			socket.getOutputStream().write(new byte[] { 4, 0, 0, 0, 5, 0, 0, 0, 0 });
			InputStream answer = socket.getInputStream();
			byte[] header = answer.readNBytes(9);
			return header.length == 9 && header[4] == 6;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Returns the addresses for clients.
	 * @return {@code host:port} for each server
	 */
	public List<String> urls() {
		return this.urls;
	}

	/**
	 * Starts a server that was killed, without waiting until it responds.
	 * @param member its number
	 */
	public void start(int member) {
		GuardedProcess process = this.members.get(member);
		// Ignores the machine's environment variables.
		process.start(List.of("/usr/bin/env", "-i", String.valueOf(CassandraServer.java17()),
				"@" + process.folder().resolve("arguments")));
	}

	/**
	 * Sends a signal to a server.
	 * @param member its number
	 * @param signal such as {@code -STOP}
	 */
	public void signal(int member, String signal) {
		this.members.get(member).signal(signal);
	}

	/**
	 * Kills a server.
	 * @param member its number
	 */
	public void kill(int member) {
		this.members.get(member).kill();
	}

	@Override
	public void close() {
		this.members.forEach(GuardedProcess::kill);
		this.members.forEach(GuardedProcess::close);
	}

}
