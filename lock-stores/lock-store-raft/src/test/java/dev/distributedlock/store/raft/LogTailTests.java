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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogTail}.
 */
class LogTailTests {

	private static final int HEADER = 8;

	private static final int ENTRY = 100;

	@TempDir
	private Path folder;

	private final ByteBuffer log = ByteBuffer.allocate(1 << 16).position(HEADER);

	@Test
	void onlyTheUnfinishedEntryIsRemoved() throws IOException {
		append();
		append();
		int confirmed = this.log.position();
		this.log.put((byte) 0xff).put((byte) 0x7f).put(new byte[] { 1, 2, 3 });
		assertThat(repaired()).hasSize(confirmed);
	}

	@Test
	void entryWhoseFirstSectorWasNotWrittenIsRemoved() throws IOException {
		append();
		int confirmed = this.log.position();
		this.log.put(512, new byte[] { 1, 2, 3 });
		assertThat(repaired()).hasSize(confirmed);
	}

	@Test
	void entriesAfterAZeroAreKept() throws IOException {
		append();
		int damaged = this.log.position();
		append();
		append();
		this.log.put(damaged, (byte) 0);
		assertThat(repaired()).isEqualTo(this.log.array());
	}

	/** Some disks revert to earlier content after a power failure. */
	@Test
	void entriesAfterABlankSectorAreKept() throws IOException {
		append();
		int damaged = this.log.position();
		for (int i = 0; i < 10; i++) {
			append();
		}
		Arrays.fill(this.log.array(), damaged, 512, (byte) 0);
		assertThat(repaired()).isEqualTo(this.log.array());
	}

	@Test
	void entriesAfterADamagedLengthAreKept() throws IOException {
		append();
		int damaged = this.log.position();
		append();
		append();
		this.log.put(damaged, (byte) 0xff).put(damaged + 1, (byte) 0x7f);
		assertThat(repaired()).isEqualTo(this.log.array());
	}

	private void append() {
		int start = this.log.position();
		this.log.put((byte) ENTRY);
		for (int i = 0; i < ENTRY; i++) {
			this.log.put((byte) (i + 1));
		}
		CRC32C checksum = new CRC32C();
		checksum.update(this.log.array(), start, 1 + ENTRY);
		this.log.putInt((int) checksum.getValue());
	}

	private byte[] repaired() throws IOException {
		Path segment = this.folder.resolve("log_inprogress_0");
		Files.write(segment, this.log.array());
		LogTail.repair(this.folder);
		return Files.readAllBytes(segment);
	}

}
