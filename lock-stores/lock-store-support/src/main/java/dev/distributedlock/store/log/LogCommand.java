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
import java.util.List;
import java.util.UUID;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.RenewCommand;
import org.jspecify.annotations.Nullable;

/**
 * A command of an instance to the state machine.
 */
sealed interface LogCommand {

	/**
	 * One or more attempts. A new attempt is sent alone; the retries of waiters are
	 * batched.
	 */
	record Attempts(List<AcquireCommand> attempts) implements LogCommand {

		public Attempts {
			attempts = List.copyOf(attempts);
		}

	}

	/** A release and an attempt in one step. */
	record Exchange(String previous, long token, AcquireCommand next) implements LogCommand {
	}

	/** One or more renewals of an instance. */
	record Renewals(List<RenewCommand> renewals) implements LogCommand {

		public Renewals {
			renewals = List.copyOf(renewals);
		}

	}

	/** A release of a lock or of a place in the queue. */
	record Release(LockKey key, String owner, long token) implements LogCommand {
	}

	/** Ends a lease earlier, because its owner has finished its work. */
	record Shorten(LockKey key, String owner, Duration rest) implements LogCommand {
	}

	/** Reads the state at its position in the log without changing it. */
	record Read(LockKey key) implements LogCommand {
	}

	/**
	 * Lists locks without changing anything. Only the sender's replica answers it.
	 *
	 * @param within the first parts of their keys, {@code null} for all locks
	 * @param limit the maximum number of locks
	 */
	record ListLocks(@Nullable LockKey within, int limit) implements LogCommand {

		/** Lists no locks, but its answer proves that the log works. */
		static final ListLocks NONE = new ListLocks(null, 0);

	}

	/** Revokes the grant of any instance to which a token belongs. */
	record Revoke(LockKey key, long token) implements LogCommand {
	}

	/**
	 * The first entry of a session, with the setting that all instances must agree on.
	 */
	record Hello(int partitions) implements LogCommand {
	}

	/** The last entry of a session. */
	record Bye() implements LogCommand {
	}

	/**
	 * A command as stored in the log.
	 *
	 * @param session the sender, which is one run of an instance
	 * @param reads the latest version of entries that the sender reads
	 * @param number increases with each entry of a session in a partition
	 * @param command the command
	 */
	record Numbered(UUID session, int reads, long number, LogCommand command) {

		Numbered(UUID session, long number, LogCommand command) {
			this(session, LogCodec.VERSION, number, command);
		}

	}

}
