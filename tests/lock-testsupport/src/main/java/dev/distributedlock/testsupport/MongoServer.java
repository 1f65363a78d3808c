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

import java.io.File;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import org.awaitility.Awaitility;
import org.bson.Document;

/**
 * MongoDB. An installed server runs on the loopback interface as a replica set with an
 * empty folder of its own. Can also run as a replica set whose members can be killed. The
 * tests need the driver.
 */
public final class MongoServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final MongoServer SHARED = new MongoServer();

	private static final Duration START = Duration.ofMinutes(2);

	/** For a few servers, which take a few hundred megabytes each. */
	private static final long ROOM = 4L << 30;

	private MongoServer() {
		super("mongodb", "mongod");
	}

	@Override
	protected String startLocal() {
		return new Cluster(1).url();
	}

	@Override
	protected void awaitResponse(String address) {
		try (MongoClient client = MongoClients.create(address)) {
			Awaitility.await("MongoDB answers on " + address)
				.atMost(START)
				.ignoreExceptions()
				.until(() -> hello(client).getBoolean("isWritablePrimary"));
		}
	}

	@Override
	protected String remedy() {
		return "no mongod, which .ci/servers mongodb fetches with micromamba";
	}

	/**
	 * Returns a folder in memory if there is room for it, because each grant waits for
	 * the disk.
	 */
	private static Path parent() {
		File memory = new File("/dev/shm");
		return (memory.canWrite() && memory.getUsableSpace() > ROOM) ? memory.toPath()
				: Path.of(System.getProperty("java.io.tmpdir"));
	}

	private static Document hello(MongoClient client) {
		return client.getDatabase("admin").runCommand(new Document("hello", 1));
	}

	private static List<String> command(GuardedProcess process, int port, String... more) {
		List<String> command = new ArrayList<>(List.of("/usr/bin/env", "-i", SHARED.program().toString(), "--bind_ip",
				"127.0.0.1", "--port", Integer.toString(port), "--dbpath", process.folder().toString(),
				"--nounixsocket", "--wiredTigerCacheSizeGB", "0.25", "--quiet", "--setParameter",
				"diagnosticDataCollectionEnabled=false"));
		command.addAll(List.of(more));
		return command;
	}

	/**
	 * A server without a replica set. Skips the test if MongoDB is not installed.
	 */
	public static final class Standalone implements AutoCloseable {

		private final int port = RedisServer.freePort();

		private final GuardedProcess process;

		/** Starts a server and waits until it responds. */
		public Standalone() {
			SHARED.assumeInstalled();
			this.process = new GuardedProcess(parent(), "mongodb");
			this.process.start(command(this.process, this.port));
			SHARED.awaitResponse(url());
		}

		/**
		 * Returns the address of the server.
		 * @return the connection string of a client
		 */
		public String url() {
			return "mongodb://127.0.0.1:" + this.port;
		}

		@Override
		public void close() {
			this.process.kill();
			this.process.close();
		}

	}

	/**
	 * A replica set. Skips the test if MongoDB is not installed.
	 */
	public static final class Cluster implements AutoCloseable {

		private static final String NAME = "locks";

		private final List<Integer> ports = new ArrayList<>();

		private final List<GuardedProcess> members = new ArrayList<>();

		/** A client for each member, which talks to no other. */
		private final List<MongoClient> clients = new ArrayList<>();

		private final Duration flushDelay;

		/**
		 * Starts a replica set and waits until it has a primary and all members have its
		 * data.
		 * @param size the number of its members
		 */
		public Cluster(int size) {
			this(size, Duration.ZERO);
		}

		private Cluster(int size, Duration flushDelay) {
			this.flushDelay = flushDelay;
			SHARED.assumeInstalled();
			List<Document> config = new ArrayList<>();
			for (int i = 0; i < size; i++) {
				this.ports.add(RedisServer.freePort());
				this.members.add(new GuardedProcess(parent(), "mongodb"));
				config.add(new Document("_id", i).append("host", "127.0.0.1:" + this.ports.get(i)));
				start(i);
			}
			// The members vote on their configuration, so all of them must run.
			this.ports.forEach((port) -> this.clients.add(connect(port)));
			initiate(new Document("_id", NAME).append("members", config)
				.append("settings",
						new Document("electionTimeoutMillis", 2_000).append("heartbeatIntervalMillis", 500)));
			IntStream.range(0, size).forEach(this::awaitReady);
			primary();
		}

		/**
		 * Starts a server whose commits wait for a {@link SlowDisk}.
		 * @param commitDelay the time to add to each commit
		 * @return a cluster of one member
		 */
		public static Cluster withSlowDisk(Duration commitDelay) {
			return new Cluster(1, commitDelay);
		}

		/** Waits first, because the driver would log each failure. */
		private static MongoClient connect(int port) {
			Awaitility.await("MongoDB on port " + port)
				.atMost(START)
				.pollInterval(LOOK)
				.ignoreExceptions()
				.until(() -> {
					new Socket(InetAddress.getLoopbackAddress(), port).close();
					return true;
				});
			return MongoClients.create("mongodb://127.0.0.1:" + port
					+ "/?directConnection=true&serverSelectionTimeoutMS=2000&connectTimeoutMS=2000&socketTimeoutMS=5000");
		}

		private void initiate(Document config) {
			try {
				this.clients.get(0).getDatabase("admin").runCommand(new Document("replSetInitiate", config));
			}
			catch (MongoCommandException ex) {
				throw new IllegalStateException(this.members.get(0).log(), ex);
			}
		}

		/**
		 * Returns the address of all members.
		 * @return the connection string of a client
		 */
		public String url() {
			return this.ports.stream()
				.map((port) -> "127.0.0.1:" + port)
				.collect(Collectors.joining(",", "mongodb://", "/?replicaSet=" + NAME));
		}

		/**
		 * Returns the ports of the members.
		 * @return a port for each member
		 */
		public List<Integer> ports() {
			return this.ports;
		}

		/**
		 * Waits for a primary.
		 * @return its number
		 */
		public int primary() {
			return Awaitility.await("a primary")
				.atMost(START)
				.pollInterval(Duration.ofMillis(100))
				.until(() -> IntStream.range(0, this.ports.size())
					.filter((member) -> is(member, "isWritablePrimary"))
					.findFirst()
					.orElse(-1), (member) -> member >= 0);
		}

		private boolean is(int member, String state) {
			try {
				return this.members.get(member).isAlive() && hello(this.clients.get(member)).getBoolean(state, false);
			}
			catch (RuntimeException ex) {
				// Killed or paused.
				return false;
			}
		}

		/**
		 * Waits until a member is the primary or can replace it.
		 * @param member its number
		 */
		public void awaitReady(int member) {
			Awaitility.await("member " + member)
				.atMost(START)
				.until(() -> is(member, "isWritablePrimary") || is(member, "secondary"));
		}

		/**
		 * Starts a member that was killed.
		 * @param member its number
		 */
		public void start(int member) {
			GuardedProcess process = this.members.get(member);
			List<String> command = command(process, this.ports.get(member), "--replSet", NAME, "--oplogSize", "100");
			process.start(SlowDisk.wrap(command, process.folder(), this.flushDelay));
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
			this.clients.forEach(MongoClient::close);
			this.members.forEach(GuardedProcess::kill);
			this.members.forEach(GuardedProcess::close);
		}

	}

}
