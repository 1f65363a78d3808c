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

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.RenewCommand;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a section's grant is renewed, and for how long. Guarded by the lock's
 * monitor.
 */
final class LeaseRenewer {

	/*-
	 * A renewal is due after a third of the lease, and may be sent up to 1/24 of the
	 * lease earlier to join a batch. It is retried every sixth of the lease until there
	 * is a response. Renewals do not wait for each other, and their responses may arrive
	 * in any order.
	 */

	private static final long MIN_LEASE = TimeUnit.MILLISECONDS.toNanos(1);

	private static final long MIN_GAP = TimeUnit.MILLISECONDS.toNanos(5);

	private static final long MAX_GAP = TimeUnit.SECONDS.toNanos(1);

	private final CriticalSection section;

	private final Grant grant;

	private final ResolvedRequest call;

	// Nested calls may raise these options.

	volatile long leaseTime;

	volatile boolean renewed;

	private volatile long maxHold;

	private boolean ownerGoneLogged;

	LeaseRenewer(CriticalSection section, Grant grant, ResolvedRequest call, long now) {
		this.section = section;
		this.grant = grant;
		this.call = call;
		this.leaseTime = call.leaseTime().toNanos();
		this.renewed = call.renewed();
		this.maxHold = call.maxHold().toNanos();
		plan(grant.leaseStart(), now);
	}

	/**
	 * Raises the options to those of a nested call.
	 * @return the lease to request now, or 0 for none
	 */
	long raise(ResolvedRequest nested, long now) {
		boolean before = renews(now);
		if (nested.renewed() && !this.call.renewed()) {
			long limit = nested.maxHold().isZero() ? 0 : nested.maxHold().toNanos() + now - this.section.since;
			boolean unlimited = limit == 0 || (this.renewed && this.maxHold == 0);
			this.maxHold = unlimited ? 0 : Math.max(this.renewed ? this.maxHold : 0, limit);
			this.renewed = true;
		}
		if (this.renewed) {
			this.leaseTime = Math.max(this.leaseTime, nested.leaseTime().toNanos());
			this.grant.requested(this.leaseTime);
			if (!before && renews(now) && this.section.lock.section == this.section) {
				plan(this.grant.leaseStart(), now);
			}
		}
		// The minimum hold time cannot wait for a renewal: the holder may die before it.
		long needed = ((nested.renewed() || this.call.renewed()) ? nested.holdAtLeast() : nested.firstLease())
			.toNanos();
		return (Grant.end(now, needed) - this.grant.validUntil > 0) ? needed : 0;
	}

	/** Returns how much longer renewals may keep the lock. */
	private long allowed(long now) {
		return (this.maxHold == 0) ? Long.MAX_VALUE / 2 : this.maxHold - (now - this.section.since);
	}

	/** Returns the time that one renewal covers. */
	private long covered() {
		return Math.min(this.leaseTime, this.grant.lease);
	}

	private boolean renews(long now) {
		return this.renewed && allowed(now) - this.section.remaining(now) > covered() / 24;
	}

	/** Returns the maximum hold time if reaching it has stopped the renewals. */
	@Nullable Duration reachedMaxHold(long now) {
		return (this.renewed && !renews(now)) ? Duration.ofNanos(this.maxHold) : null;
	}

	private void plan(long confirmedAt, long now) {
		planAt(confirmedAt + covered() / 3, now);
	}

	/** Schedules the next renewal, or else the lease expiry. */
	private void planAt(long regular, long now) {
		long left = Math.max(0, this.section.remaining(now));
		// A renewal must leave time for another one, in case it fails.
		long gap = Math.max(MIN_GAP, Math.min(MAX_GAP, covered() / 50));
		long latest = Math.max(left / 2, Math.min(left, gap));
		this.grant.dueAt = now + (renews(now) ? Math.min(Math.max(0, regular - now), latest) : left);
	}

	/** Returns whether no renewal is due, or nearly due, within the given time. */
	boolean canWait(long nanos, long now) {
		return this.grant.dueAt - now > nanos + covered() / 24;
	}

	/**
	 * Adds a renewal to the batch if it is due.
	 * @param early whether to include a renewal that is nearly due
	 */
	void collect(List<Renewal> renewals, boolean early, long now, Queue<Runnable> effects) {
		if (this.grant.dueAt - now > (early ? covered() / 24 : 0) || this.grant.isExpired(now)) {
			return;
		}
		if (!renews(now) || !isAttended(now, effects)) {
			this.grant.dueAt = this.grant.validUntil;
			return;
		}
		long wanted = Math.min(this.leaseTime, allowed(now));
		long lease = Math.max(wanted, Math.max(MIN_LEASE, this.section.minimumHoldEnd - now));
		this.grant.requested(lease);
		renewals.add(new Renewal(this.grant, lease, now, this.grant.validUntil));
		planAt(now + this.leaseTime / 6, now);
	}

	/** Returns whether there is a caller that will close the section. */
	private boolean isAttended(long now, Queue<Runnable> effects) {
		Thread thread = this.section.thread();
		// A closed lease also counts as gone, and its holder may have closed it just now.
		if (thread == null || !this.section.ownerIsGone() || this.section.allClosed()) {
			return this.section.delivered || now - this.section.since < this.leaseTime;
		}
		if (!this.ownerGoneLogged) {
			this.ownerGoneLogged = true;
			log(() -> LockMessages.ownerGone(this.section, thread), effects);
		}
		return false;
	}

	private void confirmed(Renewal renewal, boolean again, long now, Queue<Runnable> effects) {
		if (again) {
			log(() -> LockMessages.renewedAgain(this.section), effects);
		}
		this.section.publish((listener) -> listener.renewed(this.section.first), effects);
		plan(renewal.sentAt, now);
	}

	private void failed(LockStoreException failure, long now, Queue<Runnable> effects) {
		if (!this.grant.suspect) {
			log(() -> LockMessages.renewalFailed(this.section, failure, now), effects);
		}
		this.section.publish((listener) -> listener.renewalFailed(this.section.first, failure), effects);
	}

	private void log(Runnable line, Queue<Runnable> effects) {
		effects.add(() -> this.section.logLater(line));
	}

	/**
	 * A renewal that is about to be sent.
	 *
	 * @param lease the lease to request
	 * @param sentAt the clock reading before it is sent
	 * @param validUntil the time at which the grant expires without it
	 */
	record Renewal(Grant grant, long lease, long sentAt, long validUntil) {

		RenewCommand command() {
			Bid bid = this.grant.bid;
			return new RenewCommand(bid.key(), bid.owner(), this.grant.firstToken(), Duration.ofNanos(this.lease));
		}

		/**
		 * Processes the response, which applies to the section that currently uses the
		 * grant.
		 */
		void onResponse(@Nullable Boolean held, @Nullable LockStoreException failure, long now,
				Queue<Runnable> effects) {
			LocalLock lock = this.grant.lock();
			CriticalSection user = lock.section;
			if (user == null || user.grant != this.grant) {
				return;
			}
			if (Boolean.FALSE.equals(held)) {
				lock.lose(this.grant, Reason.NOT_HELD, now, effects);
			}
			else if (failure == null) {
				boolean suspect = this.grant.suspect;
				this.grant.confirmed(this.sentAt, this.lease, now);
				user.renewer.confirmed(this, suspect && !this.grant.suspect, now, effects);
			}
			else {
				user.renewer.failed(failure, now, effects);
				this.grant.suspect = true;
			}
		}

	}

}
