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
package dev.distributedlock.store.cassandra;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InFlight}.
 */
class InFlightTests {

	private final InFlight requests = new InFlight(2);

	private final List<CompletableFuture<String>> sent = new ArrayList<>();

	private final Supplier<CompletionStage<String>> answering = () -> CompletableFuture.completedStage("answer");

	@Test
	void requestsBeyondTheLimitWaitForAResponse() {
		List<CompletionStage<String>> answers = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			answers.add(this.requests.send(this::request));
		}
		assertThat(this.sent).hasSize(2);
		this.sent.get(1).complete("second");
		assertThat(this.sent).hasSize(3);
		assertThat(answers.get(1).toCompletableFuture()).isCompletedWithValue("second");
		this.sent.get(0).completeExceptionally(new IllegalStateException("first"));
		assertThat(this.sent).hasSize(4);
		assertThat(answers.get(0).toCompletableFuture()).isCompletedExceptionally();
	}

	@Test
	void thousandsThatFailImmediatelyDoNotNest() {
		this.requests.send(this::request);
		this.requests.send(this::request);
		List<CompletionStage<String>> answers = new ArrayList<>();
		for (int i = 0; i < 20_000; i++) {
			answers.add(this.requests.send(() -> {
				throw new IllegalStateException("closed");
			}));
		}
		this.sent.get(0).complete("first");
		assertThat(answers).allSatisfy((answer) -> assertThat(answer.toCompletableFuture()).isCompletedExceptionally());
	}

	@Test
	void outOfMemoryErrorDoesNotStopLaterRequests() {
		CompletableFuture<String> full = new CompletableFuture<>() {

			@Override
			public CompletableFuture<String> whenComplete(BiConsumer<? super String, ? super Throwable> action) {
				throw new OutOfMemoryError("planned by test");
			}

		};
		for (int i = 0; i < 3; i++) {
			assertThat(this.requests.send(() -> full).toCompletableFuture()).isCompletedExceptionally();
		}
		assertThat(this.requests.send(this.answering).toCompletableFuture()).isCompletedWithValue("answer");
	}

	@Test
	void stackOverflowInACallerDoesNotStopLaterRequests() throws Exception {
		// A class whose initialization runs out of stack space is unusable from then on.
		this.requests.send(this.answering);
		Thread caller = new Thread(null, this::sendWithFullStack, "full-stack", 256 * 1024);
		caller.start();
		caller.join();
		CompletionStage<String> answer = this.requests.send(this.answering);
		assertThat(answer.toCompletableFuture()).isCompletedWithValue("answer");
	}

	/** Repeats the request on the way back from the end of the stack. */
	@SuppressWarnings("InfiniteRecursion")
	private void sendWithFullStack() {
		try {
			sendWithFullStack();
		}
		catch (StackOverflowError ex) {
			this.requests.send(this.answering);
		}
	}

	private CompletionStage<String> request() {
		CompletableFuture<String> answer = new CompletableFuture<>();
		this.sent.add(answer);
		return answer;
	}

}
