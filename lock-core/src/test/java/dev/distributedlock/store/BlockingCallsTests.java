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
package dev.distributedlock.store;

import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BlockingCallsTests {

	private final BlockingCalls calls = new BlockingCalls("store-test", 2, 3,
			(failure) -> LockStoreException.nonRetryable("The driver failed: " + failure.getMessage(), failure));

	private final CountDownLatch driver = new CountDownLatch(1);

	@AfterEach
	void close() {
		this.driver.countDown();
		this.calls.close();
	}

	@Test
	void callRunsOnASeparateThreadAndReturnsItsResult() throws Exception {
		Thread thread = get(this.calls.call(Thread::currentThread));
		assertThat(thread).isNotSameAs(Thread.currentThread());
		assertThat(thread.getName()).startsWith("store-test-");
		assertThat(thread.isDaemon()).isTrue();
	}

	@Test
	void threadInheritsNothingFromTheCallerThatNeededItFirst() throws Exception {
		InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
		tenant.set("first");
		try {
			assertThat(get(this.calls.call(() -> String.valueOf(tenant.get())))).isEqualTo("null");
			assertThat(get(this.calls.call(() -> Thread.currentThread().getContextClassLoader())))
				.isSameAs(Thread.currentThread().getContextClassLoader());
		}
		finally {
			tenant.remove();
		}
	}

	@Test
	void callThatBlocksDoesNotBlockItsCaller() throws Exception {
		CompletionStage<Boolean> answer = this.calls.call(this::blocks);
		assertThat(answer.toCompletableFuture()).isNotDone();
		this.driver.countDown();
		assertThat(get(answer)).isTrue();
	}

	@Test
	void hangingStoreQueuesNoMoreCallsThanTheCapacity() {
		for (int i = 0; i < 5; i++) {
			assertThat(this.calls.call(this::blocks).toCompletableFuture()).isNotDone();
		}
		assertThatThrownBy(() -> get(this.calls.call(this::blocks))).cause()
			.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue())
			.hasMessageContaining("2 threads")
			.hasMessageContaining("3 calls");
	}

	@Test
	void driverExceptionsAreTranslated() {
		assertThatThrownBy(() -> get(this.calls.call(() -> {
			throw new SQLException("no such table");
		}))).cause().isInstanceOf(LockStoreException.class).hasMessage("The driver failed: no such table");
		LockStoreException own = LockStoreException.retryable("known");
		assertThatThrownBy(() -> get(this.calls.call(() -> {
			throw own;
		}))).cause().isSameAs(own);
	}

	@Test
	void closingEndsRunningAndQueuedCalls() {
		CompletableFuture<?>[] answers = new CompletableFuture<?>[5];
		for (int i = 0; i < 5; i++) {
			answers[i] = this.calls.call(this::blocks).toCompletableFuture();
		}
		this.calls.close();
		for (CompletableFuture<?> answer : answers) {
			assertThatThrownBy(() -> answer.get(20, TimeUnit.SECONDS)).cause().isInstanceOf(LockStoreException.class);
		}
		assertThatThrownBy(() -> get(this.calls.call(() -> true))).cause()
			.isInstanceOf(LockStoreException.class)
			.hasMessageContaining("stopped");
	}

	private boolean blocks() throws InterruptedException {
		return this.driver.await(1, TimeUnit.MINUTES);
	}

	private static <T> T get(CompletionStage<T> answer) throws Exception {
		return answer.toCompletableFuture().get(20, TimeUnit.SECONDS);
	}

}
