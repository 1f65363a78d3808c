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

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNetwork;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.state.RecordHolder;

/**
 * The connection between a process and one server of a simulated quorum.
 */
final class VoterConnection implements LockStore {

	private static final StoreTraits TRAITS = StoreTraits.of(StoreFeature.SHARED, StoreFeature.TOKEN_FLOOR);

	final SimulatedVoter server;

	private final VirtualTime time;

	private final SimulatedNode node;

	private final HistoryChecks checks;

	private final SimulatedNetwork network;

	private final Consumer<LockKey> executed;

	private long cutUntil;

	/** The start of the server whose uptime this process has found to be long enough. */
	private long confirmedStart;

	/** When the process was last unable to release its votes on this server. */
	private long hinderedAt;

	VoterConnection(VirtualTime time, SimulatedVoter server, SimulatedNode node, HistoryChecks checks,
			Consumer<LockKey> executed) {
		this.time = time;
		this.server = server;
		this.node = node;
		this.checks = checks;
		this.network = new SimulatedNetwork(time, node, /* ordered= */ false);
		this.executed = executed;
	}

	/** Loses everything for a time from now. The other connections are not affected. */
	void cut(long nanos) {
		this.cutUntil = Math.max(this.cutUntil, this.time.now() + nanos);
	}

	boolean isOpen() {
		return this.server.isUp() && this.time.now() >= this.cutUntil;
	}

	void hinder() {
		this.hinderedAt = this.time.now();
	}

	/** Returns whether a fault may have kept the process from releasing a vote. */
	boolean wasHindered(RecordHolder vote) {
		return this.time.now() - this.server.age(vote) <= this.hinderedAt + VirtualTime.MS * 1_000;
	}

	/**
	 * After a restart, the first call only asks the server for its uptime, and therefore
	 * fails if another server is down. To keep that out of calm periods, other calls are
	 * assumed to have asked within half a second.
	 */
	boolean mayVote() {
		long start = this.server.startedAt();
		if (this.confirmedStart != start && isOpen() && this.server.mayVote()) {
			this.time.after(this.node, this.node.roundTrip(), () -> this.confirmedStart = start);
		}
		return this.confirmedStart == start || this.server.hasVotedFor(500 * VirtualTime.MS);
	}

	@Override
	public String name() {
		return "voter";
	}

	@Override
	public StoreTraits traits() {
		return TRAITS;
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		long sentAt = this.time.now();
		return send(command.key(), () -> {
			// The release that follows a failure may have overtaken it.
			if (this.time.now() - sentAt > this.node.roundTrip()) {
				this.checks.allowUntilExpiry(SimulatedQuorum.ownerOf(command.owner()), command.lease().toNanos());
			}
			return this.server.acquire(command);
		});
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return send(key, () -> this.server.renew(key, owner, token, lease));
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return send(key, () -> this.server.shorten(key, owner, rest));
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return send(key, () -> this.server.release(key, owner, token));
	}

	@Override
	public CompletionStage<Boolean> raiseTokens(LockKey key, String owner, long token) {
		return send(key, () -> this.server.raiseTokens(key, owner, token));
	}

	private <T> CompletionStage<T> send(LockKey key, Supplier<T> command) {
		CompletableFuture<T> response = new CompletableFuture<>();
		Supplier<Optional<T>> arrival = () -> {
			Optional<T> result = isOpen() ? Optional.of(command.get()) : Optional.empty();
			this.executed.accept(key);
			return result;
		};
		var ignored = this.network.mayFail(this.network.send(arrival, arrival, (result) -> {
		})).whenComplete((result, failure) -> {
			if (failure != null) {
				response.completeExceptionally(failure);
			}
			else if (isOpen()) {
				result.ifPresent(response::complete);
			}
			else if (!this.server.isUp() && !this.server.isSilent()) {
				response.completeExceptionally(LockStoreException.retryable("connection refused"));
			}
		});
		this.node.after(SimulatedQuorum.STORE_TIMEOUT.toNanos(), () -> {
			if (!response.isDone()) {
				response.completeExceptionally(LockStoreException.retryable("no response"));
			}
		});
		return response;
	}

}
