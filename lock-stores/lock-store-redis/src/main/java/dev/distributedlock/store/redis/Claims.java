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

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * {@link Membership}.
 */
final class Claims {

	/**
	 * The engine releases its owners, so this only removes those whose release failed.
	 */
	private static final long ABANDONED_NANOS = TimeUnit.MINUTES.toNanos(10);

	private final Map<String, Claim> owners = new HashMap<>();

	/** Notes an owner before its attempt, because a message may overtake the response. */
	void expect(AcquireCommand command, long now) {
		Claim claim = this.owners.get(command.owner());
		if (claim == null) {
			this.owners.put(command.owner(), new Claim(command, now));
		}
		else if (claim.until - now < 0) {
			claim.until = now;
		}
	}

	void attempted(AcquireCommand command, AcquireResult result, long now) {
		if (result instanceof Acquired tokens) {
			Claim claim = this.owners.get(command.owner());
			if (claim == null) {
				claim = new Claim(command, now);
				this.owners.put(command.owner(), claim);
			}
			claim.hold(tokens, now + command.lease().toNanos());
		}
	}

	/**
	 * Records a grant from the queue. Returns {@code false} if the message may come from
	 * a master that this instance has left, so that it must not count.
	 */
	boolean granted(Grant grant, long now) {
		Claim claim = this.owners.get(grant.owner());
		if (claim != null && !claim.knewEarlierMaster) {
			claim.hold(grant.acquired(), now + grant.lease().toNanos());
		}
		// The engine releases a grant to an unknown owner.
		return claim == null || !claim.knewEarlierMaster;
	}

	void renewed(RenewCommand command, boolean held, long now) {
		Claim claim = this.owners.get(command.owner());
		if (!held) {
			ended(command.owner(), command.token());
		}
		else if (claim != null && claim.tokens != null) {
			claim.hold(claim.tokens, now + command.lease().toNanos());
		}
	}

	void shortened(String owner, boolean held, long until) {
		Claim claim = this.owners.get(owner);
		if (!held) {
			ended(owner, LockStore.ANY_GRANT);
		}
		else if (claim != null && until - claim.until < 0) {
			claim.until = until;
		}
	}

	/** Removes a grant that was released, revoked or lost. */
	void ended(String owner, long token) {
		Claim claim = this.owners.remove(owner);
		if (claim != null && token != LockStore.ANY_GRANT && claim.tokens != null && claim.tokens.token() != token) {
			this.owners.put(owner, claim);
		}
	}

	/** Records that messages of an earlier master may still arrive. */
	void masterChanged() {
		this.owners.values().forEach((claim) -> claim.knewEarlierMaster = true);
	}

	/**
	 * Records that others may have had these locks in the meantime. They are reclaimed
	 * again only after a renewal has confirmed them.
	 * @return the number of grants
	 */
	int doubt(long now) {
		int held = held(now).size();
		this.owners.values().forEach((claim) -> claim.doubtful = true);
		return held;
	}

	/** Returns the grants to reclaim. */
	List<Held> held(long now) {
		List<Held> held = new ArrayList<>();
		for (Claim claim : this.owners.values()) {
			if (claim.tokens != null && !claim.doubtful && claim.until - now > 0) {
				held.add(new Held(claim.command, claim.tokens, claim.until));
			}
		}
		return held;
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
	 */
	record Held(AcquireCommand command, Acquired tokens, long until) {
	}

	private static final class Claim {

		private final AcquireCommand command;

		/** The end of its lease, or else the time of its last attempt. */
		private long until;

		private @Nullable Acquired tokens;

		private boolean knewEarlierMaster;

		private boolean doubtful;

		Claim(AcquireCommand command, long now) {
			this.command = command;
			this.until = now;
		}

		void hold(Acquired granted, long end) {
			if (this.tokens == null || this.tokens.token() <= granted.token()) {
				this.until = (end - this.until > 0) ? end : this.until;
				this.tokens = granted;
				this.doubtful = false;
			}
		}

	}

}
