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
package dev.distributedlock.store.redlock;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Stores that have voted, but did not get the release, or have lost their votes. */
class UnconfirmedReleasesTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final Duration LEASE = Duration.ofMinutes(10);

	private final List<Store> stores = Stream.generate(Store::new).limit(3).toList();

	private final RedlockLockStore quorum = new RedlockLockStore(this.stores.stream().map(Member::new).toList(),
			Duration.ofSeconds(10));

	@AfterEach
	void close() {
		this.quorum.close();
	}

	@Test
	void attemptWhoseResponsesWereLostDoesNotKeepItsOwnerOut() {
		this.stores.forEach((store) -> store.disconnected = true);
		assertThat(acquire("owner")).isCompletedExceptionally();
		this.stores.forEach((store) -> store.disconnected = false);
		await().atMost(Duration.ofSeconds(60)).until(() -> acquire("owner").join() instanceof Acquired);
	}

	@Test
	void storeThatMissedAReleaseGetsItLater() {
		assertThat(acquire("owner").join()).isInstanceOf(Acquired.class);
		Store missing = this.stores.get(2);
		missing.disconnected = true;
		assertThat(this.quorum.release(KEY, "owner").toCompletableFuture().join()).isTrue();
		assertThat(missing.isHeld()).isTrue();
		missing.disconnected = false;
		await().atMost(Duration.ofSeconds(60)).until(() -> !missing.isHeld());
	}

	@Test
	void lockThatAMajorityHasLostDoesNotStayInTheOtherStores() {
		long token = ((Acquired) acquire("owner").join()).token();
		this.stores.subList(0, 2).forEach(Store::restart);
		assertThat(this.quorum.renew(KEY, "owner", token, LEASE).toCompletableFuture().join()).isFalse();
		assertThat(this.stores).noneMatch(Store::isHeld);
	}

	/** Otherwise, the lock would be lost when another store becomes unavailable later. */
	@Test
	void storeThatHasLostItsVoteVotesAgainAtTheNextRenewal() {
		long token = ((Acquired) acquire("owner").join()).token();
		for (Store store : this.stores) {
			store.restart();
			assertThat(this.quorum.renew(KEY, "owner", token, LEASE).toCompletableFuture().join()).isTrue();
			assertThat(this.stores).allMatch(Store::isHeld);
		}
		assertThat(this.quorum.release(KEY, "owner", token).toCompletableFuture().join()).isTrue();
		assertThat(this.stores).noneMatch(Store::isHeld);
	}

	@Test
	void storeErrorDoesNotStopTheRetries() {
		assertThat(acquire("owner").join()).isInstanceOf(Acquired.class);
		Store missing = this.stores.get(2);
		missing.disconnected = true;
		assertThat(this.quorum.release(KEY, "owner").toCompletableFuture().join()).isTrue();
		missing.failing = true;
		await().atMost(Duration.ofSeconds(60)).until(() -> missing.failed);
		missing.failing = false;
		missing.disconnected = false;
		await().atMost(Duration.ofSeconds(60)).until(() -> !missing.isHeld());
	}

	@Test
	void storeErrorDoesNotDropARelease() {
		assertThat(acquire("owner").join()).isInstanceOf(Acquired.class);
		this.stores.get(0).failing = true;
		assertThat(this.quorum.release(KEY, "owner").toCompletableFuture().join()).isTrue();
		this.stores.get(0).failing = false;
		await().atMost(Duration.ofSeconds(60)).until(() -> !this.stores.get(0).isHeld());
	}

	private CompletableFuture<AcquireResult> acquire(String owner) {
		return this.quorum.acquire(command(owner)).toCompletableFuture();
	}

	private static AcquireCommand command(String owner) {
		return new AcquireCommand(KEY, owner, "instance", LEASE, /* waiting= */ true);
	}

	/**
	 * While disconnected, it loses the responses to attempts, and gets no releases. While
	 * failing, it runs out of memory on a release.
	 */
	private static final class Store extends DelegatingLockStore {

		private volatile boolean disconnected;

		private volatile boolean failing;

		private volatile boolean failed;

		private Store() {
			super(new InMemoryLockStore());
		}

		@Override
		public StoreTraits traits() {
			return StoreTraits.of(StoreFeature.TOKEN_FLOOR);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			CompletionStage<AcquireResult> answer = super.acquire(command);
			return this.disconnected ? lost() : answer;
		}

		@Override
		public CompletionStage<Boolean> raiseTokens(LockKey key, String owner, long token) {
			return CompletableFuture.completedStage(true);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			if (this.failing) {
				this.failed = true;
				throw new OutOfMemoryError("planned by test");
			}
			return this.disconnected ? lost() : super.release(key, owner, token);
		}

		private void restart() {
			((InMemoryLockStore) delegate()).clear();
		}

		private boolean isHeld() {
			return delegate().holder(KEY).toCompletableFuture().join().isPresent();
		}

		private static <T> CompletionStage<T> lost() {
			return CompletableFuture.failedStage(new IllegalStateException("No answer"));
		}

	}

}
