package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.LockBackend.Exchange;
import dev.distributedlock.store.StoreFeature;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of a store that grants a lock to several owners at a time: readers and holders of
 * permits. Where the limit does not matter, readers represent the holders if the store
 * cannot count permits.
 */
public interface SharedGrantsContract extends BackendSubject {

	/** The limit of an exclusive owner. */
	int ALONE = 1;

	@Test
	default void readersHoldTogetherAndExcludeTheWriter() {
		LockKey key = newKey();
		AcquireCommand one = tries(key, LockRequest.SHARED);
		AcquireCommand two = tries(key, LockRequest.SHARED);
		AcquireCommand writer = tries(key, ALONE);
		long first = granted(backend(), one).token();
		assertThat(granted(otherInstance(), two).token()).isGreaterThan(first);
		denied(backend(), writer);
		assertThat(await(backend().release(key, one.owner()))).isTrue();
		denied(otherInstance(), writer);
		assertThat(await(otherInstance().release(key, two.owner()))).isTrue();
		assertThat(store().entries()).isEmpty();
		granted(backend(), writer);
		denied(otherInstance(), tries(key, LockRequest.SHARED));
		assertThat(await(backend().release(key, writer.owner()))).isTrue();
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void readerShortensOnlyItsOwnLease() {
		LockKey key = newKey();
		AcquireCommand done = tries(key, LockRequest.SHARED);
		AcquireCommand reading = tries(key, LockRequest.SHARED);
		AcquireCommand writer = tries(key, ALONE);
		granted(backend(), done);
		granted(otherInstance(), reading);
		assertThat(await(backend().shorten(key, done.owner(), shortLease()))).isTrue();
		eventually("the end of the lease").until(() -> !await(backend().shorten(key, done.owner(), LONG)));
		denied(backend(), writer);
		assertThat(await(otherInstance().release(key, reading.owner()))).isTrue();
		eventually("the writer").until(() -> await(backend().acquire(writer)) instanceof Acquired);
		await(backend().release(key, writer.owner()));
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
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void smallestNumberOfThoseWhoHoldCounts() {
		LockKey key = newKey();
		AcquireCommand reader = tries(key, LockRequest.SHARED);
		AcquireCommand ofTwo = tries(key, 2);
		granted(backend(), reader);
		granted(backend(), ofTwo);
		denied(backend(), tries(key, LockRequest.SHARED));
		denied(backend(), tries(key, 2));
		await(backend().release(key, reader.owner()));
		AcquireCommand other = tries(key, 5);
		granted(backend(), other);
		denied(backend(), tries(key, 5));
		await(backend().release(key, ofTwo.owner()));
		await(backend().release(key, other.owner()));
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void repeatedAttemptOfOneHolderReturnsItsGrant() {
		LockKey key = newKey();
		AcquireCommand one = tries(key, among(2));
		AcquireCommand two = tries(key, among(2));
		Acquired first = granted(backend(), one);
		Acquired second = granted(backend(), two);
		assertThat(granted(backend(), one).token()).isEqualTo(first.token());
		assertThat(granted(backend(), two).token()).isEqualTo(second.token());
		denied(backend(), tries(key, beyond(2)));
		await(backend().release(key, one.owner()));
		assertThat(await(backend().release(key, one.owner()))).as("released already").isFalse();
		await(backend().release(key, two.owner()));
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void leaseOfOneHolderEndsByItself() {
		LockKey key = newKey();
		AcquireCommand dies = command(key, LockRequest.SHARED, shortLease(), false);
		AcquireCommand lives = command(key, LockRequest.SHARED, shortLease(), false);
		AcquireCommand writer = tries(key, ALONE);
		granted(backend(), dies);
		// The answers of several servers may differ at the moment when a lease ends.
		Awaitility.await("a renewal in time")
			.atMost(patience())
			.ignoreExceptionsInstanceOf(LockBackendException.class)
			.until(() -> {
				long askedAt = System.nanoTime();
				granted(backend(), lives);
				boolean renewed = await(backend().renew(key, lives.owner(), LockBackend.ANY_GRANT, LONG));
				if (!renewed) {
					shortLeaseMayHaveEnded(askedAt);
				}
				return renewed;
			});
		Awaitility.await("the end of the lease")
			.atMost(patience())
			.ignoreExceptionsInstanceOf(LockBackendException.class)
			.until(() -> !await(backend().renew(key, dies.owner(), LockBackend.ANY_GRANT, Duration.ofMillis(1))));
		assertThat(await(backend().release(key, dies.owner()))).as("over").isFalse();
		denied(backend(), writer);
		assertThat(await(backend().renew(key, lives.owner(), LockBackend.ANY_GRANT, LONG))).as("not touched").isTrue();
		assertThat(await(backend().release(key, lives.owner()))).isTrue();
		granted(backend(), writer);
		await(backend().release(key, writer.owner()));
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void permitOfOneThatDiesIsFreeWhenItsLeaseEnds() {
		LockKey key = newKey();
		AcquireCommand lives = tries(key, 2);
		granted(backend(), lives);
		long askedAt = System.nanoTime();
		granted(backend(), command(key, 2, shortLease(), false));
		AcquireCommand next = tries(key, 2);
		eventually("the end of the lease").until(() -> await(otherInstance().acquire(next)) instanceof Acquired);
		shortLeaseMayHaveEnded(askedAt);
		denied(backend(), tries(key, 2));
		await(backend().release(key, lives.owner()));
		await(otherInstance().release(key, next.owner()));
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void renewalOfAHolderNeverShortensItsLease() {
		LockKey key = newKey();
		AcquireCommand holder = tries(key, among(2));
		granted(backend(), holder);
		assertThat(await(backend().renew(key, holder.owner(), LockBackend.ANY_GRANT, shortLease()))).isTrue();
		isKeptForMoreThan(key, LONG.dividedBy(2));
		await(backend().release(key, holder.owner()));
	}

	@Test
	default void everyStrangerIsRefused() {
		LockKey key = newKey();
		AcquireCommand holder = tries(key, LockRequest.SHARED);
		granted(backend(), holder);
		assertThat(await(backend().renew(key, newOwner(), LockBackend.ANY_GRANT, LONG))).isFalse();
		assertThat(await(backend().release(key, newOwner()))).isFalse();
		denied(backend(), tries(key, ALONE));
		assertThat(await(backend().release(key, holder.owner()))).isTrue();
	}

	@Test
	default void anotherGrantToAHolderIsNotTouched() {
		LockKey key = newKey();
		AcquireCommand one = command(key, among(2), Duration.ofSeconds(30), false);
		AcquireCommand two = command(key, among(2), Duration.ofSeconds(30), false);
		long token = granted(backend(), one).token();
		long second = granted(backend(), two).token();
		AcquireCommand next = tries(key, beyond(2));
		for (long other : List.of(token - 1, token / 10, second)) {
			assertThat(await(backend().renew(key, one.owner(), other, LONG))).isFalse();
			assertThat(await(backend().release(key, one.owner(), other))).isFalse();
			Exchange refused = await(backend().exchange(one.owner(), other, next));
			assertThat(refused.released()).isFalse();
			assertThat(refused.next()).isInstanceOf(Denied.class);
		}
		isKeptForAtMost(key, Duration.ofSeconds(30));
		assertThat(await(backend().renew(key, one.owner(), token, LONG))).isTrue();
		assertThat(store().holds(key)).isTrue();
		assertThat(await(backend().release(key, one.owner(), token))).isTrue();
		Exchange exchange = await(backend().exchange(two.owner(), second, next));
		assertThat(exchange.released()).isTrue();
		assertThat(exchange.next()).isInstanceOf(Acquired.class);
		await(backend().release(key, next.owner()));
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void denialAndLookupTellHowManyHold() {
		LockKey key = newKey();
		List<AcquireCommand> holders = List.of(tries(key, among(3)), tries(key, among(3)), tries(key, among(3)));
		List<Long> tokens = holders.stream().map((command) -> granted(backend(), command).token()).toList();
		Denied denied = denied(otherInstance(), tries(key, beyond(3)));
		LockHolder told = Objects.requireNonNull(denied.holder());
		assertThat(told.others()).isEqualTo(2);
		assertThat(told.instance()).isEqualTo("instance-1");
		assertThat(tokens).contains(told.token());
		assertThat(denied.lastToken()).isGreaterThanOrEqualTo(tokens.get(2));
		LockHolder found = await(otherInstance().holder(key)).orElseThrow();
		assertThat(found.others()).isEqualTo(2);
		assertThat(tokens).contains(found.token());
		holders.forEach((command) -> await(backend().release(key, command.owner())));
		assertThat(await(otherInstance().holder(key))).isEmpty();
	}

	@Test
	default void exchangeReleasesOneOfThoseWhoHold() {
		LockKey key = newKey();
		AcquireCommand one = tries(key, among(2));
		AcquireCommand two = tries(key, among(2));
		granted(backend(), one);
		granted(backend(), two);
		AcquireCommand next = tries(key, among(2));
		Exchange exchange = await(backend().exchange(one.owner(), LockBackend.ANY_GRANT, next));
		assertThat(exchange.released()).isTrue();
		assertThat(exchange.next()).isInstanceOf(Acquired.class);
		assertThat(await(backend().release(key, one.owner()))).as("released already").isFalse();
		AcquireCommand writer = tries(key, ALONE);
		Exchange refused = await(backend().exchange(next.owner(), LockBackend.ANY_GRANT, writer));
		assertThat(refused.released()).isTrue();
		assertThat(refused.next()).isInstanceOf(Denied.class);
		Exchange last = await(backend().exchange(two.owner(), LockBackend.ANY_GRANT, writer));
		assertThat(last.next()).isInstanceOf(Acquired.class);
		await(backend().release(key, writer.owner()));
		assertThat(store().entries()).isEmpty();
	}

	private LockBackend instance(int number) {
		return (number % 2 == 0) ? backend() : otherInstance();
	}

	/**
	 * Returns the limit of each of some owners that can hold a lock together.
	 * @param holders how many there are
	 * @return the limit
	 */
	private int among(int holders) {
		return countsPermits() ? holders : LockRequest.SHARED;
	}

	/**
	 * Returns the limit of an owner that is refused by those that hold a lock together.
	 * @param holders how many there are
	 * @return the limit
	 */
	private int beyond(int holders) {
		return countsPermits() ? holders : ALONE;
	}

	private boolean countsPermits() {
		return backend().traits().has(StoreFeature.PERMITS);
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
	 * Returns an attempt. Skips the test if it needs permits that the store cannot count.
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
	 * @param backend the instance
	 * @param command the attempt
	 * @return the grant
	 */
	default Acquired granted(LockBackend backend, AcquireCommand command) {
		AcquireResult result = await(backend.acquire(command));
		assertThat(result).isInstanceOf(Acquired.class);
		return (Acquired) result;
	}

	/**
	 * Makes an attempt that must be denied.
	 * @param backend the instance
	 * @param command the attempt
	 * @return the denial
	 */
	default Denied denied(LockBackend backend, AcquireCommand command) {
		AcquireResult result = await(backend.acquire(command));
		assertThat(result).isInstanceOf(Denied.class);
		return (Denied) result;
	}

}
