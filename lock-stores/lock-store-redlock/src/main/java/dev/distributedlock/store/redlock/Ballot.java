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

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import org.jspecify.annotations.Nullable;

/**
 * One attempt by an owner to collect the votes of the stores, and the resulting grant.
 */
final class Ballot {

	/*-
	 * Guarded by the monitor of this object:
	 *
	 *   OPEN --granted--> GRANTED --end--> OVER
	 *     `-----------------end-----------^
	 *
	 * The stores know each attempt by its own id, so a late vote or release of one
	 * attempt cannot affect the votes of the owner's next one. Votes are released only
	 * when the attempt is OVER, and none of them counts from then on. A vote that arrives
	 * earlier is recorded, so that renewals and the release can specify its token. A vote
	 * that arrives later is released by the thread that receives it.
	 */

	private final AcquireCommand command;

	private final String id;

	private final CompletableFuture<AcquireResult> outcome = new CompletableFuture<>();

	private final long[] tokens;

	// until when each store with a token has confirmed its vote
	private final long[] promises;

	private @Nullable Acquired grant;

	private long until;

	// leaves 'until' alone, because a store may not have received the command
	private OptionalLong shortenedTo = OptionalLong.empty();

	private boolean doubtful;

	private boolean over;

	Ballot(AcquireCommand command, String id, int stores, long until) {
		this.command = command;
		this.id = id;
		this.tokens = new long[stores];
		this.promises = new long[stores];
		this.until = until;
	}

	/** Returns the owner's request. */
	AcquireCommand command() {
		return this.command;
	}

	LockKey key() {
		return this.command.key();
	}

	/** Returns the owner, as the stores know it. */
	String id() {
		return this.id;
	}

	/** Returns the outcome, which may still be pending. */
	CompletionStage<AcquireResult> outcome() {
		return this.outcome;
	}

	void complete(@Nullable AcquireResult result, @Nullable Throwable failure) {
		if (failure != null) {
			this.outcome.completeExceptionally(failure);
		}
		else {
			this.outcome.complete(result);
		}
	}

	/** Records the vote of a store. */
	synchronized void voted(int store, long token, long until) {
		this.tokens[store] = token;
		this.promises[store] = until;
	}

	/** Records that a store has renewed its vote. */
	synchronized void confirmed(int store, long until) {
		this.promises[store] = until;
	}

	/** Records that a store has no vote for it, although the store may vote. */
	synchronized void denied(int store, long now) {
		this.doubtful |= this.tokens[store] != 0 && this.promises[store] - now > 0;
	}

	/**
	 * Returns whether a store has dropped its vote early, for example because its clock
	 * has jumped, and no majority has renewed the grant since. Another owner may then
	 * have had the lock.
	 */
	synchronized boolean isDoubtful() {
		return this.doubtful;
	}

	/**
	 * Records the agreed grant.
	 * @return {@code false} if the attempt has ended meanwhile
	 */
	synchronized boolean granted(Acquired grant) {
		this.grant = grant;
		return !this.over;
	}

	synchronized void renewed(long until) {
		this.doubtful = false;
		if (until - this.until > 0) {
			this.until = until;
		}
	}

	synchronized void end() {
		this.over = true;
	}

	synchronized boolean isOver() {
		return this.over;
	}

	/** Returns whether it was granted, and has neither ended nor expired. */
	synchronized boolean isValid(long now) {
		return this.grant != null && !this.over && !hasExpired(now) && now - this.shortenedTo.orElse(now) <= 0;
	}

	/** Records that its lease was shortened, after which it needs no further votes. */
	synchronized void shortened(long until) {
		this.shortenedTo = OptionalLong.of(until);
	}

	/** Returns whether a store that has no vote for it may be asked for one. */
	synchronized boolean needsVotes(long now) {
		return isValid(now) && this.shortenedTo.isEmpty();
	}

	/** Returns whether a token identifies this grant, whether or not it has ended. */
	synchronized boolean isNamedBy(long token) {
		return token == LockStore.ANY_GRANT || (this.grant != null && this.grant.token() == token);
	}

	/** Returns whether the leases of all votes have ended. */
	synchronized boolean hasExpired(long now) {
		return now - this.until > 0;
	}

	/** Returns the token of a store, or {@code ANY_GRANT} if its vote is not known. */
	synchronized long token(int store) {
		return (this.tokens[store] != 0) ? this.tokens[store] : LockStore.ANY_GRANT;
	}

}
