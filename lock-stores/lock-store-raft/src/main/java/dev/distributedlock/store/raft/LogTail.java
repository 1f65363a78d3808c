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
package dev.distributedlock.store.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the last entry of a log if the process or the machine crashed while it was
 * being written. Ratis would refuse to start with it.
 */
final class LogTail {

	/*-
	 * Ratis fills a segment with zeros before it writes entries:
	 *
	 *   header:8 | length:varint, entry:length, checksum:4 | … | 0 0 0 …
	 *
	 * An entry is confirmed when all of it is on the disk. If the sector with its end, or
	 * the rest of the sector with its beginning, has never been written, it was not
	 * confirmed and can be removed: a disk that loses power may have written a later
	 * sector first. Other damage may affect confirmed entries, which must not be lost,
	 * and is left for Ratis to report. This includes a blank sector before complete
	 * entries, because some disks revert to earlier content after a power failure.
	 * Ratis's own repair, CorruptionPolicy.WARN_AND_RETURN, discards them, even if the
	 * file was merely unreadable.
	 */

	private static final Logger logger = LoggerFactory.getLogger(LogTail.class);

	private static final int HEADER = 8;

	private static final int CHECKSUM = 4;

	private static final int SECTOR = 512;

	private LogTail() {
	}

	/**
	 * Repairs a log that is not open.
	 * @param log the directory with the segments
	 */
	static void repair(Path log) throws IOException {
		try (DirectoryStream<Path> segments = Files.newDirectoryStream(log, "log_inprogress_*")) {
			for (Path segment : segments) {
				byte[] content = Files.readAllBytes(segment);
				int end = withoutUnfinished(content);
				if (end < content.length) {
					logger.info("Removed a partially written entry from {}", segment);
					try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
						file.truncate(end);
					}
				}
			}
		}
	}

	/** Returns the length of a segment without its unfinished entry, if there is one. */
	private static int withoutUnfinished(byte[] content) {
		int written = content.length;
		while (written > 0 && content[written - 1] == 0) {
			written--;
		}
		int neverWritten = (written + SECTOR - 1) / SECTOR * SECTOR;
		int record = HEADER;
		while (record < written && content[record] != 0) {
			long end = end(content, record);
			if (end > content.length || end <= record) {
				return content.length;
			}
			if (!isValid(content, record, (int) end)) {
				return (end > neverWritten && !isFollowed(content, record, written)) ? record : content.length;
			}
			record = (int) end;
		}
		return (record < written && isBlank(content, record) && !isFollowed(content, record, written)) ? record
				: content.length;
	}

	/** Returns whether the sector of a position was written only up to there. */
	private static boolean isBlank(byte[] content, int position) {
		int next = position;
		while (next % SECTOR != 0 && content[next] == 0) {
			next++;
		}
		return next > position && next % SECTOR == 0;
	}

	/**
	 * Returns whether a valid entry begins after an invalid one. The latter is then
	 * damaged, and all of them may be confirmed.
	 */
	private static boolean isFollowed(byte[] content, int record, int written) {
		for (int next = record + 1; next < written; next++) {
			long end = end(content, next);
			if (end > next && end <= content.length && isValid(content, next, (int) end)) {
				return true;
			}
		}
		return false;
	}

	/** Returns the position after an entry, according to its length field. */
	private static long end(byte[] content, int record) {
		int length = 0;
		int position = record;
		for (int shift = 0; shift < Integer.SIZE && position < content.length; shift += 7) {
			byte part = content[position++];
			length |= (part & 0x7f) << shift;
			if (part >= 0) {
				break;
			}
		}
		return (long) position + length + CHECKSUM;
	}

	private static boolean isValid(byte[] content, int record, int end) {
		CRC32C checksum = new CRC32C();
		checksum.update(content, record, end - CHECKSUM - record);
		return ByteBuffer.wrap(content).getInt(end - CHECKSUM) == (int) checksum.getValue();
	}

}
