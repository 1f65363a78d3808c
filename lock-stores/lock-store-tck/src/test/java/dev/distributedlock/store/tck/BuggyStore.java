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
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * A store that breaks the contract in one way, or in none. It is there to see the
 * contract fail.
 */
final class BuggyStore implements LockStore {

	private static final Duration LEASE_FOR_ALL = Duration.ofSeconds(1);

	private final Store store;

	private final Bug bug;

	private final List<StoreListener> listeners = new CopyOnWriteArrayList<>();

	private final Set<String> asked = new HashSet<>();

	private @Nullable LockHolder lastHolder;

	BuggyStore(Store store, Bug bug) {
		this.store = store;
		this.bug = bug;
	}

	@Override
	public String name() {
		return "buggy";
	}

	@Override
	public StoreTraits traits() {
		return StoreTraits.of(StoreFeature.QUEUE, StoreFeature.REVOCATION, StoreFeature.HOLDER,
				StoreFeature.ADMINISTRATION, StoreFeature.PROBE);
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		if (this.bug == Bug.CHECK_THEN_ACT && !this.store.entries().contains(name(command.key()))) {
			LockSupport.parkNanos(1_000_000);
			synchronized (this.store) {
				this.store.locks.remove(name(command.key()));
			}
		}
		synchronized (this.store) {
			String name = name(command.key());
			this.asked.add(name);
			Entry held = live(name);
			if (held != null && held.owner().equals(command.owner()) && this.bug != Bug.OWNER_DENIED_ON_REPEAT) {
				Entry again = (this.bug != Bug.NEW_TOKEN_ON_REPEAT) ? held.until(end(command.lease()))
						: grant(name, command);
				this.store.locks.put(name, again);
				return CompletableFuture.completedStage(acquired(again, command));
			}
			List<Place> queue = this.store.queues.computeIfAbsent(name, (key) -> new ArrayList<>());
			if (held == null && this.bug != Bug.QUEUE_OVERTAKEN && !queue.isEmpty() && !queue.get(0).isFor(command)) {
				enlist(queue, command);
				grantFirst(command.key());
				held = live(name);
			}
			if (held != null) {
				enlist(queue, command);
				return CompletableFuture.completedStage(
						new AcquireResult.Denied((this.bug != Bug.HOLDER_UNKNOWN_ON_DENIAL) ? held.holder() : null));
			}
			queue.removeIf((place) -> place.isFor(command));
			Entry granted = grant(name, command);
			this.store.locks.put(name, granted);
			return CompletableFuture.completedStage(acquired(granted, command));
		}
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		synchronized (this.store) {
			Entry held = live(name(key));
			if (held == null || !held.is(owner, ANY_GRANT)) {
				return CompletableFuture.completedStage(false);
			}
			if (held.remaining().compareTo(rest) > 0) {
				this.store.locks.put(name(key),
						held.until(end((this.bug == Bug.SHORTENING_FREES) ? Duration.ZERO : rest)));
			}
			return CompletableFuture.completedStage(true);
		}
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		synchronized (this.store) {
			if (this.store.gone) {
				return failed();
			}
			Entry held = live(name(key));
			boolean byOwner = this.bug == Bug.RENEW_BY_OWNER_ONLY;
			if (held == null
					|| (!held.is(owner, byOwner ? ANY_GRANT : token) && this.bug != Bug.RENEW_WITHOUT_OWNER_CHECK)) {
				return CompletableFuture.completedStage(false);
			}
			if (this.bug == Bug.RENEW_SHRINKS || held.remaining().compareTo(lease) < 0) {
				this.store.locks.put(name(key), held.until(end(lease)));
			}
			return CompletableFuture.completedStage(true);
		}
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		List<CompletionStage<Boolean>> answers = new ArrayList<>();
		for (RenewCommand command : commands) {
			answers.add((this.bug == Bug.BATCH_FORGETS_THE_REST && answers.size() >= 1000)
					? CompletableFuture.completedStage(true)
					: renew(command.key(), command.owner(),
							(this.bug == Bug.BATCH_BY_OWNER_ONLY) ? ANY_GRANT : command.token(),
							(this.bug == Bug.BATCH_WITH_ONE_LEASE_FOR_ALL) ? LEASE_FOR_ALL : command.lease()));
		}
		if (this.bug == Bug.BATCH_ANSWERS_OUT_OF_ORDER) {
			Collections.reverse(answers);
		}
		return answers;
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		synchronized (this.store) {
			if (this.store.gone) {
				return failed();
			}
			Entry held = live(name(key));
			boolean byOwner = this.bug == Bug.RELEASE_BY_OWNER_ONLY;
			if (held == null
					|| (!held.is(owner, byOwner ? ANY_GRANT : token) && this.bug != Bug.RELEASE_WITHOUT_OWNER_CHECK)) {
				if (this.bug != Bug.WAITER_CANNOT_LEAVE) {
					this.store.queues.getOrDefault(name(key), new ArrayList<>())
						.removeIf((place) -> place.command().owner().equals(owner));
				}
				return CompletableFuture.completedStage(false);
			}
			this.lastHolder = held.holder();
			this.store.locks.remove(name(key));
			if (this.bug == Bug.RELEASE_LEAVES_AN_ENTRY) {
				this.store.litter.add(name(key));
			}
			if (this.bug == Bug.MESSAGES_FOR_NOTHING) {
				this.store.messages++;
			}
			grantFirst(key);
			return CompletableFuture.completedStage(true);
		}
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		synchronized (this.store) {
			if (this.bug == Bug.EXCHANGE_SKIPS_THE_QUEUE) {
				this.store.queues.remove(name(next.key()));
			}
			Entry held = live(name(next.key()));
			boolean byOwner = this.bug == Bug.EXCHANGE_BY_OWNER_ONLY;
			boolean released = held != null && held.is(previous, byOwner ? ANY_GRANT : token);
			if (released && this.bug != Bug.EXCHANGE_KEEPS_THE_LOCK) {
				this.store.locks.remove(name(next.key()));
			}
			boolean claimed = released || this.bug == Bug.EXCHANGE_ALWAYS_SUCCEEDS;
			return acquire(next).thenApply((result) -> new Exchange(claimed, result));
		}
	}

