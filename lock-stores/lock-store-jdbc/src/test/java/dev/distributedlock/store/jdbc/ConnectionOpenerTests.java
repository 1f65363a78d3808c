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
package dev.distributedlock.store.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import dev.distributedlock.store.jdbc.SessionSource.Opened;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

class ConnectionOpenerTests {

	private static final Duration FOREVER = Duration.ofDays(365);

	private final SimulatedThreads threads = new SimulatedThreads(new SplittableRandom(1));

	private final DataSource dataSource = mock(withSettings().extraInterfaces(ChangingSettings.class));

	private final ChangingSettings settings = (ChangingSettings) this.dataSource;

	private final SessionSource sessions = new SessionSource(this.dataSource, Duration.ofSeconds(5), this.threads);

	private final List<Long> timeouts = new ArrayList<>();

	private final List<Opened> opened = new ArrayList<>();

	private final List<Throwable> failures = new ArrayList<>();

	private ConnectionOpener opener = opener(Duration.ofSeconds(3));

	private Duration loginTime = Duration.ZERO;

	private String address = "old";

	private boolean full;

	private boolean driverTimesOut;

	ConnectionOpenerTests() throws SQLException {
		given(this.settings.settings()).willReturn("");
		given(this.settings.address()).will((call) -> this.address);
		given(this.settings.getConnection(any())).will((call) -> {
			this.timeouts.add(call.<Duration>getArgument(0).toSeconds());
			if (this.full) {
				throw new SQLException("too many connections for role", "53300");
			}
			if (this.driverTimesOut && this.loginTime.compareTo(call.getArgument(0)) > 0) {
				this.threads.block(call.<Duration>getArgument(0).toNanos());
				throw new SQLException("The connection attempt failed", "08001");
			}
			this.threads.block(this.loginTime.toNanos());
			return connect();
		});
	}

	private static Connection connect() throws SQLException {
		return DriverManager.getConnection(Database.H2.url());
	}

	private ConnectionOpener opener(Duration commandTimeout) {
		return new ConnectionOpener(this.sessions, commandTimeout, this.threads, this.threads);
	}

	@AfterEach
	void endLogins() {
		this.threads.advance(FOREVER);
		this.opened.forEach((connection) -> connection.close(/* usable= */ true, "the test has ended"));
		assertThat(this.threads.alive()).isZero();
		assertThat(this.threads.uncaught).isEmpty();
	}

	/**
	 * Begins a login, and returns after its first outcome, with the seconds until then.
	 */
	private long open() {
		long start = this.threads.nanos();
		CompletableFuture<Boolean> outcome = new CompletableFuture<>();
		this.opener.open(new ConnectionOpener.Recipient() {

			@Override
			public void use(Opened connection) {
				assertThat(Thread.currentThread().isInterrupted()).isFalse();
				outcome.complete(ConnectionOpenerTests.this.opened.add(connection));
			}

			@Override
			public void failed(Throwable failure) {
				outcome.complete(ConnectionOpenerTests.this.failures.add(failure));
			}

			@Override
			public boolean mayBorrow() {
				return true;
			}

		});
		this.threads.runUntil(outcome, FOREVER.toNanos());
		return Duration.ofNanos(this.threads.nanos() - start).toSeconds();
	}

	/** A database may have to wake up, but one that is down must not block the store. */
	@Test
	void onlyTheFirstLoginAndTheOneAfterASleepMayTakeLong() {
		this.loginTime = Duration.ofSeconds(20);
		open();
		assertThat(this.failures).isEmpty();
		assertThat(open()).isEqualTo(6);
		this.opener.expectWakeUp();
		assertThat(open()).isEqualTo(20);
		assertThat(open()).isEqualTo(6);
		assertThat(this.timeouts).containsExactly(30L, 5L, 30L, 5L);
	}

	@Test
	void overdueLoginIsReportedAndItsConnectionIsStillDelivered() {
		open();
		this.loginTime = Duration.ofSeconds(8);
		open();
		assertThat(this.failures).singleElement().asString().contains("within 6s");
		assertThat(this.opener.opening()).isOne();
		this.threads.advance(Duration.ofSeconds(2));
		assertThat(this.opened).hasSize(2);
		assertThat(this.opener.opening()).isZero();
	}

	@Test
	void slowServerIsReachedByTheLoginAfterATimeout() {
		open();
		this.driverTimesOut = true;
		this.loginTime = Duration.ofSeconds(7);
		assertThat(open()).isEqualTo(5);
		assertThat(open()).isEqualTo(6);
		this.threads.advance(Duration.ofSeconds(1));
		assertThat(this.opened).hasSize(2);
	}

	/** A driver with several hosts tries the next one only after its timeout. */
	@Test
	void everySecondLoginKeepsTheShortTimeoutWhileNoneGetsAResponse() {
		open();
		this.driverTimesOut = true;
		this.loginTime = FOREVER;
		for (int i = 0; i < 20; i++) {
			assertThat(open()).isEqualTo((i % 2 == 0) ? 5 : 6);
		}
		assertThat(this.timeouts.subList(1, 5)).containsExactly(5L, 30L, 5L, 30L);
	}

	@Test
	void deadlineIsNotShorterThanTheCommandTimeout() {
		this.opener = opener(Duration.ofSeconds(10));
		open();
		this.loginTime = Duration.ofSeconds(10);
		open();
		assertThat(this.failures).isEmpty();
	}

	@Test
	void loginsThatNeverEndTakeAboutAHundredThreadsInADay() {
		open();
		this.loginTime = FOREVER.dividedBy(2);
		while (this.threads.nanos() < Duration.ofDays(1).toNanos()) {
			open();
		}
		assertThat(this.threads.alive()).isBetween(100, 110);
	}

	@Test
	void overdueLoginToAFormerAddressIsObsolete() {
		open();
		this.loginTime = Duration.ofSeconds(20);
		open();
		this.address = "new";
		this.full = true;
		open();
		this.full = false;
		this.loginTime = Duration.ZERO;
		open();
		this.threads.advance(Duration.ofSeconds(20));
		assertThat(this.opened).map(this.sessions::isObsolete).containsExactly(true, false, true);
	}

	/** Its caller decides to begin it under another monitor. */
	@Test
	void loginThatBeginsAfterTheCloseIsInterruptedToo() throws SQLException {
		willAnswer((call) -> awaitExhaustedPool()).given(this.settings).getConnection(any());
		this.opener.close();
		assertThat(open()).isZero();
		assertThat(this.threads.alive()).isZero();
	}

	private Connection awaitExhaustedPool() throws SQLException {
		try {
			this.threads.await(new CompletableFuture<>(), FOREVER.toNanos());
		}
		catch (InterruptedException ex) {
			throw new SQLException(ex);
		}
		return connect();
	}

	@Test
	void exhaustedPoolIsInterruptedAndTheRefusalIsReported() throws SQLException {
		DataSource pool = mock();
		given(pool.getConnection()).will((call) -> awaitExhaustedPool()).will((call) -> {
			// This connection becomes available together with the interrupt.
			this.threads.block(Duration.ofMillis(1_001).toNanos());
			return connect();
		});
		given(this.settings.pool()).willReturn(Optional.of(pool));
		this.full = true;
		assertThat(open()).isOne();
		assertThat(this.failures).singleElement().asString().contains("too many connections");
		open();
		assertThat(this.opened).hasSize(1);
	}

}
