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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for a {@link RecordStore} that has {@linkplain RecordStore#swapAll batches}.
 * Implement it in the subclass of {@link RecordStoreContract}.
 */
public interface BatchedWritesContract extends StoreSubject {

	/**
	 * Returns the record store of the current test.
	 * @return the store
	 */
	RecordStore records();

	/**
	 * Opens a record store on the current test's data whose replies can be lost.
	 * @return the connection
	 */
	LossyConnection<RecordStore> openLossyRecords();

	@Test
	default void fullBatchesWithTheLongestKeysAndValuesAreWritten() {
		// Stores that escape keys need three bytes for each of these.
		Supplier<LockKey> longest = () -> LockKey
			.of((newOwner() + "~".repeat(LockKey.MAX_BYTES)).substring(0, LockKey.MAX_BYTES));
		for (Swap.Type type : batchedTypes()) {
			List<Swap> swaps = prepare(type, Stream.generate(longest).limit(records().batchSize(type)));
			Map<LockKey, Outcome> outcomes = await(records().swapAll(swaps));
			for (Swap swap : swaps) {
				Stored stored = await(records().read(swap.key()));
				assertThat(outcomes.get(swap.key())).as("%s", type).isEqualTo(new Outcome(true, stored));
				assertThat(stored.value()).isEqualTo(swap.next());
				assertThat(write(swap.key(), stored, "later").version()).isGreaterThan(stored.version())
					.isGreaterThan(swap.seen().version());
			}
		}
	}

	@Test
	default void batchNeitherWritesNorConfirmsAValueThatHasChanged() {
		for (Swap.Type type : batchedTypes()) {
			assertRejected(type, (swap) -> write(swap.key(), swap.seen(), "other"));
			if (type != Swap.Type.CREATE) {
				assertRejected(type, (swap) -> write(swap.key(), swap.seen(), null));
				assertRejected(type,
						(swap) -> write(swap.key(), write(swap.key(), swap.seen(), null), swap.seen().value()));
			}
		}
	}

	private void assertRejected(Swap.Type type, Function<Swap, Stored> change) {
		int size = Math.min(3, records().batchSize(type));
		for (int position = 0; position < size; position++) {
			List<Swap> swaps = new ArrayList<>(prepare(type, Stream.generate(this::newKey).limit(size)));
			Stored changed = change.apply(swaps.get(position));
			Map<LockKey, Outcome> outcomes = await(records().swapAll(swaps));
			LockKey stale = swaps.remove(position).key();
			assertThat(await(records().read(stale))).as("%s", type).isEqualTo(changed);
			assertThat(outcomes.get(stale)).as("%s", type).isIn(Outcome.rejected(changed), null);
			for (Swap swap : swaps) {
				Stored stored = await(records().read(swap.key()));
				assertThat(outcomes.get(swap.key())).as("%s beside a stale write", type)
					.isEqualTo(stored.equals(swap.seen()) ? null : new Outcome(true, stored));
			}
		}
	}

	@Test
	default void searchFindsEachLockOfANameOnSeveralPages() {
		List<LockKey> orders = IntStream.range(0, 2100).mapToObj((order) -> LockKey.of("orders", order)).toList();
		List<LockKey> keys = new ArrayList<>(orders);
		keys.addAll(List.of(LockKey.of("orders2", 1), LockKey.of("stock", 1)));
		for (int from = 0; from < keys.size(); from += 100) {
			keys.stream()
				.skip(from)
				.limit(100)
				.map((key) -> store()
					.acquire(new AcquireCommand(key, newOwner(), "instance-1", Duration.ofMinutes(10), false)))
				.toList()
				.forEach(this::await);
		}
		LockStore other = otherInstance();
		assertThat(await(other.list(LockKey.of("orders"), 50_000))).extracting(StoredLock::key)
			.containsExactlyInAnyOrderElementsOf(orders);
		assertThat(await(other.list(null, 50_000))).hasSameSizeAs(keys);
	}

	@Test
	default void busyAndInvalidKeysFailNoOtherCall() {
		List<LockKey> keys = Stream.generate(this::newKey).limit(200).toList();
		await(otherInstance().acquire(new AcquireCommand(keys.get(100), "other", "instance-2", LONG, false)));
		write(keys.get(101), Stored.NONE, "not a lock");

		List<CompletionStage<AcquireResult>> results = new ArrayList<>();
		keys.forEach(
				(key) -> results.add(store().acquire(new AcquireCommand(key, "owner", "instance-1", LONG, false))));

		assertThatThrownBy(() -> await(results.remove(101))).isInstanceOf(LockStoreException.class);
		assertThat(await(results.remove(100))).isInstanceOf(Denied.class);
		assertThat(results).allMatch((result) -> await(result) instanceof Acquired);
	}

	@Test
	default void batchWhoseReplyIsLostIsNotReportedAsRejected() {
		for (Swap.Type type : batchedTypes()) {
			LossyConnection<RecordStore> connection = openLossyRecords();
			try (RecordStore lossy = connection.store()) {
				await(lossy.probe());
				List<Swap> swaps = prepare(type, Stream.generate(this::newKey).limit(2));

				connection.dropReplies().accept(true);
				CompletionStage<Map<LockKey, Outcome>> response = lossy.swapAll(swaps);
				swaps.forEach((swap) -> eventually("the batch is executed")
					.until(() -> !await(records().read(swap.key())).equals(swap.seen())));
				connection.dropReplies().accept(false);

				try {
					assertThat(await(response).values()).hasSameSizeAs(swaps).allMatch(Outcome::written);
				}
				catch (LockStoreException ex) {
					assertThat(ex.isRetryable()).as("%s is retryable", ex).isTrue();
				}
			}
			finally {
				connection.cleanup().run();
			}
		}
	}

	private List<Swap.Type> batchedTypes() {
		List<Swap.Type> types = Stream.of(Swap.Type.values()).filter((type) -> records().batchSize(type) > 1).toList();
		assertThat(types).as("the types of writes with a batch size above 1").isNotEmpty();
		return types;
	}

	private List<Swap> prepare(Swap.Type type, Stream<LockKey> keys) {
		return keys
			.map((key) -> new Swap(key, (type != Swap.Type.CREATE) ? write(key, Stored.NONE, "old") : Stored.NONE,
					(type != Swap.Type.REMOVE)
							? ('$' + newOwner()).repeat(100).substring(0, RecordStore.MAX_BATCHED_VALUE) : null))
			.toList();
	}

	private Stored write(LockKey key, Stored seen, @Nullable String next) {
		Outcome outcome = await(records().swap(new Swap(key, seen, next)));
		assertThat(outcome.written()).as("written").isTrue();
		return outcome.stored();
	}

}
