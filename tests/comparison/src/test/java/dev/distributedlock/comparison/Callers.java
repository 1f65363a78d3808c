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

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.util.function.ThrowingConsumer;

/** Concurrent calls, each on its own thread. */
final class Callers {

	private Callers() {
	}

	/** Starts the calls at once, waits for all of them, and fails if one has failed. */
	static void together(int count, ThrowingConsumer<Integer> call) {
		start(count, call).join();
	}

	static CompletableFuture<Void> start(int count, ThrowingConsumer<Integer> call) {
		CountDownLatch ready = new CountDownLatch(count);
		Executor threads = new SimpleAsyncTaskExecutor("caller-");
		CompletableFuture<?>[] calls = new CompletableFuture<?>[count];
		Arrays.setAll(calls, (caller) -> CompletableFuture.runAsync(() -> {
			ready.countDown();
			Waits.untilOpen(ready);
			call.accept(caller);
		}, threads));
		return CompletableFuture.allOf(calls);
	}

}
