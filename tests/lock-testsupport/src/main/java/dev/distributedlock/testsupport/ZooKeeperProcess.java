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
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.awaitility.Awaitility;

/**
 * A ZooKeeper server in a separate JVM, so that it can have a {@link SlowDisk}. The
 * server must be on the class path.
 */
public final class ZooKeeperProcess implements AutoCloseable {

	private final int port = RedisServer.freePort();

	private final GuardedProcess process = new GuardedProcess("zookeeper");

	/**
	 * Starts a server and waits until it responds.
	 * @param commitDelay the time to add to each commit
	 * @throws IOException if its configuration cannot be written
	 */
	public ZooKeeperProcess(Duration commitDelay) throws IOException {
		Path folder = this.process.folder();
		Path configuration = Files.write(folder.resolve("zoo.cfg"),
				List.of("dataDir=" + folder, "clientPortAddress=127.0.0.1", "clientPort=" + this.port,
						"admin.enableServer=false", "maxClientCnxns=0"));
		// Curator leaves a container node for each key. Deleting them in the background
		// would occupy the disk during later measurements.
		String keepContainers = "-Dznode.container.checkIntervalMs=" + Integer.MAX_VALUE;
		List<String> command = List.of(System.getProperty("java.home") + "/bin/java", "-Xms512m", "-Xmx512m",
				"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", keepContainers, "-cp",
				System.getProperty("java.class.path"), "org.apache.zookeeper.server.ZooKeeperServerMain",
				configuration.toString());
		this.process.start(SlowDisk.wrap(command, folder, commitDelay));
		Awaitility.await("ZooKeeper on port " + this.port)
			.atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.until(this::isServing);
	}

	/** The port is open before the server accepts sessions. */
	private boolean isServing() throws IOException {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.port)) {
			socket.setSoTimeout(2000);
			socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains("standalone");
		}
	}

	/**
	 * Returns the address of the server.
	 * @return the connect string of a client
	 */
	public String url() {
		return "127.0.0.1:" + this.port;
	}

	@Override
	public void close() {
		this.process.kill();
		this.process.close();
	}

}
