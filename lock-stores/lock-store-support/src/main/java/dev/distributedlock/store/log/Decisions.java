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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.log.LogCommand.Numbered;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying an entry: the responses for its sender and the messages for
 * other instances. Empty for an entry without effect.
 */
final class Decisions {

	private final List<Response> responses = new ArrayList<>(1);

	private final List<Granted> granted = new ArrayList<>(0);

	private final List<Lost> lost = new ArrayList<>(0);

	private @Nullable Numbered command;

	private @Nullable Numbered skipped;

	private boolean snapshotDue;

	void startCommand(Numbered command) {
		this.command = command;
	}

	void skipCommand(Numbered command) {
		this.skipped = command;
	}

	void add(Response response) {
		this.responses.add(response);
	}

	void add(Granted grant) {
		this.granted.add(grant);
	}

	void add(Lost loss) {
		this.lost.add(loss);
	}

	/**
	 * Removes the message about a grant that the response to its owner already reports.
	 */
	void withoutGrantTo(LockKey key, String owner) {
		this.granted.removeIf((grant) -> grant.key().equals(key) && grant.owner().equals(owner));
	}

	void wantSnapshot() {
		this.snapshotDue = true;
	}

	/** Returns the executed command, if there is one. */
	@Nullable Numbered command() {
		return this.command;
	}

	/** Returns the command that had no effect because a header was missing, if any. */
	@Nullable Numbered skipped() {
		return this.skipped;
	}

	/** Returns one response for each part of the command, in order. */
	List<Response> responses() {
		return this.responses;
	}

	List<Granted> granted() {
		return this.granted;
	}

	List<Lost> lost() {
		return this.lost;
	}

	/** Returns whether the session that sent the entry must store a snapshot. */
	boolean isSnapshotDue() {
		return this.snapshotDue;
	}

	@Override
	public String toString() {
		return "answers " + this.responses + ", granted " + this.granted + ", lost " + this.lost
				+ (this.snapshotDue ? ", snapshot" : "");
	}

	/**
	 * A response.
	 *
	 * @param done whether the renewal, release, revocation or agreement succeeded
	 * @param result the outcome of an attempt
	 * @param holder the holder of the lock, for a read
	 * @param locks the locks, for a list
	 */
	record Response(boolean done, @Nullable AcquireResult result, @Nullable LockHolder holder, List<StoredLock> locks) {

		static Response of(boolean done) {
			return new Response(done, null, null, List.of());
		}

		static Response of(boolean released, AcquireResult result) {
			return new Response(released, result, null, List.of());
		}

		static Response of(@Nullable LockHolder holder) {
			return new Response(holder != null, null, holder, List.of());
		}

		static Response of(List<StoredLock> locks) {
			return new Response(true, null, null, locks);
		}

	}

	/** A grant from the queue. */
	record Granted(UUID session, LockKey key, String owner, Acquired acquired, Duration lease) {
	}

	/**
	 * A grant that ended without being released by its owner.
	 *
	 * @param revoked whether an operator has revoked it
	 */
	record Lost(UUID session, LockKey key, String owner, long token, boolean revoked) {
	}

}
