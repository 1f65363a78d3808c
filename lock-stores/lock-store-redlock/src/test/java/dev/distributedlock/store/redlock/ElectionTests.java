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
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Split votes, and votes and releases in an unfortunate order.
 */
class ElectionTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final Duration LEASE = Duration.ofMinutes(10);

	private static final Duration STORE_TIMEOUT = Duration.ofMillis(300);

	private final ManualTime time = new ManualTime();

	private final List<Store> stores = Stream.generate(() -> new Store(this.time)).limit(3).toList();

	private final RedlockLockStore quorum = new RedlockLockStore(
			new Quorum(this.stores.stream().map((store) -> new Member(store, () -> !store.restarted)).toList(),
					STORE_TIMEOUT, this.time),
			InstantSource.system(), () -> {
			});

	/** Otherwise, a job that must run on one instance could run on none. */
	@Test
	void ownerWithTheVoteOfTheFirstStoreWaitsForTheOthers() {
		this.stores.get(1).vote("second");
		this.stores.get(2).vote("third");
		CompletableFuture<AcquireResult> attempt = acquire("first");
		assertThat(attempt).isNotDone();
		assertThat(this.stores.get(0).isHeld()).as("kept").isTrue();
		this.stores.get(1).release(KEY, "second");
		this.time.advance(Duration.ofMillis(1));
		assertThat(attempt).isCompletedWithValueMatching(Acquired.class::isInstance);
	}

	@Test
	void ownerWithoutTheVoteOfTheFirstStoreReleasesTheOthers() {
		this.stores.get(0).vote("first");
		this.stores.get(1).vote("second");
		assertThat(acquire("third")).isCompletedWithValueMatching(Denied.class::isInstance);
		assertThat(this.stores.get(2).isHeld()).isFalse();
	}

	/** The others have a majority, but may respond first. */
	@Test
	void denialWaitsForTheFirstStore() {
		this.stores.get(1).vote("second");
		this.stores.get(2).vote("third");
		this.stores.get(0).slow = true;
		CompletableFuture<AcquireResult> attempt = acquire("first");
		assertThat(attempt).isNotDone();
		this.stores.get(1).release(KEY, "second");
		this.stores.get(0).slow = false;
		this.stores.get(0).answer();
		this.time.advance(Duration.ofMillis(1));
		assertThat(attempt).isCompletedWithValueMatching(Acquired.class::isInstance);
	}

	@Test
	void voteOfTheFirstStoreIsNotKeptWhileAnotherOwnerHoldsTheLock() {
		this.stores.subList(1, 3).forEach((store) -> store.vote("holder"));
		CompletableFuture<AcquireResult> attempt = acquire("owner");
		this.time.advance(Duration.ofMillis(100));
		assertThat(attempt).isCompletedWithValueMatching(Denied.class::isInstance);
		assertThat(this.stores.get(0).isHeld()).isFalse();
	}

	@Test
	void splitVotesAreRepeatedWithoutWaitingForAStoreThatIsSilent() {
		Store silent = this.stores.get(0);
		silent.slow = true;
		assertThat(acquire("first")).isCompletedWithValueMatching(Acquired.class::isInstance);
		this.time.advance(STORE_TIMEOUT);
		silent.answer();
		assertThat(this.quorum.release(KEY, "first").toCompletableFuture()).isCompletedWithValue(true);
		this.stores.get(2).vote("other");
		CompletableFuture<AcquireResult> attempt = acquire("second");
		assertThat(attempt).isNotDone();
		this.stores.get(2).release(KEY, "other");
		this.time.advance(Duration.ofMillis(1));
		assertThat(attempt).isCompletedWithValueMatching(Acquired.class::isInstance);
	}

	@Test
	void attemptIsNotRepeatedWithoutAMajority() {
		this.stores.subList(1, 3).forEach((store) -> store.disconnected = true);
		assertThat(acquire("owner")).isCompletedExceptionally();
		assertThat(this.stores).noneMatch(Store::isHeld);
	}

	@Test
	void ownerThatLeavesWhileVotesAreSplitDoesNotGetTheLock() {
		this.stores.subList(1, 3).forEach((store) -> store.vote("other"));
		CompletableFuture<AcquireResult> attempt = acquire("owner");
		this.quorum.release(KEY, "owner");
		this.stores.forEach((store) -> store.release(KEY, "other"));
		this.time.advance(Duration.ofMillis(1));
		assertThat(attempt).isCompletedExceptionally();
		assertThat(this.stores).noneMatch(Store::isHeld);
	}

	@Test
	void releaseThatOvertakesTheResponsesEndsTheAttempt() {
		this.stores.forEach((store) -> store.slow = true);
		CompletableFuture<AcquireResult> attempt = acquire("owner");
		this.quorum.release(KEY, "owner");
		this.stores.forEach(Store::answer);
		assertThat(attempt).isCompletedExceptionally();
		assertThat(this.stores).noneMatch(Store::isHeld);
	}

	/** Otherwise, a minority would keep its votes until the lease has ended. */
	@Test
	void voteThatIsGivenAfterTheReleaseIsReleasedEvenIfItsResponseIsLost() {
		Store late = this.stores.get(2);
		late.late = true;
		assertThat(acquire("owner")).isCompletedWithValueMatching(Acquired.class::isInstance);
		assertThat(this.quorum.release(KEY, "owner").toCompletableFuture()).isCompletedWithValue(true);
		late.answer();
		assertThat(late.isHeld()).isFalse();
	}

	@Test
	void attemptThatIsRetriedWhileInFlightHasOneGrant() {
		this.stores.forEach((store) -> store.slow = true);
		CompletableFuture<AcquireResult> first = acquire("owner");
		CompletableFuture<AcquireResult> second = acquire("owner");
		this.stores.forEach(Store::answer);
		assertThat(first).isCompletedWithValueMatching(Acquired.class::isInstance);
		assertThat(second).isCompletedWithValue(first.join());
		assertThat(this.quorum.release(KEY, "owner").toCompletableFuture()).isCompletedWithValue(true);
		assertThat(this.stores).noneMatch(Store::isHeld);
	}

	@Test
	void voteOfAStoreThatHasRestartedMeanwhileDoesNotCount() {
		this.stores.get(0).vote("holder");
		this.stores.get(1).slow = true;
		CompletableFuture<AcquireResult> attempt = acquire("owner");
		this.stores.get(1).restart();
		this.stores.get(1).answer();
		assertThat(attempt).isCompletedWithValueMatching(Denied.class::isInstance);
	}

	/** The holder may need that vote, and many waiters would never leave it free. */
	@Test
	void voteOfTheFirstStoreIsGivenUpAtOnceForAnEstablishedHolder() {
		this.stores.subList(1, 3).forEach((store) -> store.vote("holder"));
		this.time.advance(Duration.ofSeconds(1));
		assertThat(acquire("owner")).isCompletedWithValueMatching(Denied.class::isInstance);
		assertThat(this.stores.get(0).isHeld()).isFalse();
	}

	@Test
	void renewalReplacesTheVoteOfARestartedStoreAsSoonAsTheRivalHasLeft() {
		acquireAgainstARivalAndRestartAVoter();
		CompletableFuture<Boolean> renewal = renew();
		this.time.advance(Duration.ofMillis(100));
		assertThat(renewal).isNotDone();
		this.stores.get(2).release(KEY, "rival");
		this.time.advance(Duration.ofMillis(100));
		assertThat(renewal).isCompletedWithValue(true);
	}

	@Test
	void voteThatArrivesAfterTheLeaseDoesNotReviveTheGrant() {
		acquireAgainstARivalAndRestartAVoter();
		this.time.advance(LEASE.minusMillis(10));
		this.stores.get(2).slow = true;
		this.stores.get(2).release(KEY, "rival");
		CompletableFuture<Boolean> renewal = renew();
		this.time.advance(Duration.ofMillis(20));
		this.stores.get(2).answer();
		this.time.advance(STORE_TIMEOUT);
		assertThat(renewal).isCompletedExceptionally();
	}

	/**
	 * Another owner may have had the lock with that store and the one that has failed.
	 */
	@Test
	void voteThatWasDroppedEarlyIsNotReplacedWithoutAMajority() {
		assertThat(acquire("owner")).isCompletedWithValueMatching(Acquired.class::isInstance);
		this.stores.get(0).restart();
		this.stores.get(1).data.clear();
		assertThat(renew()).isCompletedExceptionally();
		assertThat(this.stores.get(1).isHeld()).isFalse();
		assertThat(this.quorum.release(KEY, "owner")).isCompletedWithValue(false);
	}

	@Test
	void shortenedGrantAsksForNoFurtherVotes() {
		acquireAgainstARivalAndRestartAVoter();
		CompletableFuture<Boolean> renewal = renew();
		assertThat(this.quorum.shorten(KEY, "owner", Duration.ofSeconds(1))).isCompletedWithValue(true);
		this.stores.get(2).release(KEY, "rival");
		this.time.advance(Duration.ofSeconds(2));
		assertThat(renewal).isCompletedExceptionally();
		assertThat(this.stores).noneMatch(Store::isHeld);
	}

	@Test
	void releaseAfterTheRestartOfAVoterReportsNoLoss() {
		acquireAgainstARivalAndRestartAVoter();
		assertThat(this.quorum.release(KEY, "owner")).isCompletedWithValue(true);
	}

	@Test
	void lastTokenOfAGrantIsWrittenBackIfTheStoresDisagree() {
		this.stores.get(0).data.acquire(new AcquireCommand(KEY.with(1), "other", "instance", LEASE, false, 1 << 30, 1));
		this.stores.get(2).disconnected = true;
		Acquired grant = (Acquired) this.quorum
			.acquire(new AcquireCommand(KEY, "owner", "instance", LEASE, false, 8, 1))
			.toCompletableFuture()
			.join();
		assertThat(this.stores.get(1).raised).isEqualTo(grant.token() + 7);
	}

	@Test
	void lateReleaseOfAnAttemptLeavesTheVotesOfTheNextOne() {
		Store late = this.stores.get(2);
		late.late = true;
		assertThat(acquire("owner")).isCompleted();
		assertThat(this.quorum.release(KEY, "owner")).isCompletedWithValue(true);
		late.late = false;
		List<Runnable> first = List.copyOf(late.answers);
		late.answers.clear();
		assertThat(acquire("owner")).isCompleted();
		first.forEach(Runnable::run);
		assertThat(this.stores).allMatch(Store::isHeld);
	}

	private void acquireAgainstARivalAndRestartAVoter() {
		this.stores.get(2).vote("rival");
		assertThat(acquire("owner")).isCompletedWithValueMatching(Acquired.class::isInstance);
		this.stores.get(0).restart();
	}

	private CompletableFuture<Boolean> renew() {
		return this.quorum.renew(KEY, "owner", LockStore.ANY_GRANT, LEASE).toCompletableFuture();
	}

	private CompletableFuture<AcquireResult> acquire(String owner) {
		return this.quorum.acquire(command(owner)).toCompletableFuture();
	}

	private static AcquireCommand command(String owner) {
		return new AcquireCommand(KEY, owner, "instance", LEASE, /* waiting= */ false);
	}

	/**
	 * While slow, its responses to attempts wait for {@link #answer}. While late, the
	 * attempts themselves do, and their responses are lost. While disconnected, it gets
	 * none.
	 */
	private static final class Store extends DelegatingLockStore {

		private final List<Runnable> answers = new ArrayList<>();

		private boolean slow;

		private boolean late;

		private boolean disconnected;

		private boolean restarted;

		private long raised;

		private final InMemoryLockStore data;

		private Store(Ticker ticker) {
			this(new InMemoryLockStore(ticker));
		}

		private Store(InMemoryLockStore data) {
			super(data);
			this.data = data;
		}

		private void restart() {
			this.data.clear();
			this.restarted = true;
		}

		@Override
		public StoreTraits traits() {
			return StoreTraits.of(StoreFeature.TOKEN_FLOOR);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			CompletableFuture<AcquireResult> answer = new CompletableFuture<>();
			if (this.disconnected) {
				answer.completeExceptionally(new IllegalStateException("No answer"));
			}
			else if (this.late) {
				this.answers.add(() -> {
					super.acquire(command);
					answer.completeExceptionally(new IllegalStateException("No answer"));
				});
			}
			else {
				AcquireResult result = super.acquire(command).toCompletableFuture().join();
				this.answers.add(() -> answer.complete(result));
				if (!this.slow) {
					answer();
				}
			}
			return answer;
		}

		@Override
		public CompletionStage<Boolean> raiseTokens(LockKey key, String owner, long token) {
			this.raised = token;
			return CompletableFuture.completedStage(true);
		}

		/** Votes for an owner that asks no other store. */
		private void vote(String owner) {
			super.acquire(command(owner));
		}

		private boolean isHeld() {
			return holder(KEY).toCompletableFuture().join().isPresent();
		}

		private void answer() {
			List<Runnable> due = List.copyOf(this.answers);
			this.answers.clear();
			due.forEach(Runnable::run);
		}

	}

	/** Passes only when a test advances it. */
	private static final class ManualTime implements Timeline {

		private final PriorityQueue<Task> tasks = new PriorityQueue<>();

		private long now;

		@Override
		public long nanos() {
			return this.now;
		}

		@Override
		public Runnable after(long delayNanos, Runnable action) {
			Task task = new Task(this.now + delayNanos, action);
			this.tasks.add(task);
			return () -> this.tasks.remove(task);
		}

		private void advance(Duration duration) {
			long end = this.now + duration.toNanos();
			while (!this.tasks.isEmpty() && this.tasks.peek().at <= end) {
				Task next = this.tasks.remove();
				this.now = next.at;
				next.action.run();
			}
			this.now = end;
		}

		private record Task(long at, Runnable action) implements Comparable<Task> {

			@Override
			public int compareTo(Task other) {
				return Long.compare(this.at, other.at);
			}

		}

	}

}
