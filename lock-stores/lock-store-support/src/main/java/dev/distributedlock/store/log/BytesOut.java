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

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Writes values in big-endian order.
 */
final class BytesOut {

	private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(192);

	BytesOut put(byte value) {
		this.bytes.write(value);
		return this;
	}

	BytesOut put(boolean value) {
		return put((byte) (value ? 1 : 0));
	}

	BytesOut put(int value) {
		for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
			this.bytes.write(value >>> shift);
		}
		return this;
	}

	BytesOut put(long value) {
		for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
			this.bytes.write((int) (value >>> shift));
		}
		return this;
	}

	BytesOut put(UUID value) {
		return put(value.getMostSignificantBits()).put(value.getLeastSignificantBits());
	}

	BytesOut put(String value) {
		byte[] text = value.getBytes(StandardCharsets.UTF_8);
		put(text.length);
		this.bytes.writeBytes(text);
		return this;
	}

	byte[] toBytes() {
		return this.bytes.toByteArray();
	}

}
