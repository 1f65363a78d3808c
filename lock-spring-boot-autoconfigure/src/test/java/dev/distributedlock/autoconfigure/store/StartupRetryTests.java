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
package dev.distributedlock.autoconfigure.store;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.store.StartupRetry.Step;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for {@link StartupRetry}.
 */
class StartupRetryTests {

	private Duration elapsed = Duration.ZERO;

	private long classes;

	private int attempts;

	private List<InetSocketAddress> servers = List.of();

	@Test
	void timeoutIsNotRetriedIfAllServersRefuseConnections() throws IOException {
		InetSocketAddress closed = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
		this.servers = List.of(closed);
		assertThat(failure(3, () -> timeOut(2, 200)).action()).isEqualTo("Check it.");
		assertThat(this.attempts).isEqualTo(3);
		try (ServerSocket open = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
			this.servers = List.of(closed, (InetSocketAddress) open.getLocalSocketAddress());
			assertThat(run(3, () -> (this.attempts < 10) ? timeOut(2, 200) : "connected")).isEqualTo("connected");
		}
	}

	@Test
	void retriesWhileTheJvmLoadsClasses() {
		assertThat(run(1, () -> (this.attempts < 10) ? timeOut(2, 200) : "connected")).isEqualTo("connected");
	}

	@Test
	void clientHasTimeToReconnectAfterASlowAttempt() {
		assertThat(run(1, () -> {
			if (this.attempts == 1) {
				return timeOut(15, 1500);
			}
			return (this.elapsed.toSeconds() < 17) ? fail(0, 0, LockStoreException.retryable("closed")) : "connected";
		})).isEqualTo("connected");
	}

	@Test
	void unresponsiveServerFailsTwoAttemptsAfterTheClientIsLoaded() {
		assertThat(failure(1, () -> timeOut(2, (this.attempts == 1) ? 2000 : 3)).action()).isEqualTo("Check it.");
		assertThat(this.elapsed).hasSeconds(6);
	}

	@Test
	void storeWithSeveralAttemptsFailsNoLaterOnAFastJvm() {
		assertThat(failure(3, () -> timeOut(5, (this.attempts == 1) ? 2000 : 3))).hasMessage("unavailable");
		assertThat(this.elapsed).hasSeconds(15);
	}

	@Test
	void longAttemptThatMostlyWaitedIsNotRetried() {
		assertThat(failure(1, () -> timeOut(30, 300))).hasMessage("unavailable");
		assertThat(this.attempts).isOne();
	}

	@Test
	void retriesEndAndNameTheCpuLimitIfClassLoadingNeverEnds() {
		assertThat(failure(1, () -> timeOut(5, 500)).action()).contains("125s", "CPU limit", "Check it.");
	}

	@Test
	void wrongPasswordIsNotRetried() {
		Throwable rejection = LockStoreException.nonRetryable("wrong password");
		assertThat(failure(3, () -> fail(1, 2000, rejection))).hasCause(rejection);
		assertThat(this.attempts).isOne();
	}

	@Test
	void refusedConnectionIsNotRetried() {
		assertThat(failure(1, () -> fail(1, 2000, new ConnectException("Connection refused"))).action())
			.isEqualTo("Check it.");
		assertThat(this.attempts).isOne();
	}

	@Test
	void connectTimeoutIsNoRefusal() {
		assertThat(StartupRetry.isRefused(new ConnectException("connection timed out after 2000 ms"))).isFalse();
	}

	@Test
	void interruptEndsTheRetries() {
		Thread.currentThread().interrupt();
		Throwable failure = failure(3, () -> timeOut(2, 200));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(failure).hasMessage("unavailable");
		assertThat(this.attempts).isOne();
	}

	private String timeOut(int seconds, int loaded) throws Throwable {
		return fail(seconds, loaded, new TimeoutException());
	}

	private String fail(int seconds, int loaded, Throwable failure) throws Throwable {
		this.elapsed = this.elapsed.plusSeconds(seconds);
		this.classes += loaded;
		throw failure;
	}

	private StoreStartupException failure(int regular, Step<String> step) {
		return catchThrowableOfType(StoreStartupException.class, () -> run(regular, step));
	}

	private String run(int regular, Step<String> step) {
		StartupRetry retry = new StartupRetry(() -> this.elapsed.toNanos(), () -> this.classes,
				(nanos) -> this.elapsed = this.elapsed.plusNanos(nanos), this.servers);
		return retry.run(() -> {
			this.attempts++;
			return step.run();
		}, regular, StoreProbe::isPermanent, (ex) -> new StoreStartupException("unavailable", "Check it.", ex));
	}

}
