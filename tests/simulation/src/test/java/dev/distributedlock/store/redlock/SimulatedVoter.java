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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;

/**
 * A server of a simulated quorum. Like Redis, it derives tokens from its clock.
 */
final class SimulatedVoter {

	private final VirtualTime time;

	private final Map<LockKey, LockRecord> records = new HashMap<>();

	/** The votes that restarts have lost. Their owners may still rely on them. */
	private final Map<LockKey, List<RecordHolder>> forgotten = new HashMap<>();

	private final long skew;

	private long jumps;

	private long lastToken;

	private long downUntil;

	private long startedAt;

	private boolean silent;

	SimulatedVoter(VirtualTime time) {
		this.time = time;
		this.skew = time.random.nextBoolean() ? 0 : time.random.nextInt(1_000_000);
	}

	AcquireResult acquire(AcquireCommand command) {
		long least = Math.max(command.tokenFloor(), Math.max(this.lastToken + 1, micros() + this.skew));
		LockRecord lock = lock(command.key());
		AcquireResult result = lock.acquire(command, command.instance(), new RecordTime(micros(), least)).result();
		this.lastToken = Math.max(this.lastToken, lock.lastToken());
		return result;
	}

	boolean renew(LockKey key, String owner, long token, Duration lease) {
		return lock(key).renew(owner, token, lease, new RecordTime(micros(), 0));
	}

	boolean shorten(LockKey key, String owner, Duration rest) {
		return lock(key).shorten(owner, rest, new RecordTime(micros(), 0));
	}

	boolean release(LockKey key, String owner, long token) {
		return lock(key).release(owner, token, new RecordTime(micros(), 0)).released();
	}

	boolean raiseTokens(LockKey key, String owner, long token) {
		boolean held = renew(key, owner, LockStore.ANY_GRANT, Duration.ZERO);
		this.lastToken = held ? Math.max(this.lastToken, token) : this.lastToken;
		return held;
	}

	private LockRecord lock(LockKey key) {
		return this.records.computeIfAbsent(key, (unused) -> new LockRecord());
	}

	Stream<RecordHolder> votes(LockKey key) {
		return lock(key).holders().stream().filter((vote) -> remaining(vote) > 0);
	}

	/** Returns for how long it has promised such a vote, even if it has lost it. */
	long promised(LockKey key, Predicate<RecordHolder> wanted) {
		long longest = 0;
		for (List<RecordHolder> votes : List.of(lock(key).holders(), forgotten(key))) {
			for (RecordHolder vote : votes) {
				longest = (remaining(vote) > longest && wanted.test(vote)) ? remaining(vote) : longest;
			}
		}
		return longest;
	}

	private List<RecordHolder> forgotten(LockKey key) {
		return this.forgotten.getOrDefault(key, List.of());
	}

	private long remaining(RecordHolder vote) {
		return (vote.until() - micros()) * 1_000;
	}

	long age(RecordHolder vote) {
		return (micros() - vote.since()) * 1_000;
	}

	private long micros() {
		return (this.time.now() + this.jumps) / 1_000;
	}

	void jump(long nanos) {
		this.jumps += nanos;
	}

	/** Stops the server, and starts it again after the given time. */
	void restart(long nanos, boolean withData) {
		this.downUntil = Math.max(this.downUntil, this.time.now() + nanos);
		this.startedAt = this.downUntil;
		this.silent = this.time.random.nextBoolean();
		if (!withData) {
			this.records.keySet()
				.forEach((key) -> this.forgotten.put(key, Stream.concat(votes(key), forgotten(key).stream()).toList()));
			this.records.clear();
			this.lastToken = 0;
		}
	}

	boolean isUp() {
		return this.time.now() >= this.downUntil;
	}

	/** Returns whether requests time out while it is down, instead of being refused. */
	boolean isSilent() {
		return this.silent;
	}

	long startedAt() {
		return this.startedAt;
	}

	boolean mayVote() {
		return hasVotedFor(0);
	}

	boolean hasVotedFor(long nanos) {
		return this.time.now() - nanos - this.startedAt >= SimulatedQuorum.RESTART_DELAY.toNanos();
	}

}
