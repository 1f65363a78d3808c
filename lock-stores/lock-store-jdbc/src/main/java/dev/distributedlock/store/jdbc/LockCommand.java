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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.state.RecordDecision;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordHolder;
import org.jspecify.annotations.Nullable;

/**
 * A command that may change one lock, with its response. Commands are idempotent, so one
 * whose write has an unknown outcome can be decided again. Used by one thread at a time.
 *
 * @param <T> the type of the result
 */
abstract sealed class LockCommand<T> {

	final LockKey key;

	final String id;

	final Urgency urgency;

	final CommandDeadline deadline = CommandDeadline.current();

	final CompletableFuture<T> response = new CompletableFuture<>();

	private @Nullable T proposed;

	private @Nullable T result;

	/** A result that a batch may have written. */
	private @Nullable T doubtful;

	LockCommand(LockKey key, Urgency urgency) {
		this.key = key;
		this.id = NameCodec.id(key);
		this.urgency = urgency;
	}

	/** Changes the record of a decision, and returns the result if that is written. */
	abstract T decide(RowDecision decision);

	/** Returns the owners whose grants or places in the queue the command concerns. */
	abstract List<String> owners();

	final void propose(RowDecision decision) {
		this.proposed = decide(decision);
	}

	final boolean isDenied() {
		return this.proposed instanceof Denied;
	}

	/** Records that the proposed result may be written without a confirmation. */
	final void markDoubtful() {
		this.doubtful = this.proposed;
	}

	final @Nullable T doubtful() {
		return this.doubtful;
	}

	/** Records that the proposed result has been written. */
	final void confirm() {
		this.result = this.proposed;
	}

	/** Records a result that the database has decided. */
	final void confirm(T result) {
		this.result = result;
	}

	final T result() {
		return Objects.requireNonNull(this.result);
	}

	/**
	 * Returns whether the command has yet to run. An attempt that ran after its deadline,
	 * and after its release, would leave the lock busy without a holder.
	 */
	final boolean isPending() {
		return this.result == null && !this.response.isDone() && !this.deadline.hasPassed();
	}

	/** Completes the response with the result, if there is one. */
	final void respond(@Nullable Throwable failure) {
		if (this.result != null) {
			this.response.complete(this.result);
		}
		else {
			this.response.completeExceptionally((failure != null) ? failure : CommandDeadline.exceeded());
		}
	}

	/** See {@link LockStore#acquire}. */
	static final class Attempt extends LockCommand<AcquireResult> {

		final AcquireCommand command;

		/** Whether the owner is already in the queue, as far as this instance knows. */
		final boolean again;

		Attempt(AcquireCommand command, boolean again) {
			super(command.key(), Urgency.ATTEMPT);
			this.command = command;
			this.again = again;
		}

		@Override
		List<String> owners() {
			return List.of(this.command.owner());
		}

		@Override
		AcquireResult decide(RowDecision decision) {
			return decision.add(decision.lock.acquire(this.command, decision.address, decision.time));
		}

		void grant(long firstToken) {
			confirm(new Acquired(firstToken, firstToken + this.command.tokens() - 1));
		}

	}

	/** See {@link LockStore#release(LockKey, String, long)}. */
	static final class Release extends LockCommand<Boolean> {

		final String owner;

		final long token;

		Release(LockKey key, String owner, long token) {
			super(key, Urgency.RELEASE);
			this.owner = owner;
			this.token = token;
		}

		@Override
		List<String> owners() {
			return List.of(this.owner);
		}

		@Override
		Boolean decide(RowDecision decision) {
			Ended ended = decision.add(decision.lock.release(this.owner, this.token, decision.time));
			// A repetition must not report a lost lock if the batch has released it.
			return ended.released() || Boolean.TRUE.equals(doubtful());
		}

	}

	/** See {@link LockStore#exchange}. */
	static final class ReleaseAndAttempt extends LockCommand<Exchange> {

		final String previous;

		final long token;

		final AcquireCommand next;

		ReleaseAndAttempt(String previous, long token, AcquireCommand next) {
			super(next.key(), Urgency.RELEASE);
			this.previous = previous;
			this.token = token;
			this.next = next;
		}

		@Override
		List<String> owners() {
			return List.of(this.previous, this.next.owner());
		}

		@Override
		Exchange decide(RowDecision decision) {
			RecordDecision made = decision.lock.exchange(this.previous, this.token, this.next, decision.address,
					decision.time);
			Exchange earlier = doubtful();
			return new Exchange(made.released() || (earlier != null && earlier.released()), decision.add(made));
		}

	}

	/** See {@link LockStore#renew}. */
	static final class Renewal extends LockCommand<Boolean> {

		final RenewCommand command;

		Renewal(RenewCommand command) {
			super(command.key(), Urgency.RENEWAL);
			this.command = command;
		}

		/** Returns whether it renews the grant that its owner has, if any. */
		boolean isFor(@Nullable RecordHolder holder) {
			return holder != null
					&& (this.command.token() == holder.first() || this.command.token() == LockStore.ANY_GRANT);
		}

		@Override
		List<String> owners() {
			return List.of(this.command.owner());
		}

		@Override
		Boolean decide(RowDecision decision) {
			return decision.lock.renew(this.command.owner(), this.command.token(), this.command.lease(), decision.time);
		}

	}

	/** See {@link LockStore#shorten}. */
	static final class Shortening extends LockCommand<Boolean> {

		private final String owner;

		private final Duration rest;

		Shortening(LockKey key, String owner, Duration rest) {
			super(key, Urgency.RELEASE);
			this.owner = owner;
			this.rest = rest;
		}

		@Override
		List<String> owners() {
			return List.of(this.owner);
		}

		@Override
		Boolean decide(RowDecision decision) {
			return decision.lock.shorten(this.owner, this.rest, decision.time);
		}

	}

	/** See {@link LockStore#revoke}. */
	static final class Revocation extends LockCommand<Ended> {

		private final long token;

		Revocation(LockKey key, long token) {
			super(key, Urgency.RELEASE);
			this.token = token;
		}

		@Override
		List<String> owners() {
			return List.of();
		}

		@Override
		Ended decide(RowDecision decision) {
			return decision.add(decision.lock.revoke(this.token, decision.time));
		}

	}

}
