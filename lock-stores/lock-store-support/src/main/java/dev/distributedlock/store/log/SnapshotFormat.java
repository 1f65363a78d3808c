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

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;

/**
 * The parts of a snapshot that are not written by their own types. Any change to the
 * format must raise {@link LogCodec#VERSION}.
 */
final class SnapshotFormat {

	private SnapshotFormat() {
	}

	static BytesIn open(byte[] snapshot) {
		int version = Frame.SNAPSHOT.version(snapshot);
		if (version == Frame.NONE) {
			throw LockStoreException
				.nonRetryable("The snapshots of the log contain other data. Check that nothing else writes to them");
		}
		if (version != 1 && version != LogCodec.VERSION) {
			throw LogCodec.otherVersion("snapshot", version);
		}
		return Frame.content(snapshot);
	}

	/**
	 * Writes the holders and the queue of a lock. The last token is that of the
	 * partition.
	 */
	static void put(BytesOut out, LockRecord lock) {
		out.put(lock.holders().size());
		lock.holders()
			.forEach((holder) -> out.put(holder.owner())
				.put(holder.instance())
				.put(holder.address())
				.put(holder.first())
				.put(holder.last())
				.put(holder.since())
				.put(holder.until())
				.put(holder.maxHolders()));
		out.put(lock.waiting());
		lock.waiters()
			.forEach((waiter) -> out.put(waiter.owner())
				.put(waiter.instance())
				.put(waiter.address())
				.put(waiter.lease())
				.put(waiter.tokens())
				.put(waiter.maxHolders())
				.put(waiter.seen()));
	}

	static LockRecord lock(BytesIn in) {
		List<RecordHolder> holders = in.list((from) -> new RecordHolder(from.text(), from.text(), from.text(),
				from.integer64(), from.integer64(), from.integer64(), from.integer64(), from.integer32()));
		List<RecordWaiter> waiters = in.list((from) -> new RecordWaiter(from.text(), from.text(), from.text(),
				from.integer64(), from.integer32(), from.integer32(), from.integer64()));
		return new LockRecord(holders, waiters, /* lastToken= */ 0);
	}

}
