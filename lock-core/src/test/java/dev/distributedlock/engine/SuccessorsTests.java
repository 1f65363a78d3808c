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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.call.DecoratedRegistry;
import dev.distributedlock.internal.call.Enclosing;
import dev.distributedlock.internal.call.LeaseEnding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Successors}.
 */
class SuccessorsTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 1).waitTime(Duration.ofMinutes(1));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final DefaultLockRegistry registry = this.registries.create();

	@Test
	void endOfACallWakesOnlyTheNextOneInOrderOfArrival() {
		Transaction transaction = new Transaction();
		LockLease first = transaction.join(transaction.request(ORDER));
		List<CompletableFuture<LockLease>> calls = IntStream.range(0, 100)
			.mapToObj((i) -> transaction.request(ORDER))
			.toList();
		transaction.searches.set(0);
		LeaseEnding.of(first).keepBy(transaction);
		for (CompletableFuture<LockLease> call : calls) {
			try (LockLease turn = Registries.granted(call)) {
				assertThat(turn.token()).isEqualTo(first.token());
			}
		}
		assertThat(transaction.searches).hasValue(100);
		first.close();
	}

	@Test
	void callsOfOtherTransactionsAreNotWoken() {
		Transaction transaction = new Transaction();
		Transaction other = new Transaction();
		LockLease first = transaction.join(transaction.request(ORDER));
		CompletableFuture<LockLease> waiting = other.request(ORDER);
		other.searches.set(0);
		LeaseEnding.of(first).keepBy(transaction);
		Registries.granted(transaction.request(ORDER)).close();
		assertThat(other.searches).hasValue(0);
		first.close();
		Registries.granted(waiting).close();
	}

	@Test
	void readersBeginTogetherAndTheWriterBetweenThemFollows() {
		Transaction transaction = new Transaction();
		LockLease first = transaction.join(transaction.request(ORDER));
		CompletableFuture<LockLease> reader = transaction.request(ORDER.shared());
		CompletableFuture<LockLease> writer = transaction.request(ORDER);
		CompletableFuture<LockLease> laterReader = transaction.request(ORDER.shared());
		LeaseEnding.of(first).keepBy(transaction);
		LockLease later = Registries.granted(laterReader);
		Registries.granted(reader).close();
		assertThat(this.registry.waiting()).hasSize(1);
		later.close();
		Registries.granted(writer).close();
		first.close();
	}

	@Test
	void nextCallBeginsAfterTheMinimumHoldTimeAlthoughAnEarlierOneHasLeft() {
		Transaction transaction = new Transaction();
		LockLease first = transaction.join(transaction.request(ORDER.holdAtLeast(Duration.ofSeconds(5))));
		CompletableFuture<LockLease> leaving = transaction.request(ORDER);
		CompletableFuture<LockLease> staying = transaction.request(ORDER);
		LeaseEnding.of(first).keepBy(transaction);
		leaving.cancel(true);
		this.registries.time.advance(Duration.ofSeconds(5));
		Registries.granted(staying).close();
		first.close();
	}

	// As with a task decorator that passes on the LockContext of a thread's transaction.
	@Test
	void codeThatHasAttachedAKeptLeaseGetsATurn() {
		LockLease kept = Registries.granted(this.registry.acquireAsync(ORDER));
		LeaseEnding.of(kept).keepBy(CallTransaction.NONE);
		try (LockContext.Scope scope = LockContext.attach(kept);
				LockLease turn = this.registry.acquire(ORDER, Duration.ZERO)) {
			assertThat(turn.token()).isEqualTo(kept.token());
		}
		finally {
			kept.close();
		}
	}

	private final class Transaction implements CallTransaction {

		private final List<LockLease> leases = new CopyOnWriteArrayList<>();

		/** How often one of its calls has looked for a turn. */
		private final AtomicInteger searches = new AtomicInteger();

		CompletableFuture<LockLease> request(LockRequest request) {
			Call call = Call.ofMethod(List.of(request), Enclosing.NONE, this);
			return DecoratedRegistry.acquireAsync(SuccessorsTests.this.registry, request, call).toCompletableFuture();
		}

		LockLease join(CompletableFuture<LockLease> call) {
			LockLease lease = Registries.granted(call);
			this.leases.add(lease);
			return lease;
		}

		@Override
		public List<LockLease> leases() {
			return this.leases;
		}

		@Override
		public List<LockLease> leasesOf(LockKey key) {
			this.searches.incrementAndGet();
			return this.leases;
		}

	}

}
