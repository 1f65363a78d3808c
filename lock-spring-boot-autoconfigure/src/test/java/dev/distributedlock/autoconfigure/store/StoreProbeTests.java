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
package dev.distributedlock.autoconfigure.store;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link StoreProbe}.
 */
class StoreProbeTests {

	private static final LockStoreException PASSING = new LockStoreException("no leader", null, true);

	private static final LockStoreException MISTAKE = new LockStoreException("wrong password", null, false);

	@Test
	void storeThatCannotGrantLocksIsClosed() {
		Store store = new Store(List.of(CompletableFuture.failedStage(PASSING)));
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> check(store, true, 1))
			.withMessage("db:1: no leader")
			.withCause(PASSING);
		assertThat(store.closed).isTrue();
	}

	@Test
	void unresponsiveStoreIsReportedWithTheTimeout() {
		Store store = new Store(List.of(new CompletableFuture<>()));
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> check(store, true, 1))
			.withMessage("db:1: The servers did not respond within 50ms");
		assertThat(store.closed).isTrue();
	}

	@Test
	void transientFailureIsRetried() {
		Store store = new Store(
				List.of(CompletableFuture.failedStage(PASSING), CompletableFuture.completedStage(Map.of())));
		check(store, true, 2);
		assertThat(store.closed).isFalse();
	}

	@Test
	void permanentFailureIsNotRetried() {
		Store store = new Store(
				List.of(CompletableFuture.failedStage(MISTAKE), CompletableFuture.completedStage(Map.of())));
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> check(store, true, 2))
			.withCause(MISTAKE);
	}

	@Test
	void storeStaysOpenWithoutFailFast() {
		Store store = new Store(List.of(CompletableFuture.failedStage(PASSING)));
		check(store, false, 1);
		assertThat(store.closed).isFalse();
	}

	@Test
	void storeWhoseTableCannotBeCreatedIsClosedUnlessItMayBeMissing() {
		Store store = new Store(List.of());
		prepare(store, false);
		assertThat(store.closed).isFalse();
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> prepare(store, true))
			.withMessage("db:1: wrong password");
		assertThat(store.closed).isTrue();
	}

	@Test
	void storeIsClosedWhateverItThrows() {
		Store probed = new Store(List.of());
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> check(probed, true, 1))
			.withCauseInstanceOf(NoSuchElementException.class);
		assertThat(probed.closed).isTrue();
		Store prepared = new Store(List.of());
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> StoreProbe.prepare(prepared, () -> {
			throw new NoClassDefFoundError("planned by test");
		}, "db:1", /* failFast= */ true, StoreProbeTests::diagnosis)).withCauseInstanceOf(NoClassDefFoundError.class);
		assertThat(prepared.closed).isTrue();
	}

	/** A data source in Kotlin, for example, need not declare its exceptions. */
	@Test
	void storeIsClosedAfterAnUndeclaredException() {
		Runnable creation = mock(Runnable.class);
		willAnswer((call) -> {
			throw new IOException("planned by test");
		}).given(creation).run();
		Store store = new Store(List.of());
		assertThatExceptionOfType(StoreStartupException.class)
			.isThrownBy(() -> StoreProbe.prepare(store, creation, "db:1", true, StoreProbeTests::diagnosis))
			.withCauseInstanceOf(IOException.class);
		assertThat(store.closed).isTrue();
	}

	private static void check(Store store, boolean failFast, int attempts) {
		StoreProbe.check(store, "db:1", failFast, Duration.ofMillis(50), attempts, StoreProbeTests::diagnosis);
	}

	private static void prepare(Store store, boolean failFast) {
		StoreProbe.prepare(store, () -> {
			throw MISTAKE;
		}, "db:1", failFast, StoreProbeTests::diagnosis);
	}

	private static StoreStartupException diagnosis(String target, Throwable failure) {
		return new StoreStartupException(target + ": " + failure.getMessage(), "Check it.", failure);
	}

	private static final class Store extends DelegatingLockStore {

		private final Queue<CompletionStage<Map<String, Object>>> answers;

		private boolean closed;

		Store(List<CompletionStage<Map<String, Object>>> answers) {
			super(new InMemoryLockStore());
			this.answers = new ArrayDeque<>(answers);
		}

		/** Throws if it has no more answers. */
		@Override
		public CompletionStage<Map<String, Object>> probe() {
			// The last response repeats, because loading classes adds attempts.
			return (this.answers.size() > 1) ? this.answers.remove() : this.answers.element();
		}

		@Override
		public void close() {
			this.closed = true;
			super.close();
		}

	}

}
