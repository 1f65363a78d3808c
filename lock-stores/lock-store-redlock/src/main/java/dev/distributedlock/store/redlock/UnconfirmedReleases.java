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
package dev.distributedlock.store.redlock;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * Releases attempts on one store, and retries the releases that the store has not
 * confirmed. Otherwise its vote would block all owners until the lease expires.
 */
final class UnconfirmedReleases {

	/*-
	 * Only the first release is retried, once a second. The others follow when the store
	 * has confirmed it, so a store that is down for a long time costs little. A single
	 * task runs as long as any release is pending.
	 */

	private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Quorum quorum;

	private final int store;

	// guarded by the monitor of this object
	private final Set<Ballot> owed = new LinkedHashSet<>();

	// ends the task; guarded by the monitor of this object
	private @Nullable Runnable end;

	// of the latest retry; used by the task only
	private CompletableFuture<Boolean> response = CompletableFuture.completedFuture(true);

	UnconfirmedReleases(Quorum quorum, int store) {
		this.quorum = quorum;
		this.store = store;
	}

	CompletionStage<Boolean> release(Ballot ballot) {
		return send(ballot).whenComplete((released, failure) -> {
			if (failure != null) {
				owe(ballot);
			}
		});
	}

	private CompletionStage<Boolean> send(Ballot ballot) {
		try {
			return this.quorum.store(this.store).release(ballot.key(), ballot.id(), ballot.token(this.store));
		}
		catch (RuntimeException | Error ex) {
			return CompletableFuture.failedStage(ex);
		}
	}

	private synchronized void owe(Ballot ballot) {
		this.owed.add(ballot);
		if (this.end == null) {
			this.end = this.quorum.time().every(PAUSE_NANOS, this::repeat);
		}
	}

	private void repeat() {
		Ballot first = first();
		// The store may take longer than the pause.
		if (first != null && this.response.isDone()) {
			CompletionStage<Boolean> sent = send(first);
			this.response = sent.toCompletableFuture();
			sent.thenRun(() -> takeOthers(first).forEach(this::release));
		}
	}

	/**
	 * Returns the first attempt that has not expired in the store as well. Ends the task
	 * if there is none.
	 */
	private synchronized @Nullable Ballot first() {
		long now = this.quorum.time().nanos();
		this.owed.removeIf((ballot) -> ballot.hasExpired(now));
		if (!this.owed.isEmpty()) {
			return this.owed.iterator().next();
		}
		if (this.end != null) {
			this.end.run();
			this.end = null;
		}
		return null;
	}

	private synchronized List<Ballot> takeOthers(Ballot first) {
		this.owed.remove(first);
		List<Ballot> others = List.copyOf(this.owed);
		this.owed.clear();
		return others;
	}

}
