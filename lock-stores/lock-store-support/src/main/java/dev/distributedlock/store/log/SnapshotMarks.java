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

/**
 * Determines the entries after which a snapshot is due. This is part of the replicated
 * state, so that exactly one session creates each snapshot. Not thread-safe.
 */
final class SnapshotMarks {

	/** The number of entries after which a snapshot is due. */
	static final long RECORDS = 10_000;

	/** The time after which the next entry makes a snapshot due. */
	static final long MILLIS = 60_000;

	private long position = -1;

	private long millis;

	/** Starts before the first entry. */
	SnapshotMarks() {
	}

	SnapshotMarks(BytesIn in) {
		this.position = in.integer64();
		this.millis = in.integer64();
	}

	/** Processes an entry and returns whether a snapshot is due after it. */
	boolean pass(long position, long now) {
		boolean due = position - this.position >= RECORDS || now - this.millis >= MILLIS;
		if (due) {
			this.position = position;
			this.millis = now;
		}
		return due;
	}

	void writeTo(BytesOut out) {
		out.put(this.position).put(this.millis);
	}

}
