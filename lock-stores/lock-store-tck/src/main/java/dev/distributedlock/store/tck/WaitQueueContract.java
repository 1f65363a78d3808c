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
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListener.Grant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that has a wait queue.
 */
public interface WaitQueueContract extends StoreSubject {

	/**
	 * Counts the messages that the server has sent since a fixed time, such as its
	 * startup.
	 * @return the number of messages, negative if they cannot be counted, for example
	 * where waiters poll for their grants
	 */
	default long messagesSent() {
		return -1;
	}

	@Test
	default void subscriptionReportsWhenItIsActive() {
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(store(), recorder)) {
			assertThat(recorder.resumed.get()).isPositive();
		}
	}

	@Test
	default void releaseGrantsToTheWaiterAndNotifiesIt() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			long token = acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			assertThat(recorder.grants).isEmpty();
			await(store().release(key, owner));
			Grant grant = recorder.awaitGrant(waiter.owner(), awaitTimeout());
			assertThat(grant.key()).isEqualTo(key);
			assertThat(grant.acquired().token()).isGreaterThan(token);
			assertThat(grant.acquired().lastToken() - grant.acquired().token()).isBetween(0L, waiter.tokens() - 1L);
			assertThat(attempt(key, newOwner(), LONG)).as("held by the waiter").isInstanceOf(Denied.class);
			assertThat(await(otherInstance().release(key, waiter.owner()))).isTrue();
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void grantIsClaimedByARenewal() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			await(store().release(key, owner));
			Grant grant = recorder.awaitGrant(waiter.owner(), awaitTimeout());
			isKeptForAtMost(key, grant.lease());
			assertThat(await(otherInstance().renew(key, waiter.owner(), grant.acquired().token(), LONG))).isTrue();
			isKeptForMoreThan(key, LONG.dividedBy(2));
			await(otherInstance().release(key, waiter.owner()));
		}
	}

	@Test
	default void granteeThatHasDiedDoesNotHoldUpTheOthersForItsLease() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			await(store().release(key, owner));
			Grant grant = recorder.awaitGrant(waiter.owner(), awaitTimeout());
			assertThat(grant.lease()).isLessThan(Duration.ofSeconds(10));
			isKeptForAtMost(key, Duration.ofSeconds(10));
			await(otherInstance().release(key, waiter.owner()));
		}
	}

	@Test
	default void repeatedAttemptOfTheGranteeReturnsTheSameGrantAndClaimsIt() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			await(store().release(key, owner));
			// The server of this instance may see the release a moment later.
			Acquired acquired = (Acquired) eventually("the grant").until(() -> await(otherInstance().acquire(waiter)),
					Acquired.class::isInstance);
			// An instance that polls for its grants may stop polling once it has the
			// result.
			recorder.grants.stream()
				.filter((grant) -> grant.owner().equals(waiter.owner()))
				.forEach((grant) -> assertThat(grant.acquired()).isEqualTo(acquired));
			isKeptForMoreThan(key, LONG.dividedBy(2));
			await(otherInstance().release(key, waiter.owner()));
		}
	}

	@Test
	default void grantsComeInTheOrderOfTheFirstAttempts() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription one = subscribe(store(), recorder);
				Subscription other = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			List<AcquireCommand> waiters = new ArrayList<>();
			for (int i = 0; i < 6; i++) {
				waiters.add(enlist(instance(i), key));
			}
			// retried in a different order; the queue positions do not change
			for (int i = 5; i >= 0; i--) {
				assertThat(await(instance(i).acquire(waiters.get(i)))).isInstanceOf(Denied.class);
			}
			await(store().release(key, owner));
			for (int i = 0; i < 6; i++) {
				Grant grant = recorder.awaitGrant(waiters.get(i).owner(), awaitTimeout());
				assertThat(recorder.grants).hasSize(i + 1);
				assertThat(grant.acquired().contested()).isEqualTo(i < 5);
				await(instance(i).release(key, waiters.get(i).owner()));
			}
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void nobodyOvertakesTheQueueWhenALeaseHasEnded() {
		LockKey key = newKey();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			AcquireCommand waiter = command(key);
			eventually("a waiter that comes before the lease ends").until(() -> {
				long askedAt = System.nanoTime();
				acquire(key, newOwner(), shortLease());
				boolean waits = await(otherInstance().acquire(waiter)) instanceof Denied;
				if (!waits) {
					shortLeaseMayHaveEnded(askedAt);
					await(otherInstance().release(key, waiter.owner()));
				}
				return waits;
			});
			eventually("the lease ends, and the next attempt detects it").until(() -> {
				assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Denied.class);
				return recorder.isGranted(waiter.owner());
			});
			await(otherInstance().release(key, waiter.owner()));
		}
	}

	@Test
	default void waiterThatReleasesLeavesTheQueue() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			AcquireCommand leaves = enlist(otherInstance(), key);
			AcquireCommand stays = enlist(otherInstance(), key);
			assertThat(await(otherInstance().release(key, leaves.owner()))).isFalse();
			await(store().release(key, owner));
			recorder.awaitGrant(stays.owner(), awaitTimeout());
			assertThat(recorder.isGranted(leaves.owner())).isFalse();
			await(otherInstance().release(key, stays.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void exchangeLetsWaitersGoFirst() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription one = subscribe(store(), recorder);
				Subscription other = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			AcquireCommand next = command(key);
			Exchange exchange = await(store().exchange(owner, LockStore.ANY_GRANT, next));
			assertThat(exchange.released()).isTrue();
			assertThat(exchange.next()).isInstanceOf(Denied.class);
			recorder.awaitGrant(waiter.owner(), awaitTimeout());
			await(otherInstance().release(key, waiter.owner()));
			recorder.awaitGrant(next.owner(), awaitTimeout());
			await(store().release(key, next.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	@Test
	default void exchangeWithoutWaitersGrantsAtOnce() {
		LockKey key = newKey();
		String owner = newOwner();
		long token = acquire(key, owner, Duration.ofSeconds(30));
		AcquireCommand next = command(key);
		Exchange exchange = await(store().exchange(owner, LockStore.ANY_GRANT, next));
		assertThat(exchange.released()).isTrue();
		assertThat(((Acquired) Objects.requireNonNull(exchange.next())).token()).isGreaterThan(token);
		isKeptForMoreThan(key, Duration.ofSeconds(31));
		assertThat(await(store().release(key, owner))).isFalse();
		assertThat(await(store().release(key, next.owner()))).isTrue();
	}

	@Test
	default void exchangeOfALockThatIsNotHeldSaysSo() {
		LockKey key = newKey();
		String holder = newOwner();
		AcquireCommand next = new AcquireCommand(key, newOwner(), "instance-1", LONG, false);
		acquire(key, holder, LONG);
		Exchange exchange = await(store().exchange(newOwner(), LockStore.ANY_GRANT, next));
		assertThat(exchange.released()).isFalse();
		assertThat(exchange.next()).isInstanceOf(Denied.class);
		await(store().release(key, holder));
		Exchange free = await(store().exchange(holder, LockStore.ANY_GRANT, next));
		assertThat(free.released()).isFalse();
		assertThat(free.next()).isInstanceOf(Acquired.class);
		await(store().release(key, next.owner()));
	}

	@Test
	default void exchangeOfAnotherGrantToTheOwnerReleasesNothing() {
		LockKey key = newKey();
		String owner = newOwner();
		AcquireCommand next = new AcquireCommand(key, newOwner(), "instance-1", LONG, false);
		long token = acquire(key, owner, LONG);
		Exchange rejected = await(store().exchange(owner, token + 1, next));
		assertThat(rejected.released()).isFalse();
		assertThat(rejected.next()).isInstanceOf(Denied.class);
		Exchange exchange = await(store().exchange(owner, token, next));
		assertThat(exchange.released()).isTrue();
		assertThat(exchange.next()).isInstanceOf(Acquired.class);
		await(store().release(key, next.owner()));
	}

	@Test
	default void everyListenerOfAnInstanceIsNotified() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder one = new Recorder();
		Recorder two = new Recorder();
		try (Subscription first = subscribe(otherInstance(), one);
				Subscription second = subscribe(otherInstance(), two)) {
			acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			await(store().release(key, owner));
			one.awaitGrant(waiter.owner(), awaitTimeout());
			two.awaitGrant(waiter.owner(), awaitTimeout());
			await(otherInstance().release(key, waiter.owner()));
		}
	}

	@Test
	default void nothingIsSentForALockThatNobodyWaitsFor() {
		Assumptions.assumeTrue(messagesSent() >= 0, "messages cannot be counted");
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			long before = messagesSent();
			acquire(key, owner, LONG);
			assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Denied.class);
			await(store().release(key, owner));
			assertThat(messagesSent()).isEqualTo(before);
			assertThat(storeView().holds(key)).as("not granted to a caller that does not wait").isFalse();
			// checks the counter itself: a message to a waiter must be counted
			acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			await(store().release(key, owner));
			eventually("the message").until(() -> messagesSent() > before);
			await(otherInstance().release(key, waiter.owner()));
		}
	}

	@Test
	default void closedSubscriptionIsNotNotified() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder closed = new Recorder();
		Recorder open = new Recorder();
		try (Subscription remaining = subscribe(otherInstance(), open)) {
			subscribe(otherInstance(), closed).close();
			acquire(key, owner, LONG);
			AcquireCommand waiter = enlist(otherInstance(), key);
			await(store().release(key, owner));
			open.awaitGrant(waiter.owner(), awaitTimeout());
			assertThat(closed.grants).isEmpty();
			await(otherInstance().release(key, waiter.owner()));
		}
	}

	@Test
	default void subscriptionWorksAgainAfterTheLastOneWasClosed() {
		for (int i = 0; i < 3; i++) {
			releaseGrantsToTheWaiterAndNotifiesIt();
		}
	}

	private LockStore instance(int number) {
		return (number % 2 == 0) ? store() : otherInstance();
	}

	private AcquireCommand enlist(LockStore store, LockKey key) {
		AcquireCommand command = command(key);
		assertThat(await(store.acquire(command))).isInstanceOf(Denied.class);
		return command;
	}

	private AcquireCommand command(LockKey key) {
		return new AcquireCommand(key, newOwner(), "instance\nof two lines", LONG, true, 5, 1);
	}

	/**
	 * Records the messages that it receives.
	 */
	final class Recorder implements StoreListener {

		final CopyOnWriteArrayList<Grant> grants = new CopyOnWriteArrayList<>();

		final List<String> ended = new CopyOnWriteArrayList<>();

		final AtomicInteger resumed = new AtomicInteger();

		@Override
		public void granted(Grant grant) {
			// A message may arrive twice, for example if both instances are the same.
			this.grants.addIfAbsent(grant);
		}

		@Override
		public void lost(LockKey key, String owner) {
			this.ended.add(key.value() + " of " + owner + " lost");
		}

		@Override
		public void revoked(LockKey key, String owner) {
			this.ended.add(key.value() + " of " + owner + " revoked");
		}

		@Override
		public void resumed() {
			this.resumed.incrementAndGet();
		}

		boolean isGranted(String owner) {
			return this.grants.stream().anyMatch((grant) -> grant.owner().equals(owner));
		}

		Grant awaitGrant(String owner, Duration timeout) {
			// Polls frequently, because the grant expires within seconds unless the test
			// continues.
			Awaitility.await("the grant")
				.atMost(timeout)
				.pollInterval(Duration.ofMillis(20))
				.until(() -> isGranted(owner));
			return this.grants.stream().filter((grant) -> grant.owner().equals(owner)).findFirst().orElseThrow();
		}

		/**
		 * Returns how often the subscription was resumed.
		 * @return the count
		 */
		public int resumptions() {
			return this.resumed.get();
		}

	}

}
