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
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

import javax.net.ServerSocketFactory;

import dev.distributedlock.store.tck.LossyConnection;

/**
 * A proxy between a client and a server that injects network faults. It can cut
 * connections, drop responses, hold back or delay data, and change requests.
 */
public final class TcpProxy implements AutoCloseable {

	/** How many bytes at the start of a connection identify its client. */
	private static final int HANDSHAKE_LENGTH = 256;

	private final ServerSocket listener;

	private final String host;

	private volatile int port;

	private final Set<Socket> open = ConcurrentHashMap.newKeySet();

	/**
	 * Connections with dropped responses. They never resume, because a TCP stream has no
	 * gaps.
	 */
	private final Set<Socket> incomplete = ConcurrentHashMap.newKeySet();

	private final Set<String> partitioned = ConcurrentHashMap.newKeySet();

	private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

	private final Gate gate = new Gate();

	/** Its threads end when they are idle. */
	private final Executor deliveries = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS,
			new SynchronousQueue<>());

	private volatile long delayNanos;

	private volatile UnaryOperator<String> rewriter = UnaryOperator.identity();

	private volatile boolean silent;

	private volatile boolean refusing;

	/**
	 * Starts a proxy.
	 * @param port the port of the server on this machine
	 */
	public TcpProxy(int port) {
		this(port, ServerSocketFactory.getDefault());
	}

	/**
	 * Starts a proxy that may use TLS for its clients.
	 * @param port the port of the server on this machine, which does not use TLS
	 * @param listeners opens the port of the proxy
	 */
	public TcpProxy(int port, ServerSocketFactory listeners) {
		this(InetAddress.getLoopbackAddress().getHostAddress(), port, listeners);
	}

	/**
	 * Starts a proxy for a server that may be on another machine.
	 * @param host the host of the server
	 * @param port its port
	 */
	public TcpProxy(String host, int port) {
		this(host, port, ServerSocketFactory.getDefault());
	}

	private TcpProxy(String host, int port, ServerSocketFactory listeners) {
		this.host = host;
		this.port = port;
		try {
			this.listener = listeners.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		daemon(this::accept);
	}

	/**
	 * Returns the port of the proxy.
	 * @return the port
	 */
	public int port() {
		return this.listener.getLocalPort();
	}

	/**
	 * Returns the URL of the proxy.
	 * @param scheme the protocol of the server, such as {@code redis}
	 * @return the URL
	 */
	public String url(String scheme) {
		return scheme + "://127.0.0.1:" + port();
	}

	/**
	 * Routes new connections to another server on this machine. Existing ones stay.
	 * @param other the port of that server
	 */
	public void leadTo(int other) {
		this.port = other;
	}

	/**
	 * Describes a store that connects through this proxy, for the store contract.
	 * @param <S> the type of the store
	 * @param store the store
	 * @param closeClient closes its client
	 * @return the connection, whose cleanup also closes this proxy
	 */
	public <S> LossyConnection<S> lossy(S store, Runnable closeClient) {
		return new LossyConnection<>(store, this::silent, () -> {
			closeClient.run();
			close();
		});
	}

	/** Cuts all connections. */
	public void cut() {
		// One that is opened meanwhile must stay known, or nothing could cut it later.
		this.open.removeIf((socket) -> {
			close(socket);
			return true;
		});
	}

	/** Cuts all connections with a TCP reset instead of an orderly end of the stream. */
	public void reset() {
		for (Socket socket : this.open) {
			try {
				socket.setSoLinger(true, 0);
			}
			catch (IOException ex) {
				// The socket is already closed.
			}
		}
		cut();
	}

	/** Holds back requests until {@link #pass()}, and lets responses through. */
	public void holdRequests() {
		this.gate.hold((connection, responses) -> !responses);
	}

	/** Holds back responses until {@link #pass()}, and lets requests through. */
	public void holdReplies() {
		this.gate.hold((connection, responses) -> responses);
	}

	/**
	 * Holds back everything on existing connections and nothing on new ones, like a
	 * firewall that has dropped their state.
	 */
	public void holdExisting() {
		Set<Socket> existing = Set.copyOf(this.open);
		this.gate.hold((connection, responses) -> existing.contains(connection));
	}

	/** Stops holding data back, and delivers what was held back. */
	public void pass() {
		this.gate.hold((connection, responses) -> false);
	}

	/**
	 * Delays each request and response, without limiting the throughput.
	 * @param delay the delay in each direction
	 */
	public void delay(Duration delay) {
		this.delayNanos = delay.toNanos();
	}

	/**
	 * Changes requests.
	 * @param rewriter maps the bytes of a request, as ISO 8859-1, to other bytes
	 */
	public void rewrite(UnaryOperator<String> rewriter) {
		this.rewriter = rewriter;
	}

	/**
	 * Drops responses, or lets them through again, which cuts the connections with
	 * dropped responses.
	 * @param silent whether responses are dropped
	 */
	public synchronized void silent(boolean silent) {
		this.silent = silent;
		if (!silent) {
			this.incomplete.forEach(TcpProxy::close);
			this.incomplete.clear();
		}
	}

	/**
	 * Sets whether new connections are refused.
	 * @param refusing whether they are refused
	 */
	public void refusing(boolean refusing) {
		this.refusing = refusing;
	}

	/**
	 * Partitions some clients from the server until this proxy is closed. Their existing
	 * and new connections deliver nothing in either direction, not even the end of the
	 * stream.
	 * @param marker a string that only these clients send in their handshake, such as
	 * {@code REPLCONF} for Redis replicas
	 */
	public void partition(String marker) {
		this.partitioned.add(marker);
	}

	private void accept() {
		while (!this.listener.isClosed()) {
			try {
				Socket client = this.listener.accept();
				if (this.refusing) {
					client.close();
					continue;
				}
				Socket server = connect(client);
				client.setTcpNoDelay(true);
				server.setTcpNoDelay(true);
				this.open.add(client);
				this.open.add(server);
				if (this.refusing) {
					// All others may have been cut just before.
					close(client);
					close(server);
				}
				StringBuffer handshake = new StringBuffer();
				daemon(() -> pump(client, server, false, handshake));
				daemon(() -> pump(server, client, true, handshake));
			}
			catch (IOException ex) {
				// The listener was closed, or the server is not available.
			}
		}
	}

	/** Refuses the client if the server does not listen, as the server itself would. */
	private Socket connect(Socket client) throws IOException {
		try {
			return new Socket(this.host, this.port);
		}
		catch (IOException ex) {
			client.close();
			throw ex;
		}
	}

	private void pump(Socket from, Socket to, boolean responses, StringBuffer handshake) {
		byte[] buffer = new byte[16 * 1024];
		CompletableFuture<Void> delayed = CompletableFuture.completedFuture(null);
		try (InputStream in = from.getInputStream()) {
			int length = in.read(buffer);
			while (length >= 0) {
				long arrivedAt = System.nanoTime();
				String data = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
				if (!responses && handshake.length() < HANDSHAKE_LENGTH) {
					handshake.append(data, 0, Math.min(length, HANDSHAKE_LENGTH));
				}
				blockIfPartitioned(handshake);
				this.gate.await(from, responses);
				Runnable delivery = () -> {
					awaitDelay(arrivedAt);
					deliver(data, from, to, responses);
				};
				if (this.delayNanos == 0 && delayed.isDone()) {
					delivery.run();
				}
				else {
					// Reading continues, or the delays of pipelined data would add up.
					delayed = delayed.thenRunAsync(delivery, this.deliveries);
				}
				length = in.read(buffer);
			}
			delayed.join();
			blockIfPartitioned(handshake);
		}
		catch (IOException ex) {
			// One of the two sockets is closed; the other one is closed below.
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			close(from);
			close(to);
			this.open.remove(from);
			this.open.remove(to);
			this.incomplete.remove(to);
		}
	}

	private void deliver(String data, Socket from, Socket to, boolean response) {
		if (response && dropsResponse(to)) {
			return;
		}
		try {
			to.getOutputStream()
				.write((response ? data : this.rewriter.apply(data)).getBytes(StandardCharsets.ISO_8859_1));
		}
		catch (IOException ex) {
			// Ends the thread that reads, which closes the other socket.
			close(from);
		}
	}

	private void awaitDelay(long arrivedAt) {
		long dueAt = arrivedAt + this.delayNanos;
		for (long left = dueAt - System.nanoTime(); left > 0; left = dueAt - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
	}

	private void blockIfPartitioned(StringBuffer handshake) {
		if (this.partitioned.stream().anyMatch((marker) -> handshake.indexOf(marker) >= 0)) {
			this.closed.join();
		}
	}

	/**
	 * Must not run while responses are being re-enabled, or this connection would hang.
	 */
	private synchronized boolean dropsResponse(Socket client) {
		if (this.silent) {
			this.incomplete.add(client);
		}
		return this.incomplete.contains(client);
	}

	private static void close(Socket socket) {
		try {
			socket.close();
		}
		catch (IOException ex) {
			// The socket is already closed.
		}
	}

	private static void daemon(Runnable task) {
		Thread thread = new Thread(task, "tcp-proxy");
		thread.setDaemon(true);
		thread.start();
	}

	/**
	 * Holds back requests, or lets them pass again.
	 * @param stalled whether they are held back
	 */
	public void stall(boolean stalled) {
		if (stalled) {
			holdRequests();
		}
		else {
			pass();
		}
	}

	@Override
	public void close() {
		try {
			this.listener.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		cut();
		// Only now: what was held back must not reach the server after the test.
		pass();
		this.closed.complete(true);
	}

	/** Blocks the threads whose data is held back. */
	private static final class Gate {

		private BiPredicate<Socket, Boolean> held = (connection, responses) -> false;

		synchronized void hold(BiPredicate<Socket, Boolean> held) {
			this.held = held;
			notifyAll();
		}

		synchronized void await(Socket connection, boolean responses) throws InterruptedException {
			while (this.held.test(connection, responses)) {
				wait();
			}
		}

	}

}
