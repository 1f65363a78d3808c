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
package dev.distributedlock.migration;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.migration.ShedLockJobs.ShedLockConfiguration;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.Platform;
import dev.distributedlock.testsupport.TcpProxy;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The JDBC store has its own connections, which must recover wherever ShedLock recovers
 * on the application's pool.
 */
class ConnectionRecoveryTests {

	private final Deployment deployment = new Deployment();

	@BeforeEach
	void createTable() {
		this.deployment.jdbc()
			.sql("create table shedlock (name text primary key, lock_until timestamp, locked_at timestamp, locked_by text)")
			.update();
	}

	@AfterEach
	void stop() {
		this.deployment.close();
	}

	private static boolean lock(LockRegistry locks) {
		locks.acquire(LockRequest.of("orders", UUID.randomUUID()).waitTime(Duration.ZERO)).close();
		return true;
	}

	private static boolean lock(LockProvider shedLock) {
		shedLock
			.lock(new LockConfiguration(Instant.now(), UUID.randomUUID().toString(), Duration.ofMinutes(1),
					Duration.ZERO))
			.orElseThrow()
			.unlock();
		return true;
	}

	@Test
	void locksAndNotificationsReturnAfterLoginsThatGetNoResponse() {
		URI database = URI.create(this.deployment.url().substring("jdbc:".length()));
		try (TcpProxy network = new TcpProxy(database.getHost(), database.getPort());
				ConfigurableApplicationContext instance = this.deployment.start(
						List.of("distributed-lock.store=jdbc", "distributed-lock.jdbc.initialize-schema=always",
								"distributed-lock.command-timeout=2s",
								"proxy=" + this.deployment.url()
									.replace(database.getAuthority(), "127.0.0.1:" + network.port())),
						DriversDataSource.class, ShedLockConfiguration.class)) {
			LockRegistry locks = instance.getBean(LockRegistry.class);
			JdbcLockStore store = instance.getBean(JdbcLockStore.class);
			Callable<Boolean> listens = () -> "notify"
				.equals(store.probe().toCompletableFuture().get().get("messages"));
			store.subscribe(new StoreListener() {
			});
			Deployment.until("notifications", listens);
			// One login is that of the workers, and the other that of the notifications.
			AtomicInteger logins = new AtomicInteger();
			network.rewrite(
					(request) -> (request.contains("client_encoding") && logins.incrementAndGet() <= 2) ? "" : request);
			network.reset();
			store.probe();
			Deployment.until("two logins without a response", () -> logins.get() >= 2);

			for (Callable<Boolean> works : List.of(() -> lock(instance.getBean(LockProvider.class)), () -> lock(locks),
					listens)) {
				Awaitility.await().atMost(Duration.ofSeconds(25)).ignoreExceptions().until(works);
			}
		}
	}

	@Test
	void locksSurviveWhileNoThreadCanBeStarted(@TempDir Path directory) {
		Platform.assumeLinux("prlimit");
		try (JavaProcess process = JavaProcess.start(directory, "limited",
				List.of("-Xmx128m", "-Xss1g", "-Xlog:disable"), LimitedProcess.class,
				List.of(this.deployment.url(), DatabaseServer.POSTGRESQL.user()))) {
			process.await("finished");
			assertThat(process.lines()).contains("a thread could be started: false", "failures of ShedLock: 0",
					"failures of the store: 0", "the held lock is valid: true");
		}
	}

	static class DriversDataSource {

		@Bean
		HikariDataSource dataSource(Environment environment) {
			HikariDataSource pool = new HikariDataSource();
			pool.setDataSourceClassName(PGSimpleDataSource.class.getName());
			pool.addDataSourceProperty("url", environment.getRequiredProperty("proxy"));
			pool.setUsername(DatabaseServer.POSTGRESQL.user());
			pool.setMinimumIdle(0);
			return pool;
		}

	}

	/**
	 * Limits its address space, so that the large stack of a new thread does not fit.
	 * Unlike a limit of processes, this also applies to root.
	 */
	static final class LimitedProcess {

		/** Longer than the lifetime of the store's connections. */
		private static final Duration LIMITED = Duration.ofSeconds(22);

		private static final int CALLERS = 8;

		private LimitedProcess() {
		}

		public static void main(String[] arguments) throws Exception {
			JavaProcess.endWithInput();
			JdbcLockStore store = new JdbcLockStore(new DriverManagerDataSource(arguments[0], arguments[1], ""));
			store.createTable();
			LockRegistry locks = DefaultLockRegistry.builder(store).commandTimeout(Duration.ofSeconds(10)).build();
			LockProvider shedLock = new JdbcTemplateLockProvider(
					DataSourceBuilder.create().url(arguments[0]).username(arguments[1]).build());
			LockLease held = locks.acquire(LockRequest.of("held"));
			lock(shedLock);

			Instant end = Instant.now().plus(LIMITED);
			ExecutorService threads = Executors.newFixedThreadPool(CALLERS + 1);
			Future<Integer> peer = threads.submit(() -> failures(() -> lock(shedLock), end));
			List<Future<Integer>> ours = Stream.generate(() -> threads.submit(() -> failures(() -> lock(locks), end)))
				.limit(CALLERS)
				.toList();
			limitAddressSpace();
			System.out.println("a thread could be started: " + canStartThread());

			int failures = 0;
			for (Future<Integer> caller : ours) {
				failures += caller.get();
			}
			System.out.println("failures of the store: " + failures);
			System.out.println("failures of ShedLock: " + peer.get());
			System.out.println("the held lock is valid: " + held.isValid());
			System.out.println("finished");
		}

		private static int failures(Runnable call, Instant end) {
			int failures = 0;
			while (Instant.now().isBefore(end)) {
				try {
					call.run();
				}
				catch (RuntimeException | OutOfMemoryError ex) {
					failures++;
				}
				// Leaves the processors to other tests.
				LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
			}
			return failures;
		}

		/**
		 * Pauses the JVM meanwhile. A thread that starts after the measurement would put
		 * it above the limit, and its next allocation would end it.
		 */
		private static void limitAddressSpace() throws IOException, InterruptedException {
			new ProcessBuilder("sh", "-c", """
					kill -STOP $PPID
					while grep -qs '^State:.[RSD]' /proc/$PPID/task/*/status; do :; done
					read -r pages rest < /proc/$PPID/statm
					prlimit --pid $PPID --as=$((pages * $(getconf PAGESIZE) + 900000000))
					kill -CONT $PPID
					""").start().waitFor();
		}

		private static boolean canStartThread() {
			try {
				new Thread().start();
				return true;
			}
			catch (OutOfMemoryError ex) {
				return false;
			}
		}

	}

}
