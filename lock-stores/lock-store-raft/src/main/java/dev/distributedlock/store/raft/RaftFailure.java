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
package dev.distributedlock.store.raft;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;

/**
 * Translates Ratis exceptions into this library's exceptions.
 */
final class RaftFailure {

	private RaftFailure() {
	}

	/** Returns the exception for an entry that was not confirmed. */
	static LockStoreException of(RaftLockStoreOptions options, Throwable thrown) {
		if (Causes.find(thrown, GroupMismatchException.class) != null) {
			return LockStoreException.nonRetryable("This instance is configured for the peers " + options.group()
					+ ", but another one has a different list. Configure the same list everywhere", thrown);
		}
		return LockStoreException
			.retryable("No majority of the instances accepted an entry in time (" + reason(thrown) + ')', thrown);
	}

	/** Returns the exception for a peer that did not start. */
	static LockStoreException ofStart(RaftLockStoreOptions options, Throwable thrown) {
		if (thrown instanceof LockStoreException known) {
			return known;
		}
		return LockStoreException.nonRetryable("The peer " + options.group().get(options.id())
				+ " did not start with its storage in " + options.storage() + ": " + reason(thrown), thrown);
	}

	private static String reason(Throwable thrown) {
		String reason = thrown.toString();
		for (Throwable cause : Causes.of(thrown)) {
			reason = (cause.getMessage() != null) ? cause.getMessage() : reason;
		}
		return reason;
	}

}
