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
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * A real Redis server on the loopback interface. The version is 6, unless a test requests
 * {@linkplain RedisVersion another one}.
 * <p>
 * {@link #shared()} is one server for all tests of a JVM that do not change its state;
 * tests that kill, pause or configure a server {@linkplain #start(String...) start} their
 * own. With {@code -Dtest.redis.url=redis://host:port} or {@code TEST_REDIS_URL} the
 * shared server is the given one (see {@link TestServer}).
 */
public final class RedisServer implements AutoCloseable {

	private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

	private static final String HOST = "127.0.0.1";

	/** How many ports a process takes at a time. */
	private static final int BLOCK = 50;

	/**
	 * The first port of each block, open until this process ends. No other process takes
	 * the block, although servers open their ports late and close them when they are
	 * killed.
	 */
	private static final List<ServerSocket> BLOCKS = new ArrayList<>();

	private static int nextPort;

	private static final Shared SHARED = new Shared();

	private final RedisVersion version;

	private final String host;

	private final int port;

	private final List<String> options;

	private final @Nullable GuardedProcess process;

	private RedisServer(RedisVersion version, String host, int port, List<String> options,
			@Nullable GuardedProcess process) {
		this.version = version;
		this.host = host;
		this.port = port;
		this.options = options;
		this.process = process;
	}

	/**
	 * Returns the server that is shared by the tests of this JVM.
	 * @return the server; not to be closed, killed, paused or re-configured
	 */
	public static RedisServer shared() {
		return SHARED.server();
	}

	/**
	 * Starts a separate server on a free port, without persistence.
	 * @param options additional options, such as {@code "--requirepass", "secret"} or
	 * {@code "--maxmemory", "2mb"}
	 * @return the running server, to be closed
	 */
	public static RedisServer start(String... options) {
		return start(freePort(), options);
	}

	/**
	 * Starts a separate server on a free port, without persistence.
	 * @param version the version, which must be present on this machine
	 * @param options additional options
	 * @return the running server, to be closed
	 */
	public static RedisServer start(RedisVersion version, String... options) {
		return start(version, freePort(), List.of(options));
	}

	/**
	 * Starts a separate server.
	 * @param port the port
	 * @param options additional options
	 * @return the running server, to be closed
	 */
	public static RedisServer start(int port, String... options) {
		return start(RedisVersion.REDIS_6, port, List.of(options));
	}

	/**
	 * Starts a separate server on another loopback address, so that several servers can
	 * have the same port.
	 * @param host the address, such as {@code 127.0.0.2}
	 * @param port the port
	 * @param options additional options
	 * @return the running server, to be closed
	 */
	public static RedisServer startAt(String host, int port, String... options) {
		RedisServer server = new RedisServer(RedisVersion.REDIS_6, host, port, List.of(options),
				new GuardedProcess("redis"));
		server.launch();
		return server;
	}

	private static RedisServer start(RedisVersion version, int port, List<String> options) {
		RedisServer server = new RedisServer(version, HOST, port, options, new GuardedProcess("redis"));
		server.launch();
		return server;
	}

	/**
	 * Starts a process of the Redis family with a configuration file that it rewrites,
	 * such as a sentinel.
	 * @param port the port
	 * @param configuration the content of the file
	 * @param options additional options
	 * @return the running process, to be closed
	 */
	public static RedisServer startWithFile(int port, String configuration, String... options) {
		GuardedProcess process = new GuardedProcess("redis");
		List<String> all = new ArrayList<>(List.of(options));
		RedisServer server = new RedisServer(RedisVersion.REDIS_6, HOST, port, all, process);
		try {
			all.add(0, Files.writeString(process.folder().resolve("redis.conf"), configuration).toString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		server.launch();
		return server;
	}

	/**
	 * Finds a port that is free, together with the port of its cluster bus. Returns each
	 * port only once, and none that another test process may return.
	 * @return the port
	 */
	public static synchronized int freePort() {
		for (int attempt = 0; attempt < 1000; attempt++) {
			if (nextPort % BLOCK == 0) {
				nextPort = takeBlock();
			}
			int candidate = nextPort++;
			try (ServerSocket probe = open(candidate); ServerSocket bus = open(candidate + 10_000)) {
				return Math.min(probe.getLocalPort(), bus.getLocalPort());
			}
			catch (IOException ex) {
				// taken; try the next port
			}
		}
		throw new IllegalStateException("No free port on the loopback interface");
	}

	private static int takeBlock() {
		for (int attempt = 0; attempt < 10_000; attempt++) {
			// below the range for outgoing connections: such a connection could take the
			// port meanwhile, and may even be connected to itself and answer a ping
			int first = 10_000 + BLOCK * (int) (Math.random() * 10_000 / BLOCK);
			try {
				BLOCKS.add(open(first));
				return first + 1;
			}
			catch (IOException ex) {
				// taken by another process; try another block
			}
		}
		throw new IllegalStateException("No free block of ports on the loopback interface");
	}

	private static ServerSocket open(int port) throws IOException {
		return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
	}

	/**
	 * Returns the version of Redis.
	 * @return the version
	 */
	public RedisVersion version() {
		return this.version;
	}

	/**
	 * Returns the host of the server.
	 * @return the host
	 */
	public String host() {
		return this.host;
	}

	/**
	 * Returns the port of the server.
	 * @return the port
	 */
	public int port() {
		return this.port;
	}

	/**
	 * Returns the address, without credentials.
	 * @return {@code redis://host:port}
	 */
	public String url() {
		return "redis://" + this.host + ":" + this.port;
	}

	/**
	 * Connects to the server, independently of the code under test. Logs in if the server
	 * was started with {@code --requirepass}.
	 * @return a connection, to be closed
	 */
	public RespClient client() {
		RespClient client = new RespClient(this.host, this.port);
		int password = this.options.indexOf("--requirepass");
		if (password >= 0) {
			client.send("AUTH", this.options.get(password + 1));
		}
		return client;
	}

	/**
	 * Sends one command over a new connection.
	 * @param command the command and its arguments
	 * @return the reply
	 */
	public @Nullable Object send(String... command) {
		try (RespClient client = client()) {
			return client.send(command);
		}
	}

	/** Kills the server with SIGKILL and waits until it has ended. */
	public void kill() {
		process().kill();
	}

	/** Pauses the server, with its connections open (SIGSTOP). */
	public void pause() {
		signal("-STOP");
	}

	/** Resumes the server after {@link #pause()}. */
	public void resume() {
		signal("-CONT");
	}

	/**
	 * Pauses or resumes the server.
	 * @param stalled whether it is paused
	 */
	public void stall(boolean stalled) {
		if (stalled) {
			pause();
		}
		else {
			resume();
		}
	}

	/** Starts the server again on the same port, after {@link #kill()}. */
	public void launch() {
		this.version.assumePresent();
		List<String> command = new ArrayList<>(List.of(this.version.program().orElseThrow().toString()));
		boolean withFile = !this.options.isEmpty() && !this.options.get(0).startsWith("--");
		if (withFile) {
			command.add(this.options.get(0));
		}
		command.addAll(List.of("--port", Integer.toString(this.port), "--bind", this.host, "--dir",
				process().folder().toString()));
		if (!this.options.contains("--sentinel")) {
			command.addAll(List.of("--save", "", "--appendonly", "no"));
		}
		command.addAll(this.options.subList(withFile ? 1 : 0, this.options.size()));
		process().start(command);
		awaitPing();
	}

	@Override
	public void close() {
		process().close();
	}

	private static RedisServer elsewhere(String url) {
		URI address = URI.create(url);
		return new RedisServer(RedisVersion.REDIS_6, address.getHost(), address.getPort(), List.of(), null);
	}

	private void awaitPing() {
		long start = System.nanoTime();
		while (true) {
			try (RespClient client = new RespClient(this.host, this.port)) {
				client.send("PING");
				return;
			}
			catch (RespClient.RedisError ex) {
				if (ex.getMessage().startsWith("NOAUTH")) {
					return;
				}
			}
			catch (UncheckedIOException ex) {
				GuardedProcess started = this.process;
				if (System.nanoTime() - start > START_TIMEOUT_NANOS || (started != null && !started.isAlive())) {
					throw new IllegalStateException(
							"No Redis answers on " + url() + ((started != null) ? "\n" + started.log() : ""), ex);
				}
			}
			TestServer.pause();
		}
	}

	/**
	 * Sends a signal to the server.
	 * @param signal such as {@code -STOP}
	 */
	public void signal(String signal) {
		process().signal(signal);
	}

	private GuardedProcess process() {
		return Objects.requireNonNull(this.process, "This server was not started here");
	}

	/** The server for all tests that do not change its state. */
	private static final class Shared extends TestServer {

		private @Nullable RedisServer server;

		private Shared() {
			super("redis");
		}

		private synchronized RedisServer server() {
			assumePresent();
			if (this.server == null) {
				this.server = elsewhere(url());
			}
			return this.server;
		}

		@Override
		protected boolean isInstalled() {
			return RedisVersion.REDIS_6.program().isPresent();
		}

		@Override
		protected String startLocal() {
			this.server = start();
			return this.server.url();
		}

		@Override
		protected void awaitResponse(String address) {
			elsewhere(address).awaitPing();
		}

		@Override
		protected String remedy() {
			return "no program. apt-get install --no-install-recommends redis-server";
		}

	}

}
