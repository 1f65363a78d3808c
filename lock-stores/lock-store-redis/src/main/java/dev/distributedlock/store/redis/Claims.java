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

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreListener.Grant;
import org.jspecify.annotations.Nullable;

/**
 * The grants that this instance would reclaim from a new master, and the owners that may
 * receive one. The end of a lease is never underestimated. Guarded by the monitor of its
 * {@link MembershipState}.
 */
final class Claims {

	/**
	 * The engine releases its owners, so this only removes those whose release failed.
	 */
	private static final long ABANDONED_NANOS = TimeUnit.MINUTES.toNanos(10);

	private final Map<String, Claim> owners = new HashMap<>();

	/** Notes an owner before its attempt, because a message may overtake the response. */
	void expect(AcquireCommand command, long now) {
		Claim claim = this.owners.putIfAbsent(command.owner(), new Claim(command, now));
		if (claim != null && claim.until - now < 0) {
			claim.until = now;
		}
	}

	void attempted(AcquireCommand command, @Nullable AcquireResult result, long sentAt, long now) {
		if (result instanceof Acquired tokens) {
			Claim claim = this.owners.get(command.owner());
			if (claim == null) {
				claim = new Claim(command, now);
				this.owners.put(command.owner(), claim);
			}
			claim.confirm(tokens, command.lease(), sentAt, now);
		}
	}

	/**
	 * Records a grant from the queue. Returns {@code false} if the message may come from
	 * a master that this instance has left, or would replace a grant that is in use, so
	 * that it must not count. The queue in a snapshot may have owners that hold the lock
	 * by now.
	 */
	boolean granted(Grant grant, long now) {
		Claim claim = this.owners.get(grant.owner());
		if (claim == null) {
			// The engine releases a grant to an unknown owner.
			return true;
		}
		boolean replaces = claim.tokens != null && claim.tokens.token() != grant.acquired().token()
				&& claim.command.key().equals(grant.key());
		if (claim.knewEarlierMaster || replaces) {
			return false;
		}
		// A message for a known grant is no renewal.
		claim.hold(grant.acquired(), grant.lease().toNanos(), claim.renewedAt, now);
		return true;
	}

	void renewed(RenewCommand command, boolean held, long sentAt, long now) {
		Claim claim = this.owners.get(command.owner());
		if (!held) {
			ended(command.owner(), command.token());
		}
		else if (claim != null && claim.tokens != null) {
			claim.confirm(claim.tokens, command.lease(), sentAt, now);
		}
	}

	/**
	 * Records the end of a minimum hold time, even if the server lacks the grant. It may
	 * have started from a snapshot, and the holder has finished, so only the reclaim can
	 * restore the lock or report its loss.
	 */
	void shortened(String owner, long until) {
		Claim claim = this.owners.get(owner);
		if (claim != null && until - claim.until < 0) {
			claim.until = until;
		}
	}

	/** Removes a grant that was released, revoked or lost. */
	void ended(String owner, long token) {
		Claim claim = this.owners.remove(owner);
		if (claim != null && token != LockStore.ANY_GRANT && claim.tokens != null && claim.tokens.token() != token) {
			this.owners.put(owner, claim);
		}
		else if (claim != null && claim.lost) {
			// A command that is repeated must not find the restored record valid.
			claim.tokens = null;
			this.owners.put(owner, claim);
		}
	}

	/**
	 * Records that messages of an earlier master may still arrive, and ends its offers.
	 * They may have expired there, and a reclaim would revive their tokens after later
	 * ones.
	 */
	void masterChanged() {
		for (Claim claim : this.owners.values()) {
			claim.knewEarlierMaster = true;
			if (claim.tokens != null && !claim.confirmed) {
				claim.tokens = null;
				claim.lost = true;
			}
		}
	}

	/**
	 * Records that someone else may have had the lock of a grant.
	 * @return whether the grant was still held
	 */
	boolean lose(Held held) {
		Claim claim = this.owners.get(held.command().owner());
		if (claim == null || claim.lost || claim.releasing || claim.tokens == null
				|| claim.tokens.token() != held.tokens().token()) {
			return false;
		}
		claim.lost = true;
		return true;
	}

	/**
	 * Records that a server may lack a grant because it has executed the release. If it
	 * has not, the release reports the loss.
	 * @return whether the grant already counts as lost
	 */
	boolean releasing(String owner) {
		Claim claim = this.owners.get(owner);
		if (claim != null) {
			claim.releasing = true;
		}
		return claim != null && claim.lost;
	}

	boolean isLost(String owner) {
		Claim claim = this.owners.get(owner);
		return claim != null && claim.lost;
	}

	/** Returns the owners that have a grant, in the order in which their leases end. */
	List<String> holders() {
		return this.owners.values()
			.stream()
			.filter((claim) -> claim.tokens != null)
			.sorted((one, other) -> Long.signum(one.until - other.until))
			.map((claim) -> claim.command.owner())
			.toList();
	}

	/** Returns the grant to reclaim for an owner, unless it has ended. */
	Optional<Held> held(String owner, long now) {
		Claim claim = this.owners.get(owner);
		if (claim == null || claim.tokens == null || claim.until - now <= 0) {
			return Optional.empty();
		}
		return Optional.of(new Held(claim.command, claim.tokens, claim.until, claim.renewedAt, claim.lost));
	}

	void removeAbandoned(long now) {
		this.owners.values().removeIf((claim) -> now - claim.until > ABANDONED_NANOS);
	}

	/**
	 * Updates the claims with the result of a command.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	interface Recorder<T> {

		void record(Claims claims, T result, long now);

	}

	/**
	 * A grant to reclaim.
	 *
	 * @param command the attempt that received it
	 * @param tokens its tokens
	 * @param until the clock reading at which its lease has ended
	 * @param renewedAt the clock reading before its last renewal was sent, 0 without one.
	 * The response may arrive after another server has granted the lock again.
	 * @param lost whether someone else may have had the lock
	 */
	record Held(AcquireCommand command, Acquired tokens, long until, long renewedAt, boolean lost) {
	}

	private static final class Claim {

		private final AcquireCommand command;

		/** The end of its lease, or else the time of its last attempt. */
		private long until;

		private @Nullable Acquired tokens;

		private boolean knewEarlierMaster;

		/** Whether the engine may have started a section on the grant. */
		private boolean confirmed;

		private long renewedAt;

		private boolean lost;

		private boolean releasing;

		Claim(AcquireCommand command, long now) {
			this.command = command;
			this.until = now;
		}

		/** The engine does not use a response that has taken longer than its lease. */
		void confirm(Acquired granted, Duration lease, long sentAt, long now) {
			long leaseNanos = lease.toNanos();
			hold(granted, leaseNanos, sentAt | 1, now);
			this.confirmed |= now - sentAt < leaseNanos;
		}

		void hold(Acquired granted, long leaseNanos, long confirmedAt, long now) {
			if (this.tokens == null || this.tokens.token() <= granted.token()) {
				boolean renewed = this.tokens != null && this.tokens.token() == granted.token();
				long end = now + leaseNanos;
				this.until = (end - this.until > 0) ? end : this.until;
				this.tokens = granted;
				this.renewedAt = renewed ? confirmedAt : 0;
				this.confirmed &= renewed;
				this.lost &= renewed;
				this.releasing &= renewed;
			}
		}

	}

}
