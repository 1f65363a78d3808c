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
package dev.distributedlock.store.redis;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.StoreRecoveringException;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.redis.Claims.Recorder;
import dev.distributedlock.store.redis.ScriptCall.Response;
import org.jspecify.annotations.Nullable;

/**
 * A command that counts only in the epoch in which it was sent, so that each grant is
 * either reclaimed or never seen by the engine. It waits for a short recovery, and is
 * repeated in the new epoch.
 *
 * @param <T> the type of its result
 */
final class GatedCall<T> implements Response, PostponedCalls.Call {

	/** Long enough for an idle instance to notice the recovery and to reclaim. */
	private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_800);

	/** More than a failover or a lost gate can cause. */
	private static final int SUSPICIOUS_REJECTIONS = 4;

	private final CompletableFuture<T> result = new CompletableFuture<>();

	private final CommandDeadline deadline = CommandDeadline.current();

	private final Membership membership;

	private final boolean grants;

	private final Consumer<Response> sender;

	private final Function<List<Object>, T> reader;

	private final Recorder<T> recorder;

	// One thread at a time uses these: the sender, then the receiver of the response.
	private int sentIn;

	private int rejections;

	/** Whether recovery was switched off before it was repeated. */
	private boolean sentWithoutGate;

	private long waitingSince;

	private @Nullable String renewedOwner;

	private @Nullable Supplier<CompletionStage<T>> alternative;

	/**
	 * Creates a call.
	 * @param grants whether it may grant a lock, and so must wait for the whole recovery
	 * @param sender sends the script, possibly several times
	 * @param reader reads the reply
	 * @param recorder updates the claims, under the monitor of the membership
	 */
	GatedCall(Membership membership, boolean grants, Consumer<Response> sender, Function<List<Object>, T> reader,
			Recorder<T> recorder) {
		this.membership = membership;
		this.grants = grants;
		this.sender = sender;
		this.reader = reader;
		this.recorder = recorder;
	}

	/** Sends a renewal, which waits only until its own grant is reclaimed. */
	CompletionStage<T> sendRenewal(String owner) {
		this.renewedOwner = owner;
		return send();
	}

	/**
	 * Sends a command that is replaced by another one if it would have to wait for a
	 * recovery.
	 */
	CompletionStage<T> sendOr(Supplier<CompletionStage<T>> other) {
		this.alternative = other;
		return send();
	}

	CompletionStage<T> send() {
		this.sentIn = this.membership.admit(this.grants, this.renewedOwner);
		if (this.sentIn != MembershipState.NOT_READY) {
			this.sender.accept(this);
		}
		else {
			postpone();
		}
		return this.result;
	}

	@Override
	public void accept(List<Object> reply, @Nullable LockStoreException failure) {
		try {
			if (failure == null) {
				succeeded(this.reader.apply(reply));
			}
			else if (failure instanceof StoreRecoveringException || RedisErrors.isCrossSlot(failure)) {
				rejected(failure);
			}
			else {
				this.result.completeExceptionally(failure);
			}
		}
		catch (RuntimeException | Error ex) {
			this.result.completeExceptionally(ex);
		}
	}

	private void succeeded(T value) {
		if (this.membership.record(this.sentIn, this.recorder, value)) {
			this.result.complete(value);
		}
		else {
			postpone();
		}
	}

	private void rejected(LockStoreException failure) {
		if (this.sentWithoutGate) {
			this.result.completeExceptionally(failure);
			return;
		}
		this.sentWithoutGate = !this.membership.isGated();
		if (++this.rejections % SUSPICIOUS_REJECTIONS == 0) {
			this.membership.rounds.investigate();
		}
		postpone();
	}

	private void postpone() {
		if (this.alternative != null && this.membership.state.hasJoined()) {
			CompletionStage<?> ignored = this.deadline.applyTo(this.alternative)
				.handle((value, failure) -> (failure != null)
						? this.result.completeExceptionally(RedisErrors.unwrapped(failure))
						: this.result.complete(value));
			return;
		}
		if (this.waitingSince == 0) {
			this.waitingSince = this.membership.now() | 1;
		}
		if (this.membership.state.hasJoined()) {
			this.deadline.postponed(RedisErrors.recovering());
		}
		this.membership.await(this, this.grants);
	}

	@Override
	public void resume(@Nullable Throwable failure, long now) {
		try {
			boolean admitted = this.membership.admit(this.grants, this.renewedOwner) != MembershipState.NOT_READY;
			boolean overdue = now - this.waitingSince > MAX_WAIT_NANOS;
			if (failure != null) {
				this.result.completeExceptionally(failure);
			}
			// The first heartbeat may be slow, but is no recovery.
			else if (overdue && (!admitted || this.rejections >= SUSPICIOUS_REJECTIONS)) {
				this.result.completeExceptionally(RedisErrors.recovering());
			}
			else if (this.deadline.hasPassed()) {
				this.result.completeExceptionally(CommandDeadline.exceeded());
			}
			else {
				CompletionStage<?> ignored = this.deadline.applyTo(this::send);
			}
		}
		catch (RuntimeException | Error ex) {
			this.result.completeExceptionally(ex);
		}
	}

}
