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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordTime;
import org.jspecify.annotations.Nullable;

/**
 * A command that is re-evaluated until the store confirms the record on which it was
 * decided.
 *
 * @param <T> the type of its result
 */
final class RecordCommand<T> {

	final Kind kind;

	/** The owner whose lease it sets, empty for none. */
	final String owner;

	/** The lease that it requests, in microseconds; centuries for none. */
	final long lease;

	/** When its {@link RecordWriter} received it, in microseconds. */
	long arrivedAt;

	/** Whether that lease will not be renewed. */
	boolean fixed;

	private final BiFunction<LockRecord, RecordTime, T> decision;

	private final CompletableFuture<Decided<T>> response = new CompletableFuture<>();

	private @Nullable T result;

	/** Creates a command that does not extend a lease. */
	RecordCommand(Kind kind, String owner, BiFunction<LockRecord, RecordTime, T> decision) {
		this(kind, owner, Duration.ofNanos(Long.MAX_VALUE), decision);
	}

	RecordCommand(Kind kind, String owner, Duration lease, BiFunction<LockRecord, RecordTime, T> decision) {
		this.kind = kind;
		this.owner = owner;
		this.lease = TimeUnit.MICROSECONDS.convert(lease);
		this.decision = decision;
	}

	CompletionStage<Decided<T>> response() {
		return this.response;
	}

	/**
	 * Decides the command. Its owner counts a lease from the call, so the time that the
	 * command has waited is deducted. Other instances would otherwise open their
	 * {@link RenewalWindows} when the owner has already given up the lock.
	 */
	void decide(LockRecord lock, RecordTime time) {
		long waited = time.now() - this.arrivedAt;
		if (this.fixed || waited <= this.lease / 100) {
			this.result = this.decision.apply(lock, time);
			return;
		}
		// The owner may rely on a longer lease from an earlier command.
		long before = remainingLease(lock, time.now());
		long rest = this.lease - Math.min(waited, this.lease / 2);
		this.result = this.decision.apply(lock, time);
		lock.shorten(this.owner, Duration.of(Math.max(before, rest), ChronoUnit.MICROS), time);
	}

	private long remainingLease(LockRecord lock, long now) {
		return lock.holders()
			.stream()
			.filter((holder) -> holder.owner().equals(this.owner))
			.mapToLong((holder) -> holder.until() - now)
			.findAny()
			.orElse(0);
	}

	/** Completes the command with the last decision. */
	void confirm(RecordSnapshot snapshot) {
		this.response.complete(new Decided<>(Objects.requireNonNull(this.result), snapshot));
	}

	void fail(Throwable failure) {
		this.response.completeExceptionally(failure);
	}

	enum Kind {

		/** Requests a lock, and yields to the writes of other instances. */
		ATTEMPT,

		/** Extends a lease. */
		RENEWAL,

		/** Releases a lock that others may be waiting for. */
		URGENT,

		/**
		 * Shortens the lease after the last section, so that the store lets the lock
		 * expire.
		 */
		SHORTENING

	}

	/**
	 * The response to a command.
	 *
	 * @param <T> the type of the result
	 * @param result the decision
	 * @param snapshot the record that contains it
	 */
	record Decided<T>(T result, RecordSnapshot snapshot) {
	}

}
