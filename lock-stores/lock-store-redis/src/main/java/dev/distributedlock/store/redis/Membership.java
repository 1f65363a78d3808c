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

import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.redis.Claims.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * This instance's membership in the roster of one server, or of one bucket in a cluster.
 * It admits the store's calls, and records their results as claims. Thread-safe.
 */
final class Membership {

	final MembershipState state;

	final HeartbeatRounds rounds;

	final PostponedCalls postponed;

	private final String gate;

	private final RecoveryMode mode;

	private final Ticker clock;

	private final BooleanSupplier start;

	/**
	 * Creates a membership.
	 * @param start starts the heartbeats if they are stopped, and returns {@code false}
	 * if the store is closed
	 */
	Membership(String gate, MembershipState state, HeartbeatRounds rounds, PostponedCalls postponed, RecoveryMode mode,
			Ticker clock, BooleanSupplier start) {
		this.gate = gate;
		this.state = state;
		this.rounds = rounds;
		this.postponed = postponed;
		this.mode = mode;
		this.clock = clock;
		this.start = start;
	}

	long now() {
		return this.clock.nanos();
	}

	boolean isGated() {
		return this.mode.isOn();
	}

	/** Adds the gate and the current epoch to a script, if recovery is on. */
	ScriptCall gate(ScriptCall call) {
		return this.mode.isOn() ? call.with(this.gate, this.state.epochArgument()) : call;
	}

	/** See {@link MembershipState#admit}. Without the gate, no call waits. */
	int admit(boolean grants, @Nullable String renewedOwner) {
		return this.mode.isOn() ? this.state.admit(grants, renewedOwner) : this.state.generation();
	}

	/** Resumes a call after the next heartbeat. */
	void await(PostponedCalls.Call call, boolean grants) {
		// In this order, so that the round that ends the recovery finds the call.
		this.postponed.add(call);
		boolean pollFollows = grants && this.state.isRecovering();
		if (!this.start.getAsBoolean()) {
			this.postponed.resume(LockStoreException.nonRetryable("The Redis store has been closed"));
		}
		else if (!pollFollows) {
			CompletionStage<?> ignored = this.rounds.begin();
		}
	}

	/** Records a result, unless the epoch has changed since its command was sent. */
	<T> boolean record(int sentIn, Recorder<T> recorder, T result) {
		synchronized (this.state) {
			boolean current = sentIn == this.state.generation();
			if (current && this.mode.isEnabled()) {
				recorder.record(this.state.claims, result, this.clock.nanos());
			}
			return current;
		}
	}

	void expect(AcquireCommand command) {
		if (command.waiting() && this.mode.isEnabled()) {
			synchronized (this.state) {
				this.state.claims.expect(command, this.clock.nanos());
			}
		}
	}

	boolean granted(Grant grant) {
		synchronized (this.state) {
			return this.state.claims.granted(grant, now());
		}
	}

	boolean releasing(String owner) {
		synchronized (this.state) {
			return this.state.claims.releasing(owner);
		}
	}

	void ended(String owner, long token) {
		synchronized (this.state) {
			this.state.claims.ended(owner, token);
		}
	}

	/** Returns whether a grant counts as lost, although the server may have it. */
	boolean isLost(String owner) {
		synchronized (this.state) {
			return this.state.claims.isLost(owner);
		}
	}

	void removeAbandoned() {
		synchronized (this.state) {
			this.state.claims.removeAbandoned(now());
		}
	}

}
