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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the following sequence: the store loses its data, another caller holds the lock
 * for a while, and then a late attempt, whose response is ignored, acquires the lock
 * again for the holder of the lost grant.
 */
class LostGrantTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final LockRequest ALONE = LockRequest.of("orders", 1).waitTime(Duration.ofMinutes(1));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore memory = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final List<Reason> losses = new CopyOnWriteArrayList<>();

	private final DefaultLockRegistry here = registry(this.line);

	private final DefaultLockRegistry there = registry(this.memory);

	@AfterEach
	void noOrphanedLockRemains() {
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.memory.size()).as("locked for nobody").isZero();
	}

	@Test
	void renewalIsRefused() {
		renewalIsRefused((request) -> request);
	}

	@Test
	void renewalOfASharedHolderIsRejected() {
		renewalIsRefused((request) -> request.permits(2));
	}

	private void renewalIsRefused(UnaryOperator<LockRequest> kind) {
		LockLease stale = granted(kind);
		loseAndLockAnew(kind);
		this.time.advance(Duration.ofSeconds(11));
		assertThat(stale.isValid()).isFalse();
		assertThat(this.losses).containsExactly(Reason.NOT_HELD);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(stale::close);
	}

	@Test
	void attemptExecutedLongAfterAnOutageIsUndone() {
		this.line.next(Operation.ACQUIRE, FaultyStore.Fault.REQUEST_LATE);
		this.line.always(Operation.RELEASE, FaultyStore.Fault.REQUEST_LOST);
		assertThat(acquire(this.here, ALONE.waitTime(Duration.ZERO))).failsWithin(PATIENCE);
		this.time.advance(Duration.ofMinutes(2));
		this.line.heal();
		this.line.deliver();
		assertThat(this.memory.size()).isOne();
	}

	@Test
	void confirmationIsRefused() {
		LockLease before = Registries.granted(acquire(this.there, ALONE));
		CompletableFuture<LockLease> waiter = acquire(this.here, ALONE);
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_LATE);
		this.time.advance(Duration.ofMillis(1001));
		this.line.next(Operation.RENEW, Fault.REQUEST_HELD_BACK);
		before.close();
		loseAndLockAnew((request) -> request);
		try (LockLease lease = Registries.granted(waiter)) {
			assertThat(lease.token()).isEqualTo(this.here.findHolder(ALONE.key()).orElseThrow().token());
		}
		assertThat(this.losses).isEmpty();
	}

	@Test
	void extensionIsRejected() {
		LockLease stale = granted((request) -> request);
		loseAndLockAnew((request) -> request);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> stale.extend(Duration.ofMinutes(1)));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(stale::close);
	}

	@Test
	void releaseReportsTheLossAndFreesTheLock() {
		LockLease stale = granted((request) -> request);
		loseAndLockAnew((request) -> request);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(stale::close);
		this.time.advance(Duration.ofSeconds(1));
		assertThat(acquire(this.there, ALONE)).succeedsWithin(PATIENCE).satisfies(LockLease::close);
	}

	@Test
	void exchangeReportsTheLossAndTheNextCallerGetsTheLock() {
		LockLease stale = granted((request) -> request);
		CompletableFuture<LockLease> next = acquire(this.here, ALONE);
		loseAndLockAnew((request) -> request);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(stale::close);
		assertThat(this.line.count(Operation.EXCHANGE)).isOne();
		this.time.advance(Duration.ofSeconds(2));
		assertThat(next).succeedsWithin(PATIENCE).satisfies(LockLease::close);
	}

	/**
	 * Returns a grant that was announced by a message while an attempt was in progress.
	 */
	private LockLease granted(UnaryOperator<LockRequest> kind) {
		CompletableFuture<LockLease> before = acquire(this.there, ALONE);
		assertThat(before).succeedsWithin(PATIENCE);
		CompletableFuture<LockLease> waiter = acquire(this.here, kind.apply(ALONE));
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_LATE);
		this.time.advance(Duration.ofMillis(1001));
		before.join().close();
		assertThat(waiter).succeedsWithin(PATIENCE);
		assertThat(waiter.join().isValid()).isTrue();
		return waiter.join();
	}

	private void loseAndLockAnew(UnaryOperator<LockRequest> kind) {
		this.memory.clear();
		CompletableFuture<LockLease> other = acquire(this.there, kind.apply(ALONE));
		assertThat(other).succeedsWithin(PATIENCE);
		other.join().close();
		this.line.deliver();
		assertThat(this.memory.size()).as("locked anew").isOne();
	}

	private DefaultLockRegistry registry(LockStore store) {
		return this.registries.create(store,
				(builder) -> builder.handOver(0, Duration.ofMillis(10)).listener(new LockListener() {

					@Override
					public void lost(LockLostEvent event) {
						LostGrantTests.this.losses.add(event.reason());
					}

				}));
	}

	private static CompletableFuture<LockLease> acquire(DefaultLockRegistry node, LockRequest request) {
		return node.acquireAsync(request).toCompletableFuture();
	}

}
