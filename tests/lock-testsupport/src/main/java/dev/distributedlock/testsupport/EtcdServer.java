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
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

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

		/**
		 * Restarts a cluster of one member at a higher revision. All keys are kept.
		 * @param revision the revision from which the server continues
		 */
		public void jumpTo(long revision) {
			try {
				Matcher written = Pattern.compile("\"revision\":\"(\\d+)")
					.matcher(post("kv/put", "{\"key\":\"eA==\"}"));
				assertThat(written.find()).isTrue();
				// Commits the write to the database file.
				post("maintenance/defragment", "{}");
				kill(0);
				// etcd continues after the highest revision in that file.
				Path file = this.members.get(0).folder().resolve("data/member/snap/db");
				String content = Files.readString(file, StandardCharsets.ISO_8859_1);
				long last = Long.parseLong(written.group(1));
				for (int i = 0; content.contains(storedRevision(last + i)); i++) {
					content = content.replace(storedRevision(last + i), storedRevision(revision + i));
				}
				Files.writeString(file, content, StandardCharsets.ISO_8859_1);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			start(0);
			awaitHealthy(this.urls.get(0));
		}

		private static String storedRevision(long revision) {
			return new String(ByteBuffer.allocate(17).putLong(revision).put((byte) '_').array(),
					StandardCharsets.ISO_8859_1);
		}

		private String post(String path, String json) throws IOException {
			HttpURLConnection connection = (HttpURLConnection) URI.create(this.urls.get(0) + "/v3/" + path)
				.toURL()
				.openConnection();
			connection.setReadTimeout(60_000);
			connection.setDoOutput(true);
			connection.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
			try (InputStream response = connection.getInputStream()) {
				return new String(response.readAllBytes(), StandardCharsets.UTF_8);
			}
		}

		@Override
		public void close() {
			this.members.forEach(GuardedProcess::kill);
			this.members.forEach(GuardedProcess::close);
		}

	}

}
