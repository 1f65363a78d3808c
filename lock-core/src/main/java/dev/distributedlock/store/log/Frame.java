package dev.distributedlock.store.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * The frame around each record and each snapshot: a mark, the version of the content, and
 * a checksum. Whatever else is in a log is foreign or damaged.
 */
enum Frame {

	/** A record of the log. */
	RECORD(0x8E_44_4C_52),

	/** A snapshot of a partition. */
	SNAPSHOT(0x8E_44_4C_53);

	/** What {@link #version} returns for foreign and damaged bytes. */
	static final int NONE = 0;

	private static final int HEAD_BYTES = Integer.BYTES + 1;

	/** No text in UTF-8 begins with the first byte of a mark. */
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
