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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.PrefixedLockStore;
import dev.distributedlock.store.StoreFeature;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that apply to every lock store. They run in real time, because the server's clock
 * is part of the test.
 */
public abstract class LockStoreContract
		implements BatchRenewalsContract, OverloadContract, ProgressContract, IdleTrafficContract {

	private static final Map<StoreFeature, Class<?>> CONTRACTS = Map.of(StoreFeature.QUEUE, WaitQueueContract.class,
			StoreFeature.SIGNALS, SignalsContract.class, StoreFeature.LOSSES, LossContract.class, StoreFeature.SHARED,
			SharedGrantsContract.class, StoreFeature.HOLDER, HolderLookupContract.class, StoreFeature.PROBE,
			StoreProbeContract.class, StoreFeature.ADMINISTRATION, AdministrationContract.class);

	@Test
	void testsAllCapabilitiesThatTheStoreDeclaresAndNoOther() {
		CONTRACTS.forEach((feature, contract) -> assertThat(contract.isInstance(this)).as("%s is tested", feature)
			.isEqualTo(store().traits().has(feature)));
		assertThat(this instanceof SharedQueueContract).as("the queue of a shared lock is tested")
			.isEqualTo(this instanceof SharedGrantsContract && this instanceof WaitQueueContract);
	}

	@Test
	void nameIsConstantAndLowerCase() {
		assertThat(store().name()).matches("[a-z0-9-]+").isEqualTo(otherInstance().name());
	}

	@Test
	void secondOwnerIsDeniedUntilRelease() {
		LockKey key = newKey();
		String first = newOwner();
		String second = newOwner();
		acquire(key, first, LONG);
		assertThat(attempt(key, second, LONG)).isInstanceOf(Denied.class);
		assertThat(await(store().release(key, first))).isTrue();
		assertThat(attempt(key, second, LONG)).isInstanceOf(Acquired.class);
		assertThat(await(store().release(key, second))).isTrue();
	}

	@Test
	void instancesExcludeEachOther() {
		LockKey key = newKey();
		String first = newOwner();
		acquire(key, first, LONG);
		AcquireCommand command = new AcquireCommand(key, newOwner(), "instance-2", LONG, false);
		assertThat(await(otherInstance().acquire(command))).isInstanceOf(Denied.class);
		await(store().release(key, first));
		assertThat(await(otherInstance().acquire(command))).isInstanceOf(Acquired.class);
		assertThat(await(otherInstance().release(key, command.owner()))).isTrue();
	}

	@Test
	void repeatedAcquireOfTheOwnerReturnsTheSameGrantWithAFreshLease() {
		LockKey key = newKey();
		String owner = newOwner();
		long token = acquire(key, owner, Duration.ofSeconds(30));
		assertThat(acquire(key, owner, LONG)).isEqualTo(token);
		isKeptForMoreThan(key, Duration.ofSeconds(31));
		assertThat(await(store().release(key, owner))).isTrue();
		assertThat(storeView().holds(key)).as("one release ends it").isFalse();
	}

	@Test
	void onlyTheOwnerReleases() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, LONG);
		assertThat(await(store().release(key, newOwner()))).isFalse();
		assertThat(storeView().holds(key)).isTrue();
		assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Denied.class);
		assertThat(await(store().release(key, owner))).isTrue();
		assertThat(await(store().release(key, owner))).as("second release").isFalse();
	}

	@Test
	void onlyTheOwnerRenews() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, Duration.ofSeconds(30));
		assertThat(await(store().renew(key, newOwner(), LockStore.ANY_GRANT, LONG))).isFalse();
		isKeptForAtMost(key, Duration.ofSeconds(30));
		assertThat(await(store().renew(key, owner, LockStore.ANY_GRANT, LONG))).isTrue();
		isKeptForMoreThan(key, Duration.ofSeconds(31));
		await(store().release(key, owner));
	}

	@Test
	void renewalOfAnotherGrantToTheOwnerIsRejected() {
		LockKey key = newKey();
		String owner = newOwner();
		long lost = acquire(key, owner, LONG);
		await(store().release(key, owner, lost));
		long token = acquireAnew(key, owner, Duration.ofSeconds(30));
		for (long other : List.of(lost, token + 1, token / 10, 10 * token)) {
			assertThat(await(store().renew(key, owner, other, LONG))).as("token " + other).isFalse();
		}
		isKeptForAtMost(key, Duration.ofSeconds(30));
		assertThat(await(store().renew(key, owner, token, LONG))).isTrue();
		isKeptForMoreThan(key, Duration.ofSeconds(31));
		await(store().release(key, owner, token));
	}

	@Test
	void releaseOfAnotherGrantToTheOwnerIsRejected() {
		LockKey key = newKey();
		String owner = newOwner();
		long lost = acquire(key, owner, LONG);
		await(store().release(key, owner, lost));
		long token = acquireAnew(key, owner, LONG);
		for (long other : List.of(lost, token + 1, token / 10, 10 * token)) {
			assertThat(await(store().release(key, owner, other))).as("token " + other).isFalse();
		}
		assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Denied.class);
		assertThat(await(store().release(key, owner, token))).isTrue();
		assertThat(storeView().holds(key)).isFalse();
	}

	private long acquireAnew(LockKey key, String owner, Duration lease) {
		AcquireCommand command = new AcquireCommand(key, owner, "instance-1", lease, false, 5, 1);
		return ((Acquired) await(store().acquire(command))).token();
	}

	@Test
	void renewalNeverShortensALease() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, LONG);
		for (Duration shorter : List.of(shortLease(), Duration.ofNanos(1))) {
			assertThat(await(store().renew(key, owner, LockStore.ANY_GRANT, shorter))).as("%s", shorter).isTrue();
		}
		isKeptForMoreThan(key, LONG.dividedBy(2));
		await(store().release(key, owner));
	}

	@Test
	void shortenedLeaseEndsAfterItsRestAndNoEarlier() {
		LockKey key = newKey();
		String owner = newOwner();
		long token = acquire(key, owner, LONG.multipliedBy(10));
		assertThat(await(store().shorten(key, newOwner(), shortLease()))).as("by another owner").isFalse();
		assertThat(await(store().shorten(key, owner, LONG.multipliedBy(20)))).isTrue();
		isKeptForMoreThan(key, LONG);
		isKeptForAtMost(key, LONG.multipliedBy(10));
		long start = System.nanoTime();
		assertThat(await(store().shorten(key, owner, shortLease()))).isTrue();
		AcquireCommand next = new AcquireCommand(key, newOwner(), "instance-2", LONG, false);
		AcquireResult result = eventually("the end of the lease").until(() -> await(otherInstance().acquire(next)),
				Acquired.class::isInstance);
		shortLeaseMayHaveEnded(start);
		assertThat(((Acquired) result).token()).isGreaterThan(token);
		await(otherInstance().release(key, next.owner()));
	}

	@Test
	void freeLockIsNeitherRenewedNorReleased() {
		LockKey key = newKey();
		assertThat(await(store().renew(key, newOwner(), LockStore.ANY_GRANT, LONG))).isFalse();
		assertThat(await(store().release(key, newOwner()))).isFalse();
		assertThat(storeView().holds(key)).isFalse();
	}

	@Test
	void storeKeepsALockForTheLeaseThatWasAskedFor() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, Duration.ofSeconds(30));
		assertThat(storeView().remaining(key).orElseThrow()).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(30));
		assertThat(await(store().renew(key, owner, LockStore.ANY_GRANT, LONG))).isTrue();
		assertThat(storeView().remaining(key).orElseThrow()).isBetween(Duration.ofSeconds(31), LONG);
		await(store().release(key, owner));
	}

	@Test
	public void leaseLastsAlthoughItsInstanceHasGone() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, LONG);
		store().close();
		AcquireCommand other = new AcquireCommand(key, newOwner(), "instance-2", LONG, false);
		assertThat(await(otherInstance().acquire(other))).isInstanceOf(Denied.class);
		assertThat(storeView().remaining(key).orElseThrow()).isGreaterThan(LONG.dividedBy(2));
		await(otherInstance().release(key, owner));
	}

	@Test
	void storeEndsALeaseThatIsNotRenewed() {
		LockKey key = newKey();
		String first = newOwner();
		String second = newOwner();
		long start = System.nanoTime();
		long token = acquire(key, first, shortLease());
		AcquireResult result = eventually("the lease ends by the store's clock").until(() -> attempt(key, second, LONG),
				Acquired.class::isInstance);
		shortLeaseMayHaveEnded(start);
		assertThat(((Acquired) result).token()).isGreaterThan(token);
		assertThat(await(store().renew(key, first, LockStore.ANY_GRANT, LONG))).isFalse();
		assertThat(await(store().release(key, first))).isFalse();
		assertThat(storeView().holds(key)).as("the second holder's lock").isTrue();
		await(store().release(key, second));
	}

	@Test
	void renewedLeaseOutlivesItsFirstEnd() {
		LockKey key = newKey();
		String owner = newOwner();
		AtomicLong start = new AtomicLong(System.nanoTime());
		AtomicLong renewedAt = new AtomicLong(start.get());
		acquire(key, owner, shortLease());
		Awaitility.await("three times the lease, renewed all along")
			.pollInterval(shortLease().dividedBy(5))
			.atMost(awaitTimeout())
			.until(() -> {
				long now = System.nanoTime();
				if (!await(store().renew(key, owner, LockStore.ANY_GRANT, shortLease()))) {
					// This run was too slow, so the test starts over.
					shortLeaseMayHaveEnded(renewedAt.get());
					now = System.nanoTime();
					start.set(now);
					acquire(key, owner, shortLease());
				}
				renewedAt.set(now);
				return now - start.get() > shortLease().multipliedBy(3).toNanos();
			});
		if (!await(store().release(key, owner))) {
			shortLeaseMayHaveEnded(renewedAt.get());
		}
	}

	@Test
	void tokensRiseFromGrantToGrant() {
		LockKey key = newKey();
		List<Long> tokens = new ArrayList<>();
		for (int i = 0; i < 50; i++) {
			LockStore instance = (i % 2 == 0) ? store() : otherInstance();
			AcquireCommand command = new AcquireCommand(key, newOwner(), "instance", LONG, false);
			tokens.add(((Acquired) await(instance.acquire(command))).token());
			assertThat(await(instance.release(key, command.owner()))).isTrue();
		}
		assertThat(tokens).isSorted().doesNotHaveDuplicates().allSatisfy((token) -> assertThat(token).isPositive());
	}

	@Test
	void grantComesWithAtMostTheTokensThatWereAskedFor() {
		LockKey key = newKey();
		AcquireCommand command = new AcquireCommand(key, newOwner(), "instance-1", LONG, false, 33, 1);
		Acquired grant = (Acquired) await(store().acquire(command));
		assertThat(grant.lastToken() - grant.token()).isBetween(0L, 32L);
		assertThat(await(store().acquire(command))).as("repeated").isEqualTo(grant);
		await(store().release(key, command.owner()));
		Acquired next = (Acquired) await(
				otherInstance().acquire(new AcquireCommand(key, newOwner(), "instance-2", LONG, false)));
		assertThat(next.token()).isGreaterThan(grant.lastToken()).isEqualTo(next.lastToken());
	}

	@Test
	void releaseLeavesNothingBehind() {
		Map<LockKey, String> owners = new HashMap<>();
		IntStream.range(0, 300).forEach((i) -> owners.put(newKey(), newOwner()));
		owners.forEach((key, owner) -> acquire(key, owner, LONG));
		assertThat(storeView().entries()).hasSizeGreaterThanOrEqualTo(owners.size());
		owners.forEach((key, owner) -> assertThat(await(store().release(key, owner))).isTrue());
		assertThat(storeView().entries()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "A", " a", "ä", "a\u0308", "\uD83D\uDD12", "日本語", "a/b", "a*b?[c]", "a\\b", "'\"`;--",
			"a:b", "{a}", "a\r\nb", "%25", "token", "lock:x" })
	void oddKeysAreLocksOfTheirOwn(String part) {
		LockKey key = LockKey.of("tck", part);
		String owner = newOwner();
		acquire(key, owner, LONG);
		assertThat(storeView().holds(key)).isTrue();
		assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Denied.class);
		for (LockKey other : List.of(LockKey.of("tck", part + " "), LockKey.of("tck", part, "x"), LockKey.of(part))) {
			String another = newOwner();
			assertThat(attempt(other, another, LONG)).as(other.value()).isInstanceOf(Acquired.class);
			assertThat(await(store().release(other, another))).isTrue();
		}
		assertThat(await(store().release(key, owner))).isTrue();
	}

	@Test
	void applicationsWithOtherPrefixesDoNotExcludeEachOther() {
		LockKey key = newKey();
		String owner = newOwner();
		List<LockStore> applications = List.of(store(), new PrefixedLockStore(store(), "billing"),
				new PrefixedLockStore(store(), "shipping"));
		for (LockStore application : applications) {
			// An owner has only one lock.
			AcquireCommand command = new AcquireCommand(key, owner + applications.indexOf(application), "instance",
					LONG, false);
			assertThat(await(application.acquire(command))).isInstanceOf(Acquired.class);
		}
		LockStore same = new PrefixedLockStore(otherInstance(), "shipping");
		assertThat(await(same.acquire(new AcquireCommand(key, newOwner(), "instance", LONG, false))))
			.isInstanceOf(Denied.class);
		if (same.traits().has(StoreFeature.ADMINISTRATION)) {
			assertThat(await(same.list(null, 10))).extracting(StoredLock::key).containsExactly(key);
		}
		for (LockStore application : applications) {
			assertThat(await(application.release(key, owner + applications.indexOf(application)))).isTrue();
		}
	}

	@Test
	void longestKeysThatDifferInTheLastByteAreDifferentLocks() {
		LockKey one = LockKey.of("k".repeat(LockKey.MAX_BYTES - 1) + "1");
		LockKey two = LockKey.of("k".repeat(LockKey.MAX_BYTES - 1) + "2");
		String owner = newOwner();
		String other = newOwner();
		acquire(one, owner, LONG);
		acquire(two, other, LONG);
		assertThat(await(store().release(one, owner))).isTrue();
		assertThat(attempt(two, newOwner(), LONG)).isInstanceOf(Denied.class);
		assertThat(await(store().release(two, other))).isTrue();
	}

	/**
	 * Returns whether one of several simultaneous attempts always acquires an available
	 * lock. In a lock store that decides by voting, it is possible that none of them gets
	 * enough votes.
	 * @return {@code true} if one attempt always succeeds
	 */
	protected boolean grantsAlwaysToOne() {
		return true;
	}

	@Test
	void exactlyOneOfManyConcurrentOwnersWins() throws InterruptedException {
		int threads = 16;
		ExecutorService executor = Executors.newFixedThreadPool(threads);
		try {
			Set<Long> tokens = new HashSet<>();
			LockKey key = newKey();
			for (int round = 0; round < 20; round++) {
				Map<String, LockStore> winners = new ConcurrentHashMap<>();
				ConcurrentLinkedQueue<Long> granted = new ConcurrentLinkedQueue<>();
				CountDownLatch start = new CountDownLatch(1);
				CountDownLatch done = new CountDownLatch(threads);
				for (int i = 0; i < threads; i++) {
					AcquireCommand command = new AcquireCommand(key, newOwner(), "instance", LONG, false);
					LockStore target = (i % 2 == 0) ? store() : otherInstance();
					executor.execute(() -> {
						try {
							start.await();
							if (await(target.acquire(command)) instanceof Acquired acquired) {
								winners.put(command.owner(), target);
								granted.add(acquired.token());
							}
						}
						catch (InterruptedException ex) {
							Thread.currentThread().interrupt();
						}
						finally {
							done.countDown();
						}
					});
				}
				start.countDown();
				assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
				assertThat(winners).hasSizeBetween(grantsAlwaysToOne() ? 1 : 0, 1);
				granted.forEach((token) -> assertThat(tokens.add(token)).as("a new token").isTrue());
				winners.forEach((owner, instance) -> assertThat(await(instance.release(key, owner))).isTrue());
			}
			String next = newOwner();
			eventually("the lock is free").until(() -> attempt(key, next, LONG) instanceof Acquired);
			await(store().release(key, next));
		}
		finally {
			executor.shutdownNow();
		}
	}

}
