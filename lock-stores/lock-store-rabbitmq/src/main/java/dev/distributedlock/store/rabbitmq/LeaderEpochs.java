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
package dev.distributedlock.store.rabbitmq;

import java.util.zip.CRC32;

import com.rabbitmq.stream.ChunkChecksum;
import com.rabbitmq.stream.ChunkChecksumValidationException;
import io.netty.buffer.ByteBuf;

/**
 * Verifies the checksums of chunks, as the client does by default, and reads the epoch of
 * the leader that stamped them from their headers.
 */
final class LeaderEpochs implements ChunkChecksum {

	/*-
	 * The client exposes the timestamp of a chunk, but not the epoch of the leader that
	 * assigned it. Without the epoch, a new leader with a fast clock would end leases
	 * early. The checksum method receives the data of a chunk within the server's frame,
	 * where the header precedes it:
	 *
	 *   ... timestamp:8 epoch:8 first offset:8 checksum:4 length:4 trailer:4 reserved:4 | data
	 *
	 * The client then handles the messages of the chunk on the same thread.
	 */

	private static final int EPOCH = -32;

	private static final int CHECKSUM = -16;

	private static final int LENGTH = -12;

	private final ThreadLocal<Long> epoch = new ThreadLocal<>();

	@Override
	public void checksum(ByteBuf frame, long dataLength, long expected) {
		int data = frame.readerIndex();
		CRC32 checksum = new CRC32();
		checksum.update(frame.nioBuffer(data, frame.readableBytes()));
		if (checksum.getValue() != expected) {
			throw new ChunkChecksumValidationException(expected, checksum.getValue());
		}
		if (data + EPOCH < 0 || frame.getUnsignedInt(data + CHECKSUM) != expected
				|| frame.getUnsignedInt(data + LENGTH) != dataLength) {
			throw new IllegalStateException("The chunk header is not at the expected position");
		}
		this.epoch.set(frame.getLong(data + EPOCH));
	}

	/** Returns the epoch of the chunk whose messages are being handled on this thread. */
	long current() {
		Long current = this.epoch.get();
		if (current == null) {
			throw new IllegalStateException("No chunk was checked on this thread");
		}
		return current;
	}

}
