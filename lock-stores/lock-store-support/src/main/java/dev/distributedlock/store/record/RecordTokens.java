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
package dev.distributedlock.store.record;

import java.util.function.LongUnaryOperator;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.state.LockRecord;

/**
 * Derives fencing tokens from versions, so that only a held lock needs a record.
 * Thread-safe.
 */
final class RecordTokens {

	/*-
	 * The tokens of a new record begin at 1024 times the version of its first write. That
	 * version is known only afterwards, so the first write contains provisional tokens,
	 * which each reader resolves. A record is removed only if its tokens are below those
	 * of the next version.
	 *
	 * Later grants are provisional as well, whenever the next version is high enough. The
	 * version that was seen may come from a restored backup; that of the write does not.
	 *
	 * Large versions. From 2^51 on, 1024 tokens for each version do not fit into a long, so
	 * each further version adds one. Such versions usually come from a fine clock, but nothing
	 * here relies on gaps between them:
	 *
	 *   - a grant has one token, so that its record can be removed at once. This is not needed
	 *     for safety, and applies as soon as the store has shown a large version;
	 *   - a write for several readers uses the tokens of versions that do not exist yet. The
	 *     free record is then written again until its version has caught up;
	 *   - later grants are not provisional. Two instances can resolve one write with different
	 *     versions (see OwnGrants), which would give two readers the same token.
	 */

	private static final long PER_VERSION = 1024;

	private static final long LARGE_VERSION = 1L << 51;

	private static final long PROVISIONAL = 1L << 62;

	/** Leaves room for the tokens that a record issues ahead of its version. */
	private static final long MAX_FIRST_TOKEN = PROVISIONAL - (1L << 40);

	private static final long MAX_OFFSET = 4_600_000_000_000_000_000L;

	/** A record that is further ahead had another offset, and is left to the sweep. */
	private static final long MAX_CATCH_UP = 1024;

	private final long offset;

	private final long maxVersion;

	private volatile boolean largeVersions;

	/**
	 * Creates an instance.
	 * @param offset the number to add to all tokens
	 */
	RecordTokens(long offset) {
		if (offset < 0 || offset > MAX_OFFSET) {
			throw new IllegalArgumentException(
					"'tokenOffset' must be between 0 and " + MAX_OFFSET + " but was " + offset);
		}
		long room = MAX_FIRST_TOKEN - offset;
		this.offset = offset;
		this.maxVersion = Math.max(Math.min(room / PER_VERSION, LARGE_VERSION),
				room - firstOf(LARGE_VERSION) + LARGE_VERSION);
	}

	/**
	 * Takes note of a version that the store has returned.
	 * @throws LockStoreException if it has no tokens
	 */
	void observe(long version) {
		if (version > this.maxVersion) {
			throw LockStoreException.nonRetryable("The store's version " + version + " is too large for fencing "
					+ "tokens: with a token offset of " + this.offset + ", the limit is " + this.maxVersion
					+ ((this.offset > 0) ? ". Lower the offset, or use another store" : ". Use another store"));
		}
		if (version >= LARGE_VERSION) {
			this.largeVersions = true;
		}
	}

	/** Returns an attempt that asks for no more tokens than one version has. */
	AcquireCommand fit(AcquireCommand attempt) {
		return this.largeVersions ? new AcquireCommand(attempt.key(), attempt.owner(), attempt.instance(),
				attempt.lease(), attempt.waiting(), 1, attempt.maxHolders(), attempt.tokenFloor(), attempt.name(),
				attempt.renewed()) : attempt;
	}

	/** Returns the minimum token of a grant that replaces what is stored. */
	long least(Stored stored, LockRecord lock) {
		boolean provisional = !stored.exists() || (stored.version() < LARGE_VERSION && allowRemoval(stored, lock));
		return provisional ? this.offset + PROVISIONAL : ofNextVersion(stored);
	}

	private long ofNextVersion(Stored stored) {
		return this.offset + firstOf(stored.version() + 1);
	}

	private static long firstOf(long version) {
		return version + Math.min(version, LARGE_VERSION) * (PER_VERSION - 1);
	}

	/** Returns whether the tokens of a later record would exceed those of this one. */
	boolean allowRemoval(Stored stored, LockRecord lock) {
		return stored.exists() && lock.lastToken() < ofNextVersion(stored);
	}

	/** Returns whether a free record is to be written again until it can be removed. */
	boolean allowCatchUp(Stored stored, LockRecord lock) {
		return stored.version() >= LARGE_VERSION && lock.lastToken() - ofNextVersion(stored) < MAX_CATCH_UP;
	}

	/** Returns the real token for a provisional one, and any other token as it is. */
	static long resolve(long token, long version) {
		if (!isProvisional(token)) {
			return token;
		}
		long real = token - PROVISIONAL + firstOf(version);
		if (isProvisional(real)) {
			throw LockStoreException.nonRetryable("The record of the lock was written with a token offset that is too "
					+ "large for the store's version " + version + ". Lower the offset, and delete the record");
		}
		return real;
	}

	static boolean isProvisional(long token) {
		return token >= PROVISIONAL;
	}

	static AcquireResult resolve(AcquireResult result, LongUnaryOperator real) {
		if (result instanceof Acquired grant) {
			return new Acquired(real.applyAsLong(grant.token()), real.applyAsLong(grant.lastToken()),
					grant.contested());
		}
		Denied denied = (Denied) result;
		LockHolder holder = denied.holder();
		if (holder != null) {
			holder = new LockHolder(holder.instance(), real.applyAsLong(holder.token()), holder.heldFor(),
					holder.remaining())
				.withOthers(holder.others())
				.withMaxHolders(holder.maxHolders());
		}
		return new Denied(holder, real.applyAsLong(denied.lastToken()));
	}

}
