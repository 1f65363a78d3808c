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
package dev.distributedlock.interceptor;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import reactor.core.publisher.Flux;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingFunction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * The table of correct programs that resemble the {@linkplain SilentMistakesTests
 * mistakes}. Each one runs with a {@linkplain PlainLockAdvice plain lock advice} and with
 * this library, and must have the same result. The only warnings are those that its row
 * expects.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class CorrectProgramsTests {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private static final String UNFINISHED = "would continue without the lock";

	private static RedissonClient redisson;

	@BeforeAll
	static void connect() {
		Config config = new Config();
		config.useSingleServer().setAddress(RedisServer.shared().url());
		redisson = Redisson.create(config);
	}

	@AfterAll
	static void disconnect() {
		if (redisson != null) {
			redisson.shutdown();
		}
	}

	static Stream<Row> results() {
		Supplier<InputStream> file = () -> new BufferedInputStream(new ByteArrayInputStream(new byte[3]));
		return Stream.of(result("null", () -> null, String::valueOf),
				result("record in an Optional", () -> Optional.of(new Receipt(1, null)), String::valueOf),
				result("large list", () -> new ArrayList<>(Collections.nCopies(100_000, "a")), List::size),
				result("map that contains itself", CorrectProgramsTests::cycle, Map::size),
				result("finished future", () -> new Receipt(1, CompletableFuture.completedFuture(1)), Receipt::id),
				result("future that cannot be inspected", Opaque::new, Object::getClass),
				result("bytes as a resource", () -> download(new ByteArrayInputStream(new byte[3])),
						CorrectProgramsTests::length),
				result("download of a file", () -> download(file.get()), CorrectProgramsTests::length)
					.warns(UNFINISHED),
				result("mail in the background", () -> new Receipt(1, new CompletableFuture<>()), Receipt::id)
					.warns(UNFINISHED),
				result("stream of a copy", () -> Stream.of(1, 2), Stream::toList).warns(UNFINISHED),
				result("iterator", () -> List.of(1).iterator(), Iterator::next).warns(UNFINISHED),
				result("compensation", () -> Map.of("undo", (Runnable) Thread::yield), Map::size).warns(UNFINISHED),
				row("@Async method that returns null", Mails.class, (mails) -> mails.send().get()),
				row("long Flux", Orders.class, (orders) -> orders.receipts(1000).count().block(PATIENCE)),
				row("checked exception", Orders.class, (orders) -> catchThrowable(orders::decline).toString()));
	}

	static Stream<Row> arguments() {
		return Stream.of(argument("iterator is not consumed", () -> List.of(1).iterator(), Iterator::next),
				argument("stream is not read", () -> new ByteArrayInputStream(new byte[3]), InputStream::available),
				argument("queue is not drained", () -> new ArrayDeque<>(List.of(1)), ArrayDeque::size));
	}

	static Stream<Row> declarations() {
		return Stream.of(row("overload that delegates", Overloads.class, (orders) -> orders.cancel(1)),
				row("overload that takes the key from an object", Overloads.class,
						(orders) -> orders.cancel(new Receipt(1, null))),
				row("method that declares both forms of a key", Bridge.class, (users) -> users.pay(1)),
				row("other method under the same lock", Overloads.class, (orders) -> orders.cancelAndRefund(1)),
				row("writer that calls a reader", Prices.class, Prices::update),
				row("names and prefixes of different locks", Users.class, (users) -> users.pay(1)),
				row("call through an injected proxy", SelfInjected.class, SelfInjected::all));
	}

	static Stream<Row> load() {
		return Stream.of(new Row("100 callers on one key", Orders.class, (beans) -> together(100, beans, false)),
				new Row("20 transactions on one key, with 10 connections", Orders.class,
						(beans) -> together(20, beans, true))
					.warns("inside transaction", "more than half of the 10 connections"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource({ "results", "arguments", "declarations", "load" })
	void libraryChangesNothing(Row row, CapturedOutput output) {
		AtomicReference<Object> expected = new AtomicReference<>();
		withDatabase(
				new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class)),
				row)
			.withBean(Advisor.class, new PlainLockAdvice(redisson)::advisor,
					(definition) -> definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE))
			.run((context) -> expected.set(row.program.applyWithException(context)));
		ApplicationContextRunner library = LockedBeans.engine()
			.withConfiguration(AutoConfigurations.of(LockTransactionAutoConfiguration.class));
		withDatabase(library, row).run((context) -> {
			assertThat(row.program.applyWithException(context)).isEqualTo(expected.get());
			Awaitility.await().atMost(PATIENCE).until(() -> row.warnings.stream().allMatch(output.getAll()::contains));
		});
		assertThat(output.getAll().lines().filter((line) -> line.contains("WARN dev.distributedlock")))
			.hasSameSizeAs(row.warnings);
	}

	private static ApplicationContextRunner withDatabase(ApplicationContextRunner runner, Row row) {
		return runner.withUserConfiguration(row.bean)
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class));
	}

	/** Returns the number of callers that are served. All have begun before one is. */
	private static long together(int callers, ApplicationContext beans, boolean inTransaction) {
		Orders orders = beans.getBean(Orders.class);
		List<Thread> threads = new CopyOnWriteArrayList<>();
		Runnable call = () -> orders.locked(() -> {
			Awaitility.await()
				.pollInSameThread()
				.pollDelay(Duration.ZERO)
				.atMost(PATIENCE)
				.until(() -> threads.size() == callers && threads.stream()
					.allMatch((each) -> each == Thread.currentThread() || each.getState() != Thread.State.RUNNABLE));
			return null;
		});
		Runnable request = inTransaction
				? () -> beans.getBean(TransactionTemplate.class).executeWithoutResult((status) -> call.run()) : call;
		List<CompletableFuture<Void>> calls = IntStream.range(0, callers)
			.mapToObj((i) -> CompletableFuture.runAsync(request, (task) -> {
				Thread thread = new Thread(task);
				thread.start();
				threads.add(thread);
			}))
			.toList();
		calls.forEach(CompletableFuture::join);
		return calls.size();
	}

	private static Map<String, Object> cycle() {
		Map<String, Object> map = new HashMap<>();
		map.put("self", map);
		return map;
	}

	private static ResponseEntity<Resource> download(InputStream content) {
		return ResponseEntity.ok(new InputStreamResource(content));
	}

	private static int length(ResponseEntity<Resource> response) throws IOException {
		return response.getBody().getContentAsByteArray().length;
	}

	/** Calls the method twice, because a warning is logged only once. */
	private static <T> Row result(String name, Supplier<T> result, ThrowingFunction<T, Object> use) {
		return row(name, Orders.class,
				(orders) -> List.of(use.apply(orders.locked(result)), use.apply(orders.locked(result))));
	}

	private static <T> Row argument(String name, Supplier<T> argument, ThrowingFunction<T, Object> use) {
		return row(name, Orders.class, (orders) -> {
			T value = argument.get();
			orders.take(value);
			return use.apply(value);
		});
	}

	private static <T> Row row(String name, Class<T> bean, ThrowingFunction<T, Object> program) {
		return new Row(name, bean, (beans) -> program.applyWithException(beans.getBean(bean)));
	}

	record Row(String name, Class<?> bean, ThrowingFunction<ApplicationContext, Object> program,
			List<String> warnings) {

		Row(String name, Class<?> bean, ThrowingFunction<ApplicationContext, Object> program) {
			this(name, bean, program, List.of());
		}

		Row warns(String... warnings) {
			return new Row(this.name, this.bean, this.program, List.of(warnings));
		}

		@Override
		public String toString() {
			return this.name;
		}

	}

	record Receipt(long id, @Nullable Future<?> mail) {
	}

	static class Opaque extends FutureTask<String> {

		Opaque() {
			super(() -> "");
		}

		@Override
		public boolean isDone() {
			throw new UnsupportedOperationException();
		}

	}

	static class Orders {

		@DistributedLock(name = "orders")
		public <T> T locked(Supplier<T> work) {
			return work.get();
		}

		@DistributedLock(name = "orders")
		public void take(Object argument) {
		}

		@DistributedLock(name = "orders")
		public Flux<Receipt> receipts(int count) {
			return Flux.range(0, count).map((id) -> new Receipt(id, null));
		}

		@DistributedLock(name = "orders")
		public void decline() throws IOException {
			throw new IOException("declined");
		}

	}

	@EnableAsync
	static class Mails {

		@Async
		@DistributedLock(name = "mails")
		@SuppressWarnings("NullAway")
		public CompletableFuture<Void> send() {
			return null;
		}

	}

	static class Overloads {

		@DistributedLock(name = "orders", key = "#id")
		public String cancel(long id) {
			return cancel(id, "no reason");
		}

		@DistributedLock(name = "orders", key = "#id")
		public String cancel(long id, String reason) {
			return reason;
		}

		@DistributedLock(name = "orders", key = "#receipt.id")
		public String cancel(Receipt receipt) {
			return cancel(receipt.id());
		}

		@DistributedLock(name = "orders", key = "#id")
		public String cancelAndRefund(long id) {
			return cancel(id) + ", refunded";
		}

	}

	static class Prices {

		@DistributedLock(name = "prices")
		public int update() {
			return read() + 1;
		}

		@DistributedLock(name = "prices", mode = LockMode.SHARED)
		public int read() {
			return 1;
		}

	}

	static class Users {

		@DistributedLock(name = "user", key = "#id")
		public long pay(long id) {
			return id;
		}

		@DistributedLock(key = "'user:' + #id + ':cart'")
		public void fillCart(long id) {
		}

		@DistributedLock(key = "'user:profile:' + #id")
		public void rename(long id) {
		}

		@DistributedLock(name = "user")
		public void importAll() {
		}

		@DistributedLock(key = "'user'")
		public void exportAll() {
		}

	}

	/** Changes the form of its key in two releases. */
	static class Bridge {

		@DistributedLock(key = "'user:' + #id")
		@DistributedLock(name = "user", key = "#id")
		public long pay(long id) {
			return id;
		}

	}

	static class SelfInjected {

		@Autowired
		private ObjectProvider<SelfInjected> self;

		public int all() {
			return this.self.getObject().one();
		}

		@DistributedLock(name = "orders")
		public int one() {
			return 1;
		}

	}

}
