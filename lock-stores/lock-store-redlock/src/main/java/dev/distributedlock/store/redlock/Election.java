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
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import dev.distributedlock.LockHolder;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.redlock.Poll.Responses;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import org.jspecify.annotations.Nullable;

/**
 * Acquires locks: gets the votes of a majority of the stores, and agrees on a token.
 */
final class Election {

	/*-
	 * With n stores, q = n/2 + 1 of them decide.
	 *
	 * All stores are asked at the same time, each with a proposed token that is larger
	 * than all tokens this instance has seen, and than the clocks (µs) of stores that
	 * respond in time. q grants win. If q stores gave the same first token, all of them
	 * have stored the range and the grant costs one round trip; this is normal, unless a
	 * clock or counter of a store is ahead. Otherwise the largest first token T becomes
	 * the grant's, and T + tokens - 1 is written back to a majority before the grant is
	 * announced. Every later majority has a store in common with that one, and that store
	 * continues from there.
	 *
	 * If the votes are split, the owner that has the vote of the first store keeps its
	 * votes and asks again, while the others release theirs. This prevents an available
	 * lock from being denied to everyone. Against older votes it gives up at once: they are
	 * those of a holder, which may need the first store to replace one that has failed.
	 *
	 * Without q grants, the attempt is released on all stores, including those that did
	 * not respond. With fewer than q responses, the outcome is unknown, never a denial.
	 */

	/** The delay before the first retry; it doubles with each further retry. */
	private static final long MIN_PAUSE = TimeUnit.MILLISECONDS.toNanos(1);

	private static final long MAX_PAUSE = TimeUnit.MILLISECONDS.toNanos(32);

	private final Quorum quorum;

	private final Ballots ballots;

	private final InstantSource clock;

	// the largest token that this instance has proposed or was granted, for any lock
	private final AtomicLong highest = new AtomicLong();

	// the stores that did not respond to their latest request in time
	private final Set<Integer> silent = ConcurrentHashMap.newKeySet();

	Election(Quorum quorum, Ballots ballots, InstantSource clock) {
		this.quorum = quorum;
		this.ballots = ballots;
		this.clock = clock;
	}

	/** Requests the votes for an attempt, and releases them if it is not granted. */
	CompletionStage<AcquireResult> decide(Ballot ballot) {
		return attempt(ballot, MIN_PAUSE).whenComplete((result, failure) -> {
			if (!(result instanceof Acquired)) {
				this.ballots.giveBack(ballot);
			}
			ballot.complete(result, failure);
		});
	}

	private CompletionStage<AcquireResult> attempt(Ballot ballot, long pause) {
		if (ballot.isOver()) {
			return released(null);
		}
		Duration lease = ballot.command().lease();
		ballot.renewed(this.quorum.endOf(lease));
		AcquireCommand proposal = proposal(ballot, lease);
		return this.quorum.<AcquireResult>ask((store) -> ask(store, proposal, ballot), this::isDecided)
			.thenCompose((responses) -> {
				if (isGranted(responses)) {
					return agree(ballot, responses);
				}
				if (isSplit(responses) && responses.value(first(responses)) instanceof Acquired && pause <= MAX_PAUSE) {
					return later(pause).thenCompose((now) -> attempt(ballot, 2 * pause));
				}
				return reject(responses);
			});
	}

	/**
	 * Requests a vote from a store that has none for a valid grant: it has voted for a
	 * rival, or was unavailable. Without this, the grant would be lost when another store
	 * fails.
	 * @param until the clock reading until which a denied request is repeated
	 * @return {@code true} once the store has voted while the grant was valid; fails
	 * otherwise, because a denial does not show that the grant is lost
	 */
	CompletionStage<Boolean> regain(int store, Ballot ballot, Duration lease, long until) {
		if (!ballot.needsVotes(this.quorum.time().nanos())) {
			return Quorum.failed("The grant has ended", null);
		}
		return ask(store, proposal(ballot, lease), ballot).thenCompose((result) -> {
			long now = this.quorum.time().nanos();
			if (result instanceof Acquired && ballot.isValid(now)) {
				return CompletableFuture.completedStage(true);
			}
			return (until - now > 0) ? later(MAX_PAUSE).thenCompose((due) -> regain(store, ballot, lease, until))
					: Quorum.failed("A store has not voted for the grant", null);
		});
	}

	private AcquireCommand proposal(Ballot ballot, Duration lease) {
		AcquireCommand command = ballot.command();
		return new AcquireCommand(command.key(), ballot.id(), command.instance(), lease,
				/* waiting= */ false, command.tokens(), command.maxHolders(), propose());
	}

	private CompletionStage<Void> later(long pause) {
		CompletableFuture<Void> end = new CompletableFuture<>();
		this.quorum.time().after(pause, () -> end.complete(null));
		return end;
	}

