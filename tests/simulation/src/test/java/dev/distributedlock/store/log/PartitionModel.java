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

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;

import org.springframework.test.util.ReflectionTestUtils;

/**
 * A partition of the {@link LogServers}: its entries, the clock of its leader, and a
 * replica that is never behind, which the checks take for the truth.
 */
final class PartitionModel {

	private static final long MS = VirtualTime.MS;

	/** How much of the time between two leaders may be lost to a minimum hold time. */
	private static final long MAX_UNCOUNTED = 5_000 * MS;

	final List<Entry> entries = new ArrayList<>();

	/** The snapshots by the number of entries that they contain. */
	final NavigableMap<Integer, byte[]> snapshots = new TreeMap<>();

	private final LockStateMachine replica = new LockStateMachine();

	final Map<LockKey, LockRecord> locks = field("locks");

	private final LogTime logTime = field("time");

	/** How far the time of the log may have departed from the real one, and when. */
	private final NavigableMap<Long, Long> errors = new TreeMap<>();

	private final VirtualTime time;

	private long epoch;

	/** How far the clock of the leader is ahead, in milliseconds. */
	private long skew = 3_600_000;

	private long lastEntryAt;

	private long lastFault = Long.MIN_VALUE;

	private boolean setForward;

	PartitionModel(VirtualTime time) {
		this.time = time;
	}

	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	private <T> T field(String name) {
		return (T) Objects.requireNonNull(ReflectionTestUtils.getField(this.replica, name));
	}

	/** Elects a leader whose clock is ahead of that of the last one. */
	void elect(long aheadMillis) {
		this.epoch++;
		this.skew += aheadMillis;
	}

	/** Sets the clock of the leader forward, which may end leases. */
	void setClockForward(long millis) {
		this.skew += millis;
		this.setForward = true;
	}

	void append(byte[] record) {
		long now = this.time.now();
		Entry entry = new Entry(this.epoch, now / MS + this.skew, record);
		if (!this.entries.isEmpty()) {
			Entry last = this.entries.get(this.entries.size() - 1);
			if (last.epoch() != entry.epoch() || this.setForward) {
				long gap = now - this.lastEntryAt;
				this.errors.merge(now,
						Math.min(gap, MAX_UNCOUNTED) + Math.abs((entry.millis() - last.millis()) * MS - gap),
						Long::sum);
				this.lastFault = (last.epoch() == entry.epoch()) ? now : this.lastFault;
			}
		}
		this.setForward = false;
		this.replica.apply(this.entries.size(), entry.epoch(), entry.millis(), record);
		this.entries.add(entry);
		this.lastEntryAt = now;
		if (this.entries.size() % 100 == 0) {
			this.snapshots.put(this.entries.size(), this.replica.snapshot());
		}
	}

	long lastFault() {
		return this.lastFault;
	}

	long errorSince(long since) {
		return this.errors.tailMap(since).values().stream().mapToLong(Long::longValue).sum();
	}

	/** Returns how long a lease lasts at least, in nanoseconds. */
	long remaining(RecordHolder holder) {
		return holder.until() * 1_000 - this.logTime.now() * MS - (this.time.now() - this.lastEntryAt);
	}

	@SuppressWarnings("ArrayRecordComponent")
	record Entry(long epoch, long millis, byte[] record) {

	}

}
