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

import com.rabbitmq.stream.ChunkChecksumValidationException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link LeaderEpochs}.
 */
class LeaderEpochsTests {

	private static final byte[] DATA = { 1, 2, 3 };

	private final LeaderEpochs epochs = new LeaderEpochs();

	@Test
	void epochIsReadFromTheHeader() {
		this.epochs.checksum(chunk(7), DATA.length, checksum());
		assertThat(this.epochs.current()).isEqualTo(7);
	}

	@Test
	void damagedChunkIsRejected() {
		assertThatThrownBy(() -> this.epochs.checksum(chunk(7), DATA.length, checksum() + 1))
			.isInstanceOf(ChunkChecksumValidationException.class);
	}

	@Test
	void headerInAnotherFormatIsRejected() {
		ByteBuf shifted = Unpooled.buffer().writeBytes(new byte[40]).writeBytes(DATA);
		shifted.skipBytes(40);
		assertThatIllegalStateException().isThrownBy(() -> this.epochs.checksum(shifted, DATA.length, checksum()));
	}

	@Test
	void threadWithoutAChunkHasNoEpoch() {
		assertThatIllegalStateException().isThrownBy(this.epochs::current);
	}

	private static ByteBuf chunk(long epoch) {
		ByteBuf chunk = Unpooled.buffer()
			.writeLong(1_000)
			.writeLong(epoch)
			.writeLong(42)
			.writeInt((int) checksum())
			.writeInt(DATA.length)
			.writeInt(0)
			.writeInt(0);
		return chunk.skipBytes(chunk.writerIndex()).writeBytes(DATA);
	}

	private static long checksum() {
		CRC32 checksum = new CRC32();
		checksum.update(DATA);
		return checksum.getValue();
	}

}
