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
package dev.distributedlock.live;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.live.LockEventsDescriptor.EventDescriptor;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for {@link LockEventRing}.
 */
class LockEventRingTests {

	private static final LockRequest STOCK = LockRequest.of("stock", "1").waitTime(Duration.ZERO);

	private static final Instant NOW = Instant.parse("2026-02-03T04:05:06.789Z");

	private final LockEventRing ring = new LockEventRing(InstantSource.fixed(NOW));

	@Test
	void timeoutIsRecordedAsNotAcquired() {
		InMemoryLockStore store = new InMemoryLockStore();
		try (DefaultLockRegistry here = DefaultLockRegistry.builder(store).listener(this.ring).build();
				DefaultLockRegistry there = DefaultLockRegistry.builder(store).build();
				LockLease ignored = there.acquire(STOCK)) {
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> here.acquire(STOCK.waitTime(Duration.ofMillis(1))));
			assertThat(after(0).events()).extracting(EventDescriptor::type).containsExactly("not_acquired");
		}
	}

	@Test
	void eventsOfALockAreRecordedInOrder() {
		InMemoryLockStore store = new InMemoryLockStore();
		try (DefaultLockRegistry here = DefaultLockRegistry.builder(store).listener(this.ring).build();
				DefaultLockRegistry there = DefaultLockRegistry.builder(store).instance("shop-2").build()) {
			LockLease lease = here.acquire(STOCK);
			lease.close();
			try (LockLease ignored = there.acquire(STOCK)) {
				assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> here.acquire(STOCK));
			}
			List<EventDescriptor> events = after(0).events();
			assertThat(events)
				.extracting(EventDescriptor::number, EventDescriptor::type, EventDescriptor::token,
						EventDescriptor::detail)
				.containsExactly(tuple(1L, "acquired", lease.token(), "store"),
						tuple(2L, "released", lease.token(), null), tuple(3L, "skipped", null, "busy, held by shop-2"));
			assertThat(events).allSatisfy((event) -> {
				assertThat(event.at()).isEqualTo(NOW);
				assertThat(event.name()).isEqualTo("stock");
				assertThat(event.key()).startsWith("sha256/");
			});
			assertThat(events).extracting((event) -> event.waited() != null, (event) -> event.held() != null)
				.containsExactly(tuple(true, false), tuple(false, true), tuple(true, false));
		}
	}

	@Test
	void rejectedWriteIsRecorded() {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore())
			.listener(this.ring)
			.build(); LockLease lease = registry.acquire(STOCK)) {
			assertThatExceptionOfType(StaleTokenException.class)
				.isThrownBy(() -> FencingToken.of(lease).ensureWritten(0));
			assertThat(after(0).events()).extracting(EventDescriptor::type, EventDescriptor::token)
				.containsExactly(tuple("acquired", lease.token()), tuple("stale_write", lease.token()));
		}
	}

	@Test
	void responseContinuesAfterTheGivenNumber() {
		lose(1, 2, 3);
		assertThat(tokens(after(1))).containsExactly(2L, 3L);
		assertThat(after(3)).isEqualTo(new LockEventsDescriptor("shop-1", NOW, 3, List.of()));
	}

	@Test
	void numberFromBeforeARestartIsFollowedByAllEvents() {
		lose(1, 2);
		assertThat(tokens(after(17))).containsExactly(1L, 2L);
		assertThat(after(17).last()).isEqualTo(2);
	}

	@Test
	void onlyTheLastEventsAreKept() {
		lose(IntStream.rangeClosed(1, LockEventRing.SIZE + 5).toArray());
		assertThat(tokens(after(0))).hasSize(LockEventRing.SIZE).startsWith(6L).endsWith(LockEventRing.SIZE + 5L);
	}

	@Test
	void noEventIsMissedOrRepeatedWhileOthersAreRecorded() {
		int[] tokens = IntStream.rangeClosed(1, LockEventRing.SIZE / 2).toArray();
		CompletableFuture<Void> one = CompletableFuture.runAsync(() -> lose(tokens));
		CompletableFuture<Void> other = CompletableFuture.runAsync(() -> lose(tokens));
		Set<Long> numbers = new HashSet<>();
		long last = 0;
		boolean over;
		do {
			over = one.isDone() && other.isDone();
			LockEventsDescriptor answer = after(last);
			for (EventDescriptor event : answer.events()) {
				assertThat(numbers.add(event.number())).isTrue();
			}
			last = answer.last();
		}
		while (!over);
		assertThat(numbers).hasSize(LockEventRing.SIZE);
	}

	private LockEventsDescriptor after(long number) {
		return this.ring.after(number, "shop-1", LockKeyDisplay.FINGERPRINT);
	}

	private void lose(int... tokens) {
		for (int token : tokens) {
			this.ring.lost(new LockLostEvent("stock", LockKey.of("stock"), token, LockLostEvent.Reason.NOT_HELD));
		}
	}

	private static List<Long> tokens(LockEventsDescriptor answer) {
		return answer.events().stream().map(EventDescriptor::token).toList();
	}

}