	private CompletionStage<AcquireResult> ask(int store, AcquireCommand proposal, Ballot ballot) {
		Member member = this.quorum.members().get(store);
		if (!member.mayVote()) {
			return recentlyStarted(member);
		}
		long end = this.quorum.endOf(this.quorum.storeTimeout());
		long until = this.quorum.endOf(proposal.lease());
		return member.store().acquire(proposal).whenComplete((result, failure) -> {
			if (failure == null && end - this.quorum.time().nanos() > 0) {
				this.silent.remove(store);
			}
			else {
				this.silent.add(store);
			}
			if (result instanceof Acquired vote) {
				ballot.voted(store, vote.token(), until);
			}
			if (ballot.isOver() && !(result instanceof Denied)) {
				// It may have voted after the release, even if the response is lost.
				this.ballots.release(store, ballot);
			}
		}).thenCompose((result) -> {
			// It may have restarted while the command was in flight.
			boolean valid = result instanceof Denied || member.mayVote();
			return valid ? CompletableFuture.completedStage(result) : recentlyStarted(member);
		});
	}

	private static CompletionStage<AcquireResult> recentlyStarted(Member member) {
		return Quorum.failed(
				"The store '" + member.store().name() + "' started too recently to vote: it may have lost its grants",
				null);
	}

	/**
	 * Returns whether further responses cannot change the outcome, or can only come from
	 * stores that were previously unresponsive.
	 */
	private boolean isDecided(Responses<AcquireResult> responses) {
		boolean denied = this.quorum.isBlocking(responses.count(Denied.class::isInstance));
		return isGranted(responses) || (hasResponded(responses) && responses.missing()
			.allMatch((store) -> this.silent.contains(store) || (denied && store > first(responses))));
	}

	/** Returns the first store that has responded. */
	private static int first(Responses<AcquireResult> responses) {
		return responses.where((result) -> true).findFirst().orElseThrow();
	}

	private boolean isGranted(Responses<AcquireResult> responses) {
		return responses.count(Acquired.class::isInstance) >= this.quorum.majority();
	}

	/** Returns whether a majority has voted for this attempt or for recent ones. */
	private boolean isSplit(Responses<AcquireResult> responses) {
		return responses.count((result) -> !isEstablished(result)) >= this.quorum.majority();
	}

	private boolean isEstablished(AcquireResult result) {
		LockHolder holder = (result instanceof Denied denied) ? denied.holder() : null;
		Duration age = (holder != null) ? holder.heldFor() : null;
		return age != null && age.compareTo(this.quorum.storeTimeout().multipliedBy(2)) > 0;
	}

	private boolean hasResponded(Responses<AcquireResult> responses) {
		return responses.count((result) -> true) >= this.quorum.majority();
	}

	private CompletionStage<AcquireResult> agree(Ballot ballot, Responses<AcquireResult> responses) {
		int[] voters = responses.where(Acquired.class::isInstance).toArray();
		long first = Arrays.stream(voters)
			.mapToLong((voter) -> ((Acquired) responses.value(voter)).token())
			.max()
			.orElseThrow();
		long last = first + ballot.command().tokens() - 1;
		int equal = responses.count((result) -> result instanceof Acquired acquired && acquired.token() == first
				&& acquired.lastToken() >= last);
		CompletionStage<Boolean> written = (equal >= this.quorum.majority()) ? CompletableFuture.completedStage(true)
				: writeBack(ballot, voters, last);
		return written.thenCompose((done) -> {
			this.highest.accumulateAndGet(last, Math::max);
			Acquired grant = new Acquired(first, last);
			if (done && ballot.granted(grant)) {
				return CompletableFuture.completedStage(grant);
			}
			return done ? released(responses.failure())
					: Quorum.failed("The token could not be written to a majority of the stores", responses.failure());
		});
	}

	private static CompletionStage<AcquireResult> released(@Nullable Throwable cause) {
		return Quorum.failed("The owner has released the lock meanwhile", cause);
	}

	/** Stores the tokens of a grant in a majority. */
	private CompletionStage<Boolean> writeBack(Ballot ballot, int[] voters, long last) {
		Predicate<Responses<Boolean>> isWritten = (
				responses) -> responses.count(Boolean::booleanValue) >= this.quorum.majority();
		return Poll
			.<Boolean>ask(voters.length,
					(i) -> this.quorum.store(voters[i]).raiseTokens(ballot.key(), ballot.id(), last), isWritten,
					this.quorum.time(), this.quorum.storeTimeout())
			.thenApply(isWritten::test);
	}

	private CompletionStage<AcquireResult> reject(Responses<AcquireResult> responses) {
		if (!hasResponded(responses)) {
			return Quorum.failed(
					"Only " + responses.count((result) -> true) + " of " + this.quorum.size() + " stores responded",
					responses.failure());
		}
		LockHolder holder = responses.where((result) -> result instanceof Denied denied && denied.holder() != null)
			.mapToObj((store) -> Objects.requireNonNull(((Denied) responses.value(store)).holder()))
			// The grant has the largest token of its votes.
			.max(Comparator.comparingLong(LockHolder::token))
			.orElse(null);
		return CompletableFuture.completedStage(new Denied(holder, Long.MAX_VALUE));
	}

	private long propose() {
		long micros = ChronoUnit.MICROS.between(Instant.EPOCH, this.clock.instant().plus(this.quorum.storeTimeout()));
		return this.highest.accumulateAndGet(micros, (seen, now) -> Math.max(seen + 1, now));
	}

}
