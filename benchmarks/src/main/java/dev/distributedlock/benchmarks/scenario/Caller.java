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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.rival.Library.Held;
import org.jspecify.annotations.Nullable;

/**
 * An application thread that makes calls sequentially. With most libraries, a lock
 * belongs to the thread that acquired it.
 */
final class Caller implements AutoCloseable {

	private volatile @Nullable Thread thread;

	private final ExecutorService executor = Executors.newSingleThreadExecutor((work) -> {
		Thread created = new Thread(work, "caller");
		created.setDaemon(true);
		this.thread = created;
		return created;
	});

	/** Makes a call without waiting for it. The future never fails. */
	CompletableFuture<Outcome> start(Action action) {
		long start = System.nanoTime();
		return CompletableFuture.supplyAsync(() -> {
			Held held = null;
			Exception failure = null;
			try {
				held = action.run();
			}
			catch (Exception ex) {
				failure = ex;
			}
			return new Outcome(held, failure, Duration.ofNanos(System.nanoTime() - start), Thread.interrupted());
		}, this.executor);
	}

	/** Makes a call and waits until it returns. */
	Outcome call(Action action) {
		return start(action).join();
	}

	/** Unlocks a lock. */
	Outcome unlock(Held held) {
		return call(() -> {
			held.unlock();
			return null;
		});
	}

	void interrupt() {
		Thread started = this.thread;
		if (started != null) {
			started.interrupt();
		}
	}

	/** Stops the thread, even if it still holds locks. */
	@Override
	public void close() throws InterruptedException {
		this.executor.shutdown();
		this.executor.awaitTermination(10, TimeUnit.SECONDS);
	}

	/** What a caller does. */
	@FunctionalInterface
	interface Action {

		/** Returns the lock, or {@code null} if it was not acquired. */
		@Nullable Held run() throws Exception;

	}

	/**
	 * How a call ended.
	 *
	 * @param held the lock, if the call returned one
	 * @param failure what the call threw
	 * @param took how long it took
	 * @param interrupted whether the interrupt flag was set at the end
	 */
	record Outcome(@Nullable Held held, @Nullable Exception failure, Duration took, boolean interrupted) {

		/**
		 * Returns the type of the exception, or a description of the outcome if there was
		 * none.
		 */
		String failureOr(String otherwise) {
			return (this.failure != null) ? "`" + this.failure.getClass().getSimpleName() + "`" : otherwise;
		}

	}

}
