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

import java.nio.ByteBuffer;
import java.util.HexFormat;

import dev.distributedlock.store.rabbitmq.StreamSnapshots.Parts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StreamSnapshots}, without a server.
 */
class StreamSnapshotsTests {

	@Test
	void completeSnapshotIsForgottenWhenALaterOneIsRead() {
		Parts parts = new Parts((mark) -> false);
		parts.add(part(100, 0, 2));
		parts.add(part(100, 1, 2));
		parts.add(part(200, 0, 1));
		// RabbitMQ may store a part twice.
		parts.add(part(100, 1, 2));
		assertThat(parts.newest()).satisfies((newest) -> assertThat(newest.mark().position()).isEqualTo(200));
	}

	/** An instance that does not recognize a snapshot cannot check its version. */
	@Test
	void sampleOfAPartIsRead() {
		StreamSnapshots.Parts parts = new StreamSnapshots.Parts((mark) -> false);
		parts.add(HexFormat.of().parseHex("0000000000000007" + "0000000000000008" + "00000000" + "00000001" + "09"));
		assertThat(parts.newest().mark()).isEqualTo(new Mark(7, 8));
		assertThat(parts.newest().state()).containsExactly(9);
	}

	private static byte[] part(long position, int index, int count) {
		return ByteBuffer.allocate(25).putLong(position).putLong(1).putInt(index).putInt(count).array();
	}

}