	private void enlist(List<Place> queue, AcquireCommand command) {
		if (this.bug == Bug.PLACE_IS_LOST_ON_REPEAT) {
			queue.removeIf((place) -> place.isFor(command));
		}
		if (command.waiting() && queue.stream().noneMatch((place) -> place.isFor(command))) {
			queue.add(new Place(this, command));
		}
	}

	private void grantFirst(LockKey key) {
		List<Place> queue = this.store.queues.getOrDefault(name(key), new ArrayList<>());
		if (queue.isEmpty() || this.bug == Bug.NO_GRANTS) {
			return;
		}
		Place first = queue.remove((this.bug == Bug.LAST_COMES_FIRST) ? queue.size() - 1 : 0);
		Duration lease = (this.bug == Bug.GRANT_NEEDS_NO_CLAIM) ? first.command().lease() : Duration.ofSeconds(9);
		Entry granted = grant(name(key), first.command()).until(end(lease));
		this.store.locks.put(name(key), granted);
		this.store.messages++;
		StoreListener.Grant grant = new StoreListener.Grant(key, first.command().owner(),
				acquired(granted, first.command()), lease);
		first.instance().listeners.forEach((listener) -> listener.granted(grant));
	}

	@Override
	public void close() {
		if (this.bug == Bug.CLOSING_FREES) {
			synchronized (this.store) {
				this.store.locks.clear();
			}
		}
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		this.listeners.add(listener);
		this.store.listeners.add(listener);
		if (this.bug != Bug.NEVER_RESUMES) {
			listener.resumed();
		}
		return () -> {
			if (this.bug != Bug.CLOSED_LISTENERS_ARE_TOLD) {
				this.listeners.remove(listener);
				this.store.listeners.remove(listener);
			}
		};
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		synchronized (this.store) {
			Entry held = live(name(key));
			LockHolder holder = (held != null) ? held.holder() : null;
			LockHolder last = this.lastHolder;
			if (holder == null && this.bug == Bug.HOLDER_OUTLIVES_THE_LOCK) {
				holder = new LockHolder("ghost", (last != null) ? last.token() : 1, Duration.ZERO, Duration.ZERO);
			}
			return CompletableFuture.completedStage(Optional.ofNullable(holder));
		}
	}

