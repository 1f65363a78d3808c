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
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.awaitility.Awaitility;

/**
 * Consul. An installed server runs on the loopback interface with an empty data directory
 * of its own. Can also run as a cluster whose members can be killed.
 */
public final class ConsulServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final ConsulServer SHARED = new ConsulServer();

	/** Sessions may be shorter than the default minimum, to keep tests fast. */
	private static final String SETTINGS = """
			server = true
			bind_addr = "127.0.0.1"
			disable_update_check = true
			log_level = "warn"
			retry_interval = "1s"
			session_ttl_min = "1s"
			autopilot { cleanup_dead_servers = false }
			""";

	private ConsulServer() {
		super("consul", "consul");
	}

	@Override
	protected String startLocal() {
		return new Cluster(1).urls().get(0);
	}

	@Override
	protected void awaitResponse(String address) {
		Awaitility.await("Consul answers on " + address)
			.atMost(Duration.ofSeconds(60))
			.pollInterval(LOOK)
			.until(() -> !leader(address).isEmpty());
	}

	@Override
	protected String remedy() {
		return "no consul, which .ci/servers consul fetches with micromamba";
	}

	/**
	 * Returns the leader that an agent knows.
	 * @param address the address of the agent
	 * @return the address of the leader for other servers, empty if there is none
	 */
	private static String leader(String address) {
		try {
			HttpURLConnection connection = (HttpURLConnection) URI.create(address + "/v1/status/leader")
				.toURL()
				.openConnection();
			connection.setConnectTimeout(1000);
			connection.setReadTimeout(2000);
			return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8).replace("\"", "");
		}
		catch (IOException ex) {
			return "";
		}
	}

	/**
	 * A cluster of servers. Skips the test if Consul is not installed.
	 */
	public static final class Cluster implements AutoCloseable {

		private final List<String> urls = new ArrayList<>();

		private final List<String> addresses = new ArrayList<>();

		private final List<List<String>> commands = new ArrayList<>();

		private final List<GuardedProcess> members = new ArrayList<>();

		/**
		 * Starts a cluster and waits until it has a leader.
		 * @param size the number of its members
		 * @param settings further settings of the servers, in HCL
		 */
		public Cluster(int size, String... settings) {
			this(size, Duration.ZERO, settings);
		}

		private Cluster(int size, Duration flushDelay, String... settings) {
			SHARED.assumeInstalled();
			int gossip = RedisServer.freePort();
			for (int i = 0; i < size; i++) {
				int http = RedisServer.freePort();
				int server = RedisServer.freePort();
				GuardedProcess member = new GuardedProcess("consul");
				this.members.add(member);
				this.urls.add("http://127.0.0.1:" + http);
				this.addresses.add("127.0.0.1:" + server);
				String ports = "ports { http = %s, server = %s, serf_lan = %s, serf_wan = -1, dns = -1, grpc = -1 }"
					.formatted(http, server, (i == 0) ? gossip : RedisServer.freePort());
				// Ignores the machine's environment variables.
				List<String> command = new ArrayList<>(List.of("/usr/bin/env", "-i", SHARED.program().toString(),
						"agent", "-node=n" + i, "-data-dir=" + member.folder().resolve("data"),
						"-bootstrap-expect=" + size, "-retry-join=127.0.0.1:" + gossip, "-hcl=" + SETTINGS + ports,
						// Elections take about a second.
						"-hcl=performance { raft_multiplier = 1 }"));
				for (String setting : settings) {
					command.add("-hcl=" + setting);
				}
				this.commands.add(SlowDisk.wrap(command, member.folder(), flushDelay));
				start(i);
			}
			this.urls.forEach(SHARED::awaitResponse);
		}

		/**
		 * Starts a server with a second address for clients, which requires TLS.
		 * @param certificate its certificate
		 * @param key the private key of the certificate
		 * @return a cluster of one member
		 */
		public static Cluster encrypted(Path certificate, Path key) {
			int port = RedisServer.freePort();
			Cluster cluster = new Cluster(1, "ports { https = " + port + " }", "cert_file = \"" + certificate + '"',
					"key_file = \"" + key + '"');
			cluster.urls.set(0, "https://127.0.0.1:" + port);
			return cluster;
		}

		/**
		 * Starts a server whose commits wait for a {@link SlowDisk}.
		 * @param commitDelay the time to add to each commit
		 * @param settings further settings of the server, in HCL
		 * @return a cluster of one member
		 */
		public static Cluster withSlowDisk(Duration commitDelay, String... settings) {
			// A commit to BoltDB flushes first the data and then the metadata.
			return new Cluster(1, commitDelay.dividedBy(2), settings);
		}

		/**
		 * Returns the addresses for clients.
		 * @return an address for each member
		 */
		public List<String> urls() {
			return this.urls;
		}

		/**
		 * Returns the leader, once all reachable members agree.
		 * @return its number
		 */
		public int leader() {
			return Awaitility.await("a leader").atMost(Duration.ofMinutes(1)).until(() -> {
				List<String> known = this.urls.stream()
					.map(ConsulServer::leader)
					.filter((leader) -> !leader.isEmpty())
					.distinct()
					.toList();
				return (known.size() == 1) ? this.addresses.indexOf(known.get(0)) : -1;
			}, (leader) -> leader >= 0);
		}

		/**
		 * Starts a member that was killed.
		 * @param member its number
		 */
		public void start(int member) {
			this.members.get(member).start(this.commands.get(member));
		}

		/**
		 * Waits until a member knows a leader.
		 * @param member its number
		 */
		public void awaitMember(int member) {
			SHARED.awaitResponse(this.urls.get(member));
		}

		/**
		 * Sends a signal to a member.
		 * @param member its number
		 * @param signal such as {@code -STOP}
		 */
		public void signal(int member, String signal) {
			this.members.get(member).signal(signal);
		}

		/**
		 * Kills a member.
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

}
