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
package dev.distributedlock.benchmarks.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.benchmarks.harness.ConnectionCounter.Connections;
import org.jspecify.annotations.Nullable;

/**
 * Simulates network latency between clients and a server: all data arrives later by a
 * fixed time, in the same order and in the same pieces.
 * <p>
 * One thread reads from all connections and one writes to them. All data is delayed by
 * the same time, so the next piece to write is always the one that was read first.
 * Neither thread spins while it waits, because clients and server need the processors.
 */
public final class DelayProxy implements AutoCloseable {

	/**
	 * The limit for the average lateness of timers; more than this is caused by a busy
	 * machine.
	 */
	static final long MAX_LATENESS_NANOS = 200_000;

	/** All instances of a fleet may connect at the same time. */
	private static final int BACKLOG = 1024;

	private final InetSocketAddress target;

	private final long delayNanos;

	private final Selector selector;

	private final ServerSocketChannel server;

	private final BlockingQueue<Piece> inFlight = new LinkedBlockingQueue<>();

	private final ConnectionCounter connections = new ConnectionCounter();

	private final Thread reader = new Thread(this::readAll, "delay-proxy-reader");

	private final Thread writer = new Thread(this::writeAll, "delay-proxy-writer");

	private volatile boolean closed;

	private volatile Traffic traffic = new Traffic(0, 0, 0);

	/** The average lateness of timers; waits end earlier by this time. */
	private long latenessNanos = 50_000;

	/**
	 * Opens a proxy on a free port of the loopback interface.
	 * @param target the address of the server
	 * @param oneWay the delay in each direction
	 */
	DelayProxy(InetSocketAddress target, Duration oneWay) {
		this.target = target;
		this.delayNanos = oneWay.toNanos();
		try {
			this.selector = Selector.open();
			this.server = ServerSocketChannel.open();
			this.server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
			this.server.configureBlocking(false);
			this.server.register(this.selector, SelectionKey.OP_ACCEPT);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.reader.setDaemon(true);
		this.writer.setDaemon(true);
		this.reader.start();
		this.writer.start();
	}

	int port() {
		return this.server.socket().getLocalPort();
	}

	/** Returns what has been delivered so far, in both directions. */
	Traffic traffic() {
		return this.traffic;
	}

	Connections connections() {
		return this.connections.count();
	}

	private void readAll() {
		ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
		try {
			while (!this.closed) {
				this.selector.select();
				for (SelectionKey key : this.selector.selectedKeys()) {
					serve(key, buffer);
				}
				this.selector.selectedKeys().clear();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		finally {
			this.selector.keys().forEach((key) -> close(key.channel()));
			close(this.selector);
		}
	}

	private void serve(SelectionKey key, ByteBuffer buffer) throws IOException {
		try {
			if (key.isAcceptable()) {
				accept();
			}
			else if (key.isReadable()) {
				read(key, buffer);
			}
		}
		catch (CancelledKeyException ex) {
			// The writer has closed the connection meanwhile.
		}
	}

	private void accept() throws IOException {
		SocketChannel near = this.server.accept();
		if (near == null) {
			return;
		}
		try {
			SocketChannel far = SocketChannel.open(this.target);
			register(near, far);
			register(far, near);
			this.connections.accepted(near);
		}
		catch (IOException ex) {
			// as the server would have done
			near.close();
		}
	}

	private void register(SocketChannel from, SocketChannel to) throws IOException {
		from.configureBlocking(false);
		from.setOption(StandardSocketOptions.TCP_NODELAY, true);
		from.register(this.selector, SelectionKey.OP_READ, to);
	}

	private void read(SelectionKey key, ByteBuffer buffer) {
		SocketChannel from = (SocketChannel) key.channel();
		SocketChannel to = (SocketChannel) key.attachment();
		buffer.clear();
		int count;
		try {
			count = from.read(buffer);
		}
		catch (IOException ex) {
			count = -1;
		}
		ByteBuffer data = null;
		if (count >= 0) {
			data = ByteBuffer.allocate(count).put(buffer.flip()).flip();
			this.connections.received(from, to);
		}
		else {
			key.cancel();
		}
		this.inFlight.add(new Piece(from, to, data, System.nanoTime() + this.delayNanos));
	}

	private void writeAll() {
		try {
			while (true) {
				Piece piece = this.inFlight.take();
				waitUntil(piece.due());
				count(piece);
				deliver(piece);
			}
		}
		catch (InterruptedException ex) {
			// closed
		}
	}

	private void waitUntil(long due) {
		long wakeUp = due - this.latenessNanos;
		long left = wakeUp - System.nanoTime();
		if (left <= 0) {
			return;
		}
		for (; left > 0; left = wakeUp - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
		// Limits each sample, so that one long pause does not shorten the next delays.
		long late = Math.min(-left, MAX_LATENESS_NANOS);
		this.latenessNanos += (late - this.latenessNanos) / 8;
	}

	private void count(Piece piece) {
		ByteBuffer data = piece.data();
		if (data != null) {
			long delay = System.nanoTime() - piece.due() + this.delayNanos;
			Traffic before = this.traffic;
			this.traffic = new Traffic(before.bytes() + data.remaining(), before.pieces() + 1,
					before.delayNanos() + delay);
		}
	}

	private static void deliver(Piece piece) {
		ByteBuffer data = piece.data();
		try {
			if (data == null) {
				piece.to().close();
				piece.from().close();
				return;
			}
			while (data.hasRemaining()) {
				if (piece.to().write(data) == 0) {
					Thread.onSpinWait();
				}
			}
		}
		catch (IOException ex) {
			close(piece.from());
			close(piece.to());
		}
	}

	private static void close(AutoCloseable channel) {
		try {
			channel.close();
		}
		catch (Exception ex) {
			// already closed
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.selector.wakeup();
		this.writer.interrupt();
		try {
			this.reader.join();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * The data that a proxy has delivered.
	 *
	 * @param bytes the number of bytes
	 * @param pieces the number of pieces in which they were read
	 * @param delayNanos the sum of the times for which the pieces were actually delayed
	 */
	public record Traffic(long bytes, long pieces, long delayNanos) {

		public Traffic since(Traffic earlier) {
			return new Traffic(this.bytes - earlier.bytes, this.pieces - earlier.pieces,
					this.delayNanos - earlier.delayNanos);
		}

		/**
		 * Returns the mean delay of a round trip in microseconds, or NaN without data.
		 */
		public double roundTripMicros() {
			return 2 * this.delayNanos / 1000.0 / this.pieces;
		}

	}

	/**
	 * Bytes in flight.
	 *
	 * @param from the connection of the sender
	 * @param to the connection of the receiver
	 * @param data the bytes, or {@code null} if the sender closed the connection
	 * @param due when they arrive
	 */
	private record Piece(SocketChannel from, SocketChannel to, @Nullable ByteBuffer data, long due) {

	}

}
