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
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DelayProxy}.
 */
@Timeout(120)
@Tag("merge")
class DelayProxyTests {

	private static final Duration ONE_WAY = Duration.ofMillis(20);

	/** The proxy wakes up early by the time that timers are usually late. */
	private static final long MIN_NANOS = ONE_WAY.toNanos() - DelayProxy.MAX_LATENESS_NANOS;

	private ServerSocket server;

	private DelayProxy proxy;

	private Socket near;

	private Socket far;

	@BeforeEach
	void connect() throws IOException {
		this.server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
		this.proxy = new DelayProxy((InetSocketAddress) this.server.getLocalSocketAddress(), ONE_WAY);
		this.near = new Socket(InetAddress.getLoopbackAddress(), this.proxy.port());
		this.near.setTcpNoDelay(true);
		this.far = this.server.accept();
		this.far.setTcpNoDelay(true);
	}

	@AfterEach
	void close() throws IOException {
		this.near.close();
		this.far.close();
		this.proxy.close();
		this.server.close();
	}

	@Test
	void bytesArriveLaterByTheDelayInBothDirections() throws IOException {
		long start = System.nanoTime();
		this.near.getOutputStream().write(1);
		assertThat(this.far.getInputStream().read()).isEqualTo(1);
		assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(MIN_NANOS);
		start = System.nanoTime();
		this.far.getOutputStream().write(2);
		assertThat(this.near.getInputStream().read()).isEqualTo(2);
		assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(MIN_NANOS);
	}

	@Test
	void trafficHasTheBytesOfBothDirectionsAndTheirActualDelay() throws IOException {
		long start = System.nanoTime();
		this.near.getOutputStream().write(new byte[3]);
		this.far.getInputStream().readNBytes(3);
		this.far.getOutputStream().write(new byte[4]);
		this.near.getInputStream().readNBytes(4);
		double observedMicros = (System.nanoTime() - start) / 1000.0;
		assertThat(this.proxy.traffic().bytes()).isEqualTo(7);
		assertThat(this.proxy.traffic().roundTripMicros()).isBetween(2 * MIN_NANOS / 1000.0, observedMicros);
	}

	@Test
	void requestLastsUntilTheServerSendsSomething() throws IOException {
		for (int request = 0; request < 3; request++) {
			send(this.near, this.far);
			send(this.near, this.far);
			send(this.far, this.near);
			send(this.far, this.near);
		}
		assertThat(this.proxy.connections().requests()).isEqualTo(3);
	}

	@Test
	void closedConnectionStillCountsAsOpenedAndInThePeak() throws IOException {
		for (int i = 0; i < 2; i++) {
			try (Socket otherNear = new Socket(InetAddress.getLoopbackAddress(), this.proxy.port());
					Socket otherFar = this.server.accept()) {
				send(otherNear, otherFar);
			}
			Awaitility.await().until(() -> this.proxy.connections().open() == 1);
		}
		assertThat(this.proxy.connections().opened()).isEqualTo(3);
		assertThat(this.proxy.connections().peak()).isEqualTo(2);
	}

	private static void send(Socket from, Socket to) throws IOException {
		from.getOutputStream().write(1);
		assertThat(to.getInputStream().read()).isEqualTo(1);
	}

	@Test
	void whatIsUnderWayTogetherIsDelayedOnce() throws IOException {
		long start = System.nanoTime();
		for (int i = 0; i < 1000; i++) {
			this.near.getOutputStream().write(i);
		}
		for (int i = 0; i < 1000; i++) {
			assertThat(this.far.getInputStream().read()).isEqualTo(i % 256);
		}
		// One after the other they would take twenty seconds.
		assertThat(System.nanoTime() - start).isLessThan(500 * ONE_WAY.toNanos());
	}

	@Test
	void firstPieceDoesNotWaitForTheSecond() throws IOException {
		this.near.getOutputStream().write(1);
		// The second is sent only once the first has arrived.
		assertThat(this.far.getInputStream().read()).isEqualTo(1);
		this.near.getOutputStream().write(2);
		assertThat(this.far.getInputStream().read()).isEqualTo(2);
		assertThat(this.far.getInputStream().available()).isZero();
	}

	@Test
	void muchDataArrivesUnchangedAndInOrder() throws IOException {
		byte[] data = new byte[3_000_000];
		new Random(7).nextBytes(data);
		CompletableFuture<Void> sender = CompletableFuture.runAsync(() -> {
			try {
				this.near.getOutputStream().write(data);
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		});
		assertThat(this.far.getInputStream().readNBytes(data.length)).isEqualTo(data);
		sender.join();
	}

	@Test
	void connectionsDoNotMix() throws IOException {
		try (Socket otherNear = new Socket(InetAddress.getLoopbackAddress(), this.proxy.port());
				Socket otherFar = this.server.accept()) {
			this.near.getOutputStream().write(1);
			otherNear.getOutputStream().write(2);
			assertThat(this.far.getInputStream().read()).isEqualTo(1);
			assertThat(otherFar.getInputStream().read()).isEqualTo(2);
		}
	}

	@Test
	void endOfAConnectionArrivesAfterItsLastBytes() throws IOException {
		this.near.getOutputStream().write(1);
		this.near.close();
		InputStream in = this.far.getInputStream();
		assertThat(in.read()).isEqualTo(1);
		assertThat(in.read()).isEqualTo(-1);
	}

}
