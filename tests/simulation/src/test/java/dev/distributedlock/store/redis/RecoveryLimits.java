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

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.redis.RedisModel.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Decides, for one roster, when the Redis reference allows a lock to be lost. It judges
 * by the faults and by which heartbeats have arrived, not by what the scripts have
 * decided.
 */
final class RecoveryLimits {

	private static final long GRACE = RecoveryOptions.DEFAULTS.gracePeriod().toNanos();

	private static final int HEARD = 4;

	private static final int RECLAIMED = 5;

	private final Map<SimulatedClient, Member> members = new HashMap<>();

	/** The instances that have yet to reclaim their locks from the current master. */
	private final Set<SimulatedClient> awaited = new HashSet<>();

	/**
	 * The instances that the current master must know, from its data or from any peer.
	 */
	private final Set<SimulatedClient> known = new HashSet<>();

	/** The times in the heartbeat replies of the current master. */
	private final Set<Object> replies = new HashSet<>();

	/**
	 * When the grace periods end on masters that were replaced while they were waiting.
	 */
	private final Map<RedisModel, Long> unfinished = new HashMap<>();

	private final VirtualTime time;

	private final String gate;

	/** For how long an instance may be silent. */
	private final long silence;

	private RedisModel master;

	private long graceEnd = Long.MAX_VALUE;

	private boolean startedWithAGate;

	private Window window = Window.CLOSED;

	RecoveryLimits(VirtualTime time, Topology topology, String gate, RedisModel master) {
		this.time = time;
		this.gate = gate;
		this.silence = topology.period() + 3_800 * VirtualTime.MS;
		this.master = master;
	}

	void replaced(RedisModel next) {
		long knownIfJoinedBy = Math.max(next.copiedAt,
				this.members.values().stream().mapToLong((member) -> member.heardAt).min().orElse(0));
		Set<SimulatedClient> forgotten = (exceeded() != null) ? Set.copyOf(this.awaited) : Set.of();
		if (isAwaitingInstances()) {
			this.unfinished.put(this.master, this.graceEnd);
		}
		this.known.clear();
		this.members.forEach((client, member) -> {
			if (member.joinedAt <= knownIfJoinedBy && !isSilent(member) && !forgotten.contains(client)) {
				this.known.add(client);
			}
		});
		this.awaited.addAll(this.members.keySet());
		this.replies.clear();
		this.master = next;
		this.graceEnd = Long.MAX_VALUE;
		// A replica usually has a mere copy of the gate. But if its master has started
		// from a snapshot, it has the gate of that snapshot until the first heartbeat.
		this.startedWithAGate = (next.origin == Origin.REPLICA) ? hasOpenGate() : hasGate();
		this.window = this.startedWithAGate ? Window.SNAPSHOT : Window.CLOSED;
	}

	/** Records a heartbeat that a server has accepted. */
	void executed(SimulatedClient client, RedisModel server, ScriptCall heartbeat, Object replyTime, boolean hadGate) {
		Member member = this.members.computeIfAbsent(client, (first) -> new Member());
		boolean starting = heartbeat.arguments()[HEARD].equals("0");
		boolean thawed = isSilent(member) && client.node.pausedUntil() > member.heardAt;
		member.executedAt.put(replyTime, this.time.now());
		if (starting || isSilent(member)) {
			member.joinedAt = this.time.now();
		}
		if (server != this.master) {
			if (starting) {
				this.awaited.add(client);
			}
			return;
		}
		this.graceEnd = Math.min(this.graceEnd, this.time.now() + GRACE);
		boolean isHere = this.replies.contains(heartbeat.arguments()[HEARD]);
		this.replies.add(replyTime);
		if (starting || thawed) {
			this.window = hadGate ? this.window : Window.OPENED;
		}
		else if (!isHere && (this.window == Window.OPENED || member.heardAt > server.copiedAt)) {
			this.window = Window.CLOSED;
		}
		if (isHere && heartbeat.arguments()[RECLAIMED].equals("1")) {
			if (exceeded() != null && this.awaited.contains(client)) {
				member.joinedAt = this.time.now();
			}
			this.awaited.remove(client);
		}
	}

	/** Records that an instance has received the reply to a heartbeat. */
	void delivered(SimulatedClient client, Object replyTime) {
		Member member = this.members.get(client);
		if (member != null) {
			member.heardAt = member.executedAt.getOrDefault(replyTime, member.heardAt);
			member.executedAt.clear();
		}
	}

	void remove(SimulatedClient client) {
		this.members.remove(client);
		this.awaited.remove(client);
	}

	private boolean isSilent(Member member) {
		return this.time.now() - member.heardAt > this.silence;
	}

	boolean hasGivenUpWaiting(RedisModel oldMaster) {
		return this.time.now() >= this.unfinished.getOrDefault(oldMaster, Long.MAX_VALUE);
	}

	boolean hasGate() {
		return this.master.expected(this.gate).value(this.gate) != null;
	}

	private boolean hasOpenGate() {
		return this.master.expected(this.gate).value(this.gate) instanceof String state && state.indexOf(' ') < 0
				&& !state.equals("copy");
	}

	boolean hasStartedWithAGate() {
		return this.startedWithAGate;
	}

	boolean isAwaitingInstances() {
		return !this.awaited.isEmpty();
	}

	/** Returns whether the master grants locks, and must have those of all instances. */
	boolean isSettled() {
		return this.awaited.isEmpty() && hasOpenGate();
	}

	/** Returns why the master may grant a lock that an instance has yet to reclaim. */
	@Nullable Limit exceeded() {
		if (this.awaited.isEmpty()) {
			return null;
		}
		if (this.window != Window.CLOSED) {
			return Limit.WINDOW;
		}
		if (this.time.now() >= this.graceEnd) {
			return Limit.GRACE_PERIOD;
		}
		return Collections.disjoint(this.known, this.awaited) ? Limit.UNKNOWN_INSTANCE : null;
	}

	/** The limits in docs/reference/stores/redis-recovery.md. */
	enum Limit {

		/** "The window before a recovery". */
		WINDOW,

		/** Assumption 1. */
		UNKNOWN_INSTANCE,

		/** Assumption 2. */
		GRACE_PERIOD,

		/** Assumption 3. */
		EXPIRY_ON_OLD_MASTER

	}

	private enum Window {

		CLOSED, SNAPSHOT, OPENED

	}

	private static final class Member {

		/** When the heartbeats were executed whose replies it has not received. */
		private final Map<Object, Long> executedAt = new HashMap<>();

		/** Since when it has been in the roster without interruption. */
		private long joinedAt;

		/** When the last heartbeat was executed whose reply it has received. */
		private long heardAt;

	}

}
