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

/**
 * The rules for handing a grant over from one section to the next. They limit how long
 * threads of this JVM may do so before other JVMs get the lock.
 *
 * @param maxPasses the maximum number of hand-overs, reduced by a quarter if other JVMs
 * are known to wait; 0 for none, which gives strict order across JVMs
 * @param maxTime the maximum time since the store's grant
 * @param asynchronous whether closing returns before the store has responded to the
 * release
 */
record HandOver(int maxPasses, Duration maxTime, boolean asynchronous) {

	/** Returns the number of tokens that a grant needs. */
	int tokens() {
		return this.maxPasses + 1;
	}

	/** Returns whether a grant may be handed over to a call. */
	boolean allows(Grant grant, ResolvedRequest next, long now) {
		// With a longer lease, others would wait too long if the next holder dies.
		long lease = next.firstLease().toNanos();
		return goesOn(grant, now) && grant.lease == lease && grant.maxLease() == lease && grant.covers(lease, now)
				&& grant.validUntil - now >= next.holdAtLeast().toNanos() && grant.bid.announcesRenewalsOf(next);
	}

	private boolean goesOn(Grant grant, long now) {
		int passes = grant.acquired.contested() ? this.maxPasses - this.maxPasses / 4 : this.maxPasses;
		return grant.passes < passes && grant.hasToken() && !grant.suspect
				&& now - grant.grantedAt < TimedWaits.nanos(this.maxTime);
	}

}
