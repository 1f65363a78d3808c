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
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import dev.distributedlock.store.redis.Claims.Held;

/**
 * The progress of reclaiming this instance's grants. It outlasts failed commands and an
 * expired gate, but is valid only for one epoch on one server. Guarded by the monitor of
 * its {@link MembershipState}.
 */
final class Reclaim {

	private static final int SMALLEST_BATCH = 100;

	/** The owners whose grants have yet to be reclaimed, in that order. */
	private final Set<String> pending = new LinkedHashSet<>();

	private final Claims claims;

	private final HeartbeatReply origin;

	private int batchSize = Renewals.LARGEST;

	Reclaim(Claims claims, HeartbeatReply origin) {
		this.claims = claims;
		this.origin = origin;
		this.pending.addAll(claims.holders());
	}

	/**
	 * Returns the heartbeat that began this reclaim. One from after the recovery no
	 * longer shows since when the server may have granted locks beside another master.
	 */
	HeartbeatReply origin() {
		return this.origin;
	}

	int remaining() {
		return this.pending.size();
	}

	boolean isComplete() {
		return this.pending.isEmpty();
	}

	boolean isCompleteFor(String owner) {
		return !this.pending.contains(owner);
	}

	/** Selects the grants to send next, and drops those that have ended meanwhile. */
	List<Held> selectBatch(long now) {
		List<Held> batch = new ArrayList<>();
		Iterator<String> owners = this.pending.iterator();
		while (owners.hasNext() && batch.size() < this.batchSize) {
			this.claims.held(owners.next(), now).ifPresentOrElse(batch::add, owners::remove);
		}
		return batch;
	}

	/**
	 * Records that the server has answered a batch. Grants that turned out to be lost are
	 * sent once more, because the server often cannot tell which lock it has granted:
	 * they keep others out until their holders have finished.
	 */
	void answered(List<Held> batch) {
		for (Held held : batch) {
			String owner = held.command().owner();
			this.pending.remove(owner);
			if (!held.lost() && this.claims.isLost(owner)) {
				this.pending.add(owner);
			}
		}
	}

	/** Records that a batch or a heartbeat has failed. */
	void failed() {
		// On a slow connection, the same batch would time out again.
		this.batchSize = Math.max(this.batchSize / 2, SMALLEST_BATCH);
		if (!this.origin.identifiesServer()) {
			// It may have restarted from a snapshot that lacks only the latest batches.
			this.pending.clear();
			this.pending.addAll(this.claims.holders());
		}
	}

}
