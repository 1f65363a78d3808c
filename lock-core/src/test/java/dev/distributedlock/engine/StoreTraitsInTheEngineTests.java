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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests how the engine uses the features and limits of a store, and its messages.
 */
class StoreTraitsInTheEngineTests {

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.waitTime(Duration.ofSeconds(30))
		.leaseTime(Duration.ofSeconds(20));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore memory = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final AdjustableStore store = new AdjustableStore(this.line);

	@Test
	void lostGrantIsDetectedBeforeTheNextRenewal() {
		this.store.traits(StoreTraits.of(StoreFeature.LOSSES));
		DefaultLockRegistry registry = registry();
		CompletableFuture<LockLostEvent> loss = new CompletableFuture<>();
		LockLease lease = registry.acquire(ORDER);
		lease.onLost(loss::complete);
		this.memory.clear();
		this.store.listeners().forEach((listener) -> listener.lost(ORDER.key(), owner()));
		assertThat(lease.isValid()).isFalse();
		assertThat(loss).succeedsWithin(PATIENCE)
			.extracting(LockLostEvent::reason)
			.isEqualTo(LockLostEvent.Reason.NOT_HELD);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void pausedHolderIsInvalidBeforeAnyTimerHasRun() {
		AtomicLong paused = new AtomicLong();
		LockLease lease = this.registries
			.create((builder) -> builder.ticker(this.time.with(() -> this.time.nanos() + paused.get())))
			.acquire(ORDER);
		paused.set(Duration.ofSeconds(20).toNanos());
		assertThat(lease.isValid()).isFalse();
		assertThat(lease.remaining()).isZero();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::ensureValid);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void lossOfAnotherOwnerChangesNothing() {
		this.store.traits(StoreTraits.of(StoreFeature.LOSSES));
		LockLease lease = registry().acquire(ORDER);
		String owner = owner();
		this.store.listeners().forEach((listener) -> {
			listener.lost(ORDER.key(), owner + "0");
			listener.lost(LockKey.of("orders", 43), owner);
		});
		assertThat(lease.isValid()).isTrue();
		lease.close();
	}

	@Test
	void attemptThatOvertakesItsReleaseAfterAnOutageLongerThanItsLeaseHoldsNothing() {
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_LATE);
		this.line.always(Operation.RELEASE, Fault.REQUEST_LOST);
		assertThat(registry().acquireAsync(ORDER.waitTime(Duration.ZERO))).failsWithin(PATIENCE);
		this.time.advance(Duration.ofMinutes(1));
		this.line.heal();
		for (long releases = this.line.count(Operation.RELEASE); this.line.count(Operation.RELEASE) == releases;) {
			this.time.advance(Duration.ofMillis(100));
		}
		this.line.deliver();
		assertThat(this.memory.size()).as("held for nobody").isOne();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.memory.size()).isZero();
	}

	@Test
	void attemptThatArrivesAfterItsCallerHasLeftHoldsNothing() {
		this.store.traits(StoreTraits.of());
		stranger("stranger");
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_LATE);
		CompletableFuture<LockLease> waiter = registry().acquireAsync(ORDER.waitTime(Duration.ofSeconds(5)))
			.toCompletableFuture();
		this.time.advance(Duration.ofSeconds(6));
		assertThat(waiter).failsWithin(PATIENCE);
		assertThat(this.line.count(Operation.ACQUIRE)).as("a later attempt was denied").isGreaterThan(1);
		this.memory.release(ORDER.key(), "stranger");
		this.line.deliver();
		assertThat(this.memory.size()).as("held for nobody").isOne();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.memory.size()).isZero();
	}

	@Test
	void lockThatMayBeFreeIsRequestedBeforeTheNextPoll() {
		this.store.traits(StoreTraits.of(StoreFeature.SIGNALS, StoreFeature.SHARED));
		DefaultLockRegistry registry = registry();
		for (LockRequest request : List.of(ORDER, ORDER.shared())) {
			stranger("stranger");
			CompletableFuture<LockLease> waiter = registry.acquireAsync(request).toCompletableFuture();
			this.memory.release(ORDER.key(), "stranger");
			long asked = this.store.count("acquire");
			this.store.listeners().forEach((listener) -> listener.mayBeFree(LockKey.of("orders", 43)));
			assertThat(this.store.count("acquire")).as("another lock").isEqualTo(asked);
			this.store.listeners().forEach((listener) -> listener.mayBeFree(ORDER.key()));
			assertThat(waiter).succeedsWithin(PATIENCE);
			waiter.join().close();
		}
	}

	@Test
	void storeWithoutMessagesIsPolledAndNotSubscribedTo() {
		this.store.traits(StoreTraits.PLAIN);
		DefaultLockRegistry registry = registry();
		stranger("stranger");
		CompletableFuture<LockLease> waiter = registry.acquireAsync(ORDER).toCompletableFuture();
		this.time.advance(Duration.ofSeconds(2));
		assertThat(this.store.listeners()).isEmpty();
		this.memory.release(ORDER.key(), "stranger");
		this.time.advance(Duration.ofSeconds(2));
		waiter.join().close();
		assertThat(this.store.count("exchange")).isZero();
	}

	@Test
	void grantWithFewerTokensThanRequestedIsHandedOverWhileTheyLast() {
		this.store.mostTokens(2);
		DefaultLockRegistry registry = registry();
		LockLease first = registry.acquire(ORDER);
		CompletableFuture<LockLease> second = registry.acquireAsync(ORDER).toCompletableFuture();
		CompletableFuture<LockLease> third = registry.acquireAsync(ORDER).toCompletableFuture();
		first.close();
		assertThat(this.store.count("exchange")).isZero();
		second.join().close();
		assertThat(this.store.count("exchange")).as("no token is left").isOne();
		assertThat(third.join().token()).isGreaterThan(second.join().token());
		third.join().close();
	}

	@Test
	void unsupportedLeaseIsRejectedWithoutACommand() {
		this.store.traits(StoreTraits.builder().leases(Duration.ofSeconds(2), Duration.ofMinutes(1)).build());
		DefaultLockRegistry registry = registry();
		for (Duration lease : List.of(Duration.ofSeconds(1), Duration.ofMinutes(2))) {
			assertThatExceptionOfType(UnsupportedOperationException.class)
				.isThrownBy(() -> registry.requireSupport(ORDER.leaseTime(lease)))
				.withMessageContaining("'orders'")
				.withMessageContaining("at least 2s and at most 1m");
			assertThatExceptionOfType(UnsupportedOperationException.class)
				.isThrownBy(() -> registry.acquire(ORDER.leaseTime(lease)));
			assertThat(registry.acquireAsync(ORDER.leaseTime(lease)).toCompletableFuture()).isCompletedExceptionally();
		}
		LockLease lease = registry.acquire(ORDER.leaseTime(Duration.ofMinutes(1)));
		assertThatIllegalArgumentException().isThrownBy(() -> lease.extend(Duration.ofSeconds(61)))
			.withMessageContaining("1m");
		lease.close();
		assertThat(this.store.count("acquire")).isOne();
	}

	@Test
	void unsupportedFeaturesAreRejected() {
		this.store.traits(StoreTraits.of(StoreFeature.SHARED));
		DefaultLockRegistry registry = registry();
		registry.requireSupport(ORDER.shared());
		for (LockRequest request : List.of(ORDER.permits(3), ORDER.fair(true))) {
			assertThatExceptionOfType(UnsupportedOperationException.class)
				.isThrownBy(() -> registry.requireSupport(request));
		}
	}

	@Test
	void commandTimeoutComesFromTheStoreUnlessTheApplicationOverridesIt() {
		assertAnswerIsAwaitedFor(Duration.ofSeconds(2), silentStore());
		this.store.traits(StoreTraits.builder().commandTimeout(Duration.ofSeconds(7)).build());
		assertAnswerIsAwaitedFor(Duration.ofSeconds(7), silentStore());
		assertAnswerIsAwaitedFor(Duration.ofSeconds(1), silentStore().commandTimeout(Duration.ofSeconds(1)));
	}

	private LockRegistryBuilder silentStore() {
		return DefaultLockRegistry.builder(new DelegatingLockStore(this.store) {

			@Override
			public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
				return new CompletableFuture<>();
			}

		});
	}

	/** Asserts how long a caller that does not wait for the lock waits for a response. */
	private void assertAnswerIsAwaitedFor(Duration time, LockRegistryBuilder builder) {
		try (DefaultLockRegistry registry = builder.ticker(this.time).build()) {
			CompletableFuture<LockLease> call = registry.acquireAsync(ORDER.waitTime(Duration.ZERO))
				.toCompletableFuture();
			this.time.advance(time.minusMillis(1));
			assertThat(Diagnostics.of(registry).lines()).isOne();
			this.time.advance(Duration.ofMillis(1));
			assertThat(Diagnostics.of(registry).lines()).isZero();
			assertThat(call).failsWithin(PATIENCE);
			this.time.advance(Duration.ofMinutes(2));
		}
	}

	private DefaultLockRegistry registry() {
		return this.registries.create(this.store, (builder) -> builder.handOver(32, Duration.ofSeconds(5)));
	}

	private String owner() {
		return this.store.lastOwner();
	}

	private Object stranger(String owner) {
		return this.memory.acquire(new AcquireCommand(ORDER.key(), owner, "elsewhere", Duration.ofMinutes(1), false))
			.toCompletableFuture()
			.join();
	}

}
