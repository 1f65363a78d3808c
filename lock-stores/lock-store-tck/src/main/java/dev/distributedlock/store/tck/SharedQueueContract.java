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
package dev.distributedlock.store.tck;

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.RenewCommand;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the order of readers, writers and permit holders in a lock store's wait
 * queue.
 */
public interface SharedQueueContract extends SharedGrantsContract, WaitQueueContract {

	@Test
	default void readersDoNotOvertakeAWriterThatWaits() {
		LockKey key = newKey();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			AcquireCommand reader = tries(key, LockRequest.SHARED);
			granted(store(), reader);
			AcquireCommand writer = waits(key, ALONE);
			denied(otherInstance(), writer);
			AcquireCommand late = tries(key, LockRequest.SHARED);
			denied(store(), late);
			await(store().release(key, reader.owner()));
			assertThat(recorder.awaitGrant(writer.owner(), awaitTimeout()).acquired().contested()).isFalse();
			denied(store(), late);
			await(otherInstance().release(key, writer.owner()));
			granted(store(), late);
			await(store().release(key, late.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void allReadersInFrontAreGrantedAtOnce() {
		LockKey key = newKey();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			AcquireCommand writer = tries(key, ALONE);
			granted(store(), writer);
			List<AcquireCommand> readers = new ArrayList<>();
			for (int i = 0; i < 5; i++) {
				readers.add(waits(key, LockRequest.SHARED));
				denied(otherInstance(), readers.get(i));
			}
			AcquireCommand next = waits(key, ALONE);
			denied(otherInstance(), next);
			AcquireCommand behind = waits(key, LockRequest.SHARED);
			denied(otherInstance(), behind);
			await(store().release(key, writer.owner()));
			readers.forEach((reader) -> recorder.awaitGrant(reader.owner(), awaitTimeout()));
			// Done together, because otherwise all of their grants expire within seconds.
			otherInstance()
				.renewAll(readers.stream()
					.map((reader) -> new RenewCommand(key, reader.owner(), LockStore.ANY_GRANT, LONG))
					.toList())
				.forEach((renewed) -> assertThat(await(renewed)).isTrue());
			assertThat(recorder.grants).hasSize(5);
			List<Long> tokens = recorder.grants.stream().map((grant) -> grant.acquired().token()).toList();
			assertThat(tokens).doesNotHaveDuplicates().isSorted();
			for (AcquireCommand reader : readers) {
				assertThat(recorder.isGranted(next.owner())).isFalse();
				assertThat(await(otherInstance().release(key, reader.owner()))).isTrue();
			}
			recorder.awaitGrant(next.owner(), awaitTimeout());
			assertThat(recorder.isGranted(behind.owner())).isFalse();
			await(otherInstance().release(key, next.owner()));
			recorder.awaitGrant(behind.owner(), awaitTimeout());
			await(otherInstance().release(key, behind.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void permitsAreGrantedInTheOrderOfTheFirstAttempts() {
		LockKey key = newKey();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			List<AcquireCommand> holders = List.of(tries(key, 2), tries(key, 2));
			holders.forEach((holder) -> granted(store(), holder));
			List<AcquireCommand> waiters = List.of(waits(key, 2), waits(key, 2), waits(key, 2));
			waiters.forEach((waiter) -> denied(otherInstance(), waiter));
			for (int i = 0; i < 3; i++) {
				assertThat(recorder.grants).hasSize(i);
				LockStore instance = (i < 2) ? store() : otherInstance();
				String releases = (i < 2) ? holders.get(i).owner() : waiters.get(0).owner();
				assertThat(await(instance.release(key, releases))).isTrue();
				recorder.awaitGrant(waiters.get(i).owner(), awaitTimeout());
			}
			waiters.subList(1, 3).forEach((waiter) -> await(otherInstance().release(key, waiter.owner())));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void writerThatLeavesTheQueueLetsTheReadersIn() {
		LockKey key = newKey();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			AcquireCommand reader = tries(key, LockRequest.SHARED);
			granted(store(), reader);
			AcquireCommand writer = waits(key, ALONE);
			denied(otherInstance(), writer);
			AcquireCommand late = waits(key, LockRequest.SHARED);
			denied(otherInstance(), late);
			assertThat(await(otherInstance().release(key, writer.owner()))).isFalse();
			recorder.awaitGrant(late.owner(), awaitTimeout());
			await(store().release(key, reader.owner()));
			await(otherInstance().release(key, late.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void exchangeForAReaderGrantsToTheReadersBehind() {
		LockKey key = newKey();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			AcquireCommand writer = tries(key, ALONE);
			granted(store(), writer);
			AcquireCommand behind = waits(key, LockRequest.SHARED);
			denied(otherInstance(), behind);
			AcquireCommand next = waits(key, LockRequest.SHARED);
			Exchange exchange = await(store().exchange(writer.owner(), LockStore.ANY_GRANT, next));
			assertThat(exchange.released()).isTrue();
			assertThat(exchange.next()).isInstanceOf(Acquired.class);
			recorder.awaitGrant(behind.owner(), awaitTimeout());
			await(store().release(key, next.owner()));
			await(otherInstance().release(key, behind.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	private AcquireCommand waits(LockKey key, int maxHolders) {
		return command(key, maxHolders, LONG, true);
	}

}
