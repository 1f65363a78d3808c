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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.awaitility.Awaitility;

/**
 * etcd, Debian's package {@code etcd-server}. An installed server runs on the loopback
 * interface with an empty data directory of its own. Can also run as a cluster whose
 * members can be killed.
 */
public final class EtcdServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final EtcdServer SHARED = new EtcdServer();

	private EtcdServer() {
		super("etcd", "etcd");
	}

	@Override
	protected String startLocal() {
		return new Cluster(1).urls().get(0);
	}

	@Override
	protected void awaitResponse(String address) {
		awaitHealthy(address);
	}

	@Override
	protected String remedy() {
		return "no etcd. apt-get install --no-install-recommends etcd-server";
	}

	private static void awaitHealthy(String address) {
		Awaitility.await("etcd answers on " + address)
			.atMost(Duration.ofSeconds(60))
			.pollInterval(LOOK)
			.until(() -> isHealthy(address));
	}

	private static boolean isHealthy(String address) {
		try {
			HttpURLConnection connection = (HttpURLConnection) URI.create(address + "/health").toURL().openConnection();
			connection.setConnectTimeout(1000);
			connection.setReadTimeout(2000);
			return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * A cluster of servers. Skips the test if etcd is not installed.
	 */
	public static final class Cluster implements AutoCloseable {

		private final List<String> urls = new ArrayList<>();

		private final List<List<String>> commands = new ArrayList<>();

		private final List<GuardedProcess> members = new ArrayList<>();

		/**
		 * Starts a cluster and waits until it is healthy.
		 * @param size the number of its members
		 * @param options further options of the servers
		 */
		public Cluster(int size, String... options) {
			this(size, List.of(), Duration.ZERO, options);
		}

		private Cluster(int size, List<String> furtherUrls, Duration flushDelay, String... options) {
			SHARED.assumeInstalled();
			List<String> peers = new ArrayList<>();
			for (int i = 0; i < size; i++) {
				this.urls.add("http://127.0.0.1:" + RedisServer.freePort());
				peers.add("http://127.0.0.1:" + RedisServer.freePort());
			}
			List<String> cluster = new ArrayList<>();
			for (int i = 0; i < size; i++) {
				cluster.add("n" + i + '=' + peers.get(i));
			}
			for (int i = 0; i < size; i++) {
				GuardedProcess member = new GuardedProcess("etcd");
				this.members.add(member);
				List<String> listening = new ArrayList<>(furtherUrls);
				listening.add(this.urls.get(i));
				// Ignores the machine's environment variables.
				List<String> command = new ArrayList<>(List.of("/usr/bin/env", "-i", SHARED.program().toString(),
						"--name", "n" + i, "--data-dir", member.folder().resolve("data").toString(),
						"--listen-client-urls", String.join(",", listening), "--advertise-client-urls",
						this.urls.get(i), "--listen-peer-urls", peers.get(i), "--initial-advertise-peer-urls",
						peers.get(i), "--initial-cluster", String.join(",", cluster),
						"--unsafe-no-fsync=" + flushDelay.isZero(), "--heartbeat-interval", "100", "--election-timeout",
						"1000", "--log-level", "error"));
				command.addAll(List.of(options));
				this.commands.add(SlowDisk.wrap(command, member.folder(), flushDelay));
				start(i);
			}
			this.urls.forEach(EtcdServer::awaitHealthy);
		}

		/**
		 * Starts a server whose address for clients requires TLS.
		 * @param certificate its certificate
		 * @param key the private key of the certificate
		 * @return a cluster of one member
		 */
		public static Cluster encrypted(Path certificate, Path key) {
			String url = "https://127.0.0.1:" + RedisServer.freePort();
			Cluster cluster = new Cluster(1, List.of(url), Duration.ZERO, "--cert-file", certificate.toString(),
					"--key-file", key.toString());
			cluster.urls.set(0, url);
			return cluster;
		}

		/**
		 * Starts a server whose commits wait for a {@link SlowDisk}.
		 * @param commitDelay the time to add to each commit
		 * @return a cluster of one member
		 */
		public static Cluster withSlowDisk(Duration commitDelay) {
			return new Cluster(1, List.of(), commitDelay);
		}

		/**
		 * Returns the addresses for clients.
		 * @return an address for each member
		 */
		public List<String> urls() {
			return this.urls;
		}

		/**
		 * Starts a member that was killed.
		 * @param member its number
		 */
		public void start(int member) {
			this.members.get(member).start(this.commands.get(member));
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
