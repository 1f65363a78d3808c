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

import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.redis.Claims.Held;

/**
 * The reply to a heartbeat.
 *
 * @param gate the epoch, followed by details during a recovery
 * @param recovering whether a recovery is in progress
 * @param server the replication id of the server, {@code -} if it does not tell
 * @param version changes with the members
 * @param micros the time of the server
 * @param receivedAt the clock reading of this instance at about that time
 * @param divergedAt the server's time from which it may have granted locks beside another
 * master; {@link #NEVER} if it has not been granting
 * @param members the instances in the roster; for a large one, {@link #UNLISTED} and a
 * few that a recovery waits for
 */
record HeartbeatReply(String gate, boolean recovering, String server, String version, long micros, long receivedAt,
		long divergedAt, List<String> members) {

	/** The position of the first member in the reply. */
	static final int MEMBERS = 4;

	/** Stands for the members of a large roster. */
	static final String UNLISTED = "- unlisted";

	private static final long NEVER = Long.MAX_VALUE;

	static final HeartbeatReply NONE = new HeartbeatReply("", false, "", "", 0, 0, NEVER, List.of());

	HeartbeatReply followedBy(List<Object> reply, long now) {
		String state = (String) reply.get(0);
		String id = (String) reply.get(1);
		String time = (String) reply.get(3);
		return new HeartbeatReply(state, state.contains(" "), id, (String) reply.get(2), Long.parseLong(time), now,
				divergence(state, id, time), (reply.size() == MEMBERS) ? this.members
						: reply.stream().skip(MEMBERS).map(String.class::cast).toList());
	}

	private long divergence(String state, String id, String time) {
		String[] parts = state.split(" ", -1);
		if (parts.length > 1) {
			return (parts.length > 2) ? Long.parseLong(parts[2]) : NEVER;
		}
		if (state.equals(this.gate)) {
			return id.equals(this.server) ? this.divergedAt : Long.parseLong(time);
		}
		// An epoch is its start time, without the last digit if it had no recovery.
		return Long.parseLong((state.length() < time.length()) ? state + '0' : state);
	}

	/**
	 * Returns whether grants have to be reclaimed. A server with the same epoch and a new
	 * id may have crashed between a snapshot and the next heartbeat.
	 */
	boolean replaces(HeartbeatReply before) {
		return !epoch().equals(before.epoch()) || !this.server.equals(before.server);
	}

	boolean listsAllMembers() {
		return !this.members.contains(UNLISTED);
	}

	boolean isKnown() {
		return !this.gate.isEmpty();
	}

	boolean identifiesServer() {
		return !this.server.equals("-");
	}

	String epoch() {
		return this.recovering ? this.gate.substring(0, this.gate.indexOf(' ')) : this.gate;
	}

	/** Returns the server's time at which the current recovery began. */
	long sinceMicros() {
		return Long.parseLong(this.gate.split(" ", -1)[1]);
	}

	/**
	 * Returns the server's time after which a grant of this server casts doubt on a claim
	 * that it lacks. A renewed lock may simply have expired in an old copy. But a renewal
	 * proves nothing if this server may have been granting at the same time.
	 */
	long heldAtMicros(Held held) {
		long granted = held.tokens().lastToken();
		return (this.divergedAt != NEVER || held.renewedAt() == 0) ? Math.min(granted, this.divergedAt)
				: Math.max(granted, this.micros - TimeUnit.NANOSECONDS.toMicros(this.receivedAt - held.renewedAt()));
	}

}
