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
package dev.distributedlock.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.jdbc.ConnectionWorkers.Urgency;
import org.jspecify.annotations.Nullable;

/**
 * Runs attempts to acquire locks. Callers that share a lock each make their own attempts,
 * repeatedly. Attempts for one lock are merged into a single call until a worker starts
 * on it; otherwise hundreds of them would keep all workers from serving other locks. Each
 * attempt keeps its own deadline: if it ran after that deadline, and after its release,
 * it would leave the lock busy without a holder.
 */
final class Attempts {

	private final LockRows lockRows;

	private final ConnectionWorkers workers;

	/** The attempts that no worker has started yet, by lock. */
	private final ConcurrentMap<LockKey, List<Attempt>> queued = new ConcurrentHashMap<>();

	Attempts(LockRows lockRows, ConnectionWorkers workers) {
		this.lockRows = lockRows;
		this.workers = workers;
	}

	/**
	 * Attempts to acquire a lock.
	 * @param again whether the owner is already in the queue, as far as this instance
	 * knows
	 */
	CompletionStage<Exchange> acquire(AcquireCommand command, boolean again) {
		Attempt attempt = new Attempt(command, again, CommandDeadline.current(), new CompletableFuture<>());
		List<Attempt> batch = this.queued.compute(command.key(), (key, others) -> {
			List<Attempt> all = (others != null) ? others : new ArrayList<>(1);
			all.add(attempt);
			return all;
		});
		// Others may add theirs meanwhile, but only behind the first one.
		if (batch.get(0).equals(attempt)) {
			send(command.key(), batch);
		}
		return attempt.response;
	}

	private void send(LockKey key, List<Attempt> batch) {
		boolean sent = false;
		try {
			CommandDeadline.NONE
				.applyTo(() -> this.workers.call(Urgency.ATTEMPT, (connection) -> execute(connection, key, batch)))
				.whenComplete((results, failure) -> {
					this.queued.remove(key, batch);
					batch.forEach(
							(attempt) -> attempt.complete((failure != null) ? null : results.get(attempt), failure));
				});
			sent = true;
		}
		finally {
			if (!sent) {
				// After an Error, later attempts must not join these.
				this.queued.remove(key, batch);
			}
		}
	}

	private Map<Attempt, Exchange> execute(Connection connection, LockKey key, List<Attempt> batch)
			throws SQLException {
		this.queued.remove(key, batch);
		List<Attempt> due = batch.stream().filter((attempt) -> !attempt.deadline.hasPassed()).toList();
		Map<Attempt, Exchange> results = new HashMap<>();
		if (!due.isEmpty()) {
			this.lockRows.acquire(connection, due.stream().map(Attempt::command).toList(), due.get(0).again)
				.forEach((result) -> results.put(due.get(results.size()), result));
		}
		return results;
	}

	private record Attempt(AcquireCommand command, boolean again, CommandDeadline deadline,
			CompletableFuture<Exchange> response) {

		private void complete(@Nullable Exchange result, @Nullable Throwable failure) {
			if (result != null) {
				this.response.complete(result);
			}
			else {
				this.response.completeExceptionally((failure != null) ? failure : CommandDeadline.exceeded());
			}
		}

	}

}
