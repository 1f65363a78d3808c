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
package dev.distributedlock.store.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisServer;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.awaitility.Awaitility;

/**
 * Three servers in separate processes, which can be killed and paused.
 */
final class ZooKeeperEnsemble implements AutoCloseable {

	private static final int SIZE = 3;

	private static final int HEAP = 64;

	private static final int ANSWER = 2000;

	private final Path directory;

	private final List<Integer> ports = freePorts();

	private final List<JavaProcess> running = new ArrayList<>();

	private int starts;

	ZooKeeperEnsemble(Path directory) throws IOException {
		this.directory = directory;
		List<Integer> peers = freePorts();
		List<Integer> elections = freePorts();
		for (int node = 0; node < SIZE; node++) {
			Path data = Files.createDirectory(directory.resolve("data-" + node));
			Files.writeString(data.resolve("myid"), Integer.toString(node));
			// Sessions end up to a tick late. Followers abandon a leader that is paused
			// for two seconds.
			List<String> settings = new ArrayList<>(List.of("tickTime=500", "initLimit=40", "syncLimit=4",
					"maxSessionTimeout=60000", "clientPortAddress=127.0.0.1", "clientPort=" + this.ports.get(node),
					"dataDir=" + data, "admin.enableServer=false", "forceSync=no"));
			for (int peer = 0; peer < SIZE; peer++) {
				settings.add("server." + peer + "=127.0.0.1:" + peers.get(peer) + ":" + elections.get(peer));
			}
			Files.write(settings(node), settings);
		}
		IntStream.range(0, SIZE).forEach((node) -> this.running.add(launch(node)));
		leader();
	}

	private static List<Integer> freePorts() {
		return IntStream.range(0, SIZE).mapToObj((node) -> RedisServer.freePort()).toList();
	}

	private Path settings(int node) {
		return this.directory.resolve(node + ".cfg");
	}

	private JavaProcess launch(int node) {
		return JavaProcess.start(this.directory, "node-" + node + "-" + this.starts++, HEAP, ZooKeeperEnsemble.class,
				List.of(settings(node).toString()));
	}

	List<Integer> ports() {
		return this.ports;
	}

	int leader() {
		return Awaitility.await("a leader")
			.atMost(1, TimeUnit.MINUTES)
			.until(() -> IntStream.range(0, SIZE).filter((node) -> isIn(node, "leader")).findFirst().orElse(-1),
					(node) -> node >= 0);
	}

	private boolean isIn(int node, String mode) {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.ports.get(node))) {
			socket.setSoTimeout(ANSWER);
			socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
				.contains("Mode: " + mode);
		}
		catch (IOException ex) {
			return false;
		}
	}

	void signal(int node, String signal) {
		this.running.get(node).signal(signal);
	}

	void kill(int node) {
		this.running.get(node).close();
	}

	/** Starts a killed node, and waits until it has joined the others. */
	void start(int node) {
		this.running.set(node, launch(node));
		Awaitility.await("node " + node)
			.atMost(1, TimeUnit.MINUTES)
			.until(() -> isIn(node, "follower") || isIn(node, "leader"));
	}

	@Override
	public void close() {
		this.running.forEach(JavaProcess::close);
	}

	/** Runs a server with a file of settings until the input ends. */
	public static void main(String[] arguments) {
		JavaProcess.endWithInput();
		QuorumPeerMain.main(arguments);
	}

}
