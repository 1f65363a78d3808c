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

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for locks with several holders (readers and a writer, permits) and for fair
 * locks.
 */
class SharedLocksTests {

	private static final LockRequest WRITE = LockRequest.of("orders", 1)
		.waitTime(Duration.ofSeconds(60))
		.leaseTime(Duration.ofSeconds(30))
		.renew(false);

	private static final LockRequest READ = WRITE.shared();

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry here = this.registries.create();

	private final DefaultLockRegistry there = this.registries.create();

	@Test
	void readersOfOneInstanceAndOfAnotherHoldTogether() {
		List<LockLease> readers = List.of(Registries.granted(acquire(this.here, READ)),
				Registries.granted(acquire(this.here, READ)), Registries.granted(acquire(this.there, READ)));
		assertThat(readers.stream().map(LockLease::token)).isSorted().doesNotHaveDuplicates();
		CompletableFuture<LockLease> writer = acquire(this.there, WRITE);
		readers.forEach((reader) -> {
			assertThat(writer).isNotDone();
			reader.close();
		});
		assertThat(Registries.granted(writer).token()).isGreaterThan(readers.get(2).token());
		assertThat(acquireNow(this.here, READ)).isCompletedExceptionally();
		Registries.granted(writer).close();
	}

	@Test
	void writerThatWaitsIsNotOvertakenByReadersOfItsOwnInstance() {
		LockLease reader = Registries.granted(acquire(this.here, READ));
		CompletableFuture<LockLease> writer = acquire(this.here, WRITE);
		CompletableFuture<LockLease> late = acquire(this.here, READ);
		CompletableFuture<LockLease> later = acquire(this.there, READ);
		assertThat(acquireNow(this.here, READ)).isCompletedExceptionally();
		reader.close();
		Registries.granted(writer);
		assertThat(late).isNotDone();
		Registries.granted(writer).close();
		Registries.granted(late).close();
		Registries.granted(later).close();
	}

