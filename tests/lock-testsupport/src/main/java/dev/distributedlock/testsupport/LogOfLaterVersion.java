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
package dev.distributedlock.testsupport;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.zip.CRC32;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/**
 * Makes an instance act as one of a later version that cannot read the current one. It
 * swaps the two versions in all entries and snapshots that the instance writes or reads.
 *
 * @param log the real log
 */
record LogOfLaterVersion(ReplicatedLog log) implements ReplicatedLog {

	private static final int VERSION = Integer.BYTES;

	/** The version of a log's header, which is the same in all versions. */
	private static final int HEADER = 1;

	private static final int CURRENT = 2;

	private static byte[] swapped(byte[] frame) {
		if (frame.length == 0 || frame[VERSION] == HEADER) {
			return frame;
		}
		byte[] copy = frame.clone();
		copy[VERSION] = (byte) ((copy[VERSION] == CURRENT) ? CURRENT + 1 : CURRENT);
		int end = copy.length - Integer.BYTES;
		CRC32 checksum = new CRC32();
		checksum.update(copy, 0, end);
		return ByteBuffer.wrap(copy).putInt(end, (int) checksum.getValue()).array();
	}

	@Override
	public int partitions() {
		return this.log.partitions();
	}

	@Override
	public CompletionStage<?> append(int partition, byte[] record) {
		return this.log.append(partition, swapped(record));
	}

	@Override
	public void follow(int partition, Follower follower) {
		this.log.follow(partition, new Follower() {

			@Override
			public void restore(byte @Nullable [] snapshot) {
				follower.restore((snapshot != null) ? swapped(snapshot) : null);
			}

			@Override
			public void apply(long position, long epoch, long millis, byte[] record) {
				follower.apply(position, epoch, millis, swapped(record));
			}

			@Override
			public byte[] snapshot() {
				return swapped(follower.snapshot());
			}

			@Override
			public void stop(LockStoreException failure) {
				follower.stop(failure);
			}

		});
	}

	@Override
	public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
		return this.log.keep(partition, position, swapped(snapshot));
	}

	@Override
	public void close() {
		this.log.close();
	}

}
