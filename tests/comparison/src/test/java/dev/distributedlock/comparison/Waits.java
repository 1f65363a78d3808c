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
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import lombok.SneakyThrows;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/** The ways in which tests and their beans wait. */
final class Waits {

	/** Only a failing test waits this long. */
	static final Duration PATIENCE = Duration.ofSeconds(30);

	private Waits() {
	}

	static void until(String description, Callable<Boolean> condition) {
		Awaitility.await(description)
			.pollInSameThread()
			.dontCatchUncaughtExceptions()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(10))
			.atMost(PATIENCE)
			.until(condition);
	}

	@SneakyThrows
	static void untilOpen(CountDownLatch latch) {
		assertThat(latch.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)).as("%s opens", latch).isTrue();
	}

	/** Lets time pass where a duration is the subject of a test. Never orders threads. */
	static void atLeast(Duration duration) {
		new CompletableFuture<>().completeOnTimeout(null, duration.toMillis(), TimeUnit.MILLISECONDS).join();
	}

}