	@Override
	public CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		synchronized (this.store) {
			return CompletableFuture.completedStage(List.copyOf(this.store.locks.keySet())
				.stream()
				.filter((name) -> within == null || ((this.bug == Bug.LISTS_SIMILAR_NAMES)
						? name.startsWith(within.value()) : LockKey.parse(name).isWithin(within)))
				.filter((name) -> this.bug != Bug.LISTS_ITS_OWN_LOCKS || this.asked.contains(name))
				.flatMap((name) -> Stream.ofNullable(live(name)).map((held) -> stored(name, held)))
				.limit(limit)
				.toList());
		}
	}

	private StoredLock stored(String name, Entry held) {
		List<String> waiters = new ArrayList<>();
		if (this.bug != Bug.LISTS_NO_WAITERS) {
			this.store.queues.getOrDefault(name, List.of()).forEach((place) -> waiters.add(place.command().instance()));
		}
		return new StoredLock(LockKey.parse(name), List.of(held.holder()), waiters);
	}

	@Override
	public CompletionStage<Boolean> revoke(LockKey key, long token) {
		synchronized (this.store) {
			Entry held = live(name(key));
			int tokens = (held != null && this.bug != Bug.REVOKES_BY_FIRST_TOKEN) ? held.tokens() : 1;
			if (held == null || token < held.token() || token >= held.token() + tokens) {
				return CompletableFuture.completedStage(false);
			}
			if (this.bug != Bug.REVOKES_NOTHING) {
				this.store.locks.remove(name(key));
				if (this.bug != Bug.REVOKES_SILENTLY) {
					this.store.listeners.forEach((listener) -> listener.revoked(key, held.owner()));
				}
				grantFirst(key);
			}
			return CompletableFuture.completedStage(true);
		}
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return (this.store.gone && this.bug != Bug.PROBE_ALWAYS_SUCCEEDS) ? failed()
				: CompletableFuture.completedStage(Map.of());
	}

	/**
	 * Return the name of a lock in the store.
	 * @param key the lock
	 * @return the name
	 */
	String name(LockKey key) {
		if (this.bug == Bug.KEYS_FOLD_CASE) {
			return key.value().toLowerCase(Locale.ROOT).strip();
		}
		return (this.bug == Bug.KEYS_ARE_CUT) ? key.value().substring(0, Math.min(255, key.value().length()))
				: key.value();
	}

	private @Nullable Entry live(String name) {
		Entry entry = this.store.locks.get(name);
		if (entry == null || !entry.isExpired()) {
			return entry;
		}
		if (this.bug == Bug.NO_EXPIRY) {
			return entry;
		}
		this.store.locks.remove(name);
		if (this.bug == Bug.TOKEN_RESET_BY_EXPIRY) {
			this.store.tokens.remove(name);
		}
		return null;
	}

	private AcquireResult.Acquired acquired(Entry entry, AcquireCommand command) {
		int tokens = (this.bug != Bug.TOO_MANY_TOKENS) ? command.tokens() : command.tokens() + 1;
		return new AcquireResult.Acquired(entry.token(), entry.token() + tokens - 1,
				!this.store.queues.getOrDefault(name(command.key()), List.of()).isEmpty());
	}

	private Entry grant(String name, AcquireCommand command) {
		long token;
		if (this.bug == Bug.TOKEN_REUSED) {
			token = 1;
		}
		else if (this.bug == Bug.TOKEN_RESET_BY_EXPIRY) {
			token = this.store.tokens.merge(name, 1L, Long::sum);
		}
		else {
			token = ++this.store.lastToken;
		}
		if (this.bug != Bug.TOKENS_NOT_RESERVED) {
			this.store.lastToken += command.tokens() - 1;
		}
		return new Entry(command.owner(), command.instance(), token, command.tokens(), System.nanoTime(),
				end(command.lease()));
	}

	private long end(Duration lease) {
		boolean cut = this.bug == Bug.LEASES_ARE_CUT && lease.toSeconds() > 3;
		return System.nanoTime() + (cut ? Duration.ofSeconds(3) : lease).toNanos();
	}

	private <T> CompletionStage<T> failed() {
		return CompletableFuture.failedStage((this.bug != Bug.FOREIGN_EXCEPTIONS)
				? new LockStoreException("The store is gone", null, true) : new IllegalStateException("gone"));
	}

	/** A way to break the contract. */
	enum Bug {

		NONE(""),

		/** Release frees the lock of whoever holds it. */
		RELEASE_WITHOUT_OWNER_CHECK("onlyTheOwnerReleases"),

		/** Renewal prolongs the lock of whoever holds it. */
		RENEW_WITHOUT_OWNER_CHECK("onlyTheOwnerRenews"),

		/** Release frees the lock of its owner by whichever grant. */
		RELEASE_BY_OWNER_ONLY("releaseOfAnotherGrantToTheOwnerIsRejected"),

		/** Renewal prolongs the lock of its owner by whichever grant. */
		RENEW_BY_OWNER_ONLY("renewalOfAnotherGrantToTheOwnerIsRejected"),

		/** Renewal sets the lease, shorter or not. */
		RENEW_SHRINKS("renewalNeverShortensALease"),

		/** Locks never expire. */
		NO_EXPIRY("storeEndsALeaseThatIsNotRenewed"),

		/** Every grant has the same token. */
		TOKEN_REUSED("tokensRiseFromGrantToGrant"),

		/** Counters start again with every grant after an expiry. */
		TOKEN_RESET_BY_EXPIRY("storeEndsALeaseThatIsNotRenewed"),

		/** A grant comes with more tokens than were asked for. */
		TOO_MANY_TOKENS("grantComesWithAtMostTheTokensThatWereAskedFor"),

		/** The tokens of a grant are given out again. */
		TOKENS_NOT_RESERVED("grantComesWithAtMostTheTokensThatWereAskedFor"),

		/** A second acquire of the owner is denied. */
		OWNER_DENIED_ON_REPEAT("repeatedAcquireOfTheOwnerReturnsTheSameGrantWithAFreshLease"),

		/** A second acquire of the owner makes a new token. */
		NEW_TOKEN_ON_REPEAT("repeatedAcquireOfTheOwnerReturnsTheSameGrantWithAFreshLease"),

		/** Between the look and the grant others may come in. */
		CHECK_THEN_ACT("exactlyOneOfManyConcurrentOwnersWins"),

		/** Keys are compared without case. */
		KEYS_FOLD_CASE("oddKeysAreLocksOfTheirOwn"),

		/** Keys are cut. */
		KEYS_ARE_CUT("longestKeysThatDifferInTheLastByteAreDifferentLocks"),

		/** Release forgets an entry. */
		RELEASE_LEAVES_AN_ENTRY("releaseLeavesNothingBehind"),

		/** A denied attempt does not tell the holder. */
		HOLDER_UNKNOWN_ON_DENIAL("deniedAttemptReportsTheHolder"),

		/** Lookup answers after the release as well. */
		HOLDER_OUTLIVES_THE_LOCK("freeLockHasNoHolder"),

		/** A message is sent for every release. */
		MESSAGES_FOR_NOTHING("nothingIsSentForALockThatNobodyWaitsFor"),

		/** Who waits is not granted the lock. */
		NO_GRANTS("releaseGrantsToTheWaiterAndNotifiesIt"),

		/** The queue is a stack. */
		LAST_COMES_FIRST("grantsComeInTheOrderOfTheFirstAttempts"),

		/** Who asks again stands at the end. */
		PLACE_IS_LOST_ON_REPEAT("grantsComeInTheOrderOfTheFirstAttempts"),

		/** Who asks at the right moment need not wait. */
		QUEUE_OVERTAKEN("nobodyOvertakesTheQueueWhenALeaseHasEnded"),

		/** A grantee that has died holds up all others for its lease. */
		GRANT_NEEDS_NO_CLAIM("granteeThatHasDiedDoesNotHoldUpTheOthersForItsLease"),

		/** Who gives up is granted the lock all the same. */
		WAITER_CANNOT_LEAVE("waiterThatReleasesLeavesTheQueue"),

		/** An exchange passes the others by. */
		EXCHANGE_SKIPS_THE_QUEUE("exchangeLetsWaitersGoFirst"),

		/** An exchange does not release. */
		EXCHANGE_KEEPS_THE_LOCK("exchangeWithoutWaitersGrantsAtOnce"),

		/** An exchange does not tell that the lock was lost. */
		EXCHANGE_ALWAYS_SUCCEEDS("exchangeOfALockThatIsNotHeldSaysSo"),

		/** An exchange releases the lock of its owner by whichever grant. */
		EXCHANGE_BY_OWNER_ONLY("exchangeOfAnotherGrantToTheOwnerReleasesNothing"),

		/** A subscription never says that it is active. */
		NEVER_RESUMES("subscriptionReportsWhenItIsActive"),

		/** Closed listeners are still told. */
		CLOSED_LISTENERS_ARE_TOLD("closedSubscriptionIsNotNotified"),

		/** An instance lists only locks that it has asked for itself. */
		LISTS_ITS_OWN_LOCKS("locksAreListedWithTheirHoldersToEveryInstance"),

		/** The locks named 'orders' include those named 'orders2'. */
		LISTS_SIMILAR_NAMES("locksAreListedWithTheirHoldersToEveryInstance"),

		/** A list shows holders only. */
		LISTS_NO_WAITERS("waitersAreListedInTheOrderOfTheQueue"),

		/** A revocation succeeds without ending the grant. */
		REVOKES_NOTHING("revokedGrantIsOver"),

		/** The owner of a revoked grant is not told. */
		REVOKES_SILENTLY("ownerIsNotifiedOfARevocation"),

		/** The token of a later section does not identify the grant. */
		REVOKES_BY_FIRST_TOKEN("revokedGrantIsOver"),

		/** The probe sees what it wants to see. */
		PROBE_ALWAYS_SUCCEEDS("probeFailsWhenTheStoreIsGone"),

		/** A batch renews its first thousand locks. */
		BATCH_FORGETS_THE_REST("everyLockOfALargeBatchIsRenewed"),

		/** A batch ignores what lease is asked for. */
		BATCH_WITH_ONE_LEASE_FOR_ALL("everyLockOfALargeBatchIsRenewed"),

		/** A batch prolongs the locks of its owners by whichever grants. */
		BATCH_BY_OWNER_ONLY("eachRenewalOfABatchHasItsOwnResult"),

		/** The answers of a batch are not in the order of its commands. */
		BATCH_ANSWERS_OUT_OF_ORDER("eachRenewalOfABatchHasItsOwnResult"),

		/** A lock is free before its minimum hold time is over. */
		SHORTENING_FREES("shortenedLeaseEndsAfterItsRestAndNoEarlier"),

		/** Leases are cut to some seconds. */
		LEASES_ARE_CUT("storeKeepsALockForTheLeaseThatWasAskedFor"),

		/** Closing an instance frees its locks. */
		CLOSING_FREES("leaseLastsAlthoughItsInstanceHasGone"),

		/** A failing store throws what it likes. */
		FOREIGN_EXCEPTIONS("commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone");

		private final String foundBy;

		Bug(String foundBy) {
			this.foundBy = foundBy;
		}

		/**
		 * Return which test finds the bug.
		 * @return the name of its method
		 */
		String foundBy() {
			return this.foundBy;
		}

	}

	/** The store of all instances of a test. */
	static final class Store {

		private final Map<String, Entry> locks = new TreeMap<>();

		private final Set<String> litter = new HashSet<>();

		private final List<StoreListener> listeners = new CopyOnWriteArrayList<>();

		private final Map<String, Long> tokens = new TreeMap<>();

		private long lastToken = 1000;

		private final Map<String, List<Place>> queues = new TreeMap<>();

		private long messages;

		private boolean gone;

		synchronized Set<String> entries() {
			this.locks.values().removeIf(Entry::isExpired);
			Set<String> names = new HashSet<>(this.locks.keySet());
			names.addAll(this.litter);
			return names;
		}

		synchronized Optional<Duration> remaining(String name) {
			Entry entry = this.locks.get(name);
			return (entry == null || entry.isExpired()) ? Optional.empty() : Optional.of(entry.remaining());
		}

		synchronized long messages() {
			return this.messages;
		}

		void lose() {
			this.gone = true;
		}

	}

	private record Place(BuggyStore instance, AcquireCommand command) {

		boolean isFor(AcquireCommand other) {
			return this.command.owner().equals(other.owner());
		}

	}

	private record Entry(String owner, String instance, long token, int tokens, long since, long end) {

		boolean isExpired() {
			return this.end - System.nanoTime() <= 0;
		}

		Duration remaining() {
			return Duration.ofNanos(this.end - System.nanoTime());
		}

		LockHolder holder() {
			return new LockHolder(this.instance, this.token, Duration.ofNanos(System.nanoTime() - this.since),
					remaining());
		}

		boolean is(String owner, long first) {
			return this.owner.equals(owner) && (first == this.token || first == ANY_GRANT);
		}

		Entry until(long end) {
			return new Entry(this.owner, this.instance, this.token, this.tokens, this.since, end);
		}

	}

}
