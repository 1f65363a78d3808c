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

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

import javax.sql.DataSource;

import dev.distributedlock.testsupport.LibraryThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link TableChecks} and its {@link DatabaseWait}.
 */
@ExtendWith(OutputCaptureExtension.class)
class TableChecksTests {

	private static final String THREADS = "distributed-lock-table-check";

	private static final Duration SHORT = Duration.ofMillis(100);

	private static final Duration LONG = Duration.ofMinutes(5);

	private static final StoreStartupException UNFIT = new StoreStartupException("No key.", "Add it.", null);

	private final MockEnvironment environment = new MockEnvironment();

	private final CompletableFuture<Boolean> response = new CompletableFuture<>();

	private final List<Connection> connections = new CopyOnWriteArrayList<>();

	private final AtomicInteger runs = new AtomicInteger();

	private DatabaseWait wait = new DatabaseWait(SHORT, LONG, () -> false);

	@AfterEach
	void nothingIsLeft() throws SQLException {
		this.wait.destroy();
		this.response.complete(true);
		LibraryThreads.assertNone(THREADS);
		for (Connection connection : this.connections) {
			assertThat(connection.isClosed()).isTrue();
		}
	}

	@Test
	void silentDatabaseFailsStartupAndItsLateConnectionIsNotUsed() {
		this.wait = new DatabaseWait(SHORT, SHORT, () -> false);
		assertThatExceptionOfType(StoreStartupException.class)
			.isThrownBy(() -> checks().require(after(this.response::join), "fencing", this.runs::incrementAndGet))
			.withMessageContainingAll("fencing", "not responded")
			.satisfies((ex) -> assertThat(ex.action()).contains("'distributed-lock.jdbc.fail-fast' to false"));
		this.response.complete(true);
		LibraryThreads.assertNone(THREADS);
		assertThat(this.runs).hasValue(0);
	}

	@Test
	void statementThatHangsIsLimitedToo() {
		assertThat(checks().attempt(after(() -> true), "fencing", this.response::join))
			.isEqualTo(StartupDatabase.PENDING);
	}

	@Test
	void checksQueueForOneConnectionAndRunWhenItArrives(CapturedOutput output) {
		this.environment.setProperty("distributed-lock.redis.fail-fast", "false");
		AtomicInteger attempts = new AtomicInteger();
		DataSource source = after(() -> attempts.incrementAndGet() > 0 && this.response.join());
		// Would take minutes if each of them waited.
		for (int i = 0; i < 100; i++) {
			assertThat(checks().require(source, "fencing", this.runs::incrementAndGet))
				.isEqualTo(StartupDatabase.PENDING);
		}
		checks().require(source, "fencing", TableChecksTests::refuse);
		assertThat(attempts).hasValue(1);
		this.response.complete(true);
		LibraryThreads.assertNone(THREADS);
		assertThat(this.runs).hasValue(100);
		assertThat(output).containsOnlyOnce("Startup continues without").contains("No key. Add it.");
	}

	@Test
	void waitForAPoolEndsWhileTheApplicationRuns() {
		this.wait = new DatabaseWait(SHORT, SHORT, () -> false);
		checks().attempt(after(this.response::get), "fencing", this.runs::incrementAndGet);
		LibraryThreads.assertNone(THREADS);
	}

	@Test
	void waitForAPoolEndsWithTheContext() {
		checks().attempt(after(this.response::get), "fencing", this.runs::incrementAndGet);
		this.wait.destroy();
		LibraryThreads.assertNone(THREADS);
	}

	@Test
	void poolOfTheStartingTenantIsLimitedToo() {
		this.wait = new DatabaseWait(SHORT, SHORT, () -> false);
		Thread starting = Thread.currentThread();
		DataSource source = after(() -> {
			if (Thread.currentThread() != starting) {
				throw new IllegalStateException("No tenant");
			}
			new CountDownLatch(1).await();
			return true;
		});
		assertThat(checks().attempt(source, "fencing", this.runs::incrementAndGet))
			.isEqualTo(StartupDatabase.UNAVAILABLE);
		assertThat(starting.isInterrupted()).isFalse();
	}

	@Test
	void checkThatNeedsALockOfItsCallerFailsStartupLater() {
		ReentrantLock singletons = new ReentrantLock();
		DataSource source = after(() -> {
			singletons.lockInterruptibly();
			singletons.unlock();
			return true;
		});
		singletons.lock();
		try {
			assertThat(checks().require(source, "fencing", TableChecksTests::refuse))
				.isEqualTo(StartupDatabase.PENDING);
		}
		finally {
			singletons.unlock();
		}
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(this.wait::start).isSameAs(UNFIT);
	}

	/** As for the database of a servlet filter, whose password comes from a lazy bean. */
	@Test
	void earlyCheckRunsAtOnceAlthoughItsDataSourceCreatesABean() {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.register(StartupChecksConfiguration.class);
			context.registerBean(StringBuilder.class, () -> new StringBuilder("token"),
					(bean) -> bean.setLazyInit(true));
			DataSource source = after(() -> context.getBean(StringBuilder.class));
			context.registerBean(BeanPostProcessor.class, () -> {
				context.getBean(TableChecks.class).require(source, "fencing", this.runs::incrementAndGet);
				assertThat(this.runs).hasValue(1);
				return new BeanPostProcessor() {
				};
			});
			context.refresh();
		}
	}

	@Test
	void earlyCheckWaitsForASilentPoolOnlyOnce() {
		this.wait = new DatabaseWait(SHORT, LONG, () -> true);
		AtomicInteger attempts = new AtomicInteger();
		DataSource source = after(() -> attempts.incrementAndGet() > 0 && this.response.get());
		for (int i = 0; i < 10; i++) {
			assertThat(checks().attempt(source, "fencing", this.runs::incrementAndGet))
				.isEqualTo(StartupDatabase.PENDING);
		}
		assertThat(attempts).as("one here, and one in the background").hasValue(2);
	}

	private TableChecks checks() {
		return new TableChecks(this.wait, this.environment);
	}

	private static void refuse() {
		throw UNFIT;
	}

	/** Returns a data source that does something before each connection. */
	private DataSource after(ThrowingSupplier<?> step) {
		return new DelegatingDataSource(new DriverManagerDataSource("jdbc:h2:mem:")) {

			@Override
			public Connection getConnection() throws SQLException {
				step.get();
				Connection connection = super.getConnection();
				TableChecksTests.this.connections.add(connection);
				return connection;
			}

		};
	}

}
