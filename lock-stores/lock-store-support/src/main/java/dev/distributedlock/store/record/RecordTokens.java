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
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.state.LockRecord;

/**
 * Derives fencing tokens from versions, so that a free lock needs no record.
 *
 * @param offset the number to add to all tokens
 */
record RecordTokens(long offset) {

	/*-
	 * The tokens of a new record begin at 1024 times the version of its first write. That
	 * version is known only afterwards, so the first write contains provisional tokens,
	 * which each reader resolves. A record is removed only if its tokens are below those
	 * of the next version.
	 *
	 * Later grants are provisional as well, whenever the next version is high enough. The
	 * version that was seen may come from a restored backup; that of the write does not.
	 */

	private static final long PER_VERSION = 1024;

	private static final long PROVISIONAL = 1L << 62;

	RecordTokens {
		if (offset < 0 || offset > PROVISIONAL / 2) {
			throw new IllegalArgumentException(
					"'tokenOffset' must be between 0 and " + PROVISIONAL / 2 + " but was " + offset);
		}
	}

	/** Returns the minimum token of a grant that replaces what is stored. */
	long least(Stored stored, LockRecord lock) {
		return (!stored.exists() || allowRemoval(stored, lock)) ? this.offset + PROVISIONAL : ofNextVersion(stored);
	}

	private long ofNextVersion(Stored stored) {
		return this.offset + (stored.version() + 1) * PER_VERSION;
	}

	/** Returns whether the tokens of a later record would exceed those of this one. */
	boolean allowRemoval(Stored stored, LockRecord lock) {
		return stored.exists() && lock.lastToken() < ofNextVersion(stored);
	}

	/** Returns the real token for a provisional one, and any other token as it is. */
	static long resolve(long token, long version) {
		return isProvisional(token) ? token - PROVISIONAL + version * PER_VERSION : token;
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
