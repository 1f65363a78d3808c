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
package dev.distributedlock.faults;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * A TCP proxy on the loopback interface that lets a test hold back requests or replies,
 * or cut all connections.
 */
final class FaultProxy implements AutoCloseable {

	private final ServerSocket server;

	private final String host;

	private volatile int port;

	private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

	private final ReentrantLock guard = new ReentrantLock();

	private final Condition changed = this.guard.newCondition();

	@GuardedBy("guard")
	private boolean requestsPass = true;

	@GuardedBy("guard")
	private boolean repliesPass = true;

	private volatile long delayNanos;

	private volatile UnaryOperator<String> rewriter = UnaryOperator.identity();

	@GuardedBy("guard")
	private int connections;

	// connections up to this number are silent
	@GuardedBy("guard")
	private int silenced;

	FaultProxy(String host, int port) {
		this.host = host;
		this.port = port;
		try {
			this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		start(this::accept);
	}

	String url() {
		return "redis://127.0.0.1:" + this.server.getLocalPort();
	}

	/** Hold back what clients send. */
	void holdRequests() {
		set(false, true);
	}

	/** Let requests through and hold back the server's responses. */
	void holdReplies() {
		set(true, false);
	}

	/**
	 * Hold back everything on existing connections and nothing on new ones, like a
	 * firewall that has dropped their state.
	 */
	void silenceExisting() {
		this.guard.lock();
		try {
			this.silenced = this.connections;
		}
		finally {
			this.guard.unlock();
		}
	}

	/**
	 * Route new connections to another server on the same host. Existing connections
	 * stay.
	 */
	void leadTo(int other) {
		this.port = other;
	}

	/** Delay each request and reply by the given time, one after the other. */
	void delay(Duration delay) {
		this.delayNanos = delay.toNanos();
	}

	/** Let everything through, including what was held back. */
	void pass() {
		set(true, true);
	}

	/** Reset all connections. */
	void cut() {
		for (Socket socket = this.sockets.poll(); socket != null; socket = this.sockets.poll()) {
			try {
				socket.setSoLinger(true, 0);
				socket.close();
			}
			catch (IOException ex) {
				// The goal is to have it closed anyway.
			}
		}
	}

	/** Changes requests, whose length must stay the same. */
	void rewrite(UnaryOperator<String> rewriter) {
		this.rewriter = rewriter;
	}

	int port() {
		return this.server.getLocalPort();
	}

	private void set(boolean requests, boolean replies) {
		this.guard.lock();
		try {
			this.requestsPass = requests;
			this.repliesPass = replies;
			this.silenced = 0;
			this.changed.signalAll();
		}
		finally {
			this.guard.unlock();
		}
	}

	private void accept() {
		try {
			while (true) {
				connect(this.server.accept());
			}
		}
		catch (IOException ex) {
			// Closed.
		}
	}

	private void connect(Socket client) throws IOException {
		try {
			Socket upstream = new Socket(this.host, this.port);
			client.setTcpNoDelay(true);
			upstream.setTcpNoDelay(true);
			this.sockets.add(client);
			this.sockets.add(upstream);
			int number = nextNumber();
			start(() -> pump(number, client, upstream, /* requests= */ true));
			start(() -> pump(number, upstream, client, /* requests= */ false));
		}
		catch (IOException ex) {
			// The server is gone: the client sees its connection end.
			client.close();
		}
	}

	private int nextNumber() {
		this.guard.lock();
		try {
			return ++this.connections;
		}
		finally {
			this.guard.unlock();
		}
	}

	private void pump(int number, Socket from, Socket to, boolean requests) {
		byte[] buffer = new byte[16 * 1024];
		try (from; to) {
			InputStream in = from.getInputStream();
			OutputStream out = to.getOutputStream();
			for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
				long arrivedAt = System.nanoTime();
				awaitPassage(number, requests);
				awaitDelay(arrivedAt);
				String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
				out.write((requests ? this.rewriter.apply(text) : text).getBytes(StandardCharsets.ISO_8859_1));
				out.flush();
			}
		}
		catch (IOException ex) {
			// The other side notices because its connection ends.
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void awaitPassage(int number, boolean requests) throws InterruptedException {
		this.guard.lock();
		try {
			while (number <= this.silenced || (requests ? !this.requestsPass : !this.repliesPass)) {
				this.changed.await();
			}
		}
		finally {
			this.guard.unlock();
		}
	}

	private void awaitDelay(long arrivedAt) {
		for (long left = this.delayNanos; left > 0; left = this.delayNanos - (System.nanoTime() - arrivedAt)) {
			LockSupport.parkNanos(left);
		}
	}

	private static void start(Runnable task) {
		Thread thread = new Thread(task, "fault-proxy");
		thread.setDaemon(true);
		thread.start();
	}

	@Override
	public void close() {
		try {
			this.server.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		cut();
		// Only now: what was held back must not reach the server after the test.
		pass();
	}

}
