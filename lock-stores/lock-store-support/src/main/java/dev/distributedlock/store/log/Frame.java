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

import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * The frame around each entry and each snapshot: a magic number, the version of the
 * content, and a checksum. Anything else in a log is foreign or corrupt data.
 */
enum Frame {

	/** An entry of the log. */
	RECORD(0x8E_44_4C_52),

	/** A snapshot of a partition. */
	SNAPSHOT(0x8E_44_4C_53);

	/** What {@link #version} returns for foreign or corrupt bytes. */
	static final int NONE = 0;

	private static final int HEAD_BYTES = Integer.BYTES + 1;

	/** The magic number. No UTF-8 string begins with its first byte. */
	private final int mark;

	Frame(int mark) {
		this.mark = mark;
	}

	/** Begins the frame, for the content to follow. */
	BytesOut begin(int version) {
		return new BytesOut().put(this.mark).put((byte) version);
	}

	/** Ends the frame. */
	static byte[] end(BytesOut out) {
		byte[] bytes = out.toBytes();
		return out.put(checksum(bytes, bytes.length)).toBytes();
	}

	int version(byte[] bytes) {
		int end = bytes.length - Integer.BYTES;
		ByteBuffer buffer = ByteBuffer.wrap(bytes);
		return (end >= HEAD_BYTES && buffer.getInt() == this.mark && buffer.getInt(end) == checksum(bytes, end))
				? bytes[Integer.BYTES] : NONE;
	}

	static BytesIn content(byte[] bytes) {
		return new BytesIn(bytes, HEAD_BYTES, bytes.length - Integer.BYTES);
	}

	private static int checksum(byte[] bytes, int end) {
		CRC32 checksum = new CRC32();
		checksum.update(bytes, 0, end);
		return (int) checksum.getValue();
	}

}
