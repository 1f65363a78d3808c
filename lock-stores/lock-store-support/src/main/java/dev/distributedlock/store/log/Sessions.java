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
package dev.distributedlock.store.log;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.distributedlock.store.log.LogCommand.Numbered;

/**
 * Tracks the applied entries of each session. Not thread-safe.
 */
final class Sessions {

	/** The time without an entry after which a session is removed. */
	static final long FORGET_MILLIS = 600_000;

	private static final long ENDED = Long.MAX_VALUE;

	private final Map<UUID, Session> sessions = new TreeMap<>();

	/**
	 * Accepts an entry unless it was already applied.
	 * @return {@code false} if this entry or a later one of its session was already
	 * applied
	 */
	boolean accept(Numbered record, long now) {
		Session session = this.sessions.get(record.session());
		long last = (session != null) ? session.last() : 0;
		boolean accepted = record.number() > last;
		this.sessions.put(record.session(), new Session(accepted ? record.number() : last, now, record.reads()));
		return accepted;
	}

	/** Ends a session, whose later entries are not accepted. */
	void end(UUID id, long now) {
		this.sessions.computeIfPresent(id, (same, session) -> new Session(ENDED, now, session.reads()));
	}

	/**
	 * Returns whether all sessions can read an entry format version. This includes those
	 * that ended a short time ago, because their instances may have been restarted.
	 */
	boolean allRead(int version) {
		return this.sessions.values().stream().allMatch((session) -> session.reads() >= version);
	}

	/** Returns the sessions because of which {@link #allRead} is false. */
	List<UUID> unableToRead(int version) {
		return this.sessions.entrySet()
			.stream()
			.filter((session) -> session.getValue().reads() < version)
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Returns whether no entry was ever accepted: the latest session is never removed.
	 */
	boolean isEmpty() {
		return this.sessions.isEmpty();
	}

	void forget(long now) {
		this.sessions.values().removeIf((session) -> now - session.seen() > FORGET_MILLIS);
	}

	void writeTo(BytesOut out) {
		out.put(this.sessions.size());
		this.sessions
			.forEach((id, session) -> out.put(id).put(session.last()).put(session.seen()).put(session.reads()));
	}

	static Sessions readFrom(BytesIn in) {
		Sessions sessions = new Sessions();
		for (int size = in.integer32(); size > 0; size--) {
			sessions.sessions.put(in.uuid(), new Session(in.integer64(), in.integer64(), in.integer32()));
		}
		return sessions;
	}

	private record Session(long last, long seen, int reads) {
	}

}
