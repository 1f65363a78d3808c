package dev.distributedlock.store.rabbitmq;

import java.nio.ByteBuffer;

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

	private static byte[] part(long position, int index, int count) {
		return ByteBuffer.allocate(25).putLong(position).putLong(1).putInt(index).putInt(count).array();
	}

}
