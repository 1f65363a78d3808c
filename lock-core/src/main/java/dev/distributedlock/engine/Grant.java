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
package dev.distributedlock.engine;

import java.util.Queue;

import dev.distributedlock.LockListener.Outcome;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.AdmissionControl.Ticket;
import dev.distributedlock.store.AcquireResult.Acquired;
import org.jspecify.annotations.Nullable;

/**
 * What the store has granted to a bid: tokens and a validity period. Sections use it one
 * after another. Guarded by the lock's monitor; any thread may read the volatile fields.
 */
final class Grant implements AdmissionControl.Turn, StoreGateway.Recipient {

	/*-
	 * A lease is measured from just before the confirming command was sent, minus a
	 * margin for clock drift. It therefore expires locally before it expires in the
	 * store.
	 */

	private final LockTable locks;

	private final AdmissionControl admission;

	private final CommandSender sender;

	private final StoreGateway gateway;

	private final Rejections rejections;

	final Bid bid;

	final Acquired acquired;

	final long grantedAt;

	volatile long validUntil;

	/** Whether the last renewal has failed. */
	volatile boolean suspect;

	/** The longest lease that the store has confirmed. */
	long lease;

	/** The number of hand-overs. */
	int passes;

	/**
	 * The time of its next renewal, its expiry, or the deadline for its release.
	 */
	long dueAt;

	/** Whether a pause of the JVM has extended the deadline for its release. */
	volatile boolean paused;

	/** The last section that used it. */
	@Nullable CriticalSection last;

	private long nextToken;

	Grant(Bid bid, Acquired acquired, long sentAt, long now, LockTable locks, AdmissionControl admission,
			CommandSender sender, StoreGateway gateway, Rejections rejections) {
		this.locks = locks;
		this.admission = admission;
		this.sender = sender;
		this.gateway = gateway;
		this.rejections = rejections;
		this.bid = bid;
		this.acquired = acquired;
		this.grantedAt = now;
		this.lease = bid.command.lease().toNanos();
		this.validUntil = end(sentAt, this.lease);
		this.nextToken = acquired.token();
	}

	/** Returns the time at which a lease expires for its holder. */
	static long end(long sentAt, long lease) {
		return sentAt + lease - lease / 100 - 2_000_000;
	}

	LocalLock lock() {
		return this.bid.lock;
	}

	String owner() {
		return this.bid.owner();
	}

	/** Returns the longest lease that was requested from the store. */
	long maxLease() {
		return this.bid.maxLease;
	}

	/** Returns the token that identifies it in the store. */
	long firstToken() {
		return this.acquired.token();
	}

	boolean hasToken() {
		return this.nextToken <= this.acquired.lastToken();
	}

	long takeToken() {
		return this.nextToken++;
	}

	boolean isExpired(long now) {
		return this.validUntil - now <= 0;
	}

	/** Returns the time from which its current lease counts. */
	long leaseStart() {
		return this.validUntil - end(0, this.lease);
	}

	/**
	 * Returns whether (almost) all of a lease is left, so that a method may start on it.
	 */
	boolean covers(long lease, long now) {
		return this.validUntil - now >= lease / 10 * 9;
	}

	/** Records the lease of a renewal that is about to be sent. */
	void requested(long lease) {
		this.bid.maxLease = Math.max(this.bid.maxLease, lease);
	}

	/**
	 * Records a renewal. An expired grant stays expired, because its holder may already
	 * have seen that.
	 */
	void confirmed(long sentAt, long lease, long now) {
		if (!isExpired(now)) {
			long until = end(sentAt, lease);
			this.validUntil = (until - this.validUntil > 0) ? until : this.validUntil;
			this.lease = Math.max(this.lease, lease);
			this.suspect = false;
		}
	}

	/** Sends its release after it has waited for admission, unless it has timed out. */
	@Override
	public void takeTurn(Ticket ticket, boolean admitted) {
		LocalLock lock = lock();
		lock.dispatch((now, effects) -> {
			if (admitted && lock.releasing == this) {
				effects.add(() -> this.sender.release(this, ticket, now));
			}
			else {
				this.admission.leave(ticket, now, effects);
			}
		});
	}

	/**
	 * Processes the response to its release: either whether the lock was still held, or a
	 * failure.
	 */
	void released(@Nullable Boolean held, @Nullable LockStoreException failure, long now, Queue<Runnable> effects) {
		LocalLock lock = lock();
		if (lock.releasing != this) {
			return;
		}
		lock.releasing = null;
		if (held == null || this.bid.unanswered) {
			this.bid.releaseLater(now, effects);
		}
		CriticalSection section = this.last;
		if (section != null && failure != null) {
			effects.add(() -> section.logLater(() -> LockMessages.unconfirmed(section, failure)));
			section.conclude(Outcome.UNCONFIRMED, effects);
		}
		else if (section != null && Boolean.FALSE.equals(held) && !isExpired(now) && !this.locks.isClosed()) {
			section.lose(Reason.NOT_HELD, now, effects);
			section.conclude(Outcome.LOST, effects);
		}
		else {
			// A holder that closes in time has not lost the lock, however late the
			// release arrives. During a shutdown, a second release may have arrived
			// first.
			concludeLast(Outcome.RELEASED, effects);
		}
	}

	@Override
	public boolean awaitsResponse() {
		return lock().releasing == this;
	}

	/** Extends the deadline for its release, once, because the JVM was paused. */
	void resume(long deadline) {
		if (!this.paused) {
			this.dueAt = deadline;
			this.paused = true;
		}
	}

	/** Stops waiting for the response to its release. */
	void releaseTimedOut(long now, Queue<Runnable> effects) {
		LocalLock lock = lock();
		if (lock.releasing == this && (!this.paused || this.dueAt - now <= 0)) {
			effects.add(() -> this.gateway.timedOut(OutageTracker.Command.RELEASE));
			released(/* held= */ null, this.rejections.noResponse(), now, effects);
		}
	}

	void concludeLast(Outcome outcome, Queue<Runnable> effects) {
		if (this.last != null) {
			this.last.conclude(outcome, effects);
		}
	}

}
