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
package dev.distributedlock.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.RedisServer;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which callers are served and which are rejected under the default wait limits,
 * with Tomcat, Redis, HikariCP and PostgreSQL. Locks stay held until all callers wait, so
 * no result depends on timing.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class DefaultWaitLimitsIntegrationTests {

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	private final List<Socket> sockets = new ArrayList<>();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private @Nullable ConfigurableApplicationContext context;

	@AfterEach
	void stop() throws IOException {
		this.threads.shutdownNow();
		closeSockets();
		if (this.context != null) {
			bean(Shop.class).resume();
			this.context.close();
		}
	}

	@Test
	void callersWithinTheCapacityOfTheServerAreServed() throws Exception {
		start(false);
		Shop shop = bean(Shop.class);
		assertAllServed(1_000, 1, this.threads, (i) -> shop.order(0));
		assertAllServed(1_000, 1, this.threads, (i) -> {
			// Simulates a TaskDecorator that copies the request context.
			RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));
			shop.order(0);
		});
		MockMvc mvc = MockMvcBuilders.webAppContextSetup((WebApplicationContext) context()).build();
		assertAllServed(300, 1, this.threads, (i) -> assertThat(status(mvc, "/orders/0")).isEqualTo(200));
		assertAllServedOverHttp(100, 1);
		assertAllServedOverHttp(100, 100);
	}

	@Test
	void largeThreadPoolServesMoreRequests() throws Exception {
		start(false, "server.tomcat.threads.max=600");
		assertAllServedOverHttp(400, 1);
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void virtualThreadsAreServed() throws Exception {
		start(false, "spring.threads.virtual.enabled=true");
		Shop shop = bean(Shop.class);
		ExecutorService virtual = (ExecutorService) Executors.class.getMethod("newVirtualThreadPerTaskExecutor")
			.invoke(null);
		assertAllServed(10_000, 100, virtual, (i) -> shop.order(i % 100));
		// In batches, because each request takes two file descriptors of this process.
		for (int wave = 0; wave < 5; wave++) {
			assertAllServedOverHttp(2_000, 100);
		}
	}

	@ParameterizedTest
	@CsvSource({ "200, /orders/", "10, /orders/", "20, /filtered/" })
	void floodOnFiveKeysLeavesThreadsForOtherUrls(int size, String path) throws Exception {
		start(false, "server.tomcat.threads.max=" + size);
		Shop shop = bean(Shop.class);
		shop.pause();
		List<Socket> flood = new ArrayList<>(send(5, (i) -> path + i));
		until(() -> shop.inside() == 5);
		flood.addAll(send(2 * size, (i) -> path + (i % 5)));
		until(() -> answered(flood) + waiting() == 2 * size);
		int waiting = waiting();
		assertThat(waiting + 5).isBetween(size / 2, size * 9 / 10);
		assertThat(status(send(1, (i) -> "/ping").get(0))).isEqualTo(200);
		shop.resume();
		assertThat(flood.stream().filter((request) -> status(request) == 200)).hasSize(waiting + 5);
	}

	@Test
	void floodOnPermitsLeavesThreadsForOtherUrlsEachTime() throws Exception {
		start(false, "server.tomcat.threads.max=40");
		Shop shop = bean(Shop.class);
		for (int round = 1; round <= 2; round++) {
			int entered = shop.inside() + 20;
			shop.pause();
			List<Socket> flood = new ArrayList<>(send(20, (i) -> "/exports"));
			until(() -> shop.inside() == entered);
			flood.addAll(send(60, (i) -> "/exports"));
			until(() -> answered(flood) + waiting() == 60);
			assertThat(waiting()).as("three quarters of the threads, less the holders").isEqualTo(10);
			assertThat(status(send(1, (i) -> "/ping").get(0))).isEqualTo(200);
			shop.resume();
			assertThat(flood.stream().filter((request) -> status(request) == 200)).hasSize(30);
			closeSockets();
		}
	}

	@Test
	void floodOfLocksInTransactionsLeavesThreadsForOtherUrls() throws Exception {
		start(true, "server.tomcat.threads.max=20");
		Shop shop = bean(Shop.class);
		shop.pause();
		List<Socket> flood = new ArrayList<>(send(5, (i) -> "/stock/" + i));
		until(() -> shop.inside() == 5);
		flood.addAll(send(40, (i) -> "/stock/" + (i % 5)));
		until(() -> answered(flood) >= 28);
		assertThat(status(send(1, (i) -> "/ping").get(0))).isEqualTo(200);
		shop.resume();
		assertThat(flood.stream().map(this::status)).containsOnly(200, 409);
		assertThat(failures(submit(300, this.threads, (i) -> bean(Stock.class).sell(i % 2)))).isEmpty();
	}

	@Test
	void explicitMaxWaitingReplacesTheLimitOfTheServer() throws Exception {
		start(false, "server.tomcat.threads.max=20", "distributed-lock.locks.orders.max-waiting=19");
		List<LockLease> held = hold(1);
		List<Socket> requests = send(30, (i) -> "/orders/0");
		until(() -> answered(requests) + waiting() == 30);
		assertThat(waiting()).isEqualTo(19);
		assertThat(failures(submit(1, this.threads, (i) -> bean(Shop.class).order(0)))).singleElement()
			.asString()
			.contains("distributed-lock.locks.orders.max-waiting");
		held.forEach(LockLease::close);
	}

	/** The JDBC store takes its connections from the same pool. */
	@ParameterizedTest
	@ValueSource(strings = { "redis", "jdbc" })
	void callersInTransactionsAreServed(String store, CapturedOutput output) throws Exception {
		start(true, "distributed-lock.store=" + store, "distributed-lock.jdbc.connections=application",
				"distributed-lock.jdbc.initialize-schema=always");
		Shop shop = bean(Shop.class);
		shop.pause();
		List<Future<?>> credits = submit(30, this.threads,
				(i) -> bean(TransactionTemplate.class).executeWithoutResult((status) -> shop.order(0)));
		until(() -> credits.stream().anyMatch(Future::isDone) || (shop.inside() == 1 && waiting() > 10
				&& bean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections() == 20));
		// A holder that is merely slow is not a deadlock, no matter how often it is
		// inspected.
		Awaitility.await()
			.during(Duration.ofSeconds(2))
			.atMost(PATIENCE)
			.until(() -> credits.stream().anyMatch(Future::isDone) || shop.inside() == 1);
		shop.resume();
		assertThat(failures(credits)).isEmpty();
		until(() -> output.getAll().contains("more than half of the 20 connections"));
		assertThat(output).containsOnlyOnce("more than half of the 20 connections");
	}

	/** The example in the guide on busy locks. */
	@Test
	void maxWaitingLeavesConnectionsForOtherRequests() throws Exception {
		start(true, "spring.datasource.hikari.maximum-pool-size=10", "distributed-lock.locks.orders.max-waiting=4");
		Shop shop = bean(Shop.class);
		shop.pause();
		List<Future<?>> credits = submit(30, this.threads,
				(i) -> bean(TransactionTemplate.class).executeWithoutResult((status) -> shop.order(0)));
		until(() -> credits.stream().filter(Future::isDone).count() == 25);
		assertThat(bean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections()).isEqualTo(5);
		shop.resume();
		assertThat(failures(credits)).hasSize(25).hasOnlyElementsOfType(TooManyWaitersException.class);
	}

	@Test
	void deadlockedPoolIsReportedAndResolved() throws Exception {
		start(true);
		Shop shop = bean(Shop.class);
		List<LockLease> held = hold(1);
		List<Future<?>> credits = submit(30, this.threads,
				(i) -> bean(TransactionTemplate.class).executeWithoutResult((status) -> shop.orderSeparately(0)));
		until(() -> waiting() == 20 || credits.stream().anyMatch(Future::isDone));
		held.forEach(LockLease::close);
		assertThat(failures(credits)).hasSizeBetween(1, 11)
			.allSatisfy((failure) -> assertThat(failure).isInstanceOf(LockDeadlockException.class)
				.hasMessageContainingAll("connection pool is deadlocked", "20 connections", "before the transaction"));
	}

	private void start(boolean database, String... properties) {
		String wanted = "dev\\.distributedlock\\..*|org\\.springframework\\.boot\\.(autoconfigure|tomcat|servlet|webmvc"
				+ "|http|jackson" + (database ? "|jdbc|transaction" : "") + ")\\..*";
		List<String> excluded = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> !name.matches(wanted))
			.toList();
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class)
			.registerShutdownHook(false)
			.properties("server.port=0", "server.address=127.0.0.1", "server.shutdown=immediate",
					"server.tomcat.accept-count=2000", "spring.main.banner-mode=off",
					"spring.autoconfigure.exclude=" + String.join(",", excluded),
					"spring.data.redis.url=" + RedisServer.shared().url(),
					"distributed-lock.key-prefix=limits-" + UUID.randomUUID(), "distributed-lock.command-timeout=30s",
					"distributed-lock.redis.connect-timeout=30s");
		if (database) {
			DatabaseServer.POSTGRESQL.assumePresent();
			application.sources(Stock.class)
				.properties(
						Map.of("spring.datasource.url", DatabaseServer.POSTGRESQL.url(), "spring.datasource.username",
								DatabaseServer.POSTGRESQL.user(), "spring.datasource.hikari.maximum-pool-size", 20,
								"spring.datasource.hikari.connection-timeout", PATIENCE.toMillis()));
		}
		this.context = application.properties(properties).run();
	}

	private void assertAllServed(int callers, int keys, ExecutorService executor, IntConsumer call) throws Exception {
		List<LockLease> held = hold(keys);
		List<Future<?>> calls = submit(callers, executor, call);
		until(() -> waiting() == callers || calls.stream().anyMatch(Future::isDone));
		held.forEach(LockLease::close);
		assertThat(failures(calls).stream().map(Throwable::toString).distinct().limit(3)).isEmpty();
	}

	private void assertAllServedOverHttp(int callers, int keys) throws Exception {
		List<LockLease> held = hold(keys);
		List<Socket> requests = send(callers, (i) -> "/orders/" + (i % keys));
		until(() -> waiting() == callers || answered(requests) > 0);
		held.forEach(LockLease::close);
		assertThat(requests.stream().map(this::status).distinct()).containsOnly(200);
		closeSockets();
	}

	private List<LockLease> hold(int keys) {
		return IntStream.range(0, keys)
			.mapToObj((key) -> bean(LockRegistry.class).acquire(LockRequest.of("orders", key).waitTime(PATIENCE)))
			.toList();
	}

	private static List<Future<?>> submit(int callers, ExecutorService executor, IntConsumer call) {
		return IntStream.range(0, callers).<Future<?>>mapToObj((i) -> executor.submit(() -> call.accept(i))).toList();
	}

	private static List<Throwable> failures(List<Future<?>> calls) throws Exception {
		List<Throwable> failures = new ArrayList<>();
		for (Future<?> call : calls) {
			try {
				call.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
			}
			catch (ExecutionException ex) {
				failures.add(Objects.requireNonNull(ex.getCause()));
			}
		}
		return failures;
	}

	/** Sends each request on its own connection, and does not wait for the responses. */
	private List<Socket> send(int requests, IntFunction<String> path) throws IOException {
		int port = context().getEnvironment().getRequiredProperty("local.server.port", Integer.class);
		List<Socket> sent = new ArrayList<>();
		for (int i = 0; i < requests; i++) {
			Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
			this.sockets.add(socket);
			sent.add(socket);
			socket.setSoTimeout((int) PATIENCE.toMillis());
			socket.getOutputStream()
				.write(("GET " + path.apply(i) + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
		}
		return sent;
	}

	private static int answered(List<Socket> requests) throws IOException {
		int answered = 0;
		for (Socket request : requests) {
			answered += Integer.signum(request.getInputStream().available());
		}
		return answered;
	}

	private int status(Socket request) {
		try {
			String start = new String(request.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
			return Integer.parseInt(start.substring("HTTP/1.1 ".length()));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static int status(MockMvc mvc, String path) {
		try {
			return mvc.perform(MockMvcRequestBuilders.get(path)).andReturn().getResponse().getStatus();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void closeSockets() throws IOException {
		for (Socket socket : this.sockets) {
			socket.close();
		}
		this.sockets.clear();
	}

	private int waiting() {
		return bean(LockMonitor.class).waiting().size();
	}

	private static void until(Callable<Boolean> condition) {
		Awaitility.await().atMost(PATIENCE).until(condition);
	}

	private <T> T bean(Class<T> type) {
		return context().getBean(type);
	}

	private ConfigurableApplicationContext context() {
		return Objects.requireNonNull(this.context);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Shop.class)
	static class Application {

		@Bean
		@Order(Ordered.HIGHEST_PRECEDENCE)
		Filter lockingFilter(LockOperations locks, Shop shop) {
			return (request, response, chain) -> {
				String path = ((HttpServletRequest) request).getRequestURI();
				if (!path.startsWith("/filtered/")) {
					chain.doFilter(request, response);
				}
				else if (locks.tryExecute(LockRequest.of("paths", path).waitTime(PATIENCE), (lease) -> shop.work())
					.isEmpty()) {
					((HttpServletResponse) response).setStatus(409);
				}
			};
		}

	}

	@RestController
	static class Shop {

		private final AtomicInteger inside = new AtomicInteger();

		private volatile CompletableFuture<String> resumed = CompletableFuture.completedFuture("done");

		@GetMapping("/orders/{key}")
		@DistributedLock(name = "orders", key = "#key", waitTime = "3m")
		String order(@PathVariable int key) {
			return work();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "orders", key = "#key", waitTime = "3m")
		void orderSeparately(int key) {
		}

		@GetMapping("/exports")
		@DistributedLock(name = "exports", permits = 20, waitTime = "3m")
		String export() {
			return work();
		}

		@GetMapping("/ping")
		String ping() {
			return "pong";
		}

		String work() {
			this.inside.incrementAndGet();
			return this.resumed.join();
		}

		int inside() {
			return this.inside.get();
		}

		/** Blocks the holders of locks until {@link #resume()} is called. */
		void pause() {
			this.resumed = new CompletableFuture<>();
		}

		void resume() {
			this.resumed.complete("done");
		}

	}

	@RestController
	static class Stock {

		private final Shop shop;

		Stock(Shop shop) {
			this.shop = shop;
		}

		@GetMapping("/stock/{key}")
		@Transactional
		@DistributedLock(name = "stock", key = "#key", waitTime = "3m", inTransaction = true)
		String sell(@PathVariable int key) {
			return this.shop.work();
		}

	}

}
