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

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * All tests for a {@link RecordStore}: its five operations, and the whole contract for
 * locks built on it. Each test needs an empty namespace, such as a new prefix.
 */
@SuppressWarnings("NullAway.Init")
public abstract class RecordStoreContract extends LockStoreContract implements SharedQueueContract,
		SilentWaitersContract, HolderLookupContract, AdministrationContract, StoreProbeContract, LostRepliesContract {

	private RecordStore records;

	private LockStore first;

	private LockStore second;

	private LockStore observer;

	/**
	 * Creates a record store on the current test's data.
	 * @param instance 0 or 1; if possible, each has its own client and server
	 * @return the store, which the test closes
	 */
	protected abstract RecordStore open(int instance);

	/**
	 * Creates a record store whose server is unreachable.
	 * @return the store, which the test closes
	 */
	protected abstract RecordStore openUnreachable();

	/**
	 * Creates a record store on the current test's data whose replies can be lost.
	 * Override it for every client that connects over a network: the default skips the
	 * lost-reply test.
	 * @return the connection
	 */
	protected LossyConnection<RecordStore> openLossy() {
		return Assumptions.abort("Lost replies are not tested: override openLossy()");
	}

	@Override
	public final LossyConnection<LockStore> openLossyStore() {
		LossyConnection<RecordStore> lossy = openLossy();
		return new LossyConnection<>(store(lossy.store(), awaitTimeout()), lossy.dropReplies(), lossy.cleanup());
	}

	/**
	 * Makes {@link #openLossy()} available to {@link BatchedWritesContract}.
	 * @return the connection
	 */
	public final LossyConnection<RecordStore> openLossyRecords() {
		return openLossy();
	}

	/**
	 * Creates a lock store with the settings of this contract, for
	 * {@link #openRemoteStore()}.
	 * @param records its records, which it closes
	 * @return the lock store
	 */
	protected final LockStore lockStoreOn(RecordStore records) {
		return store(records, awaitTimeout());
	}

	@Override
	public Set<ProgressLimit> statedLimits() {
		return Set.of(ProgressLimit.DISTANT_WRITES);
	}

	@BeforeEach
	final void openStores() {
		this.first = store(open(0), awaitTimeout());
		this.second = store(open(1), awaitTimeout());
		this.records = open(1);
		this.observer = store(this.records, awaitTimeout());
	}

	private static LockStore store(RecordStore store, Duration timeout) {
		return new RecordLockStore("records", store, StoreTraits.builder().commandTimeout(timeout), 0);
	}

	@AfterEach
	final void closeStores() {
		List.of(this.first, this.second, this.observer).forEach(LockStore::close);
	}

	/**
	 * Returns a record store on the current test's data.
	 * @return the store, which is closed after the test
	 */
	public final RecordStore records() {
		return this.records;
	}

	@Override
	public final LockStore store() {
		return this.first;
	}

	@Override
	public final LockStore otherInstance() {
		return this.second;
	}

	@Override
	public final LockStore unreachable() {
		return store(openUnreachable(), Duration.ofMillis(500));
	}

	@Override
	public final StoreView storeView() {
		return new StoreView() {

			@Override
			public Optional<Duration> remaining(LockKey key) {
				return await(RecordStoreContract.this.observer.holder(key)).map(LockHolder::remaining);
			}

			@Override
			public Set<String> entries() {
				return await(RecordStoreContract.this.records.list("", 1_000)).keySet();
			}

		};
	}

	private Stored write(LockKey key, Stored seen, @Nullable String next) {
		Outcome outcome = await(this.records.swap(new Swap(key, seen, next)));
		assertThat(outcome.written()).as("written").isTrue();
		assertThat(outcome.stored().value()).isEqualTo(next);
		assertThat(await(this.records.read(key))).isEqualTo(outcome.stored());
		return outcome.stored();
	}

	private void isRejected(LockKey key, Stored seen, Stored actual) {
		assertThat(await(this.records.swap(new Swap(key, seen, "late")))).isEqualTo(Outcome.rejected(actual));
		if (seen.exists()) {
			assertThat(await(this.records.swap(new Swap(key, seen, null)))).isEqualTo(Outcome.rejected(actual));
		}
		assertThat(await(this.records.read(key))).isEqualTo(actual);
	}

	@Test
	void valueIsChangedOnlyIfItIsTheOneThatWasSeen() {
		LockKey key = newKey();
		Stored created = write(key, Stored.NONE, "$one\n\"1\"");
		isRejected(key, Stored.NONE, created);
		Stored replaced = write(key, created, "two");
		assertThat(replaced.version()).isGreaterThan(created.version());
		isRejected(key, created, replaced);
		assertThat(write(key, replaced, null)).isEqualTo(Stored.NONE);
		isRejected(key, replaced, Stored.NONE);
	}

	/**
	 * Otherwise, tokens would decrease, and a late write would replace another owner's
	 * lock.
	 */
	@Test
	void valueThatIsCreatedAgainIsAnotherOneWithALargerVersion() {
		LockKey key = newKey();
		Stored first = write(key, Stored.NONE, "same");
		write(key, first, null);
		Stored second = write(key, Stored.NONE, "same");
		assertThat(second.version()).isGreaterThan(first.version());
		isRejected(key, first, second);
	}

	@Test
	void watchReportsWhatIsStoredAndThenItsChanges() {
		LockKey key = newKey();
		Stored created = write(key, Stored.NONE, "one");
		Queue<Stored> reported = new ConcurrentLinkedQueue<>();
		try (Subscription watch = this.records.watch(key, reported::add)) {
			eventually("what is stored").until(() -> reported.contains(created));
			write(key, created, null);
			Stored again = write(key, Stored.NONE, "two");
			eventually("the change").until(() -> reported.contains(again));
		}
	}

	@Test
	void listHasTheValuesWhoseKeysStartWithAText() {
		Stored one = write(LockKey.of("orders", "ä 1"), Stored.NONE, "one");
		Stored two = write(LockKey.of("orders", "\uD83D\uDD12"), Stored.NONE, "two");
		write(LockKey.of("orders2"), Stored.NONE, "other");
		write(LockKey.of("orders", 3), write(LockKey.of("orders", 3), Stored.NONE, "removed"), null);
		assertThat(await(this.records.list("orders:", 10))).isEqualTo(
				Map.of(LockKey.of("orders", "ä 1").value(), one, LockKey.of("orders", "\uD83D\uDD12").value(), two));
		assertThat(await(this.records.list("", 2))).hasSize(2);
	}

	@Test
	void pagesCoverAllValues() {
		List<String> keys = Stream.of("b", "a", "ab", "ä", "\uFFEE", "\uD83D\uDD12", "Z")
			.map((part) -> LockKey.of("orders", part))
			.peek((key) -> write(key, Stored.NONE, "value"))
			.map(LockKey::value)
			.toList();
		Set<String> found = new HashSet<>();
		Map<String, Stored> page = await(this.records.listAfter("", 2));
		for (int pages = 0; page.size() == 2 && pages < keys.size(); pages++) {
			found.addAll(page.keySet());
			page = await(this.records.listAfter(Collections.max(page.keySet()), 2));
		}
		found.addAll(page.keySet());
		assertThat(page).as("the last page").hasSizeLessThan(2);
		assertThat(found).containsExactlyInAnyOrderElementsOf(keys);
	}

	@Test
	void thousandReadersFitIntoASmallValue() {
		LockKey key = newKey();
		List<String> owners = Stream.generate(this::newOwner).limit(1_000).toList();
		IntFunction<LockStore> instance = (i) -> (i % 2 == 0) ? store() : otherInstance();

		List<Long> tokens = IntStream.range(0, owners.size())
			.mapToObj((i) -> instance.apply(i)
				.acquire(new AcquireCommand(key, owners.get(i), "reader", LONG, false, 1, LockRequest.SHARED)))
			.toList()
			.stream()
			.map((response) -> ((Acquired) await(response)).token())
			.toList();

		assertThat(tokens).doesNotHaveDuplicates();
		assertThat(await(this.records.read(key)).value()).hasSizeLessThan(2_000);
		assertThat(IntStream.range(0, owners.size())
			.mapToObj((i) -> instance.apply(i).release(key, owners.get(i), tokens.get(i)))
			.toList()).allMatch(this::await);
		assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Acquired.class);
	}

	@Test
	void waitersStopWritingBehindALongHolder() {
		LockKey key = newKey();
		acquire(key, newOwner(), LONG);
		List<AcquireCommand> waiters = Stream.generate(
				() -> new AcquireCommand(key, newOwner(), "standby", LONG, /* waiting= */ true))
			.limit(5)
			.toList();
		Visit everything = new Visit(key, Map.of(), Set.of(), waiters.size());
		AtomicReference<Object> last = new AtomicReference<>(key);

		// Otherwise, an instance writes at least once a second.
		eventually("no more writes").pollInterval(Duration.ofMillis(200)).during(Duration.ofMillis(1_500)).until(() -> {
			waiters.forEach((waiter) -> await(otherInstance().acquire(waiter)));
			List<Object> stored = List.of(await(this.records.read(key)),
					this.records.waitingRoom().map((room) -> await(room.visit(everything)).first()).orElse(List.of()));
			return stored.equals(last.getAndSet(stored));
		});
	}

	@Test
	void valueOfALaterVersionIsLeftAloneAndStopsNoOtherLock() {
		LockKey later = newKey();
		LockKey other = newKey();
		Stored foreign = write(later, Stored.NONE, "lock/2 7");
		acquire(other, newOwner(), LONG);
		assertThatThrownBy(() -> attempt(later, newOwner(), LONG))
			.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isFalse())
			.hasMessageContaining("later version");
		assertThat(await(store().list(null, 10))).extracting(StoredLock::key).containsExactly(other);
		assertThat(await(this.records.read(later))).isEqualTo(foreign);
	}

}
