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
