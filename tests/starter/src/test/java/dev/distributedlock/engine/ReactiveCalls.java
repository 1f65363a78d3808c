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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.event.LockEventAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.LettuceLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.JavaProcess;
import org.reactivestreams.Publisher;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingOperationError;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Makes locked calls on non-blocking threads, and prints what BlockHound detects. The
 * arguments are the URL of Redis, followed by {@code in-memory} or names of clients.
 */
@ImportAutoConfiguration({ AopAutoConfiguration.class, DataRedisAutoConfiguration.class,
		InMemoryLockStoreAutoConfiguration.class, RedisLockStoreAutoConfiguration.class,
		LettuceLockStoreAutoConfiguration.class, LockEventAutoConfiguration.class,
		LockTransactionAutoConfiguration.class, DistributedLockAutoConfiguration.class,
		DistributedLockAopAutoConfiguration.class })
final class ReactiveCalls {

	private static final Queue<Map.Entry<String, Throwable>> detected = new ConcurrentLinkedQueue<>();

	private static volatile String step = "startup";

	private ReactiveCalls() {
	}

	public static void main(String[] arguments) {
		JavaProcess.endWithInput();
		BlockHound.install((builder) -> builder
			// BlockHound mistakes the idle workers of Redisson for event loops.
			.allowBlockingCallsInside("java.util.concurrent.ThreadPoolExecutor", "getTask")
			// Concurrent calls may meet at the queue of a timer, or in Lettuce.
			.allowBlockingCallsInside("java.util.concurrent.locks.ReentrantLock", "lock")
			// An error, which is the default, could be caught or cause a retry.
			.blockingMethodCallback((method) -> detected.add(Map.entry(step, new BlockingOperationError(method)))));
		for (String store : List.of(arguments).subList(1, arguments.length)) {
			step = store + ", startup";
			try (ConfigurableApplicationContext instance = start(arguments[0], store)) {
				call(store, instance.getBean(Seats.class), instance.getBean(LockRegistry.class));
			}
		}
		run("planted", () -> Mono.fromRunnable(() -> LockSupport.parkNanos(1)));
		for (Map.Entry<String, Throwable> call : detected) {
			System.out.println("Blocking call in: " + call.getKey());
			call.getValue().printStackTrace(System.out);
		}
		System.out.println("done");
	}

	private static ConfigurableApplicationContext start(String url, String store) {
		return new SpringApplicationBuilder(ReactiveCalls.class, Seats.class).web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "logging.level.root=error", "spring.data.redis.url=" + url,
					"distributed-lock.command-timeout=30s",
					"distributed-lock." + (store.equals("in-memory") ? "store=" : "redis.client=") + store)
			.run();
	}

	private static void call(String store, Seats seats, LockRegistry locks) {
		run(store + ", Mono", () -> seats.book(1));
		run(store + ", Flux", () -> seats.guests(2));
		run(store + ", future", () -> Mono.fromFuture(seats.reserve(3)));
		run(store + ", several keys", () -> seats.bookAll(List.of(4, 5, 6)));
		run(store + ", in code", () -> Mono
			.fromCompletionStage(locks.acquireAsync(LockRequest.of("seats", 7)).thenCompose(LockLease::closeAsync)));
		run(store + ", contended", () -> Flux.range(0, 200)
			.flatMap((guest) -> seats.book(8 + guest % 4).subscribeOn(Schedulers.parallel())));
		try (LockLease held = locks.acquire(LockRequest.of("seats", 12))) {
			run(store + ", busy", () -> seats.bookSoon(12).onErrorComplete(LockBusyException.class));
			run(store + ", canceled", () -> seats.book(12).timeout(Duration.ofMillis(50), Mono.empty()));
		}
	}

	private static void run(String name, Supplier<Publisher<?>> call) {
		step = name;
		Flux.defer(() -> Flux.from(call.get())).subscribeOn(Schedulers.parallel()).blockLast(Duration.ofMinutes(1));
	}

	static class Seats {

		@DistributedLock(name = "seats", key = "#seat", waitTime = "1m")
		public Mono<Integer> book(int seat) {
			return Mono.just(seat).publishOn(Schedulers.parallel());
		}

		@DistributedLock(name = "seats", key = "#seat", waitTime = "50ms")
		public Mono<Integer> bookSoon(int seat) {
			return book(seat);
		}

		@DistributedLock(name = "seats", key = "#seats", waitTime = "1m")
		public Mono<Integer> bookAll(List<Integer> seats) {
			return book(seats.get(0));
		}

		@DistributedLock(name = "seats", key = "#seat", waitTime = "1m")
		public Flux<Integer> guests(int seat) {
			return Flux.range(0, 3).publishOn(Schedulers.parallel());
		}

		@DistributedLock(name = "seats", key = "#seat", waitTime = "1m")
		public CompletableFuture<Integer> reserve(int seat) {
			return book(seat).toFuture();
		}

	}

}
