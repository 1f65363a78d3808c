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
package dev.distributedlock.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

import dev.distributedlock.comparison.Shop.Purchases;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.SelfPause;
import lombok.SneakyThrows;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Pauses of the JVM, as in a garbage collection, and of Redis, as in a slow command. */
class PauseTests extends Comparison {

	private static final Duration REDIS_PAUSE = Duration.ofMillis(2500);

	@Test
	void holderCommitsAfterAPauseOfTheJvm() {
		shared(Payments.class).pay(31, () -> {
			shared(Purchases.class).load(31).pay();
			pauseJvm(2);
			return null;
		});
		assertThat(shared(Purchases.class).load(31).getPaid()).isOne();
	}

	/** The pause is longer than a grant from the queue, and Redis keeps running. */
	@Test
	void holderOfAContendedKeyStaysAloneInAPauseOfTheJvm() throws IOException {
		tolerateWarning(Difference.FAILING_STORE);
		RedisServer redis = closeAfterTest(RedisServer.start());
		Stock first = startOn(redis);
		Stock second = startOn(redis);
		// Otherwise, loading classes would delay the pause.
		callAfterWaiting(first, second, () -> {
		});
		SelfPause pause = new SelfPause(Duration.ofSeconds(4));
		AtomicReference<CompletableFuture<Void>> next = new AtomicReference<>();

		callAfterWaiting(first, second, () -> {
			pause.run();
			next.set(Callers.start(1, (caller) -> first.sellPatiently(1, () -> {
			})));
			Waits.atLeast(Duration.ofSeconds(1));
			assertThat(next.get()).as("a second holder").isNotDone();
		});

		next.get().join();
	}

	private static void callAfterWaiting(Stock holder, Stock waiter, Runnable work) {
		AtomicReference<CompletableFuture<Void>> call = new AtomicReference<>();
		holder.sellPatiently(1, () -> {
			call.set(Callers.start(1, (caller) -> waiter.sellPatiently(1, work)));
			Waits.atLeast(Duration.ofMillis(500));
		});
		call.get().join();
	}

	@Test
	void callsWithoutWaitingSurviveAShortPauseOfTheJvm() {
		callDuring(() -> pauseJvm(1), startWith(Stock.class)::sellWithoutWaiting);
	}

	@Test
	void callsWithoutWaitingSurviveALongPauseOfTheJvm() {
		tolerateWarning(Difference.FAILING_STORE);
		callDuring(() -> pauseJvm(2), startWith(Stock.class)::sellWithoutWaiting);
	}

	@Test
	void callsSurviveALongPauseOfTheJvm() {
		tolerateWarning(Difference.FAILING_STORE);
		callDuring(() -> pauseJvm(2), startWith(Stock.class)::sell);
	}

	@Test
	void callsSurviveAPauseOfRedis() {
		tolerateWarning(Difference.FAILING_STORE);
		RedisServer redis = closeAfterTest(RedisServer.start());
		callDuring(() -> pause(redis, REDIS_PAUSE), startOn(redis)::sell);
	}

	@Test
	void callsWithoutWaitingFailInAPauseOfRedis() {
		expectWarning(Difference.FAILING_STORE);
		RedisServer redis = closeAfterTest(RedisServer.start());
		Stock stock = startOn(redis);
		stock.sellWithoutWaiting(0);
		redis.pause();
		CompletableFuture<Void> calls = Callers.start(16, stock::sellWithoutWaiting);
		Waits.atLeast(REDIS_PAUSE);
		if (usesLibrary()) {
			// On a busy machine, the timeout can be late.
			Waits.until("the calls time out", calls::isDone);
		}
		redis.resume();
		assertOnlyLibraryFails(Difference.COMMAND_TIMEOUT, calls::join);
	}

	private Stock startOn(RedisServer redis) {
		return startWith(Stock.class, "spring.data.redis.host=" + redis.host(),
				"spring.data.redis.port=" + redis.port(), "distributed-lock.key-prefix=shop");
	}

	/** Sixteen threads lock distinct keys before, during and after the pause. */
	private static void callDuring(Runnable pause, LongConsumer call) {
		AtomicLong ids = new AtomicLong();
		AtomicLong lastId = new AtomicLong(Long.MAX_VALUE);
		CompletableFuture<Void> calls = Callers.start(16, (caller) -> {
			while (ids.get() < lastId.get()) {
				call.accept(ids.incrementAndGet());
			}
		});
		try {
			Waits.until("calls are in flight", () -> ids.get() > 200 || calls.isDone());
			pause.run();
		}
		finally {
			lastId.set(ids.get() + 200);
			calls.join();
		}
	}

	/** The server ends the pause itself, so that a busy JVM cannot prolong it. */
	private static void pause(RedisServer redis, Duration duration) {
		redis.send("CLIENT", "PAUSE", Long.toString(duration.toMillis()));
	}

	@SneakyThrows
	private static void pauseJvm(int seconds) {
		new SelfPause(Duration.ofSeconds(seconds)).run();
	}

}