	@Test
	void writersOfOneInstanceHandOverOnlyBrieflyWhenReadersWait() {
		LockRequest patient = WRITE.withOptions(LockOptions.builder().maxWaiting(0).build().orElse(WRITE.options()));
		LockLease first = Registries.granted(acquire(this.here, WRITE));
		List<CompletableFuture<LockLease>> writers = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			writers.add(acquire(this.here, patient));
		}
		CompletableFuture<LockLease> reader = acquire(this.here, patient.shared());
		first.close();
		int passed = 0;
		for (CompletableFuture<LockLease> writer : writers) {
			CompletableFuture.anyOf(writer, reader).orTimeout(10, TimeUnit.SECONDS).join();
			if (reader.isDone()) {
				Registries.granted(reader).close();
			}
			else {
				passed++;
			}
			Registries.granted(writer).close();
		}
		assertThat(passed).isLessThan(70);
	}

	@Test
	void noMoreThanTheNumberOfPermitsAreHeld() {
		LockRequest two = WRITE.permits(2);
		LockLease one = Registries.granted(acquire(this.here, two));
		LockLease other = Registries.granted(acquire(this.there, two));
		CompletableFuture<LockLease> third = acquire(this.here, two);
		CompletableFuture<LockLease> fourth = acquire(this.there, two);
		assertThat(third).isNotDone();
		other.close();
		Registries.granted(third).close();
		Registries.granted(fourth).close();
		one.close();
	}

	@Test
	void permitOfADeadInstanceGoesToAWaiter() {
		LockRequest two = WRITE.permits(2);
		this.line.always(Operation.RELEASE, Fault.REQUEST_LOST);
		LockLease lives = Registries.granted(acquire(this.here, two.leaseTime(Duration.ofMinutes(10))));
		LockLease dies = Registries.granted(acquire(this.there, two));
		CompletableFuture<LockLease> next = acquire(this.here, two);
		this.time.advance(Duration.ofSeconds(29));
		assertThat(next).isNotDone();
		this.time.advance(Duration.ofSeconds(2));
		Registries.granted(next);
		assertThat(dies.isValid()).isFalse();
		assertThat(lives.isValid()).isTrue();
		this.line.heal();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(dies::close);
		Registries.granted(next).close();
		lives.close();
	}

	@Test
	void readerLeaseIsRenewedIndependently() {
		LockLease renewed = Registries.granted(acquire(this.here, READ.renew(true)));
		LockLease notRenewed = Registries.granted(acquire(this.here, READ));
		this.time.advance(Duration.ofSeconds(31));
		assertThat(renewed.isValid()).isTrue();
		assertThat(notRenewed.isValid()).isFalse();
		assertThat(acquireNow(this.there, WRITE)).isCompletedExceptionally();
		renewed.close();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(notRenewed::close);
		Registries.granted(acquireNow(this.there, WRITE)).close();
	}

	@Test
	void reentryNeedsNoStoreAndAnExclusiveHolderMayRead() {
		try (LockLease writer = this.here.acquire(WRITE)) {
			int commands = this.line.log().size();
			try (LockLease reader = this.here.acquire(READ); LockLease permit = this.here.acquire(WRITE.permits(3))) {
				assertThat(reader.token()).isEqualTo(writer.token()).isEqualTo(permit.token());
			}
			assertThat(this.line.log()).hasSize(commands);
			assertThat(acquireNow(this.there, READ)).isCompletedExceptionally();
		}
		try (LockLease reader = this.here.acquire(READ); LockLease again = this.here.acquire(READ)) {
			assertThat(again.token()).isEqualTo(reader.token());
		}
	}

	@Test
	void upgradeFromReadToWriteIsRejectedAsASelfDeadlock() {
		try (LockLease reader = this.here.acquire(READ)) {
			assertThatExceptionOfType(LockDeadlockException.class).isThrownBy(() -> this.here.acquire(WRITE))
				.withMessageContaining("orders")
				.withMessageContaining("release the shared lock first");
			assertThatExceptionOfType(LockDeadlockException.class)
				.isThrownBy(() -> this.here.tryAcquire(WRITE.permits(5)));
			try (LockContext.Scope passed = LockContext.attach(reader)) {
				assertThat(this.here.acquireAsync(WRITE).toCompletableFuture()).isCompletedExceptionally();
			}
			assertThat(reader.isValid()).isTrue();
		}
	}

	@Test
	void fairCallersAreServedInClusterWideOrder() {
		List<CompletableFuture<LockLease>> order = new ArrayList<>();
		LockLease first = Registries.granted(acquire(this.here, WRITE.fair(true)));
		for (int i = 0; i < 12; i++) {
			// Two requests of one instance, then one of the other.
			order.add(acquire((i % 3 == 2) ? this.there : this.here, WRITE.fair(true)));
			this.time.advance(Duration.ofMillis(1));
		}
		first.close();
		for (int i = 0; i < 12; i++) {
			Registries.granted(order.get(i));
			assertThat(order.subList(i + 1, 12)).noneMatch(CompletableFuture::isDone);
			Registries.granted(order.get(i)).close();
		}
	}

	@Test
	void readerThatGivesUpLeavesNothing() {
		LockLease writer = Registries.granted(acquire(this.here, WRITE));
		CompletableFuture<LockLease> cancelled = acquire(this.there, READ);
		CompletableFuture<LockLease> late = acquire(this.there, READ.waitTime(Duration.ofSeconds(3)));
		cancelled.cancel(true);
		this.time.advance(Duration.ofSeconds(4));
		settle(late);
		assertThat(late).isCompletedExceptionally();
		writer.close();
		Registries.granted(acquireNow(this.here, WRITE)).close();
	}

	@Test
	void denialReportsTheNumberOfHolders() {
		List<LockLease> readers = List.of(Registries.granted(acquire(this.here, READ)),
				Registries.granted(acquire(this.here, READ)), Registries.granted(acquire(this.here, READ)));
		assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> this.there.acquire(WRITE.waitTime(Duration.ZERO)))
			.withMessageContaining("and 2 more");
		readers.forEach(LockLease::close);
	}

	@Test
	void lostResponseToAReaderIsResolvedByARetry() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_LOST);
		CompletableFuture<LockLease> reader = acquire(this.here, READ);
		this.time.advance(Duration.ofSeconds(1));
		Registries.granted(reader).close();
		Registries.granted(acquireNow(this.there, WRITE)).close();
	}

	@Test
	void storeThatSupportsOnlyOneHolderIsNotAskedForMore() {
		LockStore simple = new LockStore() {

			@Override
			public String name() {
				return "simple";
			}

			@Override
			public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
				return SharedLocksTests.this.store.acquire(command);
			}

			@Override
			public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
				return SharedLocksTests.this.store.renew(key, owner, token, lease);
			}

			@Override
			public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
				return SharedLocksTests.this.store.release(key, owner, token);
			}

		};
		DefaultLockRegistry node = this.registries.create(simple, (builder) -> builder);
		for (LockRequest request : List.of(READ, WRITE.permits(2), WRITE.fair(true))) {
			assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> node.acquire(request))
				.withMessageContaining("'orders'")
				.withMessageContaining("'simple'");
			assertThat(node.acquireAsync(request).toCompletableFuture()).isCompletedExceptionally();
		}
		node.acquire(WRITE).close();
	}

	private CompletableFuture<LockLease> acquire(DefaultLockRegistry node, LockRequest request) {
		return node.acquireAsync(request).toCompletableFuture();
	}

	private CompletableFuture<LockLease> acquireNow(DefaultLockRegistry node, LockRequest request) {
		CompletableFuture<LockLease> future = acquire(node, request.waitTime(Duration.ZERO));
		settle(future);
		return future;
	}

	private static void settle(CompletableFuture<LockLease> future) {
		assertThat(future.handle((lease, failure) -> true)).succeedsWithin(Duration.ofSeconds(10));
	}

}
