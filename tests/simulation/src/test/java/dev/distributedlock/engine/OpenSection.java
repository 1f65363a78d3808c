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

import java.util.Objects;

import dev.distributedlock.LockKey;

/**
 * A section as its holder sees it.
 */
final class OpenSection {

	private final SimulatedNode node;

	private final int life;

	private final DefaultLockLease lease;

	private final long since;

	private boolean reported;

	private boolean lost;

	OpenSection(SimulatedNode node, DefaultLockLease lease, long since) {
		this.node = node;
		this.life = node.life();
		this.lease = lease;
		this.since = since;
	}

	SimulatedNode node() {
		return this.node;
	}

	DefaultLockLease lease() {
		return this.lease;
	}

	CriticalSection section() {
		return this.lease.section();
	}

	LockKey key() {
		return section().key();
	}

	String owner() {
		return section().grant.bid.owner();
	}

	int maxHolders() {
		return section().request().maxHolders();
	}

	/** Returns the time at which its method began. */
	long since() {
		return this.since;
	}

	/** Returns the lease that its caller asked for, in nanoseconds. */
	long configuredLease() {
		return Objects.requireNonNull(section().request().options().leaseTime()).toNanos();
	}

	boolean isRenewed() {
		return !Boolean.FALSE.equals(section().request().options().renew());
	}

	/** Returns {@code true} once, when its running holder no longer has the lock. */
	boolean markLost() {
		boolean first = !this.lost && isOfThisLife() && !believes();
		this.lost |= first;
		return first;
	}

	boolean isOfThisLife() {
		return this.life == this.node.life();
	}

	/** Returns whether its holder, running or not, relies on the lock. */
	boolean believes() {
		return isOfThisLife() && !this.lease.isClosed() && section().isValid(this.node.clock());
	}

	/** Returns whether the store may have forgotten it or ended it early. */
	boolean isForgotten(StoreUnderTest store) {
		return this.node.clusterTime(section().grant.bid.startedAt) <= store.lastFault(key());
	}

	/** Returns whether this is the first problem reported for this section. */
	boolean report() {
		boolean first = !this.reported;
		this.reported = true;
		return first;
	}

	@Override
	public String toString() {
		CriticalSection section = section();
		Grant grant = section.grant;
		long now = this.node.clock();
		return owner() + ", token " + section.token + ", at most " + maxHolders() + ", lease "
				+ section.renewer.leaseTime / VirtualTime.MS + (section.renewer.renewed ? " renewed" : "") + ", left "
				+ section.remaining(now) / VirtualTime.MS + ", passes " + grant.passes + ", for "
				+ section.heldFor(now).toMillis() + " since " + this.since / VirtualTime.MS;
	}

}
