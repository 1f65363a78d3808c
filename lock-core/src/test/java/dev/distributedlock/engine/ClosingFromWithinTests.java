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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests with code that closes the registry while it holds one of its locks. The shutdown
 * timeout is too long to wait for.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClosingFromWithinTests {

	private static final Duration BOUND = Duration.ofSeconds(20);

	private static final LockRequest ORDER = LockRequest.of("orders", 42);

	private static final LockRequest STOCK = LockRequest.of("stock", 1);

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final List<String> told = new CopyOnWriteArrayList<>();

	private final DefaultLockRegistry registry = registry((builder) -> builder);

	private DefaultLockRegistry registry(UnaryOperator<LockRegistryBuilder> options) {
		return options.apply(DefaultLockRegistry.builder(this.store)
			.shutdownTimeout(Duration.ofMinutes(10))
			.listener(new LockListener() {

				@Override
				public void lost(LockLostEvent event) {
					ClosingFromWithinTests.this.told.add("lost " + event.name());
				}

				@Override
				public void ended(LockLease lease, Duration held, Outcome outcome) {
					ClosingFromWithinTests.this.told.add(outcome + " " + lease.name());
				}

			})).build();
	}

	private static void inTime(Runnable code) {
		assertThat(CompletableFuture.runAsync(code)).succeedsWithin(BOUND);
	}

	@Test
	void closingHolderIsNotAwaitedAndKeepsItsLocksUntilItFinishes(CapturedOutput output) {
		inTime(() -> {
			try (LockLease order = this.registry.acquire(ORDER); LockLease stock = this.registry.acquire(STOCK)) {
				this.registry.close();
				assertThat(this.told).as("told before the shutdown ends")
					.containsExactlyInAnyOrder("RELEASED orders", "RELEASED stock");
				assertThat(order.isValid()).isTrue();
				assertThat(stock.isValid()).isTrue();
				assertThat(isFree(ORDER.key())).isFalse();
				assertThat(isFree(STOCK.key())).isFalse();
			}
		});
		assertThat(this.store.size()).isZero();
		assertThat(this.told).hasSize(2);
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void codeToWhichTheLeaseIsAttachedMayCloseTheRegistryToo() {
		LockLease lease = Registries.granted(this.registry.acquireAsync(ORDER));
		inTime(() -> {
			try (LockContext.Scope scope = LockContext.attach(lease)) {
				this.registry.close();
			}
		});
		assertThat(isFree(ORDER.key())).isFalse();
		lease.close();
		assertThat(this.store.size()).isZero();
		assertThat(this.told).containsExactly("RELEASED orders");
	}

	@Test
	void otherHoldersGetTheGracePeriod() {
		LockLease other = Registries.granted(this.registry.acquireAsync(STOCK));
		CompletableFuture<Void> closed = CompletableFuture.runAsync(() -> {
			try (LockLease order = this.registry.acquire(ORDER)) {
				this.registry.close();
			}
		});
		Awaitility.await("the shutdown").until(() -> this.registry.engine().locks().isClosed());
		assertThat(closed).isNotDone();
		other.close();
		assertThat(closed).succeedsWithin(BOUND);
		assertThat(this.told).containsExactlyInAnyOrder("RELEASED stock", "RELEASED orders");
	}

	@Test
	void asynchronousWorkUnderItsLockGetsTheGracePeriod() {
		CompletableFuture<LockLease> work = new CompletableFuture<>();
		CompletableFuture<Void> closed = CompletableFuture.runAsync(() -> {
			try (LockLease order = this.registry.acquire(ORDER)) {
				work.complete(nested(this.registry, order));
				this.registry.close();
			}
		});
		Awaitility.await("the shutdown").until(() -> this.registry.engine().locks().isClosed());
		assertThat(closed).isNotDone();
		work.join().close();
		assertThat(closed).succeedsWithin(BOUND);
		assertThat(this.told).containsExactly("RELEASED orders");
	}

	@Test
	void asynchronousWorkUnderItsLockIsNotifiedWhenTheGracePeriodEnds() {
		DefaultLockRegistry impatient = registry((builder) -> builder.shutdownTimeout(Duration.ofMillis(50)));
		CompletableFuture<LockLostEvent> lost = new CompletableFuture<>();
		inTime(() -> {
			LockLease order = impatient.acquire(ORDER);
			LockLease work = nested(impatient, order);
			work.onLost(lost::complete);
			impatient.close();
			assertThat(work.isValid()).isFalse();
			assertThat(isFree(ORDER.key())).isTrue();
			assertThatExceptionOfType(LockLostException.class).isThrownBy(work::close);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(order::close);
		});
		assertThat(lost).isCompleted();
	}

	/** Re-acquires the lock like a nested method that returns a future. */
	private static LockLease nested(DefaultLockRegistry registry, LockLease outer) {
		try (LockContext.Scope scope = LockContext.attach(outer)) {
			return Registries.granted(registry.acquireAsync(ORDER));
		}
	}

	@Test
	void codeThatOutlivesItsLeaseAfterwardsDetectsTheLoss() {
		inTime(() -> {
			LockLease order = this.registry.acquire(ORDER.leaseTime(Duration.ofMillis(500)));
			this.registry.close();
			Awaitility.await("the end of the lease").until(() -> !order.isValid());
			assertThatExceptionOfType(LockLostException.class).isThrownBy(order::close);
		});
	}

	@Test
	void storeClosedBeforeTheCodeFinishesIsNotAnOutage(CapturedOutput output) {
		ClosedStore closed = new ClosedStore(this.store);
		DefaultLockRegistry closing = DefaultLockRegistry.builder(closed)
			.shutdownTimeout(Duration.ofMinutes(10))
			.build();
		inTime(() -> {
			try (LockLease order = closing.acquire(ORDER)) {
				closing.close();
				closed.close();
			}
		});
		Awaitility.await("the log")
			.untilAsserted(() -> assertThat(output).contains("It is free when its lease ends at the latest"));
		assertThat(output).doesNotContain("WARN");
	}

	private boolean isFree(LockKey key) {
		return this.store.acquire(new AcquireCommand(key, "other", "elsewhere", Duration.ofMinutes(1), false))
			.toCompletableFuture()
			.join() instanceof AcquireResult.Acquired;
	}

	/** A store whose client rejects all commands once it is closed. */
	private static final class ClosedStore extends DelegatingLockStore {

		private volatile boolean closed;

		ClosedStore(InMemoryLockStore delegate) {
			super(delegate);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			if (this.closed) {
				throw new IllegalStateException("the client was shut down");
			}
			return super.release(key, owner, token);
		}

		@Override
		public void close() {
			this.closed = true;
		}

	}

}
