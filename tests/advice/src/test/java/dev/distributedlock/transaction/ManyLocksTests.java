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
package dev.distributedlock.transaction;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.call.Enclosing;
import dev.distributedlock.internal.call.LockSequence;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the cost of a call does not grow with the number of locks that its thread or
 * transaction holds. They compare CPU times, each the smallest of several rounds, which
 * other processes hardly influence.
 */
@Tag("merge")
class ManyLocksTests {

	private static final int MANY = 20_000;

	private static final int CALLS = 100;

	private static final int ROUNDS = 10;

	/** One copy of all leases in each call already costs more than this factor. */
	private static final int MARGIN = 5;

	private static final Duration LONG = Duration.ofMinutes(5);

	private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

	private final AtomicInteger keys = new AtomicInteger();

	@Test
	void callInATransaction() {
		assertConstantCost((stock, key) -> {
			stock.book(key);
			stock.book(key);
			stock.stage(-key).join();
		}, Stock::book);
	}

	// Apart from the other calls, because Spring visits all synchronizations for each
	// savepoint.
	@Test
	void callWithASavepoint() {
		assertConstantCost(Stock::nested, Stock::nested);
	}

	private void assertConstantCost(ObjIntConsumer<Stock> measured, ObjIntConsumer<Stock> filling) {
		withStock(Database.context()).run((context) -> {
			Stock stock = context.getBean(Stock.class);
			IntConsumer call = (key) -> measured.accept(stock, key);
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				long few = cheapest(call);
				IntStream.range(0, MANY).forEach((i) -> filling.accept(stock, this.keys.incrementAndGet()));
				long many = cheapest(call);
				assertThat(many).isLessThan(MARGIN * few);
			});
			assertThat(context.getBean(Database.class).held()).isZero();
			assertThat(LockContext.leases()).isEmpty();
		});
	}

	@Test
	void callInAReactiveTransaction() {
		withStock(ReactiveDatabase.context()).run((context) -> {
			Stock stock = context.getBean(Stock.class);
			Mono<Void> call = Mono.defer(() -> stock.mono(this.keys.incrementAndGet()));
			Mono<Long> cheapest = Mono.fromSupplier(ManyLocksTests::cpuTimes)
				.flatMap((before) -> call.repeat(CALLS).then(Mono.fromSupplier(() -> cpuSince(before))))
				.repeat(ROUNDS)
				.reduce(Math::min);
			List<Long> costs = Flux.concat(cheapest, call.repeat(MANY).then(cheapest))
				.as(context.getBean(TransactionalOperator.class)::transactional)
				.collectList()
				.block(LONG);
			assertThat(costs.get(1)).isLessThan(MARGIN * costs.get(0));
			assertThat(context.getBean(ReactiveDatabase.class).held()).isZero();
		});
	}

	@Test
	void allKeysAreReenteredWithoutBlocking() {
		Database.context().withPropertyValues("distributed-lock.defaults.max-keys=0").run((context) -> {
			LockRegistry registry = context.getBean(LockRegistry.class);
			List<LockRequest> requests = IntStream.range(0, MANY)
				.mapToObj((key) -> LockRequest.of("stock", key).waitTime(LONG))
				.toList();
			try (LockLeases outer = registry.acquireAll(requests)) {
				assertThat(LockSequence.of(registry, requests)
					.acquireFor(Call.ofMethod(requests, Enclosing.NONE, CallTransaction.NONE))
					.thenCompose(LockLeases::closeAsync)).succeedsWithin(LONG);
				assertThat(outer.areValid()).isTrue();
			}
			assertThat(context.getBean(Database.class).held()).isZero();
		});
	}

	private static ApplicationContextRunner withStock(ApplicationContextRunner runner) {
		return runner.withPropertyValues("distributed-lock.defaults.lease-time=10m")
			.withBean(LockStore.class, RemoteStore::new)
			.withBean(Stock.class);
	}

	private long cheapest(IntConsumer call) {
		return IntStream.range(0, ROUNDS).mapToLong((round) -> {
			long before = THREADS.getCurrentThreadCpuTime();
			IntStream.range(0, CALLS).forEach((i) -> call.accept(this.keys.incrementAndGet()));
			return THREADS.getCurrentThreadCpuTime() - before;
		}).min().orElseThrow();
	}

	/** Returns the CPU times of the threads on which reactive calls continue. */
	private static Map<Long, Long> cpuTimes() {
		Map<Long, Long> times = new HashMap<>();
		for (ThreadInfo thread : THREADS.getThreadInfo(THREADS.getAllThreadIds())) {
			if (thread != null && !thread.getThreadName().equals("distributed-lock-timer")) {
				times.put(thread.getThreadId(), THREADS.getThreadCpuTime(thread.getThreadId()));
			}
		}
		return times;
	}

	private static long cpuSince(Map<Long, Long> before) {
		return cpuTimes().entrySet()
			.stream()
			.mapToLong((time) -> Math.max(0, time.getValue() - before.getOrDefault(time.getKey(), 0L)))
			.sum();
	}

	/** Responds on another thread, so that its callers wait, as for a real server. */
	static class RemoteStore extends DelegatingLockStore {

		private final Executor responses = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS,
				new LinkedBlockingQueue<>());

		RemoteStore() {
			super(new InMemoryLockStore());
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return super.acquire(command).thenApplyAsync((result) -> result, this.responses);
		}

	}

	static class Stock {

		@DistributedLock(name = "stock", key = "#key")
		public long book(int key) {
			// As for a transactional event.
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
			});
			return FencingToken.current("stock").value();
		}

		@Transactional(propagation = Propagation.NESTED)
		@DistributedLock(name = "stock", key = "#key")
		public void nested(int key) {
		}

		@DistributedLock(name = "stock", key = "#key")
		public CompletableFuture<Integer> stage(int key) {
			return CompletableFuture.completedFuture(key);
		}

		@DistributedLock(name = "stock", key = "#key")
		public Mono<Void> mono(int key) {
			return Mono.empty();
		}

	}

}
