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
package dev.distributedlock.internal.call;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.support.LockTemplate;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import dev.distributedlock.testsupport.RecordingLockRegistry.State;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that a sequence acquires all locks or none, whatever happens in between.
 */
class LockSequenceTests {

	private static final LockRequest A = LockRequest.of("a");

	private static final LockRequest B = LockRequest.of("b");

	private static final LockRequest C = LockRequest.of("c");

	private static final LockSettings DEFAULTS = new LockSettings(LockOptions.NONE, Map.of());

	private final RecordingLockRegistry locks = new RecordingLockRegistry();

	@Test
	void allAreReleasedEvenIfEachOfThemIsLost() {
		LeaseGroup held = new LockSequence(this.locks, List.of(C, A, B)).acquire();
		this.locks.state(State.LOST_WHILE_HELD);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(held::close)
			.satisfies(
					(ex) -> assertThat(ex.getSuppressed()).hasSize(2).hasOnlyElementsOfType(LockLostException.class));
		assertThat(this.locks.releases()).containsExactly(C.key(), B.key(), A.key());
	}

	@Test
	void cleanupFailureDoesNotHideItsCause() {
		Registry registry = new Registry((request) -> {
			if (request.equals(B)) {
				this.locks.state(State.LOST_WHILE_HELD);
				throw new LockStoreException("down", null, true);
			}
			return CompletableFuture.completedFuture(this.locks.acquire(request));
		});
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> new LockSequence(registry, List.of(A, B)).acquire())
			.satisfies((ex) -> assertThat(ex.getSuppressed()).hasExactlyElementsOfTypes(LockLostException.class));
		assertThat(this.locks.releases()).containsExactly(A.key());
	}

	@Test
	void grantThatArrivesAfterCancellationIsReleased() {
		CompletableFuture<LockLease> late = new CompletableFuture<>();
		CompletableFuture<LeaseGroup> result = acquireAsync((request) -> (request.equals(B))
				? late.minimalCompletionStage() : CompletableFuture.completedFuture(this.locks.acquire(request)));
		result.cancel(true);
		assertThat(this.locks.releases()).isEmpty();
		late.complete(this.locks.acquire(B));
		Awaitility.await("the roll-back")
			.untilAsserted(() -> assertThat(this.locks.releases()).containsExactly(B.key(), A.key()));
		assertThat(this.locks.keys()).doesNotContain(C.key());
	}

	@Test
	void actionThatFailsLeavesTheLocksToTheOthers() {
		CompletableFuture<LockLease> late = new CompletableFuture<>();
		CompletableFuture<LeaseGroup> result = acquireAsync((request) -> (request.equals(B)) ? late
				: CompletableFuture.completedFuture(this.locks.acquire(request)));
		var ignored = result.thenRun(() -> {
			throw new Unprintable();
		});
		late.complete(this.locks.acquire(B));
		assertThat(result).isCompleted();
		assertThat(this.locks.releases()).isEmpty();
	}

	@Test
	void registryThatThrowsFailsTheFutureAfterTheCleanup() {
		CompletableFuture<LeaseGroup> result = acquireAsync((request) -> {
			if (request.equals(C)) {
				throw new LockStoreException("down", null, true);
			}
			return CompletableFuture.completedFuture(this.locks.acquire(request));
		});
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> result.get(10, TimeUnit.SECONDS))
			.withCauseInstanceOf(LockStoreException.class);
		assertThat(this.locks.releases()).containsExactly(B.key(), A.key());
	}

	@Test
	void registryWhoseFutureCannotBeObservedFailsTheResultAfterTheCleanup() {
		CompletableFuture<LeaseGroup> result = acquireAsync((request) -> (request.equals(B)) ? new Opaque<>()
				: CompletableFuture.completedFuture(this.locks.acquire(request)));
		assertThat(result).failsWithin(10, TimeUnit.SECONDS)
			.withThrowableThat()
			.withCauseInstanceOf(UnsupportedOperationException.class);
		assertThat(this.locks.releases()).containsExactly(A.key());
	}

	@Test
	void grantIsReleasedIfThereIsNoMemoryToObserveIt() {
		Unobserved<LockLease> granted = new Unobserved<>();
		CompletableFuture<LeaseGroup> result = acquireAsync((request) -> {
			CompletableFuture<LockLease> attempt = (request.equals(B)) ? granted : new CompletableFuture<>();
			attempt.complete(this.locks.acquire(request));
			return attempt;
		});
		assertThat(result).failsWithin(10, TimeUnit.SECONDS)
			.withThrowableThat()
			.withCauseInstanceOf(OutOfMemoryError.class);
		assertThat(this.locks.releases()).containsExactly(B.key(), A.key());
	}

	@Test
	void allAreReleasedEvenIfTheEndOfOneCannotBeObserved() {
		LeaseGroup held = new LockSequence(this.locks, List.of(A, B)).acquire()
			.endingWith(new LockTransactions.Release() {

				@Override
				public void release(LockLease lease) {
					lease.close();
				}

				@Override
				public CompletionStage<Void> releaseAsync(LockLease lease) {
					lease.close();
					return new Opaque<>();
				}

			});
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(held::close);
		assertThat(this.locks.releases()).containsExactly(B.key(), A.key());
	}

	@Test
	void callerDoesNotWaitForAFailureThatCannotBeDescribed() {
		LeaseGroup held = new LockSequence(this.locks, List.of(A, B)).acquire()
			.endingWith(new LockTransactions.Release() {

				@Override
				public void release(LockLease lease) {
					lease.close();
				}

				@Override
				public CompletionStage<Void> releaseAsync(LockLease lease) {
					lease.close();
					return new Undescribed();
				}

			});
		assertThat(held.closeAsync()).failsWithin(10, TimeUnit.SECONDS)
			.withThrowableThat()
			.withCauseInstanceOf(LockLostException.class);
		assertThat(this.locks.releases()).containsExactly(B.key(), A.key());
	}

	@Test
	void allAreReleasedEvenIfTheCheckBeforeTheirUseFails() {
		Registry registry = new Registry(
				(request) -> CompletableFuture.completedFuture(unchecked(this.locks.acquire(request))));
		assertThatExceptionOfType(OutOfMemoryError.class)
			.isThrownBy(() -> new LockSequence(registry, List.of(A, B)).acquire());
		assertThat(this.locks.releases()).containsExactly(B.key(), A.key());
		assertThatExceptionOfType(OutOfMemoryError.class)
			.isThrownBy(() -> new LockTemplate(registry).execute(C, (lease) -> lease));
		assertThat(this.locks.releases()).containsExactly(B.key(), A.key(), C.key());
		assertThat(new LockSequence(registry, List.of(A))
			.acquireFor(Call.ofMethod(List.of(), Enclosing.NONE, CallTransaction.NONE)))
			.failsWithin(10, TimeUnit.SECONDS)
			.withThrowableThat()
			.withCauseInstanceOf(OutOfMemoryError.class);
		assertThat(this.locks.releases()).containsExactly(B.key(), A.key(), C.key(), A.key());
	}

	private static LockLease unchecked(LockLease lease) {
		return (LockLease) Proxy.newProxyInstance(LockLease.class.getClassLoader(), new Class<?>[] { LockLease.class },
				(proxy, method, arguments) -> {
					if (method.getName().equals("ensureValid")) {
						throw new OutOfMemoryError("planned by test");
					}
					return method.invoke(lease, arguments);
				});
	}

	@Test
	void locksAreReleasedIfTheCallerHasCompletedTheFutureItself() {
		// The grant is already under way, so the attempt cannot be canceled.
		CompletableFuture<LockLease> late = new CompletableFuture<>() {

			@Override
			public boolean cancel(boolean mayInterruptIfRunning) {
				return false;
			}

		};
		new LockSequence(new Registry((request) -> late), List.of(A))
			.acquireFor(Call.ofMethod(List.of(), Enclosing.NONE, CallTransaction.NONE))
			.complete(new LeaseGroup(List.of()));
		late.complete(this.locks.acquire(A));
		assertThat(this.locks.releases()).containsExactly(A.key());
	}

	@Test
	void callerDoesNotWaitForACleanupThatFailsAltogether() {
		Registry registry = new Registry((request) -> {
			if (request.equals(B)) {
				throw new LockStoreException("down", null, true);
			}
			return CompletableFuture.completedFuture(endingOnce(this.locks.acquire(request)));
		});
		CompletableFuture<LeaseGroup> result = new LockSequence(registry, List.of(A, B))
			.acquireFor(Call.ofMethod(List.of(), Enclosing.NONE, CallTransaction.NONE));
		assertThat(result).failsWithin(10, TimeUnit.SECONDS);
		assertThat(this.locks.releases()).containsExactly(A.key());
	}

	private static LockLease endingOnce(LockLease lease) {
		AtomicBoolean ended = new AtomicBoolean();
		return (LockLease) Proxy.newProxyInstance(LockLease.class.getClassLoader(),
				new Class<?>[] { LockLease.class, LeaseEnding.class },
				(proxy, method, arguments) -> (method.getName().equals("releaseUnusedAsync") && ended.getAndSet(true))
						? new Nowhere()
						: method.invoke(
								(method.getDeclaringClass() == LeaseEnding.class) ? LeaseEnding.of(lease) : lease,
								arguments));
	}

	@Test
	void registryThatReturnsNullIsNamed() {
		Registry mock = new Registry((request) -> CompletableFuture.completedFuture(null));
		assertThatIllegalStateException().isThrownBy(() -> new LockSequence(mock, List.of(A)).acquire())
			.withMessageContainingAll("LockRegistry returned null", "'a'", "mock");
		CompletableFuture<LeaseGroup> result = acquireAsync((request) -> nothing());
		assertThat(result).failsWithin(10, TimeUnit.SECONDS)
			.withThrowableThat()
			.withMessageContainingAll("LockRegistry returned null", "'a'", "mock");
	}

	@Test
	void locksLostBeforeUseAreReacquiredWithinTheWaitTime() {
		AtomicLong clock = new AtomicLong();
		Registry registry = new Registry((request) -> {
			LockLease lease = this.locks.acquire(request);
			clock.addAndGet(Duration.ofSeconds(1).toNanos());
			return CompletableFuture.completedFuture(lease);
		});
		this.locks.state(State.LOST_BEFORE_USE);
		LockRequest brief = A.waitTime(Duration.ofMillis(2500));
		assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> new LockSequence(registry, List.of(brief)).limitedBy(DEFAULTS, clock::get).acquire())
			.withMessageContaining("lost before the work could start")
			.satisfies((ex) -> assertThat(ex.lockName()).contains("a"));
		assertThat(this.locks.keys()).hasSize(3);
		assertThat(this.locks.releases()).hasSize(3);
	}

	@Test
	void reacquiredLockUsesItsRemainingWaitTime() {
		AtomicLong clock = new AtomicLong();
		Registry registry = new Registry((request) -> CompletableFuture.completedFuture(this.locks.acquire(request)));
		LockSequence sequence = new LockSequence(registry, List.of(A.waitTime(Duration.ofSeconds(5))))
			.limitedBy(DEFAULTS, clock::get);
		sequence.acquireFor(Call.ofMethod(List.of(), Enclosing.NONE, CallTransaction.NONE)).join();
		clock.addAndGet(Duration.ofSeconds(3).toNanos());
		sequence.acquireFor(Call.ofMethod(List.of(), Enclosing.NONE, CallTransaction.NONE)).join();
		assertThat(this.locks.requests()).extracting((request) -> request.options().waitTime())
			.containsExactly(Duration.ofSeconds(5), Duration.ofSeconds(2));
	}

	@Test
	void waitTimesCountFromTheBeginning() {
		AtomicLong clock = new AtomicLong();
		Registry registry = new Registry((request) -> {
			LockLease lease = this.locks.acquire(request);
			clock.addAndGet(Duration.ofSeconds(3).toNanos());
			return CompletableFuture.completedFuture(lease);
		});
		List<LockRequest> requests = List.of(A.waitTime(Duration.ofSeconds(5)), B.waitTime(Duration.ofSeconds(5)),
				C.waitTime(Duration.ofSeconds(5)));
		new LockSequence(registry, requests).limitedBy(DEFAULTS, clock::get).acquire();
		assertThat(this.locks.requests()).extracting((request) -> request.options().waitTime())
			.containsExactly(Duration.ofSeconds(5), Duration.ofSeconds(2), Duration.ZERO);
		new LockSequence(registry, requests).limitedBy(DEFAULTS, clock::get)
			.acquireFor(Call.ofMethod(List.of(), Enclosing.NONE, CallTransaction.NONE))
			.join();
		assertThat(this.locks.requests().subList(3, 6)).extracting((request) -> request.options().waitTime())
			.containsExactly(Duration.ofSeconds(5), Duration.ofSeconds(2), Duration.ZERO);
	}

	@Test
	void oneLockIsNotLimited() {
		new LockSequence(this.locks, List.of(A)).limitedBy(DEFAULTS, () -> 0).acquire();
		assertThat(this.locks.last().options()).isEqualTo(LockOptions.NONE);
	}

	@Test
	void sameLockTwiceIsTakenAsTheStrongerOfBoth() {
		LockRequest fairRead = A.shared().fair(true);
		assertThat(LockSequence.canonical(List.of(fairRead, A))).containsExactly(A.fair(true));
		assertThat(LockSequence.canonical(List.of(A, fairRead))).containsExactly(A.fair(true));
		assertThat(LockSequence.canonical(List.of(A, A.shared()))).containsExactly(A);
	}

	@Test
	void nothingToLockIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.locks.acquireAll(List.of()));
	}

	@SuppressWarnings("NullAway")
	private static CompletionStage<LockLease> nothing() {
		return null;
	}

	private static CompletableFuture<LeaseGroup> acquireAsync(
			Function<LockRequest, CompletionStage<LockLease>> acquisition) {
		return new LockSequence(new Registry(acquisition), List.of(A, B, C))
			.acquireFor(Call.ofMethod(List.of(), Enclosing.NONE, CallTransaction.NONE));
	}

	/** Makes the future that runs an action throw, because it asks for this string. */
	private static final class Unprintable extends RuntimeException {

		private static final long serialVersionUID = 1L;

		@Override
		public String getMessage() {
			throw new IllegalStateException("planned by test");
		}

	}

	/** A stage that does not support everything, as {@link CompletionStage} allows. */
	private static final class Opaque<T> extends CompletableFuture<T> {

		@Override
		public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletableFuture<T> toCompletableFuture() {
			throw new UnsupportedOperationException();
		}

	}

	/**
	 * A lease completion that makes the combined completion throw, as running out of
	 * memory does.
	 */
	private static final class Nowhere extends CompletableFuture<Void> {

		@Override
		@SuppressWarnings("NullAway")
		public CompletableFuture<Void> toCompletableFuture() {
			return null;
		}

	}

	/** A future to which no action can be added for lack of memory. */
	private static final class Unobserved<T> extends CompletableFuture<T> {

		@Override
		public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
			throw new OutOfMemoryError("planned by test");
		}

	}

	/** A failure whose description runs out of memory. */
	private static final class Undescribed extends CompletableFuture<Void> {

		Undescribed() {
			completeExceptionally(new LockLostException("planned by test"));
		}

		@Override
		public <U> CompletableFuture<U> handle(BiFunction<? super Void, Throwable, ? extends U> action) {
			throw new OutOfMemoryError("planned by test");
		}

	}

	private record Registry(Function<LockRequest, CompletionStage<LockLease>> acquisition) implements LockRegistry {

		@Override
		public LockLease acquire(LockRequest request) {
			return acquireAsync(request).toCompletableFuture().join();
		}

		@Override
		public Optional<LockLease> tryAcquire(LockRequest request) {
			return Optional.of(acquire(request));
		}

		@Override
		public CompletionStage<LockLease> acquireAsync(LockRequest request) {
			return this.acquisition.apply(request);
		}

	}

}
