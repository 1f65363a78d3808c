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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.DatabaseServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * 300 callers on 20 instances share one lock, in a database whose commits take 5 ms.
 */
@Tag("proof")
class ManyHoldersIntegrationTests {

	private static final int INSTANCES = 20;

	private static final int ROUNDS = 3;

	private static final Duration WORK = Duration.ofSeconds(1);

	/** Allows for a busy machine. {@code -Dwait=5} runs with the default wait time. */
	private static final Duration WAIT = Duration.ofSeconds(Integer.getInteger("wait", 30));

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final List<DefaultLockRegistry> instances = new ArrayList<>();

	private final AtomicInteger statements = new AtomicInteger();

	private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

	private final Set<Long> tokens = ConcurrentHashMap.newKeySet();

	private final AtomicInteger holders = new AtomicInteger();

	private final AtomicInteger mostHolders = new AtomicInteger();

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable part : this.opened) {
			part.close();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void noCallFailsAndTheStatementsOfACallDoNotGrowWithTheCallers(Database database) {
		start(database.server().another(Duration.ofMillis(5)));
		double few = run(LockRequest.of("few").permits(1_000).waitTime(WAIT), 20);
		// A read, a lost write and a turn, for the acquisition and for the release.
		assertThat(few).isLessThan(18);
		assertThat(run(LockRequest.of("exports").permits(1_000).waitTime(WAIT), 300)).isLessThan(few);
		assertThat(run(LockRequest.of("catalog").shared().waitTime(WAIT), 300)).isLessThan(few);

		// Here, a third of the callers has to wait.
		run(LockRequest.of("scarce").permits(200).waitTime(Duration.ofSeconds(30)), 300);
		assertThat(this.mostHolders.get()).isBetween(100, 200);
	}

	private void start(DatabaseServer server) {
		DataSource counted = new ObservedDataSource(new DriverManagerDataSource(server.url(), server.user(), ""),
				(sql) -> this.statements.addAndGet(sql.split(";", -1).length));
		for (int i = 0; i < INSTANCES; i++) {
			JdbcLockStore store = new JdbcLockStore(counted);
			store.createTable();
			Database.await(store.probe());
			DefaultLockRegistry instance = DefaultLockRegistry.builder(store).build();
			instance.acquire(LockRequest.of("first").shared()).close();
			this.instances.add(instance);
			this.opened.addAll(List.of(instance, store));
		}
	}

	/** Returns the statements per call. */
	private double run(LockRequest request, int callers) {
		this.statements.set(0);
		this.mostHolders.set(0);
		this.tokens.clear();
		IntStream.range(0, callers)
			.mapToObj((caller) -> loop(this.instances.get(caller % INSTANCES), request))
			.toList()
			.forEach(CompletableFuture::join);
		assertThat(this.failures).as("failed calls").isEmpty();
		assertThat(this.tokens).as("distinct tokens").hasSize(callers * ROUNDS);
		return (double) this.statements.get() / (callers * ROUNDS);
	}

	private CompletableFuture<?> loop(DefaultLockRegistry instance, LockRequest request) {
		CompletableFuture<?> calls = CompletableFuture.completedFuture(true);
		for (int round = 0; round < ROUNDS; round++) {
			calls = calls.thenCompose((previous) -> instance.acquireAsync(request).thenCompose(this::work))
				.handle((done, failure) -> failure != null && this.failures.add(failure));
		}
		return calls;
	}

	private CompletableFuture<?> work(LockLease lease) {
		this.tokens.add(lease.token());
		this.mostHolders.accumulateAndGet(this.holders.incrementAndGet(), Math::max);
		long millis = WORK.toMillis() / 2 + lease.token() * 37 % WORK.toMillis();
		return CompletableFuture
			.supplyAsync(this.holders::decrementAndGet,
					CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS))
			.thenCompose((left) -> lease.closeAsync());
	}

}
