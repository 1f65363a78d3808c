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

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import dev.distributedlock.comparison.Shop.Purchases;
import dev.distributedlock.testsupport.Platform;
import dev.distributedlock.testsupport.RedisServer;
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
				"spring.data.redis.port=" + redis.port());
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
		Platform.assumeShell();
		String script = "kill -STOP %1$s; sleep %2$s; kill -CONT %1$s".formatted(ProcessHandle.current().pid(),
				seconds);
		assertThat(new ProcessBuilder("sh", "-c", script).start().waitFor()).isZero();
	}

}
