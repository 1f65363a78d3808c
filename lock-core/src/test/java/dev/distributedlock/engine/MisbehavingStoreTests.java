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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.UndeclaredFailure;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests with stores that violate their contract. None of the violations may strand the
 * line of a key.
 */
class MisbehavingStoreTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ofSeconds(5));

	private final Moody store = new Moody();

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build();

	@AfterEach
	void keyCanBeLockedAgain() {
		this.store.mood = Mood.GOOD;
		this.registry.acquire(ORDER).close();
		assertThat(Diagnostics.of(this.registry).sections()).as("sections").isZero();
		assertThat(Diagnostics.of(this.registry).lines()).as("lines").isZero();
		this.registry.close();
	}

	@Test
	void errorThrownByAnAttemptIsAStoreFailure() {
		this.store.mood = Mood.ERROR;
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> this.registry.tryAcquire(ORDER.waitTime(Duration.ZERO)))
			.withStackTraceContaining("planned by test");
	}

	@Test
	void checkedExceptionOfAnAttemptIsAStoreFailure() {
		this.store.mood = Mood.UNDECLARED;
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> this.registry.tryAcquire(ORDER.waitTime(Duration.ZERO)))
			.withStackTraceContaining("planned by test");
	}

	@Test
	void attemptWithoutAResultIsAStoreFailure() {
		this.store.mood = Mood.NULL;
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> this.registry.tryAcquire(ORDER.waitTime(Duration.ZERO)))
			.withMessageContaining("failed");
	}

	@Test
	void releaseThatIsCanceledIsNotConfirmed() {
		LockLease lease = this.registry.acquire(ORDER);
		this.store.mood = Mood.CANCELLED;
		lease.close();
	}

	@Test
	void errorThrownByAReleaseIsNotConfirmed() {
		LockLease lease = this.registry.acquire(ORDER);
		this.store.mood = Mood.ERROR;
		lease.close();
	}

	@Test
	void releaseWithoutAResultIsNotConfirmed() {
		LockLease lease = this.registry.acquire(ORDER);
		this.store.mood = Mood.NULL;
		lease.close();
	}

	@Test
	void renewalWithoutAResponseDoesNotStopTheOthers() {
		ManualTime time = new ManualTime();
		LockStore forgetful = new DelegatingLockStore(new InMemoryLockStore(time)) {

			@Override
			public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
				List<CompletionStage<Boolean>> answers = new ArrayList<>(super.renewAll(commands));
				answers.set(0, null);
				return answers;
			}

		};
		DefaultLockRegistry renewing = DefaultLockRegistry.builder(forgetful).ticker(time).build();
		LockLease first = renewing.acquireAsync(LockRequest.of("orders", 1)).toCompletableFuture().join();
		LockLease second = renewing.acquireAsync(LockRequest.of("orders", 2)).toCompletableFuture().join();
		time.advance(Duration.ofMinutes(5));
		assertThat(List.of(first, second)).allMatch(LockLease::isValid);
	}

	@Test
	void checkedExceptionOfARenewalDoesNotStopTheOthers() {
		RenewCommand renewal = new RenewCommand(ORDER.key(), "owner", 1, Duration.ofSeconds(30));
		this.store.mood = Mood.UNDECLARED;
		assertThat(this.store.renewAll(List.of(renewal, renewal))).hasSize(2)
			.allSatisfy((answer) -> assertThat(answer.toCompletableFuture()).isCompletedExceptionally());
	}

	@Test
	void timerThatCannotBeStartedEndsTheAcquisition() {
		Timeline broken = new Timeline() {

			@Override
			public long nanos() {
				return System.nanoTime();
			}

			@Override
			public Runnable after(long delayNanos, Runnable task) {
				throw new OutOfMemoryError("unable to create native thread (planned by test)");
			}

		};
		DefaultLockRegistry lame = DefaultLockRegistry.builder(this.store).ticker(broken).build();
		CompletableFuture<Void> call = CompletableFuture
			.runAsync(() -> lame.acquire(ORDER.waitTime(Duration.ofMillis(100))));
		assertThat(call.handle((done, failure) -> failure).orTimeout(20, TimeUnit.SECONDS).join())
			.hasCauseInstanceOf(OutOfMemoryError.class);
		assertThat(Diagnostics.of(lame).sections()).as("sections").isZero();
		assertThat(Diagnostics.of(lame).lines()).as("lines").isZero();
	}

	private enum Mood {

		GOOD, ERROR, UNDECLARED, NULL, CANCELLED

	}

	private static final class Moody implements LockStore {

		private final InMemoryLockStore store = new InMemoryLockStore();

		private volatile Mood mood = Mood.GOOD;

		@Override
		public String name() {
			return "moody";
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return moody(this.store.acquire(command));
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return moody(this.store.renew(key, owner, token, lease));
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return moody(this.store.release(key, owner, token));
		}

		private <T> CompletionStage<T> moody(CompletionStage<T> answer) {
			return switch (this.mood) {
				case GOOD -> answer;
				case ERROR -> throw new StackOverflowError("planned by test");
				case UNDECLARED -> {
					UndeclaredFailure.occurs();
					yield answer;
				}
				case NULL -> answer.thenApply((done) -> null);
				case CANCELLED -> {
					CompletableFuture<T> cancelled = new CompletableFuture<>();
					cancelled.cancel(false);
					yield cancelled;
				}
			};
		}

	}

}
