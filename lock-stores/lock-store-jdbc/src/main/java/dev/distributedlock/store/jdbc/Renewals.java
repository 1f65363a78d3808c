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

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.jdbc.ConnectionWorkers.Urgency;

/**
 * Renews locks in batches, and one by one if a batch fails: a row that an operator has
 * locked, or that a later version has written, must not cause the loss of all other
 * locks.
 */
final class Renewals {

	private static final int MAX_SIZE = 500;

	private final LockRows lockRows;

	private final ConnectionWorkers workers;

	/** The renewals that no worker has started yet, by owner. */
	private final ConcurrentMap<String, Renewal> queued = new ConcurrentHashMap<>();

	Renewals(LockRows lockRows, ConnectionWorkers workers) {
		this.lockRows = lockRows;
		this.workers = workers;
	}

	/**
	 * Renews several locks; the results are in the order of the commands. A repeated
	 * renewal joins the first one if that is still queued. Otherwise, a slow database
	 * would receive more renewals the slower it gets.
	 */
	List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		List<CompletionStage<Boolean>> responses = new ArrayList<>(commands.size());
		List<Renewal> fresh = new ArrayList<>(commands.size());
		boolean sent = false;
		try {
			for (RenewCommand command : commands) {
				Renewal same = this.queued.get(command.owner());
				if (same == null || !same.includes(command)) {
					same = new Renewal(command, new CompletableFuture<>());
					fresh.add(same);
					this.queued.put(command.owner(), same);
				}
				responses.add(same.response);
			}
			// Always in the same order, so that two instances do not deadlock.
			fresh.sort(Comparator.comparing((renewal) -> NameCodec.id(renewal.command.key())));
			for (int from = 0; from < fresh.size(); from += MAX_SIZE) {
				renew(fresh.subList(from, Math.min(from + MAX_SIZE, fresh.size())));
			}
			sent = true;
			return responses;
		}
		finally {
			if (!sent) {
				// After an Error, later renewals must not join these.
				fresh.forEach(this::begin);
			}
		}
	}

	private void renew(List<Renewal> batch) {
		List<RenewCommand> commands = batch.stream().map(Renewal::command).toList();
		this.workers.call(Urgency.RENEWAL, (connection) -> {
			batch.forEach(this::begin);
			return this.lockRows.renew(connection, commands);
		}).whenComplete((renewed, ex) -> {
			batch.forEach(this::begin);
			if (ex == null) {
				for (int i = 0; i < batch.size(); i++) {
					batch.get(i).response.complete(renewed.get(i));
				}
			}
			else if (batch.size() == 1) {
				batch.get(0).response.completeExceptionally(ex);
			}
			else {
				batch.forEach((renewal) -> renew(List.of(renewal)));
			}
		});
	}

	private void begin(Renewal renewal) {
		this.queued.remove(renewal.command.owner(), renewal);
	}

	private record Renewal(RenewCommand command, CompletableFuture<Boolean> response) {

		private boolean includes(RenewCommand other) {
			return this.command.key().equals(other.key()) && this.command.token() == other.token()
					&& this.command.lease().compareTo(other.lease()) >= 0;
		}

	}

}
