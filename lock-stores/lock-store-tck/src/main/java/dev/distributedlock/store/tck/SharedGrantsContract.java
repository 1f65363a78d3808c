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

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.StoreFeature;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that grants a lock to several owners at a time: readers and
 * permit holders. Where the limit does not matter, readers stand in for permit holders if
 * the lock store does not support permits.
 */
public interface SharedGrantsContract extends StoreSubject {

	/** The limit of an exclusive owner. */
	int ALONE = 1;

	@Test
	default void readersHoldTogetherAndExcludeTheWriter() {
		LockKey key = newKey();
		AcquireCommand one = tries(key, LockRequest.SHARED);
		AcquireCommand two = tries(key, LockRequest.SHARED);
		AcquireCommand writer = tries(key, ALONE);
		long first = granted(store(), one).token();
		assertThat(granted(otherInstance(), two).token()).isGreaterThan(first);
		denied(store(), writer);
		assertThat(await(store().release(key, one.owner()))).isTrue();
		denied(otherInstance(), writer);
		assertThat(await(otherInstance().release(key, two.owner()))).isTrue();
		assertThat(storeView().entries()).isEmpty();
		granted(store(), writer);
		denied(otherInstance(), tries(key, LockRequest.SHARED));
		assertThat(await(store().release(key, writer.owner()))).isTrue();
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void readerShortensOnlyItsOwnLease() {
		LockKey key = newKey();
		AcquireCommand done = tries(key, LockRequest.SHARED);
		AcquireCommand reading = tries(key, LockRequest.SHARED);
		AcquireCommand writer = tries(key, ALONE);
		granted(store(), done);
		granted(otherInstance(), reading);
		assertThat(await(store().shorten(key, done.owner(), shortLease()))).isTrue();
		eventually("the end of the lease").until(() -> !await(store().shorten(key, done.owner(), LONG)));
		denied(store(), writer);
		assertThat(await(otherInstance().release(key, reading.owner()))).isTrue();
		eventually("the writer").until(() -> await(store().acquire(writer)) instanceof Acquired);
		await(store().release(key, writer.owner()));
	}

	@Test
	default void noMoreHoldPermitsThanThereAre() {
		LockKey key = newKey();
		List<AcquireCommand> holders = new ArrayList<>();
		long token = 0;
		for (int i = 0; i < 3; i++) {
			AcquireCommand command = tries(key, 3);
			Acquired acquired = granted(instance(i), command);
			assertThat(acquired.token()).isGreaterThan(token).isEqualTo(acquired.lastToken());
			token = acquired.token();
			holders.add(command);
		}
		AcquireCommand late = tries(key, 3);
		denied(otherInstance(), late);
		assertThat(await(otherInstance().release(key, holders.get(1).owner()))).isTrue();
		assertThat(granted(otherInstance(), late).token()).isGreaterThan(token);
		holders.set(1, late);
		for (int i = 0; i < 3; i++) {
			assertThat(await(instance(i).release(key, holders.get(i).owner()))).isTrue();
		}
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void smallestNumberOfThoseWhoHoldCounts() {
		LockKey key = newKey();
		AcquireCommand reader = tries(key, LockRequest.SHARED);
		AcquireCommand ofTwo = tries(key, 2);
		granted(store(), reader);
		granted(store(), ofTwo);
		denied(store(), tries(key, LockRequest.SHARED));
		denied(store(), tries(key, 2));
		await(store().release(key, reader.owner()));
		AcquireCommand other = tries(key, 5);
		granted(store(), other);
		denied(store(), tries(key, 5));
		await(store().release(key, ofTwo.owner()));
		await(store().release(key, other.owner()));
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void repeatedAttemptOfOneHolderReturnsItsGrant() {
		LockKey key = newKey();
		AcquireCommand one = tries(key, among(2));
		AcquireCommand two = tries(key, among(2));
		Acquired first = granted(store(), one);
		Acquired second = granted(store(), two);
		assertThat(granted(store(), one).token()).isEqualTo(first.token());
		assertThat(granted(store(), two).token()).isEqualTo(second.token());
		denied(store(), tries(key, beyond(2)));
		await(store().release(key, one.owner()));
		assertThat(await(store().release(key, one.owner()))).as("released already").isFalse();
		await(store().release(key, two.owner()));
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void leaseOfOneHolderEndsByItself() {
		LockKey key = newKey();
		AcquireCommand dies = command(key, LockRequest.SHARED, shortLease(), false);
		AcquireCommand lives = command(key, LockRequest.SHARED, shortLease(), false);
		AcquireCommand writer = tries(key, ALONE);
		granted(store(), dies);
		// The responses of several servers may differ at the moment when a lease ends.
		Awaitility.await("a renewal in time")
			.atMost(awaitTimeout())
			.ignoreExceptionsInstanceOf(LockStoreException.class)
			.until(() -> {
				long askedAt = System.nanoTime();
				granted(store(), lives);
				boolean renewed = await(store().renew(key, lives.owner(), LockStore.ANY_GRANT, LONG));
				if (!renewed) {
					shortLeaseMayHaveEnded(askedAt);
				}
				return renewed;
			});
		Awaitility.await("the end of the lease")
			.atMost(awaitTimeout())
			.ignoreExceptionsInstanceOf(LockStoreException.class)
			.until(() -> !await(store().renew(key, dies.owner(), LockStore.ANY_GRANT, Duration.ofMillis(1))));
		assertThat(await(store().release(key, dies.owner()))).as("over").isFalse();
		denied(store(), writer);
		assertThat(await(store().renew(key, lives.owner(), LockStore.ANY_GRANT, LONG))).as("not touched").isTrue();
		assertThat(await(store().release(key, lives.owner()))).isTrue();
		granted(store(), writer);
		await(store().release(key, writer.owner()));
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void permitOfOneThatDiesIsFreeWhenItsLeaseEnds() {
		LockKey key = newKey();
		AcquireCommand lives = tries(key, 2);
		granted(store(), lives);
		long askedAt = System.nanoTime();
		granted(store(), command(key, 2, shortLease(), false));
		AcquireCommand next = tries(key, 2);
		eventually("the end of the lease").until(() -> await(otherInstance().acquire(next)) instanceof Acquired);
		shortLeaseMayHaveEnded(askedAt);
		denied(store(), tries(key, 2));
		await(store().release(key, lives.owner()));
		await(otherInstance().release(key, next.owner()));
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void renewalOfAHolderNeverShortensItsLease() {
		LockKey key = newKey();
		AcquireCommand holder = tries(key, among(2));
		granted(store(), holder);
		assertThat(await(store().renew(key, holder.owner(), LockStore.ANY_GRANT, shortLease()))).isTrue();
		isKeptForMoreThan(key, LONG.dividedBy(2));
		await(store().release(key, holder.owner()));
	}

	@Test
	default void everyOtherOwnerIsRejected() {
		LockKey key = newKey();
		AcquireCommand holder = tries(key, LockRequest.SHARED);
		granted(store(), holder);
		assertThat(await(store().renew(key, newOwner(), LockStore.ANY_GRANT, LONG))).isFalse();
		assertThat(await(store().release(key, newOwner()))).isFalse();
		denied(store(), tries(key, ALONE));
		assertThat(await(store().release(key, holder.owner()))).isTrue();
	}

	@Test
	default void anotherGrantToAHolderIsNotTouched() {
		LockKey key = newKey();
		AcquireCommand one = command(key, among(2), Duration.ofSeconds(30), false);
		AcquireCommand two = command(key, among(2), Duration.ofSeconds(30), false);
		long token = granted(store(), one).token();
		long second = granted(store(), two).token();
		AcquireCommand next = tries(key, beyond(2));
		for (long other : List.of(token - 1, token / 10, second)) {
			assertThat(await(store().renew(key, one.owner(), other, LONG))).isFalse();
			assertThat(await(store().release(key, one.owner(), other))).isFalse();
			Exchange rejected = await(store().exchange(one.owner(), other, next));
			assertThat(rejected.released()).isFalse();
			assertThat(rejected.next()).isInstanceOf(Denied.class);
		}
		isKeptForAtMost(key, Duration.ofSeconds(30));
		assertThat(await(store().renew(key, one.owner(), token, LONG))).isTrue();
		assertThat(storeView().holds(key)).isTrue();
		assertThat(await(store().release(key, one.owner(), token))).isTrue();
		Exchange exchange = await(store().exchange(two.owner(), second, next));
		assertThat(exchange.released()).isTrue();
		assertThat(exchange.next()).isInstanceOf(Acquired.class);
		await(store().release(key, next.owner()));
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void denialAndLookupReportTheNumberOfHolders() {
		LockKey key = newKey();
		List<AcquireCommand> holders = List.of(tries(key, among(3)), tries(key, among(3)), tries(key, among(3)));
		List<Long> tokens = holders.stream().map((command) -> granted(store(), command).token()).toList();
		Denied denied = denied(otherInstance(), tries(key, beyond(3)));
		LockHolder reported = Objects.requireNonNull(denied.holder());
		assertThat(reported.others()).isEqualTo(2);
		assertThat(reported.instance()).isEqualTo("instance-1");
		assertThat(tokens).contains(reported.token());
		assertThat(denied.lastToken()).isGreaterThanOrEqualTo(tokens.get(2));
		LockHolder found = await(otherInstance().holder(key)).orElseThrow();
		assertThat(found.others()).isEqualTo(2);
		assertThat(tokens).contains(found.token());
		holders.forEach((command) -> await(store().release(key, command.owner())));
		assertThat(await(otherInstance().holder(key))).isEmpty();
	}

	@Test
	default void exchangeReleasesOneOfThoseWhoHold() {
		LockKey key = newKey();
		AcquireCommand one = tries(key, among(2));
		AcquireCommand two = tries(key, among(2));
		granted(store(), one);
		granted(store(), two);
		AcquireCommand next = tries(key, among(2));
		Exchange exchange = await(store().exchange(one.owner(), LockStore.ANY_GRANT, next));
		assertThat(exchange.released()).isTrue();
		assertThat(exchange.next()).isInstanceOf(Acquired.class);
		assertThat(await(store().release(key, one.owner()))).as("released already").isFalse();
		AcquireCommand writer = tries(key, ALONE);
		Exchange rejected = await(store().exchange(next.owner(), LockStore.ANY_GRANT, writer));
		assertThat(rejected.released()).isTrue();
		assertThat(rejected.next()).isInstanceOf(Denied.class);
		Exchange last = await(store().exchange(two.owner(), LockStore.ANY_GRANT, writer));
		assertThat(last.next()).isInstanceOf(Acquired.class);
		await(store().release(key, writer.owner()));
		assertThat(storeView().entries()).isEmpty();
	}

	private LockStore instance(int number) {
		return (number % 2 == 0) ? store() : otherInstance();
	}

	/**
	 * Returns the limit to use for each owner so that the given number of owners can hold
	 * a lock together.
	 * @param holders the number of holders
	 * @return the limit
	 */
	private int among(int holders) {
		return countsPermits() ? holders : LockRequest.SHARED;
	}

	/**
	 * Returns the limit of an owner that is denied while the given number of owners hold
	 * the lock.
	 * @param holders the number of holders
	 * @return the limit
	 */
	private int beyond(int holders) {
		return countsPermits() ? holders : ALONE;
	}

	private boolean countsPermits() {
		return store().traits().has(StoreFeature.PERMITS);
	}

	/**
	 * Returns an attempt that does not wait.
	 * @param key the lock
	 * @param maxHolders the limit of its owner
	 * @return the attempt
	 */
	default AcquireCommand tries(LockKey key, int maxHolders) {
		return command(key, maxHolders, LONG, false);
	}

	/**
	 * Returns an attempt. Skips the test if it needs permits and the lock store does not
	 * support them.
	 * @param key the lock
	 * @param maxHolders the limit of its owner
	 * @param lease the lease
	 * @param waiting whether it waits
	 * @return the attempt
	 */
	default AcquireCommand command(LockKey key, int maxHolders, Duration lease, boolean waiting) {
		Assumptions.assumeTrue(maxHolders == ALONE || maxHolders == LockRequest.SHARED || countsPermits(),
				"permits cannot be counted");
		return new AcquireCommand(key, newOwner(), "instance-1", lease, waiting, 1, maxHolders);
	}

	/**
	 * Makes an attempt that must succeed.
	 * @param store the lock store
	 * @param command the attempt
	 * @return the grant
	 */
	default Acquired granted(LockStore store, AcquireCommand command) {
		AcquireResult result = await(store.acquire(command));
		assertThat(result).isInstanceOf(Acquired.class);
		return (Acquired) result;
	}

	/**
	 * Makes an attempt that must be denied.
	 * @param store the lock store
	 * @param command the attempt
	 * @return the denial
	 */
	default Denied denied(LockStore store, AcquireCommand command) {
		AcquireResult result = await(store.acquire(command));
		assertThat(result).isInstanceOf(Denied.class);
		return (Denied) result;
	}

}
