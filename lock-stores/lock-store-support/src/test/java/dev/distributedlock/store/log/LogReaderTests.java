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
package dev.distributedlock.store.log;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.Ticker;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The threads of a log survive an {@link Error} and an undeclared exception, as the locks
 * of the instance depend on them until its restart.
 */
class LogReaderTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private final EntrySender<String> sender = new EntrySender<>("Test", new Moody(), Ticker.system(), PATIENCE);

	@Test
	void readerStartsOverAfterAnError() {
		startsOverAfter(() -> {
			throw new OutOfMemoryError("planned by test");
		});
	}

	@Test
	void readerStartsOverAfterAnUndeclaredException() {
		startsOverAfter(LogReaderTests::throwUndeclared);
	}

	/** Throws a checked exception that no method declares, as code in Kotlin does. */
	@SuppressWarnings("unchecked")
	private static <X extends Exception> void throwUndeclared() throws X {
		throw (X) new IOException("planned by test");
	}

	private void startsOverAfter(Runnable failure) {
		AtomicInteger reads = new AtomicInteger();
		CompletableFuture<Void> again = new CompletableFuture<>();
		LogReader reader = new LogReader("Test", this.sender, () -> {
			if (reads.getAndIncrement() == 0) {
				failure.run();
			}
			again.complete(null);
		});
		reader.start();
		assertThat(again).succeedsWithin(PATIENCE);
		reader.close();
		this.sender.close();
	}

	@Test
	void entriesAfterAnErrorAreSent() {
		this.sender.open();
		this.sender.send("bad");
		assertThat(this.sender.send("good").toCompletableFuture()).succeedsWithin(PATIENCE);
		this.sender.close();
	}

	@Test
	void undeclaredExceptionAffectsOnlyItsEntry() {
		this.sender.open();
		assertThat(this.sender.send("undeclared").toCompletableFuture()).failsWithin(PATIENCE)
			.withThrowableThat()
			.withCauseInstanceOf(IOException.class);
		assertThat(this.sender.send("good").toCompletableFuture()).succeedsWithin(PATIENCE);
		this.sender.close();
	}

	private static final class Moody implements EntrySender.Client<String> {

		@Override
		public CompletionStage<?> send(String message) {
			if (message.equals("bad")) {
				throw new OutOfMemoryError("planned by test");
			}
			if (message.equals("undeclared")) {
				throwUndeclared();
			}
			return CompletableFuture.completedStage(message);
		}

		@Override
		public void close() {
		}

	}

}
